import NocturneDeterminism
import NocturneFaults

/// A kind of fault that a fault model does not allow.
package struct ExcessFault: Hashable, Sendable {
  /// The part of a fault model that rules a fault out. The raw value says so in a clause.
  package enum Assumption: String, Sendable {
    case reliableLinks = "the links are reliable"
    case fifo = "the links keep their order"
    case synchrony = "the timing is synchronous"
    case clockError = "'clockError' does not allow it"
    case storage = "'storage' does not list them"
    case noRecovery = "those nodes do not recover"
    case faultyNodes = "the fault model allows no further faulty node"
    case nodesDown = "'down' does not allow it"

    /// The field of `assumes:` that drops it; nil if a scenario may go beyond it anyway.
    var remedy: String? {
      switch self {
      case .reliableLinks: "links: fair-lossy"
      case .fifo: "fifo: false"
      case .synchrony: "timing: partially-synchronous"
      case .clockError: "clockError: any"
      case .nodesDown: "replicas: {down: all}"
      case .storage, .noRecovery, .faultyNodes: nil
      }
    }
  }

  /// The fault as a noun phrase, such as `lost messages`.
  package let text: String
  package let assumption: Assumption

  fileprivate init?(_ text: String, _ assumption: Assumption, if isExcess: Bool) {
    guard isExcess else { return nil }
    self.text = text
    self.assumption = assumption
  }
}

extension FaultAllowance {
  /// Holds the faulty nodes of the role against its bounds.
  package func excess(byzantine: NodeSet, dead: NodeSet) -> [ExcessFault] {
    [
      ExcessFault(
        "more Byzantine \(plural)", .faultyNodes, if: !self.byzantine.admits(byzantine)),
      ExcessFault(
        "more dead \(plural)", .faultyNodes, if: !admits(dead: dead, beside: byzantine)),
    ].compactMap(\.self)
  }
}

extension Scenario {
  /// Holds one fault against the fault model. It does not count the faulty nodes.
  package func excess(of fault: Fault) -> [ExcessFault] {
    let model = faultModel
    let isSynchronous = faultModel.timing == .synchronous
    let found: [ExcessFault?] =
      switch fault.effect {
      case .crash: fault.restarts ? excessRestarts(of: fault.nodes) : []
      case .pause: [.init("paused nodes", .synchrony, if: isSynchronous && !fault.stopsForGood)]
      // On reliable links a partition only delays messages.
      case .partition:
        [
          .init(
            "late messages", .synchrony,
            if: isSynchronous && model.links == .reliable && separatesCorrectNodes(fault))
        ]
      case .store(let kind, _, _, _): [excess(of: kind)]
      case .clock(let skew, let drift):
        [
          .init("such a clock error", .clockError, if: Ticks(skew.magnitude) > model.clockError),
          .init(
            "drift, whose error grows without bound", .clockError,
            if: drift != 0 && model.clockError != .never),
        ]
      case .link(let effect, _): [excess(of: effect)]
      case .byzantine: []
      }
    return found.compactMap(\.self)
  }

  private func excess(of effect: Fault.LinkEffect) -> ExcessFault? {
    switch effect {
    case .loss, .corrupt: .init("lost messages", .reliableLinks, if: faultModel.links == .reliable)
    case .duplicate: .init("duplicated messages", .reliableLinks, if: faultModel.links == .reliable)
    case .reorder, .hold: .init("late messages", .synchrony, if: faultModel.timing == .synchronous)
    }
  }

  private func excess(of kind: StoreFault.Kind) -> ExcessFault? {
    switch kind {
    case .delay: .init("slow writes", .synchrony, if: faultModel.timing == .synchronous)
    case .torn: .init("torn writes", .storage, if: !faultModel.storage.contains(.powerLoss))
    case .unavailable, .falseFailure:
      .init("I/O errors", .storage, if: !faultModel.storage.contains(.ioErrors))
    case .full: .init("full disks", .storage, if: !faultModel.storage.contains(.fullDisk))
    case .unreadable: .init("read errors", .storage, if: !faultModel.storage.contains(.readErrors))
    // A store that loses data counts as a Byzantine node.
    case .lostAck, .ackBeforeDurable, .truncateTail, .rollback, .bitRot: nil
    }
  }

  private func excessRestarts(of nodes: NodeSet) -> [ExcessFault?] {
    allowances.filter { !$0.recovers && !$0.nodes.intersection(nodes).isEmpty }.map {
      let correct = $0.nodes.intersection(nodes).subtracting(faultPlan.byzantine)
      return ExcessFault("restarts of \($0.plural)", .noRecovery, if: !correct.isEmpty)
    }
  }

  private func separatesCorrectNodes(_ partition: Fault) -> Bool {
    let all = NodeSet(0..<nodeCount)
    let start = partition.from
    // A limit on the nodes that are down can prevent a crash.
    let dead = nodes { $0.stopsForGood && $0.times?.from ?? .never <= start }
      .subtracting(NodeSet(allowances.compactMap(\.down).flatMap(\.nodes)))
    let correct = all.subtracting(byzantineNodes.union(dead))
    let others = partition.separation?.others ?? []
    let sides = [partition.nodes] + (others.isEmpty ? [all] : others)
    return sides.count { !$0.intersection(correct).isEmpty } > 1
  }

  /// The excess of the faults, the links and the steps, each with its top-level field.
  fileprivate func excessOfRun(_ steps: [Schedule.Step]) -> [(field: String, fault: ExcessFault?)] {
    var found: [(String, ExcessFault?)] = faults.flatMap { fault in
      excess(of: fault).map { (fault.field, $0) }
    }
    let reorders = faultModel.isFIFO && linkRules.contains { $0.value.isOrdered == false }
    found.append(("links", ExcessFault("reordered messages", .fifo, if: reorders)))
    for step in steps {
      if step.keepsCopy { found.append(("schedule", excess(of: .duplicate(.always)))) }
      if step.fails { found.append(("schedule", excess(of: .unavailable))) }
      if case .restart(let node) = step.action {
        found += excessRestarts(of: [node]).map { ("schedule", $0) }
      }
    }
    return found
  }

  fileprivate var excessOfSearch: [ExcessFault?] {
    guard let check else { return [] }
    let duplicates = check.network == .set || check.budgets.duplicate > 0
    // A search does not follow recoveries, so any of its crashes may overlap.
    let overlaps = allowances.compactMap(\.down).contains { limit in
      let crashing = check.crashing.isEmpty ? limit.nodes : check.crashing.intersection(limit.nodes)
      return min(check.budgets.crash, crashing.count) > limit.count
    }
    return [
      duplicates ? excess(of: .duplicate(.always)) : nil,
      ExcessFault("reordered messages", .fifo, if: faultModel.isFIFO && check.network != .fifo),
      ExcessFault("so many crashes at once", .nodesDown, if: overlaps),
    ]
  }

  /// Describes the faults of a run that the fault model does not allow, each as a noun phrase.
  ///
  /// - Parameter steps: Replaces the scenario's schedule.
  package func excessFaults(with steps: [Schedule.Step]? = nil) -> [String] {
    let steps = steps ?? schedule?.steps ?? []
    var whole = self
    // A schedule is the beginning of a run, so a node that recovers may still do that.
    for case .crash(let node) in steps.map(\.action) where !recoveringNodes.contains(node) {
      whole.add(Fault(.crash, of: [node]))
    }
    let ofNodes = allowances.flatMap {
      let (byzantine, dead) = whole.faultyNodes(in: $0)
      return $0.excess(byzantine: byzantine, dead: dead)
    }
    let texts = (ofNodes + excessOfRun(steps).compactMap(\.fault)).map(\.text)
    return texts.reduce([]) { $0.contains($1) ? $0 : $0 + [$1] }
  }
}

extension ScenarioValidator {
  /// Reports settings under `assumes.replicas` that concern no node.
  private func checkBoundsOfReplicas() {
    let allowances = scenario.replicaAllowances
    var declared = context.system.faultModel.replicas
    // It also decides the size of the cluster.
    declared.byzantine = scenario.faultModel.replicas.byzantine
    guard let role = allowances.first, allowances.allSatisfy({ $0.roleName != nil }),
      scenario.faultModel.replicas != declared
    else { return }
    context.report(
      .conflictingFields, section.location(of: \.faultModel),
      "'assumes.replicas' concerns no node, because each role of servers has its own bounds",
      hint: "write those settings for each role, as in '\(role.field(with: "…"))'")
  }

  /// Reports the faults that contradict an assumption about links, timing or clocks.
  func checkAssumptions() {
    guard !context.hasErrors else { return }
    let model = scenario.faultModel
    let facts = context.system.emittedFacts
    let roles = [model.replicas, model.clients] + model.others.map(\.value)
    for name in roles.compactMap(\.recoveredBy) where !facts.contains(name) {
      context.reportUnknownName(
        name, section.location(of: \.faultModel), noun: "fact", known: facts, code: .unknownWord)
    }
    checkBoundsOfReplicas()
    guard !scenario.cluster.isUnsafe else { return }
    let all =
      scenario.excessOfRun(scenario.schedule?.steps ?? [])
      + scenario.excessOfSearch.map { (field: "check", fault: $0) }
    var reported: [[String]] = []
    for case (let field, let fault?) in all where !reported.contains([field, fault.text]) {
      guard let remedy = fault.assumption.remedy else { continue }
      reported.append([field, fault.text])
      context.report(
        .conflictingFields, section.node.location(of: [field]) ?? section.node.location,
        "the fault model does not allow \(fault.text)",
        hint: "remove that from '\(field)', or write 'assumes: {\(remedy)}'")
    }
  }
}
