import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes
import NocturneTemporalLogic

// The faults that a scenario lists, and whether a run has injected them.
extension Scenario {
  /// The items of `pauses` and `triggers` that pause one task.
  package var taskPauses: [(path: String, nodes: NodeSet, task: Int)] {
    faults.compactMap { fault in fault.task.map { (path(of: fault), fault.nodes, $0) } }
  }

  /// Returns the faults that the file lists, with whether a run has injected each.
  ///
  /// Faults that come with a probability are left out: a run without them is a fair sample.
  ///
  /// - Parameters:
  ///   - run: The run's measurements.
  ///   - rules: Whether each trigger has fired, each round's partition has hit, and each request
  ///     of the operator has arrived.
  ///   - begun: The crashes, pauses and partitions that have begun.
  ///   - blocking: The partitions that have stopped a message.
  ///   - storeFaults: The faults of a store that have hit a write or a crash.
  ///   - hasInjected: Whether a Byzantine behaviour has changed something at a node.
  package func listedFaults(
    in run: Measurements, rules: (triggers: [Bool], rounds: [Bool], requests: [Bool]),
    begun: [FaultStart], blocking: [FaultStart], storeFaults: (String) -> [StoreFault],
    hasInjected: (String, NodeID) -> Bool
  ) -> [ListedFault] {
    var faults: [ListedFault] = []
    func addItem(
      _ index: Int, of field: String, _ kind: FaultKind, _ isInjected: Bool, hasEffect: Bool = true
    ) {
      faults.append(
        ListedFault(
          "item \(index + 1) of '\(field)'", kind: kind.name, path: "\(field).\(index)",
          isInjected: isInjected, hasEffect: hasEffect))
    }
    for (field, kind) in [("crashes", FaultKind.crash), ("pauses", .pause)] {
      for (index, outage) in self[field: field].enumerated() {
        let starts = outage.nodes.map { FaultStart(kind, of: $0, at: outage.from) }
        addItem(index, of: field, kind, starts.contains(where: begun.contains))
      }
    }
    for (index, partition) in self[field: "partitions"].enumerated() {
      let start = FaultStart(.partition, at: partition.from)
      addItem(
        index, of: "partitions", .partition, begun.contains(start),
        hasEffect: blocking.contains(start))
    }
    faults += listedLinkRules(in: run)
    for (index, trigger) in zip(rules.triggers.indices, self[field: "triggers"]) {
      addItem(index, of: "triggers", FaultTrigger(trigger).fault.kind, rules.triggers[index])
    }
    faults += rules.requests.enumerated().map {
      ListedFault(
        "item \($0 + 1) of 'operator'", kind: ListedFault.request, path: "operator.\($0)",
        isInjected: $1)
    }
    for (fault, hasHit) in zip(self[field: "rounds"], rules.rounds) {
      addItem(Int(fault.name) ?? 0, of: "rounds", .partition, hasHit)
    }
    for store in stores {
      for (index, fault) in self.faults(ofStore: store.name).enumerated()
      where fault.chance == .always {
        let kind = fault.kind.faultKind.name
        let field = "stores.\(store.name).faults"
        // The simulator renumbers the stores, and leaves out the nodes that lack one.
        let hasHit = storeFaults(store.name).contains { hit in
          var same = hit
          same.store = fault.store
          same.nodes = fault.nodes
          return same == fault && hit.nodes.subtracting(fault.nodes).isEmpty
        }
        faults.append(
          ListedFault(
            "the fault '\(kind)' in item \(index + 1) of '\(field)'",
            kind: kind, path: "\(field).\(index)",
            isInjected: hasHit && run.faults.contains { $0.kind == kind && $0.injected > 0 }))
      }
    }
    return faults + listedBehaviours(hasInjected)
  }

  /// Returns the link rules with times. After GST, a fault can only hit a Byzantine node's links.
  private func listedLinkRules(in run: Measurements) -> [ListedFault] {
    let hasHeld = run.faults.contains { $0.kind == FaultKind.hold.name && $0.injected > 0 }
    return linkEntries.filter(\.value.isTimed).map { named in
      let rule = named.value
      let isTooLate =
        rule.since >= min(gst, liveness?.after ?? .never) && rule.delay == nil
        && rule.from.union(rule.to).intersection(byzantineNodes).isEmpty
      return ListedFault(
        "the rule '\(named.name)' of 'links'", kind: ListedFault.timedRule,
        path: "links.\(named.name)",
        isInjected: rule.since.microseconds <= run.virtualUs && !isTooLate
          && (hasHeld || !rule.holds))
    }
  }

  /// Returns the Byzantine behaviours that the file lists, with whether each has changed something.
  package func listedBehaviours(_ hasInjected: (String, NodeID) -> Bool) -> [ListedFault] {
    byzantine.enumerated().flatMap { index, group in
      group.behaviours.map(\.kind).enumerated().filter { $1 != "twins" }.map { position, kind in
        let isShared = byzantine.count { $0.behaviours.contains { $0.kind == kind } } > 1
        return ListedFault(
          "the behaviour '\(kind)'" + (isShared ? " in item \(index + 1) of 'byzantine'" : ""),
          kind: kind, path: "byzantine.\(index).behaviours.\(position)",
          isInjected: group.nodes.contains { hasInjected(kind, $0) })
      }
    }
  }
}
