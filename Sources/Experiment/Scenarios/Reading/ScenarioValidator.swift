import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults

/// Validates the constraints between the fields of a scenario, whether it was read or edited.
struct ScenarioValidator {
  let section: Section<Scenario>
  let scenario: Scenario

  var context: ParseContext { section.context }
  private var model: FaultModel { scenario.sizeModel }

  func validateAll() {
    let weights: Int = scenario.cluster.stake.count
    if weights == 0 { checkClusterSize() } else { checkStake() }
    // The other checks would give some replicas the weights of others.
    if weights != 0, weights != scenario.cluster.replicas { return }
    checkTopology()
    checkNodeClasses()
    checkNamesOfParts()
    checkEvents()
    checkRoles()
    checkWarmup()
    checkByzantineCount()
    checkAssumptions()
    rejectDuplicateTwins()
    validateLivenessSettings()
    checkGSTIsSetOnce()
    checkInjectedMessages()
    checkOperation()
    validateExpectedProperties()
    checkBoundedParts()
    reportUnsupportedFeatures()
    reportIneffectiveFields()
    if !context.hasErrors, !context.system.isUnknown { runSystemValidation() }
  }

  /// Reports a topology that the system ignores, or that does not exist for its number of servers.
  private func checkTopology() {
    section.reject([\.topology], unless: .topology)
    guard context.system.implements.contains(.topology), !context.hasErrors,
      let (message, hint) = scenario.topology.obstacle(size: scenario.serverNodes.count)
    else { return }
    section.report(
      .outOfRange, at: section.has(\.topology) ? \.topology : \.cluster.replicas, message,
      hint: hint)
  }

  /// Reports a node in two classes, and a class that changes nothing.
  private func checkNodeClasses() {
    guard !context.hasErrors else { return }
    var classified = NodeSet()
    for named in scenario.classes {
      let hardware = named.value
      let location = section.location(of: \.classes, part: named.name)
      if let node = hardware.nodes.first(where: classified.contains) {
        context.report(
          .conflictingFields, location, "\(scenario.name(of: node)) is in two classes",
          hint: "remove it from '\(named.name)', or from the earlier class")
      }
      classified = classified.union(hardware.nodes)
      let isPlain = hardware.cores == nil && hardware.costs.isEmpty && hardware.bandwidth == nil
      if context.warnsOfIdleFields, isPlain || hardware.nodes.isEmpty {
        context.report(
          .noEffect, location, severity: .warning, "the class '\(named.name)' changes nothing",
          hint: "it needs nodes, and 'cores', 'costs' or 'bandwidth'")
      }
    }
  }

  private func checkWarmup() {
    let end = scenario.loadEnd ?? scenario.duration
    guard scenario.warmup > .zero, !context.system.isUnknown else { return }
    if context.system.stages.isEmpty {
      section.report(
        .conflictingFields, at: \.warmup, "'\(scenario.system)' has no requests to measure",
        hint: "leave 'warmup' out")
    } else if scenario.warmup >= end {
      section.report(
        .outOfRange, at: \.warmup,
        "the warm-up leaves nothing to measure: the load ends at \(durationText(end))",
        hint: "shorten 'warmup', or let the load last longer")
    }
  }

  private func checkClusterSize() {
    let size = scenario.cluster
    let voters = model.voters(replicas: size.replicas, faults: size.faults)
    if size.quorum > voters {
      section.report(
        .outOfRange, at: \.chosenQuorum,
        "a quorum of \(size.quorum) votes cannot be had from \(voters) replicas",
        hint: "at most \(voters)")
    }
    guard !size.isUnsafe else { return }
    let maxByzantine = model.maxByzantine(faults: size.faults)
    if size.replicas < model.sizeBound.minReplicas(faults: size.faults) {
      section.report(
        .tooFewReplicas, at: \.cluster.replicas,
        "\(size.replicas) replicas cannot tolerate f = \(size.faults): "
          + "n must be at least \(model.sizeBound.text)",
        hint: "take \(suggestedClusterSize(size)), or set 'unsafe: true' to allow this")
    } else if 2 * size.quorum - voters <= maxByzantine {
      let common = max(0, 2 * size.quorum - voters)
      section.report(
        .quorumTooSmall, at: \.chosenQuorum,
        "two quorums of \(size.quorum) out of \(voters) may share only "
          + "\(common) of the replicas, and \(maxByzantine) may be Byzantine",
        hint: "take quorum: "
          + "\(model.quorumSize(replicas: size.replicas, faults: size.faults)), "
          + "or set 'unsafe: true' to allow this")
    }
  }

  /// Suggests how to satisfy the resilience: a larger n if within the limit, otherwise a smaller f.
  private func suggestedClusterSize(_ size: ClusterSize) -> String {
    let needed = model.sizeBound.minReplicas(faults: size.faults)
    return needed <= context.system.maxReplicas
      ? "n: \(needed)" : "f: \(model.sizeBound.maxFaults(replicas: size.replicas)) or less"
  }

  private func checkByzantineCount() {
    if !scenario.cluster.isUnsafe { scenario.replicaAllowances.forEach(checkByzantineCount) }
  }

  private func checkByzantineCount(among replicas: FaultAllowance) {
    let limit = replicas.byzantine
    let own = scenario.faultModel.others.first { $0.name == replicas.roleName }?.value
    func subject(_ nodes: NodeSet) -> String {
      nodes.count == 1
        ? nodes.map(scenario.name).joined() + " is" : "\(nodes.count) \(replicas.plural) are"
    }
    func reason(_ nodes: NodeSet) -> String {
      switch (own ?? scenario.faultModel.replicas).byzantine {
      case 0: "but the system tolerates only crashes"
      case .f where !limit.stake.isEmpty:
        "with a stake of \(scenario.cluster.stake(of: nodes)), more than f = \(limit.amount)"
      case .f: "more than f = \(limit.amount)"
      default: "more than the \(limit.amount) of the fault model"
      }
    }
    if let check = scenario.check, check.overrides.isEmpty {
      // If `check.with` overrides fields, the count is validated later, with the overrides applied.
      let searched = check.byzantine.nodes.intersection(replicas.nodes)
      if !limit.admits(searched) {
        section.report(
          .tooManyByzantineNodes, at: \.check, part: "byzantine",
          "\(subject(searched)) Byzantine, \(reason(searched))",
          hint: "set 'unsafe: true' to allow this")
      }
    }
    let stores = scenario.faultPlan.stores.filter(\.losesData).reduce(NodeSet()) {
      $0.union($1.nodes)
    }
    let byzantine = scenario.byzantineNodes.union(stores).intersection(replicas.nodes)
    if limit.admits(byzantine) { return }
    let field: PartialKeyPath<Scenario> =
      !scenario.byzantine.isEmpty
      ? \.[field: "byzantine"] : scenario.alteredNodes.isEmpty ? \.storeEntries : \.roles
    let orStores: String =
      byzantine.count == 1 ? " or has a Byzantine store" : " or have Byzantine stores"
    section.report(
      .tooManyByzantineNodes, at: field,
      "\(subject(byzantine)) Byzantine\(stores.isEmpty ? "" : orStores), \(reason(byzantine))",
      hint: "set 'unsafe: true' to allow this")
  }

  /// Checks that no node has the Twins behaviour twice.
  private func rejectDuplicateTwins() {
    var duplicated = NodeSet()
    for twin in scenario.faultPlan.twins where !duplicated.insert(twin.node) {
      section.report(
        .overlappingFaults, at: \.[field: "byzantine"],
        "\(context.groups.name(of: twin.node)) has twins twice",
        hint: "a node has at most two copies; keep one 'twins' behaviour")
      return
    }
  }

  /// Checks that a quorum of replicas is correct, and that the run lasts until the phase begins.
  private func validateLivenessSettings() {
    guard let phase = scenario.liveness, !context.system.isUnknown else { return }
    let quorum = min(scenario.cluster.quorum, scenario.smallestCore)
    let dead = NodeSet(scenario.replicaAllowances.flatMap { scenario.faultyNodes(in: $0).dead })
    let count = scenario.cluster.stake(
      of: phase.core.subtracting(phase.includesSurvivors ? dead : []))
    if count < quorum {
      section.report(
        .outOfRange, at: \.liveness,
        scenario.cluster.stake.isEmpty
          ? "only \(count) replicas are correct, fewer than the \(quorum) of a core"
          : "the correct replicas have a stake of \(count), less than the \(quorum) of a core",
        hint: "a core must be a quorum")
    }
    if let after = phase.after, after > scenario.duration {
      section.report(
        .outOfRange, at: \.liveness,
        "the run ends at \(durationText(scenario.duration)), before the liveness phase begins",
        hint: "let the duration be \(durationText(after)) at least")
    }
    if phase.includesSurvivors, scenario.schedule != nil {
      section.report(
        .conflictingFields, at: \.liveness, part: "survivors",
        "a schedule does not say which of its crashes are for good",
        hint: "name the replicas under 'core' instead")
    }
  }

  /// Rejects expectations about properties that are not checked.
  private func validateExpectedProperties() {
    let subjects = YAMLNode.mapping(scenario.expectations.map { ($0.subject, .mapping([])) })
    for entry in (section.node["expect"].flatMap(context.resolveReference) ?? subjects).entries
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
    let tree = section.node
    for (feature, property) in Self.features
    where !context.system.supportedFeatures.contains(feature) && section.has(property) {
      let name = section.name(of: property)
      if ["{}", "[]"].contains(tree[name]?.flowText) || feature == .gst && scenario.gst == .never {
        continue
      }
      context.reportIfUnsupported(feature, section.location(of: property), "'\(name):'")
    }
    let limit = tree["limits"]?["memory"]
    if limit != nil || scenario.limits.memory != RunLimits().memory {
      context.reportIfUnsupported(.memoryLimit, (limit ?? tree).location, "'limits.memory'")
    }
    for store in scenario.stores where !scenario.faults(ofStore: store.name).isEmpty {
      let location = tree["stores"]?[store.name]?["faults"]?.location ?? tree.location
      context.reportIfUnsupported(.storeFaults, location, "a store fault")
    }
  }

  private static let features: [(ScenarioFeature, any PartialKeyPath<Scenario> & Sendable)] = [
    (.partitions, \Scenario.[field: "partitions"]), (.crashes, \Scenario.[field: "crashes"]),
    (.pauses, \Scenario.[field: "pauses"]), (.partitions, \Scenario.roundEntries),
    (.crashes, \Scenario.[field: "triggers"]), (.byzantine, \Scenario.[field: "byzantine"]),
    (.clocks, \Scenario.[field: "clocks"]), (.gst, \Scenario.chosenGST),
    (.schedule, \Scenario.script), (.liveness, \Scenario.liveness), (.draw, \Scenario.draw),
    (.check, \Scenario.check),
  ]

  private func runSystemValidation() {
    for error in context.system.check(scenario) {
      let path = error.path.split(separator: ".").map(String.init)
      let location = section.node.location(of: path) ?? ParseContext.noLocation
      context.report(.systemCheck, location, error.message, hint: error.hint)
    }
  }
}
