import Cryptography
import Determinism
import Diagnostics
import Faults

/// The fields of a scenario file, in the order of the reference.
enum TopFields {
  static let name = Field(
    "name", Kind<String>.name, absent: .required(standIn: ""),
    "What the experiment is called; results are filed under it.")
  static let about = Field(
    "about", Kind<String>.text(4_000), absent: .value("", saying: "nothing"),
    "What it shows, in a sentence or two.")
  static let system = Field(
    "system", Kind<String>.name, absent: .required(standIn: ""), "The system under test.")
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
    "Values with a name; `$name` stands for one in any field, and `sweep:` and `--set` know it.")
  static let parameters = Field(
    "parameters", Kind<Parameters>.systemParameters, "{}", "The system's own parameters.")
  static let clients = Field(
    "clients", ClientFields.kind, "{}", "The clients and their load, in a system that has them.")
  static let links = Field(
    "links", LinkFields.links, "{}",
    "Rules of the network by name; each adds what it says, and later rules win. The rule "
      + "`default` comes first.")
  static let regions = Field(
    "regions", RegionFields.kind, absent: .value(Placement(), saying: "none"),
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
    "cores", Kind<Int>.count(1...1_024), "1", "How many inputs a node works on at a time.")
  static let partitions = Field(
    "partitions", Kind<[Partition]>.list(of: PartitionFields.kind), "[]", "Network partitions.")
  static let crashes = Field(
    "crashes", Kind<[Outage]>.list(of: CrashFields.kind), "[]",
    "Nodes that crash, and perhaps restart.")
  static let pauses = Field(
    "pauses", Kind<[Outage]>.list(of: PauseFields.kind), "[]",
    "Nodes that stand still with their memory intact.")
  static let byzantine = Field(
    "byzantine", Kind<[Liars]>.list(of: LiarFields.kind), "[]",
    "Byzantine nodes and their behaviours.")
  static let gst = Field(
    "gst", Kind<Ticks>.durationOrNever, "never",
    """
    The global stabilisation time. After it, links between correct nodes deliver within `delta`, \
    despite `links` and `partitions`. Messages in flight arrive by `gst` + `delta`.
    """)
  static let delta = Field(
    "delta", Kind<Ticks>.duration, "100 ms", "The longest delay of such a link from `gst` on.")
  static let duration = Field(
    "duration", Kind<Ticks>.positiveDuration, "60 s", "When a run ends.")
  static let warmup = Field(
    "warmup", Kind<Ticks>.duration, "0 ms",
    "Latency and throughput are measured from this time on. Properties and counts cover the whole run."
  )
  static let limits = Field(
    "limits", LimitFields.kind, "{}",
    "What cuts a run short; reaching one makes it inconclusive.")
  static let seeds = Field(
    "seeds", Kind<SeedRange>.seeds, "1", "The seeds to run if the command line names none.")
  static let crypto = Field(
    "crypto", Kind<CryptoMode>.word("crypto mode"), "memo",
    "`ideal` signatures, or real ones verified once (`memo`) or always (`full`). Unless it is said, "
      + "a run of several seeds takes `ideal`, and repeats its first seed with `memo`.")
  static let mode = Field(
    "mode", Kind<Mode>.word("mode"), "simulate", "What the scenario is for.")
  static let formulas = Field(
    "formulas", FormulaFields.formulas, "{}",
    "Properties of the scenario's own, as formulas over the facts that the system emits; see "
      + "`list --propositions`.")
  static let properties = Field(
    "properties", Kind<[String]>.list(of: Kind<String>.property).optional,
    absent: .derived(nil, saying: "all"),
    "The properties to check.")
  static let mutant = Field(
    "mutant", Kind<String>.mutant.optional, absent: .value(nil, saying: "none"),
    "A system with one thing broken on purpose, in place of the sound one; or `none`.")
  static let liveness = Field(
    "liveness", LivenessFields.kind.optional, absent: .value(nil, saying: "none"),
    "A second phase, in which a core of nodes stabilises and must make progress.")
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
    "What `check` explores, and what it is expected to find.")
  static let cases = Field(
    "cases", CaseFields.cases, "[]",
    "Named sets of overrides; each case has its own results.")
  static let sweep = Field(
    "sweep", CaseFields.sweep, "{}",
    "A list of values for each of some fields; every combination is a case.")
  static let expect = Field(
    "expect", ExpectationKinds.ofRuns, "{}",
    "The expected verdict of a property, or value of a figure.")

  /// A name that is also a field would be ambiguous in `sweep:` and `--set`.
  private static let letMap = Kind<[Named<String>]>.map(from: "names", to: Kind<String>.raw) {
    entry, reading in
    guard reading.checkName(entry) else { return false }
    guard reading.lets.contains(where: { $0.key == entry.key }) else {
      reading.report(
        .tooLarge, entry.place, "more than \(Reading.maxLets) names",
        hint: "at most \(Reading.maxLets)")
      return false
    }
    guard all.contains(where: { $0.name == entry.key }) else { return true }
    reading.report(
      .badName, entry.place, "'\(entry.key)' is the name of a field",
      hint: "call the value something else")
    return false
  }

  /// The fields that all cases of a file share.
  static let ofFile = ["name", "about", "system", "seeds", "mode", "cases", "sweep"]

  /// The fields that scenarios of a system have.
  static func of(_ system: SystemSchema) -> [any AnyField] {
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
  /// Reads one case from its tree, whose overrides are applied and whose cases are taken out.
  ///
  /// Every field is read, whatever is wrong with others, so that all diagnostics come at once. The
  /// result is of use only if there were no errors.
  init?(_ tree: YAMLNode, reading: Reading) {
    guard
      let reader = ObjectReader(
        tree, name: "a scenario", fields: TopFields.of(reading.system), reading: reading)
    else { return nil }
    name = reader[TopFields.name]
    about = reader[TopFields.about]
    system = reader[TopFields.system]
    if reading.system.isStandIn, let node = tree["system"], node.text != nil {
      reading.reportUnknown(
        system, node.place, noun: "system", known: reading.systemNames, code: .unknownSystem)
    }
    variant = Self.variant(reader)
    cluster = Self.cluster(reader)
    _ = reader[TopFields.letValues]
    groups = Self.groups(reader, replicas: cluster.replicas)
    reading.groups = groups
    parameters = reader[TopFields.parameters]
    clientGroups = Self.clientGroups(reader)
    links = reader[TopFields.links]
    regions = Self.place(&links, reader)
    stores = reader[TopFields.stores]
    bandwidth = BandwidthFields.defaultFirst(reader[TopFields.bandwidth], \.name).map(\.value)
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
    properties = Self.properties(reader)
    mutant = reader[TopFields.mutant].flatMap { $0 == "none" ? nil : $0 }
    liveness = reader[TopFields.liveness]
    draw = reader[TopFields.draw]
    canaries = reader[TopFields.canary]
    schedule = reader[TopFields.schedule]
    check = reader[TopFields.check]
    _ = reader[TopFields.cases]
    _ = reader[TopFields.sweep]
    expectations = reader[TopFields.expect]
    completeLiveness(reader)
    CrossChecks(reader: reader, scenario: self).run()
    reader.finish()
  }

  private mutating func completeLiveness(_ reader: ObjectReader) {
    guard var phase = liveness else { return }
    phase.core = LivenessFields.completed(
      phase.core, replicas: serverNodes,
      liars: liars.union(faultPlan.byzantine),
      quorum: cluster.replicas == 0 && phase.core.isEmpty ? nodeCount : cluster.quorum)
    liveness = phase
    if phase.isWorkedOut {
      phase.within = bound(reader)
      liveness = phase
    }
  }

  /// How soon everything asked for must be done, by the system's own account of the scenario.
  private func bound(_ reader: ObjectReader) -> Ticks {
    let reading = reader.reading
    guard !reading.diagnostics.hasErrors, !reading.system.isStandIn else { return Ticks(1) }
    guard let bound = reading.system.progressBound(self) else {
      reading.report(
        .missingField, reader.place(of: TopFields.liveness), "'within' is missing",
        hint: "the system '\(reading.system.name)' works out no bound; write 'within: 10 s'")
      return Ticks(1)
    }
    reader.note(TopFields.liveness, LivenessFields.within, durationText(bound))
    return bound
  }

  private static func variant(_ reader: ObjectReader) -> VariantChoice {
    if let choice = reader[TopFields.variant] { return choice }
    let base = reader.reading.system.variants.first.flatMap(VariantChoice.Variant.init)
    let choice = VariantChoice(base: base ?? .repaired)
    reader.note(TopFields.variant, choice.base.rawValue)
    return choice
  }

  /// Adds the links between regions. Expectations may then name the latency in a region like a stage.
  private static func place(_ links: inout [LinkRule], _ reader: ObjectReader) -> [Named<NodeSet>] {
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

  private static func cluster(_ reader: ObjectReader) -> ClusterSize {
    let reading = reader.reading
    guard reading.system.has(.replicas) else {
      // Without a bound on Byzantine nodes there is none to exceed.
      return ClusterSize(replicas: 0, faults: 0, quorum: 0, isUnsafe: true)
    }
    let model = reading.system.faultModel
    let replicas = reader[TopFields.replicas]
    let faults = reader[TopFields.faults] ?? model.maxFaults(replicas: replicas)
    if !reader.has(TopFields.faults) { reader.note(TopFields.faults, "\(faults)") }
    let quorum =
      reader[TopFields.quorum] ?? model.quorum(replicas: replicas, faults: faults)
    if !reader.has(TopFields.quorum) { reader.note(TopFields.quorum, "\(quorum)") }
    reader.require(.quorum, for: [TopFields.quorum])
    reading.clusterNames = [Named("n", "\(replicas)"), Named("f", "\(faults)")]
    return ClusterSize(
      replicas: replicas, faults: faults, quorum: quorum, isUnsafe: reader[TopFields.unsafe])
  }

  /// The groups with their sizes; more nodes than node sets can hold are a diagnostic.
  private static func groups(_ reader: ObjectReader, replicas: Int) -> [GroupSize] {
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
          (count(name, reader), reader.place(of: TopFields.parameters))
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

  // Nodes are named in sections that are read before their number is; it is looked up ahead, and
  // what is wrong with it is reported in its turn.

  private static func clientCount(_ reader: ObjectReader) -> Int {
    reader.reading.quietly {
      let groups = reader.node[TopFields.clients.name].flatMap {
        reader.reading.read(ClientFields.kind, $0)
      }
      return groups?.reduce(0) { $0 + $1.count } ?? 1
    }
  }

  private static func count(_ name: String, _ reader: ObjectReader) -> Int {
    reader.reading.quietly {
      let table = reader.reading.system.parameters
      guard let standard = table.first(where: { $0.name == name })?.standard,
        let other = YAMLNode(standard: standard)
      else { return 0 }
      let node = reader.node[TopFields.parameters.name].flatMap(reader.reading.resolved)
      return reader.reading.read(Kind<Int>.count(0...65_535), node?[name] ?? other) ?? 0
    }
  }

  private static func properties(_ reader: ObjectReader) -> [String] {
    if let names = reader[TopFields.properties] { return names }
    let system = reader.reading.system
    let names = system.properties.filter { !system.published.contains($0) }
    reader.note(TopFields.properties, "[\(names.joined(separator: ", "))]")
    return names
  }
}
