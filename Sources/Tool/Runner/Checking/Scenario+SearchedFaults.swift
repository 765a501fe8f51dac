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
      if faultModel.links == .fairLossy {
        compare("duplication", isAllowed: true, isSearched: budgets.duplicate > 0)
      }
    }
    if check.network == .fifo, !faultModel.isFIFO { scope.untried.append("reordering") }
    let byzantine = faultPlan.byzantine.union(check.byzantine.nodes)
    for allowed in allowances {
      let nodes = allowed.group.nodes
      let name = allowed.group.plural
      let corrupted = nodes.intersection(byzantine).count
      let crashing = check.crashing.isEmpty ? nodes : nodes.intersection(check.crashing)
      let crashes = min(budgets.crash, crashing.subtracting(byzantine).count)
      let dead = max(0, min(crashes, budgets.crash - budgets.restart))
      for (kind, most, searched) in [
        ("Byzantine", allowed.byzantine, corrupted),
        ("dead", max(0, min(allowed.dead, allowed.faulty - corrupted)), dead),
      ] {
        let fault = (min(most, searched) > 0 ? "more " : "") + "\(kind) \(name)"
        compare(fault, isAllowed: most >= searched, isSearched: searched >= most)
      }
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
    }
    compare("clock errors", isAllowed: faultModel.clockError > .zero, isSearched: false)
    return scope
  }
}
