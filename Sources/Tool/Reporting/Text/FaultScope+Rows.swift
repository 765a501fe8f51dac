import NocturneOutcomes

extension FaultScope: JSONRecord {
  package var json: JSONObject {
    [
      "assumes": assumes, "beyond": beyond, "untried": untried, "causeOfStall": causeOfStall,
      "unseen": unseen.unlessEmpty,
    ]
  }
}

extension [FaultScope] {
  /// The fault model of the first case, and what some case adds to it or all cases leave out.
  var rows: [Block] {
    rows(assumingIn: .max) + [.row("not covered", untried.joined(separator: ", ")), causeOfStall]
  }

  /// The fault model in so many lines, and the faults beyond it.
  @Blocks func rows(assumingIn lines: Int) -> [Block] {
    let models = map(\.assumes).withoutDuplicates
    let text = (models.count > 1 ? "in the first case: " : "") + (models.first?.reworded ?? "")
    Block.list(
      "assumes", text.split(separator: "; ").map(String.init), separator: "; ", lines: lines)
    let excess = flatMap(\.beyond).withoutDuplicates.joined(separator: ", ")
    Block.row("beyond that", excess.isEmpty ? "" : "the scenario has " + excess.reworded)
  }

  /// The faults that the model allows, and that no case has.
  var untried: [String] {
    (first?.untried ?? []).filter { fault in allSatisfy { $0.untried.contains(fault) } }
  }

  /// The failures that a pass does not rule out, because no run would show them.
  var unseen: [String] { flatMap(\.unseen).withoutDuplicates }

  var causeOfStall: Block { .row("the stall", compactMap(\.causeOfStall).first?.reworded ?? "") }
}
