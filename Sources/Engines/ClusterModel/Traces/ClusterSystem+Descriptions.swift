public import ModelChecking
import Outcomes

extension ClusterSystem {
  /// Describes each node's state and inbox, the remaining budgets, and the number of messages that
  /// the adversary has overheard.
  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let all = (0..<nodeCount).flatMap { nodeIndex in
      let text = core.describeNodeAndInbox(local: row[nodeIndex])
      return [
        ModelVariable(actionTable.nodeNames[nodeIndex], text.snapshot),
        ModelVariable("for \(actionTable.nodeNames[nodeIndex])", text.inbox),
      ]
    }
    // Test the initial budgets, so that every state lists the same variables.
    let word = row[budgetWord]
    return all
      + (initialBudgets == 0 ? [] : [ModelVariable("budget left", Budgets.describeRemaining(word))])
      + (overhears ? [ModelVariable("overheard", String(Budgets.overheardMessageCount(word)))] : [])
  }

  /// Describes a step's changes: new inbox entries, changed node fields, and changed budgets.
  public func changedVariables(from row: Span<UInt32>, to next: Span<UInt32>) -> [ModelVariable] {
    let (before, after) = (describeVariables(of: row), describeVariables(of: next))
    let changed = (0..<nodeCount).filter { row[$0] != next[$0] }
    let newInputs = changed.compactMap { nodeIndex -> ModelVariable? in
      let new = core.describeNewInputs(from: row[nodeIndex], to: next[nodeIndex])
      let name = "new \(after[2 * nodeIndex + 1].name)"
      return new.isEmpty ? nil : ModelVariable(name, new.joined(separator: ", "))
    }
    let nodeChanges = changed.flatMap { nodeIndex -> [ModelVariable] in
      let variable = after[2 * nodeIndex]
      // If no listed field differs, compare the node's whole description.
      guard let parts = core.nodeStateChanges(from: row[nodeIndex], to: next[nodeIndex]),
        !parts.isEmpty
      else { return variable == before[2 * nodeIndex] ? [] : [variable] }
      return parts.map { ModelVariable("\(variable.name) \($0.path)", $0.after ?? "gone") }
    }
    let shared = (2 * self.nodeCount..<after.count).filter { before[$0] != after[$0] }
    return newInputs + nodeChanges + shared.map { after[$0] }
  }

  /// Returns the action's name, followed by its message or timer.
  public mutating func describeStep(
    action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> String {
    let move = findMove(ofAction: action, from: row, to: next)
    guard let text = move.flatMap({ core.describeInput(of: $0.move) }) else {
      return actions[action]
    }
    return "\(actions[action]): \(text)"
  }

  /// The first move of an action that leads from one state to another.
  mutating func findMove(
    ofAction action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> (move: Move, nodeIndex: Int)? {
    for (move, nodeIndex) in enabledMoves(from: row) where move.action == action {
      var after = row.indices.map { row[$0] }
      var draft = after.mutableSpan
      applyMove(move, at: nodeIndex, &draft)
      if next.indices.allSatisfy({ after[$0] == next[$0] }) { return (move, nodeIndex) }
    }
    return nil
  }
}
