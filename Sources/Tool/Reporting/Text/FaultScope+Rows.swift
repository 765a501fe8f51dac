package import Outcomes

extension FaultScope: JSONRecord {}

extension [FaultScope] {
  /// The fault model of the first case, and what some case adds to it or all cases leave out.
  @Blocks var rows: [Block] {
    let models = map(\.assumes).withoutDuplicates
    Block.row("assumes", (models.first ?? "") + (models.count > 1 ? " (cases differ)" : ""))
    Block.row("beyond that", flatMap(\.beyond).withoutDuplicates.joined(separator: ", "))
    let untried = (first?.untried ?? []).filter { fault in allSatisfy { $0.untried.contains(fault) }
    }
    Block.row(
      "not tried", untried.isEmpty ? "" : untried.joined(separator: ", ") + "; see 'check.budgets'")
    Block.row("the stall", compactMap(\.causeOfStall).first ?? "")
  }
}
