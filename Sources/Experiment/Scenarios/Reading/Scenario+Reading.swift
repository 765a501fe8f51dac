import Cryptography
import Determinism
import Diagnostics
import Faults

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
    (name, about) = (reader[TopLevelFields.name], reader[TopLevelFields.about])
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
    topology = reader[TopLevelFields.topology]
    links = reader[TopLevelFields.links]
    regions = Self.readRegions(&links, reader)
    stores = reader[TopLevelFields.stores]
    bandwidth = BandwidthFields.movingDefaultFirst(reader[TopLevelFields.bandwidth], \.name).map(
      \.value)
    clocks = reader[TopLevelFields.clocks]
    costs = reader[TopLevelFields.costs]
    cores = reader[TopLevelFields.cores]
    classes = reader[TopLevelFields.classes]
    bandwidth += classes.compactMap(\.value.bandwidth)
    partitions = reader[TopLevelFields.partitions]
    (crashes, pauses) = (reader[TopLevelFields.crashes], reader[TopLevelFields.pauses])
    byzantine = reader[TopLevelFields.byzantine]
    context.twins = byzantine.twins.map(\.node)
    rounds = reader[TopLevelFields.rounds]
    triggers = reader[TopLevelFields.triggers]
    (gst, delta) = (reader[TopLevelFields.gst], reader[TopLevelFields.delta])
    duration = reader[TopLevelFields.duration]
    warmup = reader[TopLevelFields.warmup]
    limits = reader[TopLevelFields.limits]
    seeds = reader[TopLevelFields.seeds]
    (crypto, hasChosenCrypto) = reader.read(TopLevelFields.crypto)
    mode = reader[TopLevelFields.mode]
    formulas = reader[TopLevelFields.formulas]
    properties = Self.readProperties(reader, parameters, cluster)
    hasChosenProperties = reader.hasField(TopLevelFields.properties)
    mutant = reader[TopLevelFields.mutant].flatMap { $0 == "none" ? nil : $0 }
    liveness = reader[TopLevelFields.liveness]
    draw = reader[TopLevelFields.draw]
    canaries = reader[TopLevelFields.canary]
    schedule = reader[TopLevelFields.schedule]
    check = reader[TopLevelFields.check]
    _ = (reader[TopLevelFields.cases], reader[TopLevelFields.sweep])
    expectations = reader[TopLevelFields.expect]
    requiresCoverage = reader[TopLevelFields.requireCoverage] ? schedule == nil : false
    (paper, scaling) = (reader[TopLevelFields.paper], reader[TopLevelFields.scaling])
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
    let system = reader.context.system
    if let names = reader[TopLevelFields.properties] {
      return names + system.requiredProperties.filter { !names.contains($0) }
    }
    let names = system.properties.filter {
      !system.publishedProperties.contains($0)
        && system.isPropertyApplicable($0, parameters, cluster)
    }
    reader.recordComputedDefault(TopLevelFields.properties, "[\(names.joined(separator: ", "))]")
    return names
  }
}
