import NocturneKit
import NocturneOutcomes

extension Scenario {
  /// Compares the budgets of a search with the fault model.
  func faultScope(of check: CheckSettings) -> FaultScope {
    var scope = FaultScope(assumes: assumptions)
    /// Notes a fault that only one of the two has.
    func compare(_ fault: String, isAllowed: Bool, isSearched: Bool) {
      if isAllowed, !isSearched { scope.untried.append(fault) }
      if isSearched, !isAllowed { scope.beyond.append(fault) }
    }
    let budgets = check.budgets
    if faultModel.links != .reliable, check.network != .set, nodeCount > 1 {
      compare("loss", isAllowed: true, isSearched: budgets.drop > 0)
      if check.linksMayDuplicate {
        compare("duplication", isAllowed: true, isSearched: budgets.duplicate > 0)
      }
    }
    if check.network == .fifo, !faultModel.isFIFO { scope.untried.append("reordering") }
    let byzantine = faultPlan.byzantine.union(check.byzantine.nodes)
    for allowed in allowances {
      let nodes = allowed.group.nodes
      let name = allowed.group.plural
      let corrupted = nodes.intersection(byzantine)
      let crashing = check.crashing.isEmpty ? nodes : nodes.intersection(check.crashing)
      let mortal = heaviestFirst(crashing.subtracting(byzantine))
      let crashes = min(budgets.crash, mortal.count)
      let dead = searchedDeaths(among: mortal, in: check)
      let lightest = heaviestFirst(nodes.subtracting(corrupted)).reversed()
      /// `next` are the lightest nodes, one more than `searched`; `one` is the very lightest.
      func compareNodes(
        _ kind: String, _ searched: NodeSet, next: NodeSet, admits: (NodeSet) -> Bool, one: NodeSet
      ) {
        let isMore = !searched.isEmpty && admits(one)
        compare(
          (isMore ? "more " : "") + "\(kind) \(name)", isAllowed: admits(searched),
          isSearched: next.count <= searched.count || !admits(next))
      }
      compareNodes(
        "Byzantine", corrupted, next: corrupted.union(NodeSet(lightest.prefix(1))),
        admits: allowed.byzantine.admits, one: NodeSet(heaviestFirst(nodes).suffix(1)))
      compareNodes(
        "dead", dead, next: NodeSet(lightest.prefix(dead.count + 1)),
        admits: { allowed.admits(dead: $0, beside: corrupted) }, one: NodeSet(lightest.prefix(1)))
      compare(
        "restarts of \(name)", isAllowed: allowed.recovers,
        isSearched: crashes > 0 && budgets.restart > 0)
    }
    if !stores.isEmpty {
      if faultModel.storage.contains(.powerLoss), budgets.restart == 0 {
        scope.untried.append("power loss")
      }
      compare(
        "I/O errors", isAllowed: faultModel.storage.contains(.ioErrors),
        isSearched: budgets.store > 0)
      if faultModel.storage.contains(.ioErrors), budgets.store > 0 {
        scope.untried.append("failed writes that persist")
      }
      if filesMustSurvive(.fullDisk) { scope.untried.append("a full disk") }
      if filesMustSurvive(.readErrors) { scope.untried.append("read errors") }
    }
    compare("clock errors", isAllowed: faultModel.clockError > .zero, isSearched: false)
    return scope
  }

  /// The most that a search leaves dead of these nodes, of which the heaviest come first.
  private func searchedDeaths(among mortal: [NodeID], in check: CheckSettings) -> NodeSet {
    let deaths: Int = max(0, check.budgets.crash - check.budgets.restart)
    guard let bound = boundOnDeaths(in: check) else { return NodeSet(mortal.prefix(deaths)) }
    return (0...deaths).map { NodeSet(mortal.suffix($0)) }.last(where: bound.admits) ?? []
  }
}
