public import ModelChecking

extension ClusterSystem {
  /// Describes each node's state and inbox, the remaining budgets, and the number of messages that
  /// the adversary has overheard.
  public func variables(of row: Span<UInt32>) -> [ModelVariable] {
    let all = (0..<members).flatMap { place in
      let text = source.text(local: row[place])
      return [
        ModelVariable(names.members[place], text.seat),
        ModelVariable("for \(names.members[place])", text.inbox),
      ]
    }
    // Test the initial budgets, so that every state lists the same variables.
    let word = row[budgetWord]
    return all + (budgets == 0 ? [] : [ModelVariable("budget left", Budgets.text(word))])
      + (overhears ? [ModelVariable("overheard", String(Budgets.overheard(word)))] : [])
  }

  /// Describes a step's changes: new inbox entries, changed node fields, and changed budgets.
  public func changes(from row: Span<UInt32>, to next: Span<UInt32>) -> [ModelVariable] {
    let (before, after) = (variables(of: row), variables(of: next))
    let changed = (0..<members).filter { row[$0] != next[$0] }
    let news = changed.compactMap { place -> ModelVariable? in
      let new = source.news(from: row[place], to: next[place])
      let name = "new \(after[2 * place + 1].name)"
      return new.isEmpty ? nil : ModelVariable(name, new.joined(separator: ", "))
    }
    let members = changed.flatMap { place -> [ModelVariable] in
      let variable = after[2 * place]
      // If no listed field differs, fall back on the node's description, which may be unchanged
      // too.
      guard let parts = source.differences(from: row[place], to: next[place]), !parts.isEmpty
      else { return variable == before[2 * place] ? [] : [variable] }
      return parts.map { ModelVariable("\(variable.name) \($0.name)", $0.value) }
    }
    let shared = (2 * self.members..<after.count).filter { before[$0] != after[$0] }
    return news + members + shared.map { after[$0] }
  }

  /// Returns the action's name, followed by its message or timer.
  public mutating func text(
    ofAction action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> String {
    let move = move(ofAction: action, from: row, to: next)
    guard let text = move.flatMap({ source.text(of: $0) }) else { return actions[action] }
    return "\(actions[action]): \(text)"
  }

  /// The first move of an action that leads from one state to another.
  private mutating func move(
    ofAction action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> Move? {
    for place in 0..<members {
      for number in moves(of: row[place]).range {
        let move = known.moves[number]
        if move.action != action { continue }
        var after = row.indices.map { row[$0] }
        var draft = after.mutableSpan
        take(move, at: place, &draft)
        if next.indices.allSatisfy({ after[$0] == next[$0] }) { return move }
      }
    }
    return nil
  }
}
