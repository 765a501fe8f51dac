import Determinism
package import Faults

/// A kind of fault that a scenario has, and that its fault model does not allow.
package struct ExcessFault: Hashable, Sendable {
  /// The top-level field that has the fault.
  let field: String
  /// The fault as a noun phrase, such as `lost messages`.
  package let text: String
  /// The field of `assumes:` that would allow it.
  let remedy: String
}

extension Scenario {
  /// The faults that contradict an assumption about links, timing or clocks.
  var excessNetworkFaults: [ExcessFault] {
    var found: [ExcessFault] = []
    var remedy = ""
    func add(_ field: String, _ text: String, if isUsed: Bool) {
      if isUsed { found.append(ExcessFault(field: field, text: text, remedy: remedy)) }
    }
    func linksHave(_ fault: (LinkRule) -> Probability?) -> Bool {
      links.contains { fault($0) ?? .never != .never }
    }
    if faultModel.links == .reliable {
      remedy = "links: fair-lossy"
      add("links", "lost messages", if: linksHave(\.loss) || linksHave(\.corrupt))
      add("links", "duplicated messages", if: linksHave(\.duplicate))
      add(
        "check", "duplicated messages",
        if: check?.network == .set || check?.budgets.duplicate ?? 0 > 0)
      add(
        "schedule", "duplicated messages", if: schedule?.steps.contains(where: \.keepsCopy) == true)
    }
    if faultModel.isFIFO {
      remedy = "fifo: false"
      add("links", "reordered messages", if: linkRules.contains { $0.value.isOrdered == false })
      add("check", "reordered messages", if: check?.network ?? .fifo != .fifo)
    }
    if faultModel.timing == .synchronous {
      remedy = "timing: partially-synchronous"
      add("pauses", "paused nodes", if: pauses.contains { $0.until != .never })
      add("triggers", "paused nodes", if: triggers.contains { $0.fault == .pause })
      add(
        "links", "late messages", if: links.contains(where: \.holds) || linksHave(\.reorder?.chance)
      )
      add("stores", "slow writes", if: faultPlan.stores.contains { $0.kind == .delay })
    }
    if !faultModel.allowsPartitions {
      func separatesCorrectNodes(_ sides: [NodeSet], from start: Ticks) -> Bool {
        let dead = (crashes + pauses).filter { $0.until == .never && $0.from <= start }.flatMap(
          \.nodes)
        let correct = NodeSet(0..<nodeCount).subtracting(byzantineNodes.union(NodeSet(dead)))
        return sides.count { !$0.intersection(correct).isEmpty } > 1
      }
      add(
        "partitions", "late messages",
        if: partitions.contains { separatesCorrectNodes($0.sides, from: $0.from) })
      add(
        "rounds", "late messages",
        if: rounds.contains { separatesCorrectNodes($0.sides, from: .zero) })
      add("triggers", "late messages", if: triggers.contains { $0.fault == .isolate })
    }
    remedy = "clockError: any"
    add(
      "clocks", "such a clock error",
      if: clocks.contains { Ticks($0.value.skew.magnitude) > faultModel.clockError })
    add(
      "clocks", "drift, whose error grows without bound",
      if: faultModel.clockError != .never && clocks.contains { $0.value.drift != 0 })
    return found
  }

  /// Describes the faults of a run that the fault model does not allow, each as a noun phrase.
  ///
  /// - Parameter steps: Replaces the scenario's schedule.
  package func excessFaults(with steps: [Schedule.Step]? = nil) -> [String] {
    let (plan, steps) = (faultPlan, steps ?? schedule?.steps ?? [])
    var restarted = NodeSet(plan.crashes.filter { $0.restart != .never }.map(\.node))
    var stopped = NodeSet((crashes + pauses).filter { $0.until == .never }.flatMap(\.nodes))
    for trigger in triggers where trigger.fault != .isolate {
      let times = Int(clamping: trigger.occurrences.upperBound - trigger.occurrences.lowerBound + 1)
      if trigger.duration == .never {
        stopped = stopped.union(NodeSet(trigger.nodes.prefix(times)))
      }
      if trigger.fault == .crash, trigger.duration != .never {
        restarted = restarted.union(trigger.nodes)
      }
    }
    for step in steps {
      if case .restart(let node) = step.action { restarted.insert(node) }
      guard case .crash(let node) = step.action else { continue }
      // A schedule is the beginning of a run, so a node that recovers may still do that.
      if !recoveringNodes.contains(node) { stopped.insert(node) }
    }
    // The liveness phase brings its core back.
    stopped = stopped.subtracting(revivedNodes)
    var found = excessNetworkFaults.filter { $0.field != "check" }.map(\.text)
    for allowed in allowances {
      let (nodes, name) = (allowed.group.nodes, allowed.group.plural)
      let correct = nodes.subtracting(plan.byzantine)
      let (byzantine, dead) = (nodes.count - correct.count, stopped.intersection(correct).count)
      if byzantine > allowed.byzantine { found.append("more Byzantine \(name)") }
      if dead > min(allowed.dead, max(0, allowed.faulty - byzantine)) {
        found.append("more dead \(name)")
      }
      if !allowed.recovers, !restarted.intersection(correct).isEmpty {
        found.append("restarts of \(name)")
      }
    }
    let kinds = plan.stores.map(\.kind)
    if !faultModel.storage.contains(.powerLoss), kinds.contains(.torn) {
      found.append("torn writes")
    }
    if !faultModel.storage.contains(.ioErrors),
      kinds.contains(.unavailable) || kinds.contains(.falseFailure)
        || steps.contains(where: \.fails)
    {
      found.append("I/O errors")
    }
    return found.reduce([]) { $0.contains($1) ? $0 : $0 + [$1] }
  }
}

extension FaultModel {
  /// False if a message between correct nodes can be neither lost nor late.
  package var allowsPartitions: Bool { links != .reliable || timing != .synchronous }
}

extension ScenarioValidator {
  /// Reports the faults that contradict an assumption about links, timing or clocks.
  func checkAssumptions() {
    guard !context.hasErrors, !scenario.cluster.isUnsafe else { return }
    for fault in scenario.excessNetworkFaults {
      context.report(
        .conflictingFields, section.node.location(of: [fault.field]) ?? section.node.location,
        "the fault model does not allow \(fault.text)",
        hint: "remove that from '\(fault.field)', or write 'assumes: {\(fault.remedy)}'")
    }
  }
}
