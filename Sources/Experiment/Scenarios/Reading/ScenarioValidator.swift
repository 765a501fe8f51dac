import Determinism
import Diagnostics
import Faults

/// Validates the constraints between the fields of a scenario.
struct ScenarioValidator {
  let reader: MappingReader
  let scenario: Scenario

  var context: ParseContext { reader.context }
  private var model: FaultModel { context.system.faultModel }

  func validateAll() {
    checkClusterSize()
    checkTopology()
    checkNodeClasses()
    checkClientGroupNames()
    checkWarmup()
    checkByzantineCount()
    rejectDuplicateTwins()
    validateLivenessSettings()
    checkGSTIsSetOnce()
    checkInjectedMessages()
    validateExpectedProperties()
    reportUnsupportedFeatures()
    reportIneffectiveFields()
    if !context.diagnostics.hasErrors, !context.system.isUnknown { runSystemValidation() }
  }

  /// A group's name is a prefix of metrics such as `writers.p99`, so it must be unambiguous.
  private func checkClientGroupNames() {
    for entry in reader.node.descendant(["clients", "groups"])?.entries ?? []
    where context.system.stages.count(where: { $0 == entry.key }) > 1
      || SystemSchema.commonFigures.contains(where: { $0.name.hasPrefix(entry.key + ".") })
    {
      context.report(
        .badName, entry.location, "'\(entry.key)' already names a stage, region or figure",
        hint: "rename the group")
    }
  }

  private func checkWarmup() {
    let end = scenario.loadEnd ?? scenario.duration
    guard scenario.warmup > .zero, !context.system.isUnknown else { return }
    if context.system.stages.isEmpty {
      context.report(
        .conflictingFields, reader.location(of: TopLevelFields.warmup),
        "'\(scenario.system)' has no requests to measure", hint: "leave 'warmup' out")
    } else if scenario.warmup >= end {
      context.report(
        .outOfRange, reader.location(of: TopLevelFields.warmup),
        "the warm-up leaves nothing to measure: the load ends at \(durationText(end))",
        hint: "shorten 'warmup', or let the load last longer")
    }
  }

  private func checkClusterSize() {
    let size = scenario.cluster
    let voters = model.voters(replicas: size.replicas, faults: size.faults)
    if size.quorum > voters {
      context.report(
        .outOfRange, reader.location(of: TopLevelFields.quorum),
        "a quorum of \(size.quorum) votes cannot be had from \(voters) replicas",
        hint: "at most \(voters)")
    }
    guard !size.isUnsafe else { return }
    let maxByzantine = model.maxByzantine(faults: size.faults)
    if size.replicas < model.minReplicas(faults: size.faults) {
      context.report(
        .tooFewReplicas, reader.location(of: TopLevelFields.replicas),
        "\(size.replicas) replicas cannot tolerate f = \(size.faults): "
          + "n must be at least \(model.replicasPerFault)f + 1",
        hint: "take \(suggestedClusterSize(size)), or set 'unsafe: true' to allow this")
    } else if 2 * size.quorum - voters <= maxByzantine {
      let common = max(0, 2 * size.quorum - voters)
      context.report(
        .quorumTooSmall, reader.location(of: TopLevelFields.quorum),
        "two quorums of \(size.quorum) out of \(voters) may share only "
          + "\(common) of the replicas, and \(maxByzantine) may be Byzantine",
        hint: "take quorum: "
          + "\(model.quorumSize(replicas: size.replicas, faults: size.faults)), "
          + "or set 'unsafe: true' to allow this")
    }
  }

  /// Suggests how to satisfy n ≥ 3f + 1: a larger n if within the limit, otherwise a smaller f.
  private func suggestedClusterSize(_ size: ClusterSize) -> String {
    let needed = model.minReplicas(faults: size.faults)
    return needed <= context.system.maxReplicas
      ? "n: \(needed)" : "f: \(model.maxFaults(replicas: size.replicas)) or less"
  }

  private func checkByzantineCount() {
    guard let replicas = context.groups.first(where: { $0.role == .replicas }),
      !scenario.cluster.isUnsafe
    else { return }
    let limit = model.maxByzantine(faults: scenario.cluster.faults)
    let reason =
      model == .crash ? "but the system tolerates only crashes" : "more than f = \(limit)"
    if let check = scenario.check, check.overrides.isEmpty {
      // If `check.with` overrides fields, the count is validated later, with the overrides applied.
      let byzantineCount = check.byzantine.nodes.intersection(replicas.nodes).count
      if byzantineCount > limit {
        context.report(
          .tooManyByzantineNodes,
          reader.node.descendant(["check", "byzantine"])?.location
            ?? reader.location(of: TopLevelFields.check),
          "\(byzantineCount) \(replicas.plural) are Byzantine, \(reason)",
          hint: "set 'unsafe: true' to allow this")
      }
    }
    let stores = scenario.faultPlan.stores.filter(\.losesData).reduce(NodeSet()) {
      $0.union($1.nodes)
    }
    let byzantineCount = scenario.byzantineNodes.union(stores).intersection(replicas.nodes).count
    guard byzantineCount > limit else { return }
    let isOfStores = scenario.byzantineNodes.isEmpty
    context.report(
      .tooManyByzantineNodes,
      isOfStores
        ? reader.location(of: TopLevelFields.stores)
        : reader.location(of: TopLevelFields.byzantine),
      "\(byzantineCount) \(replicas.plural) are Byzantine\(stores.isEmpty ? "" : " or have Byzantine stores"), "
        + reason,
      hint: "set 'unsafe: true' to allow this")
  }

  /// Checks that no node has the Twins behaviour twice.
  private func rejectDuplicateTwins() {
    var duplicated = NodeSet()
    for twin in scenario.faultPlan.twins where !duplicated.insert(twin.node) {
      context.report(
        .overlappingFaults, reader.location(of: TopLevelFields.byzantine),
        "\(context.groups.name(of: twin.node)) has twins twice",
        hint: "a node has at most two copies; keep one 'twins' behaviour")
      return
    }
  }

  /// Checks that a quorum of replicas is correct, and that the run lasts until the liveness
  /// deadline.
  private func validateLivenessSettings() {
    guard let phase = scenario.liveness, !context.system.isUnknown else { return }
    let quorum = scenario.cluster.quorum
    if phase.core.count < quorum {
      context.report(
        .outOfRange, reader.location(of: TopLevelFields.liveness),
        "only \(phase.core.count) replicas are correct, fewer than the \(quorum) of a core",
        hint: "a core must be a quorum")
    }
    if let after = phase.after, after + phase.within > scenario.duration {
      context.report(
        .outOfRange, reader.location(of: TopLevelFields.liveness),
        "the run ends at \(durationText(scenario.duration)), before the progress required within "
          + "\(durationText(phase.within)) after \(durationText(after)) is due",
        hint: "let the duration be \(durationText(after + phase.within)) at least")
    }
  }

  /// Rejects expectations about properties that are not checked.
  private func validateExpectedProperties() {
    for entry in reader.node["expect"].flatMap(context.resolveReference)?.entries ?? []
    where context.system.properties.contains(entry.key)
      && !scenario.properties.contains(entry.key)
    {
      guard context.system.isPropertyApplicable(entry.key, scenario.parameters, scenario.cluster)
      else {
        context.report(
          .conflictingFields, entry.location,
          "something is expected of '\(entry.key)', which does not apply with these settings",
          hint: "turn on the part of the system that it is about, or remove the expectation")
        continue
      }
      context.report(
        .conflictingFields, entry.location,
        "something is expected of '\(entry.key)', which 'properties:' leaves out",
        hint: "add it to 'properties:', or remove the expectation")
    }
  }

  private func reportUnsupportedFeatures() {
    let tree = reader.node
    for (feature, field) in Self.features {
      guard let node = tree[field] else { continue }
      switch node.content {
      case .mapping(let entries) where entries.isEmpty: continue
      case .sequence(let items) where items.isEmpty: continue
      case .scalar where field == TopLevelFields.gst.name && scenario.gst == .never: continue
      case .scalar, .mapping, .sequence: break
      }
      context.reportIfUnsupported(feature, node.location, "'\(field):'")
    }
    if let limit = tree["limits"]?["memory"] {
      context.reportIfUnsupported(.memoryLimit, limit.location, "'limits.memory'")
    }
    if scenario.mode == .explore {
      context.reportIfUnsupported(
        .exploration, reader.location(of: TopLevelFields.mode), "'mode: explore'")
    }
    for store in scenario.stores where !store.value.faults.isEmpty {
      let location = tree["stores"]?[store.name]?["faults"]?.location ?? tree.location
      context.reportIfUnsupported(.storeFaults, location, "a store fault")
    }
  }

  private static let features: [(ScenarioFeature, String)] = [
    (.partitions, "partitions"), (.crashes, "crashes"), (.pauses, "pauses"),
    (.partitions, "rounds"), (.crashes, "triggers"),
    (.byzantine, "byzantine"), (.clocks, "clocks"), (.gst, "gst"), (.schedule, "schedule"),
    (.liveness, "liveness"), (.draw, "draw"), (.check, "check"),
  ]

  private func runSystemValidation() {
    for error in context.system.check(scenario) {
      let path = error.path.split(separator: ".").map(String.init)
      var location = reader.node.location
      for length in path.indices {
        if let node = reader.node.descendant(path[...length]) { location = node.location }
      }
      if location == reader.node.location { location = ParseContext.noLocation }
      context.report(.systemCheck, location, error.message, hint: error.hint)
    }
  }
}
