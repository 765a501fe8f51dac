import Determinism
import Diagnostics
import Faults

/// Validates the constraints between the fields of a scenario.
struct CrossChecks {
  let reader: ObjectReader
  let scenario: Scenario

  private var reading: Reading { reader.reading }
  private var model: FaultModel { reading.system.faultModel }

  func run() {
    checkSizes()
    checkClientGroupNames()
    checkWarmup()
    checkByzantineCount()
    checkTwins()
    checkLiveness()
    checkLivenessStart()
    checkInjectedMessages()
    checkExpectations()
    checkFeatures()
    reportIneffectiveFields()
    if !reading.diagnostics.hasErrors, !reading.system.isStandIn { runSystemCheck() }
  }

  /// A group's name is a prefix of figures such as `writers.p99`, so it must be unambiguous.
  private func checkClientGroupNames() {
    for entry in reader.node.at(["clients", "groups"])?.entries ?? []
    where reading.system.stages.count(where: { $0 == entry.key }) > 1
      || SystemSchema.commonFigures.contains(where: { $0.name.hasPrefix(entry.key + ".") })
    {
      reading.report(
        .badName, entry.place, "'\(entry.key)' already names a stage, region or figure",
        hint: "rename the group")
    }
  }

  private func checkWarmup() {
    let end = scenario.loadEnd ?? scenario.duration
    guard scenario.warmup > .zero, !reading.system.isStandIn else { return }
    if reading.system.stages.isEmpty {
      reading.report(
        .conflictingFields, reader.place(of: TopFields.warmup),
        "'\(scenario.system)' has no requests to measure", hint: "leave 'warmup' out")
    } else if scenario.warmup >= end {
      reading.report(
        .outOfRange, reader.place(of: TopFields.warmup),
        "the warm-up leaves nothing to measure: the load ends at \(durationText(end))",
        hint: "shorten 'warmup', or let the load last longer")
    }
  }

  private func checkSizes() {
    let size = scenario.cluster
    if size.quorum > size.replicas {
      reading.report(
        .outOfRange, reader.place(of: TopFields.quorum),
        "a quorum of \(size.quorum) votes cannot be had from \(size.replicas) replicas",
        hint: "at most \(size.replicas)")
    }
    guard !size.isUnsafe else { return }
    let maxByzantine = model.maxByzantine(faults: size.faults)
    if size.replicas < model.minReplicas(faults: size.faults) {
      reading.report(
        .tooFewReplicas, reader.place(of: TopFields.replicas),
        "\(size.replicas) replicas cannot tolerate f = \(size.faults): "
          + "n must be at least \(model.replicasPerFault)f + 1",
        hint: "take \(suggestedClusterSize(size)), or set 'unsafe: true' to allow this")
    } else if 2 * size.quorum - size.replicas <= maxByzantine {
      let common = max(0, 2 * size.quorum - size.replicas)
      reading.report(
        .quorumTooSmall, reader.place(of: TopFields.quorum),
        "two quorums of \(size.quorum) out of \(size.replicas) may share only "
          + "\(common) of the replicas, and \(maxByzantine) may be Byzantine",
        hint: "take quorum: "
          + "\(model.quorum(replicas: size.replicas, faults: size.faults)), "
          + "or set 'unsafe: true' to allow this")
    }
  }

  /// Suggests how to satisfy n ≥ 3f + 1: a larger n if within the limit, otherwise a smaller f.
  private func suggestedClusterSize(_ size: ClusterSize) -> String {
    let needed = model.minReplicas(faults: size.faults)
    return needed <= ClusterSize.maxReplicas
      ? "n: \(needed)" : "f: \(model.maxFaults(replicas: size.replicas)) or less"
  }

  private func checkByzantineCount() {
    guard let replicas = reading.groups.first(where: { $0.role == .replicas }),
      !scenario.cluster.isUnsafe
    else { return }
    let limit = model.maxByzantine(faults: scenario.cluster.faults)
    let reason =
      model == .crash ? "but the system tolerates only crashes" : "more than f = \(limit)"
    if let check = scenario.check, check.with.isEmpty {
      // With `check.with`, this is validated later, after its overrides are applied.
      let liars = check.byzantine.nodes.intersection(replicas.nodes).count
      if liars > limit {
        reading.report(
          .tooManyLiars,
          reader.node.at(["check", "byzantine"])?.place ?? reader.place(of: TopFields.check),
          "\(liars) \(replicas.plural) are Byzantine, \(reason)",
          hint: "set 'unsafe: true' to allow this")
      }
    }
    let stores = scenario.faultPlan.lyingStores
    let liars = scenario.liars.union(stores).intersection(replicas.nodes).count
    guard liars > limit else { return }
    let isOfStores = scenario.liars.isEmpty
    reading.report(
      .tooManyLiars,
      isOfStores ? reader.place(of: TopFields.stores) : reader.place(of: TopFields.byzantine),
      "\(liars) \(replicas.plural) are Byzantine\(stores.isEmpty ? "" : " or have Byzantine stores"), "
        + reason,
      hint: "set 'unsafe: true' to allow this")
  }

  /// Checks that no node has the Twins behaviour twice.
  private func checkTwins() {
    var duplicated = NodeSet()
    for twin in scenario.faultPlan.twins where !duplicated.insert(twin.node) {
      reading.report(
        .overlappingFaults, reader.place(of: TopFields.byzantine),
        "\(reading.groups.name(of: twin.node)) has twins twice",
        hint: "a node has at most two copies; keep one 'twins' behaviour")
      return
    }
  }

  /// Checks that the stable replicas form a quorum, and that the run lasts until the deadline.
  private func checkLiveness() {
    guard let phase = scenario.liveness, !reading.system.isStandIn else { return }
    let quorum = scenario.cluster.quorum
    if phase.core.count < quorum {
      reading.report(
        .outOfRange, reader.place(of: TopFields.liveness),
        "only \(phase.core.count) replicas are correct, fewer than the \(quorum) of a core",
        hint: "a core must be a quorum")
    }
    if let after = phase.after, after + phase.within > scenario.duration {
      reading.report(
        .outOfRange, reader.place(of: TopFields.liveness),
        "the run ends at \(durationText(scenario.duration)), before the progress required within "
          + "\(durationText(phase.within)) after \(durationText(after)) is due",
        hint: "let the duration be \(durationText(after + phase.within)) at least")
    }
  }

  /// Rejects expectations about properties that are not checked.
  private func checkExpectations() {
    for entry in reader.node["expect"].flatMap(reading.resolveReference)?.entries ?? []
    where reading.system.properties.contains(entry.key)
      && !scenario.properties.contains(entry.key)
    {
      reading.report(
        .conflictingFields, entry.place,
        "something is expected of '\(entry.key)', which 'properties:' leaves out",
        hint: "add it to 'properties:', or remove the expectation")
    }
  }

  private func checkFeatures() {
    let tree = reader.node
    for (feature, field) in Self.features {
      guard let node = tree[field] else { continue }
      switch node.content {
      case .mapping(let entries) where entries.isEmpty: continue
      case .sequence(let items) where items.isEmpty: continue
      case .scalar where field == TopFields.gst.name && scenario.gst == .never: continue
      case .scalar, .mapping, .sequence: break
      }
      reading.require(feature, node.place, "'\(field):'")
    }
    if let limit = tree["limits"]?["memory"] {
      reading.require(.memoryLimit, limit.place, "'limits.memory'")
    }
    if scenario.mode == .explore {
      reading.require(.exploration, reader.place(of: TopFields.mode), "'mode: explore'")
    }
    for store in scenario.stores where !store.value.faults.isEmpty {
      let place = tree["stores"]?[store.name]?["faults"]?.place ?? tree.place
      reading.require(.storeFaults, place, "a store fault")
    }
  }

  private static let features: [(ScenarioFeature, String)] = [
    (.partitions, "partitions"), (.crashes, "crashes"), (.pauses, "pauses"),
    (.byzantine, "byzantine"), (.clocks, "clocks"), (.gst, "gst"), (.schedule, "schedule"),
    (.liveness, "liveness"), (.draw, "draw"), (.check, "check"),
  ]

  private func runSystemCheck() {
    for complaint in reading.system.check(scenario) {
      let path = complaint.path.split(separator: ".").map(String.init)
      var place = reader.node.place
      for length in path.indices {
        if let node = reader.node.at(path[...length]) { place = node.place }
      }
      if place == reader.node.place { place = Reading.noLocation }
      reading.report(.systemCheck, place, complaint.message, hint: complaint.hint)
    }
  }
}
