import Cryptography
import Determinism
import Diagnostics
import Faults

/// The top-level fields of a scenario file.
enum TopLevelFields {
  static let name = Field(
    "name", FieldType<String>.name, absent: .required(placeholder: ""),
    "The scenario's name, which also names its results folder.")
  static let about = Field(
    "about", FieldType<String>.textWithMaxLength(4_000), absent: .value("", description: "nothing"),
    "A short description of the scenario.")
  static let system = Field(
    "system", FieldType<String>.name, absent: .required(placeholder: ""), "The system under test.")
  static let variant = Field(
    "variant", FieldType<ProtocolVariantChoice>.variant.optional,
    absent: .derived(nil, description: "the system's"),
    "`published`, `repaired` or a baseline. A mapping needs a system that declares `operators`; no shipped one does."
  )
  static let replicas = Field(
    "n", FieldType<Int>.integerInRange(1...ClusterSize.maxReplicas), "4",
    "The number of replicas, in a system that has them.")
  static let faults = Field(
    "f", FieldType<Int>.integerInRange(0...ClusterSize.maxReplicas).optional,
    absent: .derived(nil, description: "(n - 1) / 3; for crash faults (n - 1) / 2"),
    "The number of faulty replicas that the system tolerates.")
  static let quorum = Field(
    "quorum", FieldType<Int>.integerInRange(1...ClusterSize.maxReplicas).optional,
    absent: .derived(nil, description: "(n + f) / 2 + 1; for crash faults n / 2 + 1"),
    "How many votes decide; the default lets any two quorums meet in an honest replica.")
  static let unsafe = Field(
    "unsafe", FieldType<Bool>.boolean, "false",
    "Allows sizes and numbers of Byzantine nodes for which the system guarantees nothing.")
  static let letValues = Field(
    "let", letMap, "{}",
    "Variables. Use `$name` in any field; `sweep:` and `--set` can override them.")
  static let parameters = Field(
    "parameters", FieldType<Parameters>.systemParameters, "{}", "The system's own parameters.")
  static let clients = Field(
    "clients", ClientFields.kind, "{}", "The clients and their load, in a system that has them.")
  static let links = Field(
    "links", LinkFields.links, "{}",
    "Named link rules. `default` applies first; later rules override it field by field.")
  static let regions = Field(
    "regions", RegionFields.kind, absent: .value(RegionPlacement(), description: "none"),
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
    "costs", FieldType<[Named<Ticks>]>.costs, "{}",
    "The cost of each operation in time; 0 if not given.")
  static let cores = Field(
    "cores", FieldType<Int>.integerInRange(1...1_024), "1", "The number of CPU cores per node.")
  static let partitions = Field(
    "partitions", FieldType<[Partition]>.list(of: PartitionFields.kind), "[]", "Network partitions."
  )
  static let crashes = Field(
    "crashes", FieldType<[Outage]>.list(of: CrashFields.kind), "[]",
    "Nodes that crash, and perhaps restart.")
  static let pauses = Field(
    "pauses", FieldType<[Outage]>.list(of: PauseFields.kind), "[]",
    "Nodes that pause and keep their state.")
  static let byzantine = Field(
    "byzantine", FieldType<[ByzantineGroup]>.list(of: ByzantineFields.kind), "[]",
    "Byzantine nodes and their behaviours.")
  static let gst = Field(
    "gst", FieldType<Ticks>.durationOrNever, "never",
    """
    The global stabilisation time. After it, links between correct nodes deliver within `delta`, \
    despite `links` and `partitions`. Messages in flight arrive by `gst` + `delta`.
    """)
  static let delta = Field(
    "delta", FieldType<Ticks>.duration, "100 ms",
    "The maximum message delay between correct nodes after `gst`.")
  static let duration = Field(
    "duration", FieldType<Ticks>.positiveDuration, "60 s", "The length of a run in virtual time.")
  static let warmup = Field(
    "warmup", FieldType<Ticks>.duration, "0 ms",
    "Latency and throughput are measured from this time on. Properties and counts cover the whole run."
  )
  static let limits = Field(
    "limits", RunLimitFields.kind, "{}",
    "Resource limits. Reaching a limit makes the run inconclusive.")
  static let seeds = Field(
    "seeds", FieldType<SeedRange>.seeds, "1", "The seeds to run if the command line names none.")
  static let crypto = Field(
    "crypto", FieldType<CryptoMode>.enumKeyword("crypto mode"), "memo",
    "`ideal` signatures, or real ones verified once (`memo`) or always (`full`). By "
      + "default, a seed sweep uses `ideal` and repeats its first seed with `memo`.")
  static let mode = Field(
    "mode", FieldType<ScenarioMode>.enumKeyword("mode"), "simulate",
    "Whether the scenario is written for simulation or for model checking.")
  static let formulas = Field(
    "formulas", FormulaFields.formulas, "{}",
    "Additional properties, as temporal formulas over the system's facts; see `list "
      + "--propositions`.")
  static let properties = Field(
    "properties", FieldType<[String]>.list(of: FieldType<String>.property).optional,
    absent: .derived(nil, description: "all"), "The properties to check.")
  static let mutant = Field(
    "mutant", FieldType<String>.mutant.optional, absent: .value(nil, description: "none"),
    "The deliberate bug to enable, or `none`.")
  static let liveness = Field(
    "liveness", LivenessFields.kind.optional, absent: .value(nil, description: "none"),
    "The liveness phase, in which a quorum stabilises and must make progress.")
  static let draw = Field(
    "draw", RandomRuleFields.draws, "{}", "Fields whose values are drawn from the seed.")
  static let canary = Field(
    "canary", PlantedBugFields.canaries, "[]",
    "Runs that are known to fail. Every seed sweep runs them too, and fails if they pass.")
  static let schedule = Field(
    "schedule", ScheduleFields.schedule.optional, absent: .value(nil, description: "none"),
    "A scripted run: pending inputs, performed in this order.")
  static let check = Field(
    "check", ModelCheckFields.kind.optional, absent: .value(nil, description: "none"),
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
  private static let letMap = FieldType<[Named<String>]>.dictionary(
    from: "names", to: FieldType<String>.rawText
  ) {
    entry, context in
    guard context.validateName(entry) else { return false }
    guard context.variables.contains(where: { $0.key == entry.key }) else {
      context.report(
        .tooLarge, entry.location, "more than \(ParseContext.maxVariables) names",
        hint: "at most \(ParseContext.maxVariables)")
      return false
    }
    guard all.contains(where: { $0.name == entry.key }) else { return true }
    context.report(
      .badName, entry.location, "'\(entry.key)' is the name of a field",
      hint: "call the value something else")
    return false
  }

  static let sharedByAllCases = ["name", "about", "system", "seeds", "mode", "cases", "sweep"]

  /// Returns the fields that apply to a system. For example, `n` requires replicas.
  static func applicableFields(_ system: SystemSchema) -> [any AnyField] {
    let ofReplicas = [replicas.name, faults.name, quorum.name, Self.unsafe.name]
    let absent =
      (system.hasNodeGroup(.replicas) ? [] : ofReplicas)
      + (system.hasNodeGroup(.clients) ? [] : [clients.name])
    return all.filter { !absent.contains($0.name) }
  }

  static let all: [any AnyField] = [
    name, about, system, variant, replicas, faults, quorum, unsafe, letValues, parameters, clients,
    links, bandwidth, regions, stores, clocks, costs, cores, partitions, crashes, pauses, byzantine,
    gst, delta, duration, warmup, limits, seeds, crypto, mode, formulas, properties, mutant,
    liveness, draw, canary, schedule, check, cases, sweep, expect,
  ]
}

extension Scenario {
  /// Parses one case from a tree with its overrides applied.
  ///
  /// Parsing continues after an error, to report all diagnostics at once. The result is valid only
  /// if there were no errors.
  init?(_ tree: YAMLNode, context: ParseContext) {
    guard
      let reader = MappingReader(
        tree, name: "a scenario", fields: TopLevelFields.applicableFields(context.system),
        context: context)
    else { return nil }
    name = reader[TopLevelFields.name]
    about = reader[TopLevelFields.about]
    system = reader[TopLevelFields.system]
    if context.system.isUnknown, let node = tree["system"], node.text != nil {
      context.reportUnknownName(
        system, node.location, noun: "system", known: context.systemNames, code: .unknownSystem)
    }
    variant = Self.readVariant(reader)
    cluster = Self.readClusterSize(reader)
    _ = reader[TopLevelFields.letValues]
    groups = Self.makeNodeGroups(reader, replicas: cluster.replicas)
    context.groups = groups
    parameters = reader[TopLevelFields.parameters]
    clientGroups = Self.readClientGroups(reader)
    links = reader[TopLevelFields.links]
    regions = Self.readRegions(&links, reader)
    stores = reader[TopLevelFields.stores]
    bandwidth = BandwidthFields.movingDefaultFirst(reader[TopLevelFields.bandwidth], \.name).map(
      \.value)
    clocks = reader[TopLevelFields.clocks]
    costs = reader[TopLevelFields.costs]
    cores = reader[TopLevelFields.cores]
    partitions = reader[TopLevelFields.partitions]
    crashes = reader[TopLevelFields.crashes]
    pauses = reader[TopLevelFields.pauses]
    byzantine = reader[TopLevelFields.byzantine]
    gst = reader[TopLevelFields.gst]
    delta = reader[TopLevelFields.delta]
    duration = reader[TopLevelFields.duration]
    warmup = reader[TopLevelFields.warmup]
    limits = reader[TopLevelFields.limits]
    seeds = reader[TopLevelFields.seeds]
    (crypto, hasChosenCrypto) = reader.read(TopLevelFields.crypto)
    mode = reader[TopLevelFields.mode]
    formulas = reader[TopLevelFields.formulas]
    properties = Self.readProperties(reader, parameters, cluster)
    mutant = reader[TopLevelFields.mutant].flatMap { $0 == "none" ? nil : $0 }
    liveness = reader[TopLevelFields.liveness]
    draw = reader[TopLevelFields.draw]
    canaries = reader[TopLevelFields.canary]
    schedule = reader[TopLevelFields.schedule]
    check = reader[TopLevelFields.check]
    _ = reader[TopLevelFields.cases]
    _ = reader[TopLevelFields.sweep]
    expectations = reader[TopLevelFields.expect]
    fillLivenessDefaults(reader)
    ScenarioValidator(reader: reader, scenario: self).validateAll()
    reader.finishAndRecordSettings()
  }

  private mutating func fillLivenessDefaults(_ reader: MappingReader) {
    guard var phase = liveness else { return }
    phase.core = LivenessFields.fillToQuorum(
      phase.core, replicas: serverNodes, byzantine: byzantineNodes.union(faultPlan.byzantine),
      quorum: cluster.replicas == 0 && phase.core.isEmpty ? nodeCount : cluster.quorum)
    liveness = phase
    if phase.isDeadlineComputed {
      phase.within = computeLivenessDeadline(reader)
      liveness = phase
    }
  }

  /// Asks the system to compute the liveness deadline, when the file omits `within`.
  private func computeLivenessDeadline(_ reader: MappingReader) -> Ticks {
    let context = reader.context
    guard !context.diagnostics.hasErrors, !context.system.isUnknown else { return Ticks(1) }
    guard let bound = context.system.progressBound(self) else {
      context.report(
        .missingField, reader.location(of: TopLevelFields.liveness), "'within' is missing",
        hint: "the system '\(context.system.name)' has no default deadline; write 'within: 10 s'")
      return Ticks(1)
    }
    reader.recordComputedDefault(
      TopLevelFields.liveness, LivenessFields.within, durationText(bound))
    return bound
  }

  private static func readVariant(_ reader: MappingReader) -> ProtocolVariantChoice {
    if let choice = reader[TopLevelFields.variant] { return choice }
    let choice = ProtocolVariantChoice(base: reader.context.system.defaultVariant)
    reader.recordComputedDefault(TopLevelFields.variant, choice.base.rawValue)
    return choice
  }

  /// Adds the link rules between regions, and makes each region's latency available to `expect:`.
  private static func readRegions(
    _ links: inout [LinkRule], _ reader: MappingReader
  ) -> [Named<NodeSet>] {
    let placement = reader[TopLevelFields.regions]
    links.insert(contentsOf: placement.rules, at: min(1, links.count))
    reader.context.system.stages += placement.regions.map(\.name)
    return placement.regions
  }

  /// Assigns nodes to the client groups. Expectations may then name the latency of a group.
  private static func readClientGroups(_ reader: MappingReader) -> [ClientGroup] {
    guard reader.context.system.hasNodeGroup(.clients) else { return [] }
    var groups = reader[TopLevelFields.clients]
    var unassigned = ArraySlice(reader.context.groups.first { $0.role == .clients }?.nodes ?? [])
    for index in groups.indices {
      groups[index].nodes = NodeSet(unassigned.prefix(groups[index].count))
      unassigned = unassigned.dropFirst(groups[index].count)
    }
    reader.context.system.stages += groups.compactMap(\.name)
    return groups
  }

  private static func readClusterSize(_ reader: MappingReader) -> ClusterSize {
    let context = reader.context
    guard context.system.hasNodeGroup(.replicas) else {
      // A system without replicas has no f, so skip the checks that involve it.
      return ClusterSize(replicas: 0, faults: 0, quorum: 0, isUnsafe: true)
    }
    let model = context.system.faultModel
    let replicas = reader[TopLevelFields.replicas]
    let faults = reader[TopLevelFields.faults] ?? model.maxFaults(replicas: replicas)
    if !reader.hasField(TopLevelFields.faults) {
      reader.recordComputedDefault(TopLevelFields.faults, "\(faults)")
    }
    let quorum =
      reader[TopLevelFields.quorum] ?? model.quorumSize(replicas: replicas, faults: faults)
    if !reader.hasField(TopLevelFields.quorum) {
      reader.recordComputedDefault(TopLevelFields.quorum, "\(quorum)")
    }
    reader.rejectUnlessSupported(.quorum, fields: [TopLevelFields.quorum])
    context.builtInVariables = [Named("n", "\(replicas)"), Named("f", "\(faults)")]
    return ClusterSize(
      replicas: replicas, faults: faults, quorum: quorum, isUnsafe: reader[TopLevelFields.unsafe])
  }

  /// Assigns node IDs to the groups. Reports an error if the nodes exceed `NodeSet.capacity`.
  private static func makeNodeGroups(_ reader: MappingReader, replicas: Int) -> [NodeGroup] {
    var first = 0
    var sizes: [NodeGroup] = []
    for group in reader.context.system.groups {
      let (count, location) =
        switch group.count {
        case .fixed(let count): (count, reader.node.location)
        case .replicas: (replicas, reader.location(of: TopLevelFields.replicas))
        case .clients:
          (
            clientCount(reader),
            reader.hasField(TopLevelFields.clients)
              ? reader.location(of: TopLevelFields.clients)
              : reader.location(of: TopLevelFields.replicas)
          )
        case .parameter(let name):
          (readCountParameter(name, reader), reader.location(of: TopLevelFields.parameters))
        }
      let room = NodeSet.capacity - first
      if count > room {
        reader.context.report(
          .outOfRange, location,
          (count == 1 ? "1 \(group.singular) is" : "\(count) \(group.plural) are")
            + " too many" + (first == 0 ? "" : " beside \(first) other nodes"),
          hint: "all groups together have at most \(NodeSet.capacity) nodes")
      }
      let size = NodeGroup(
        singular: group.singular, plural: group.plural, role: group.count, first: NodeID(first),
        count: max(0, min(count, room)))
      sizes.append(size)
      first += size.count
    }
    return sizes
  }

  // Looks ahead, because earlier sections can name clients. Errors are reported when `clients:`
  // itself is parsed.

  private static func clientCount(_ reader: MappingReader) -> Int {
    reader.context.withoutReporting {
      let groups = reader.node[TopLevelFields.clients.name].flatMap {
        reader.context.parseValue(ClientFields.kind, $0)
      }
      return groups?.reduce(0) { $0 + $1.count } ?? 1
    }
  }

  private static func readCountParameter(_ name: String, _ reader: MappingReader) -> Int {
    reader.context.withoutReporting {
      let table = reader.context.system.parameters
      guard let defaultValue = table.first(where: { $0.name == name })?.defaultValue,
        let other = YAMLNode(parsing: defaultValue)
      else { return 0 }
      let node = reader.node[TopLevelFields.parameters.name].flatMap(
        reader.context.resolveReference)
      return reader.context.parseValue(
        FieldType<Int>.integerInRange(0...65_535), node?[name] ?? other) ?? 0
    }
  }

  private static func readProperties(
    _ reader: MappingReader, _ parameters: Parameters, _ cluster: ClusterSize
  ) -> [String] {
    if let names = reader[TopLevelFields.properties] { return names }
    let system = reader.context.system
    let names = system.properties.filter {
      !system.publishedProperties.contains($0)
        && system.isPropertyApplicable($0, parameters, cluster)
    }
    reader.recordComputedDefault(TopLevelFields.properties, "[\(names.joined(separator: ", "))]")
    return names
  }
}
