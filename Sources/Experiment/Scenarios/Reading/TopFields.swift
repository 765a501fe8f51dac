import Cryptography
import Determinism
import Diagnostics
import Faults

/// The top-level fields of a scenario file.
enum TopFields {
  static let name = Field(
    "name", Kind<String>.name, absent: .required(placeholder: ""),
    "The scenario's name, which also names its results folder.")
  static let about = Field(
    "about", Kind<String>.text(4_000), absent: .value("", saying: "nothing"),
    "A short description of the scenario.")
  static let system = Field(
    "system", Kind<String>.name, absent: .required(placeholder: ""), "The system under test.")
  static let variant = Field(
    "variant", Kind<VariantChoice>.variant.optional, absent: .derived(nil, saying: "the system's"),
    "`published`, `repaired`, or a mapping from operators (and `default`) to these.")
  static let replicas = Field(
    "n", Kind<Int>.count(1...ClusterSize.maxReplicas), "4",
    "The number of replicas, in a system that has them.")
  static let faults = Field(
    "f", Kind<Int>.count(0...ClusterSize.maxReplicas).optional,
    absent: .derived(nil, saying: "(n - 1) / 3; for crash faults (n - 1) / 2"),
    "The number of faulty replicas that the system tolerates.")
  static let quorum = Field(
    "quorum", Kind<Int>.count(1...ClusterSize.maxReplicas).optional,
    absent: .derived(nil, saying: "(n + f) / 2 + 1; for crash faults n / 2 + 1"),
    "How many votes decide; the default lets any two quorums meet in an honest replica.")
  static let unsafe = Field(
    "unsafe", Kind<Bool>.boolean, "false",
    "Allows sizes and numbers of Byzantine nodes for which the system guarantees nothing.")
  static let letValues = Field(
    "let", letMap, "{}",
    "Variables. Use `$name` in any field; `sweep:` and `--set` can override them.")
  static let parameters = Field(
    "parameters", Kind<Parameters>.systemParameters, "{}", "The system's own parameters.")
  static let clients = Field(
    "clients", ClientFields.kind, "{}", "The clients and their load, in a system that has them.")
  static let links = Field(
    "links", LinkFields.links, "{}",
    "Named link rules. `default` applies first; later rules override it field by field.")
  static let regions = Field(
    "regions", RegionFields.kind, absent: .value(RegionPlacement(), saying: "none"),
    "For each group a list of regions, which its nodes take in turn. Links get their delays from measured round "
      + "trips, after the rule `default` and before all others. Options: `table` (a CSV file of your own), "
      + "`jitter: false`, `bandwidth` (between regions).")
  static let stores = Field(
    "stores", StoreFields.stores, "{}", "The stores of a node, by name.")
  static let bandwidth = Field(
    "bandwidth", BandwidthFields.rules, "{}",
    "The bandwidth of each node, shared by its links. Later rules override earlier ones.")
  static let clocks = Field(
    "clocks", ClockFields.clocks, "{}",
    "Inexact clocks, by name. A node follows the rule that began last.")
  static let costs = Field(
    "costs", Kind<[Named<Ticks>]>.costs, "{}",
    "The cost of each operation in time; 0 if not given.")
  static let cores = Field(
    "cores", Kind<Int>.count(1...1_024), "1", "The number of CPU cores per node.")
  static let partitions = Field(
    "partitions", Kind<[Partition]>.list(of: PartitionFields.kind), "[]", "Network partitions.")
  static let crashes = Field(
    "crashes", Kind<[Outage]>.list(of: CrashFields.kind), "[]",
    "Nodes that crash, and perhaps restart.")
  static let pauses = Field(
    "pauses", Kind<[Outage]>.list(of: PauseFields.kind), "[]",
    "Nodes that pause and keep their state.")
  static let byzantine = Field(
    "byzantine", Kind<[Liars]>.list(of: ByzantineFields.kind), "[]",
    "Byzantine nodes and their behaviours.")
  static let gst = Field(
    "gst", Kind<Ticks>.durationOrNever, "never",
    """
    The global stabilisation time. After it, links between correct nodes deliver within `delta`, \
    despite `links` and `partitions`. Messages in flight arrive by `gst` + `delta`.
    """)
  static let delta = Field(
    "delta", Kind<Ticks>.duration, "100 ms",
    "The maximum message delay between correct nodes after `gst`.")
  static let duration = Field(
    "duration", Kind<Ticks>.positiveDuration, "60 s", "The length of a run in virtual time.")
  static let warmup = Field(
    "warmup", Kind<Ticks>.duration, "0 ms",
    "Latency and throughput are measured from this time on. Properties and counts cover the whole run."
  )
  static let limits = Field(
    "limits", LimitFields.kind, "{}",
    "Resource limits. Reaching a limit makes the run inconclusive.")
  static let seeds = Field(
    "seeds", Kind<SeedRange>.seeds, "1", "The seeds to run if the command line names none.")
  static let crypto = Field(
    "crypto", Kind<CryptoMode>.keyword("crypto mode"), "memo",
    "`ideal` signatures, or real ones verified once (`memo`) or always (`full`). By "
      + "default, a seed sweep uses `ideal` and repeats its first seed with `memo`.")
  static let mode = Field(
    "mode", Kind<Mode>.keyword("mode"), "simulate",
    "Whether the scenario is written for simulation or for model checking.")
  static let formulas = Field(
    "formulas", FormulaFields.formulas, "{}",
    "Additional properties, as temporal formulas over the system's facts; see `list "
      + "--propositions`.")
  static let properties = Field(
    "properties", Kind<[String]>.list(of: Kind<String>.property).optional,
    absent: .derived(nil, saying: "all"),
    "The properties to check.")
  static let mutant = Field(
    "mutant", Kind<String>.mutant.optional, absent: .value(nil, saying: "none"),
    "The deliberate bug to enable, or `none`.")
  static let liveness = Field(
    "liveness", LivenessFields.kind.optional, absent: .value(nil, saying: "none"),
    "The liveness phase, in which a quorum stabilises and must make progress.")
  static let draw = Field(
    "draw", DrawFields.draws, "{}", "Fields whose values are drawn from the seed.")
  static let canary = Field(
    "canary", CanaryFields.canaries, "[]",
    "Runs that are known to fail. Every seed sweep runs them too, and fails if they pass.")
  static let schedule = Field(
    "schedule", ScheduleFields.schedule.optional, absent: .value(nil, saying: "none"),
    "A scripted run: pending inputs, performed in this order.")
  static let check = Field(
    "check", CheckFields.kind.optional, absent: .value(nil, saying: "none"),
    "The bounds and expected results of model checking.")
  static let cases = Field(
    "cases", CaseFields.cases, "[]",
    "Named sets of overrides; each case has its own results.")
  static let sweep = Field(
    "sweep", CaseFields.sweep, "{}",
    "A list of values for each of some fields; every combination is a case.")
  static let expect = Field(
    "expect", ExpectationParser.forSimulation, "{}",
    "The expected verdict of a property, or value of a figure.")

  /// Parses `let:`. A variable must not have a field's name, which would make `--set` ambiguous.
  private static let letMap = Kind<[Named<String>]>.map(from: "names", to: Kind<String>.rawText) {
    entry, reading in
    guard reading.checkName(entry) else { return false }
    guard reading.variables.contains(where: { $0.key == entry.key }) else {
      reading.report(
        .tooLarge, entry.place, "more than \(Reading.maxVariables) names",
        hint: "at most \(Reading.maxVariables)")
      return false
    }
    guard all.contains(where: { $0.name == entry.key }) else { return true }
    reading.report(
      .badName, entry.place, "'\(entry.key)' is the name of a field",
      hint: "call the value something else")
    return false
  }

  /// The fields that all cases of a file share.
  static let sharedByAllCases = ["name", "about", "system", "seeds", "mode", "cases", "sweep"]

  /// Returns the fields that apply to a system. For example, `n` requires replicas.
  static func applicableFields(_ system: SystemSchema) -> [any AnyField] {
    let ofReplicas = [replicas.name, faults.name, quorum.name, Self.unsafe.name]
    let absent =
      (system.has(.replicas) ? [] : ofReplicas) + (system.has(.clients) ? [] : [clients.name])
    return all.filter { !absent.contains($0.name) }
  }

  static let all: [any AnyField] = [
    name, about, system, variant, replicas, faults, quorum, unsafe, letValues, parameters, clients,
    links, bandwidth, regions, stores, clocks, costs, cores, partitions, crashes, pauses, byzantine,
    gst,
    delta,
    duration, warmup, limits, seeds, crypto, mode, formulas, properties, mutant, liveness, draw,
    canary,
    schedule,
    check, cases, sweep,
    expect,
  ]
}

extension Scenario {
  /// Parses one case from a tree with its overrides applied.
  ///
  /// Parsing continues after an error, to report all diagnostics at once. The result is valid only
  /// if there were no errors.
  init?(_ tree: YAMLNode, reading: Reading) {
    guard
      let reader = ObjectReader(
        tree, name: "a scenario", fields: TopFields.applicableFields(reading.system),
        reading: reading)
    else { return nil }
    name = reader[TopFields.name]
    about = reader[TopFields.about]
    system = reader[TopFields.system]
    if reading.system.isStandIn, let node = tree["system"], node.text != nil {
      reading.reportUnknown(
        system, node.place, noun: "system", known: reading.systemNames, code: .unknownSystem)
    }
    variant = Self.readVariant(reader)
    cluster = Self.readClusterSize(reader)
    _ = reader[TopFields.letValues]
    groups = Self.makeNodeGroups(reader, replicas: cluster.replicas)
    reading.groups = groups
    parameters = reader[TopFields.parameters]
    clientGroups = Self.clientGroups(reader)
    links = reader[TopFields.links]
    regions = Self.readRegions(&links, reader)
    stores = reader[TopFields.stores]
    bandwidth = BandwidthFields.movingDefaultFirst(reader[TopFields.bandwidth], \.name).map(\.value)
    clocks = reader[TopFields.clocks]
    costs = reader[TopFields.costs]
    cores = reader[TopFields.cores]
    partitions = reader[TopFields.partitions]
    crashes = reader[TopFields.crashes]
    pauses = reader[TopFields.pauses]
    byzantine = reader[TopFields.byzantine]
    gst = reader[TopFields.gst]
    delta = reader[TopFields.delta]
    duration = reader[TopFields.duration]
    warmup = reader[TopFields.warmup]
    limits = reader[TopFields.limits]
    seeds = reader[TopFields.seeds]
    (crypto, hasChosenCrypto) = reader.read(TopFields.crypto)
    mode = reader[TopFields.mode]
    formulas = reader[TopFields.formulas]
    properties = Self.readProperties(reader)
    mutant = reader[TopFields.mutant].flatMap { $0 == "none" ? nil : $0 }
    liveness = reader[TopFields.liveness]
    draw = reader[TopFields.draw]
    canaries = reader[TopFields.canary]
    schedule = reader[TopFields.schedule]
    check = reader[TopFields.check]
    _ = reader[TopFields.cases]
    _ = reader[TopFields.sweep]
    expectations = reader[TopFields.expect]
    fillLivenessDefaults(reader)
    CrossChecks(reader: reader, scenario: self).run()
    reader.finish()
  }

  private mutating func fillLivenessDefaults(_ reader: ObjectReader) {
    guard var phase = liveness else { return }
    phase.core = LivenessFields.fillToQuorum(
      phase.core, replicas: serverNodes,
      byzantine: liars.union(faultPlan.byzantine),
      quorum: cluster.replicas == 0 && phase.core.isEmpty ? nodeCount : cluster.quorum)
    liveness = phase
    if phase.isWorkedOut {
      phase.within = computeLivenessDeadline(reader)
      liveness = phase
    }
  }

  /// Asks the system to compute the liveness deadline, when the file omits `within`.
  private func computeLivenessDeadline(_ reader: ObjectReader) -> Ticks {
    let reading = reader.reading
    guard !reading.diagnostics.hasErrors, !reading.system.isStandIn else { return Ticks(1) }
    guard let bound = reading.system.progressBound(self) else {
      reading.report(
        .missingField, reader.place(of: TopFields.liveness), "'within' is missing",
        hint: "the system '\(reading.system.name)' has no default deadline; write 'within: 10 s'")
      return Ticks(1)
    }
    reader.recordComputedDefault(TopFields.liveness, LivenessFields.within, durationText(bound))
    return bound
  }

  private static func readVariant(_ reader: ObjectReader) -> VariantChoice {
    if let choice = reader[TopFields.variant] { return choice }
    let base = reader.reading.system.variants.first.flatMap(VariantChoice.Variant.init)
    let choice = VariantChoice(base: base ?? .repaired)
    reader.recordComputedDefault(TopFields.variant, choice.base.rawValue)
    return choice
  }

  /// Adds the link rules between regions, and makes each region's latency available to `expect:`.
  private static func readRegions(_ links: inout [LinkRule], _ reader: ObjectReader) -> [Named<
    NodeSet
  >] {
    let placement = reader[TopFields.regions]
    links.insert(contentsOf: placement.rules, at: min(1, links.count))
    reader.reading.system.stages += placement.regions.map(\.name)
    return placement.regions
  }

  /// Assigns nodes to the client groups. Expectations may then name the latency of a group.
  private static func clientGroups(_ reader: ObjectReader) -> [ClientGroup] {
    guard reader.reading.system.has(.clients) else { return [] }
    var groups = reader[TopFields.clients]
    var unassigned = ArraySlice(reader.reading.groups.first { $0.role == .clients }?.nodes ?? [])
    for index in groups.indices {
      groups[index].nodes = NodeSet(unassigned.prefix(groups[index].count))
      unassigned = unassigned.dropFirst(groups[index].count)
    }
    reader.reading.system.stages += groups.compactMap(\.name)
    return groups
  }

  private static func readClusterSize(_ reader: ObjectReader) -> ClusterSize {
    let reading = reader.reading
    guard reading.system.has(.replicas) else {
      // A system without replicas has no f, so skip the checks that involve it.
      return ClusterSize(replicas: 0, faults: 0, quorum: 0, isUnsafe: true)
    }
    let model = reading.system.faultModel
    let replicas = reader[TopFields.replicas]
    let faults = reader[TopFields.faults] ?? model.maxFaults(replicas: replicas)
    if !reader.has(TopFields.faults) { reader.recordComputedDefault(TopFields.faults, "\(faults)") }
    let quorum =
      reader[TopFields.quorum] ?? model.quorum(replicas: replicas, faults: faults)
    if !reader.has(TopFields.quorum) { reader.recordComputedDefault(TopFields.quorum, "\(quorum)") }
    reader.require(.quorum, for: [TopFields.quorum])
    reading.builtInVariables = [Named("n", "\(replicas)"), Named("f", "\(faults)")]
    return ClusterSize(
      replicas: replicas, faults: faults, quorum: quorum, isUnsafe: reader[TopFields.unsafe])
  }

  /// Assigns node IDs to the groups. Reports an error if the nodes exceed `NodeSet.capacity`.
  private static func makeNodeGroups(_ reader: ObjectReader, replicas: Int) -> [GroupSize] {
    var first = 0
    var sizes: [GroupSize] = []
    for group in reader.reading.system.groups {
      let (count, place) =
        switch group.count {
        case .fixed(let count): (count, reader.node.place)
        case .replicas: (replicas, reader.place(of: TopFields.replicas))
        case .clients:
          (
            clientCount(reader),
            reader.has(TopFields.clients)
              ? reader.place(of: TopFields.clients) : reader.place(of: TopFields.replicas)
          )
        case .parameter(let name):
          (readCountParameter(name, reader), reader.place(of: TopFields.parameters))
        }
      let room = NodeSet.capacity - first
      if count > room {
        reader.reading.report(
          .outOfRange, place,
          (count == 1 ? "1 \(group.singular) is" : "\(count) \(group.plural) are")
            + " too many" + (first == 0 ? "" : " beside \(first) other nodes"),
          hint: "all groups together have at most \(NodeSet.capacity) nodes")
      }
      let size = GroupSize(
        singular: group.singular, plural: group.plural, role: group.count, first: NodeID(first),
        count: max(0, min(count, room)))
      sizes.append(size)
      first += size.count
    }
    return sizes
  }

  // Looks ahead, because earlier sections can name clients. Errors are reported when `clients:`
  // itself is parsed.

  private static func clientCount(_ reader: ObjectReader) -> Int {
    reader.reading.quietly {
      let groups = reader.node[TopFields.clients.name].flatMap {
        reader.reading.read(ClientFields.kind, $0)
      }
      return groups?.reduce(0) { $0 + $1.count } ?? 1
    }
  }

  private static func readCountParameter(_ name: String, _ reader: ObjectReader) -> Int {
    reader.reading.quietly {
      let table = reader.reading.system.parameters
      guard let standard = table.first(where: { $0.name == name })?.standard,
        let other = YAMLNode(parsing: standard)
      else { return 0 }
      let node = reader.node[TopFields.parameters.name].flatMap(reader.reading.resolveReference)
      return reader.reading.read(Kind<Int>.count(0...65_535), node?[name] ?? other) ?? 0
    }
  }

  private static func readProperties(_ reader: ObjectReader) -> [String] {
    if let names = reader[TopFields.properties] { return names }
    let system = reader.reading.system
    let names = system.properties.filter { !system.published.contains($0) }
    reader.recordComputedDefault(TopFields.properties, "[\(names.joined(separator: ", "))]")
    return names
  }
}
