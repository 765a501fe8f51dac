import NocturneDeterminism
import NocturneFaults
import NocturneModelChecking
import NocturneOutcomes

extension ClusterSystem {
  /// Describes each node's state and inbox, the remaining budgets, the time, and the messages that
  /// the adversary has overheard.
  package func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    var all = (0..<nodeCount).flatMap { nodeIndex in
      let name = actionTable.nodeNames[nodeIndex]
      let local = row[nodeIndex]
      return shared {
        let inbox = $0.typed.values.describe(inputs: $0.locals.inbox(of: local))
        return [
          ModelVariable(name, $0.typed.values.describeNode(of: local)),
          ModelVariable("for \(name)", inbox),
        ]
      }
    }
    // Test the bounds and not the state, so that every state lists the same variables.
    if Budgets(bounds) != .free {
      all.append(ModelVariable("budget left", Budgets(word: row[budgetWord]).description))
    }
    if bounds.clock != nil {
      var system = self
      system.refreshCacheIfStale(row)
      all.append(ModelVariable("time", "\(bounds.time(ofTick: system.tick(of: row)))"))
    }
    if bounds.adversary.isActive {
      let known = shared { $0.environments.states[row[environmentWord]].knowledge }
      all.append(ModelVariable("overheard", shared { $0.typed.values.describe(inputs: known) }))
    }
    return all
  }

  /// Describes a step's changes: new inbox entries, changed node fields, and changed budgets.
  package func changedVariables(from row: Span<UInt32>, to next: Span<UInt32>) -> [ModelVariable] {
    let before = describeVariables(of: row)
    let after = describeVariables(of: next)
    let changed = (0..<nodeCount).filter { row[$0] != next[$0] }
    let newInputs = changed.compactMap { nodeIndex -> ModelVariable? in
      var new = shared { $0.locals.identities(in: next[nodeIndex]) }
      for old in shared({ $0.locals.identities(in: row[nodeIndex]) }) {
        if let position = new.firstIndex(of: old) { new.remove(at: position) }
      }
      let name = "new \(after[2 * nodeIndex + 1].name)"
      return new.isEmpty
        ? nil : ModelVariable(name, shared { $0.typed.values.describe(inputs: new) })
    }
    let nodeChanges = changed.flatMap { nodeIndex -> [ModelVariable] in
      let variable = after[2 * nodeIndex]
      // If no listed field differs, compare the node's whole description.
      let parts = shared {
        $0.typed.values.nodeStateChanges(from: row[nodeIndex], to: next[nodeIndex])
      }
      guard let parts, !parts.isEmpty else {
        return variable == before[2 * nodeIndex] ? [] : [variable]
      }
      return parts.map { ModelVariable("\(variable.name) \($0.path)", $0.after ?? "gone") }
    }
    let others = (2 * self.nodeCount..<after.count).filter { before[$0] != after[$0] }
    return newInputs + nodeChanges + others.map { after[$0] }
  }

  /// Returns the action's name, followed by its message or timer.
  package mutating func describeStep(
    action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> String {
    let before = row.indices.map { row[$0] }
    let after = next.indices.map { next[$0] }
    for move in enabledMoves(from: row).ids.map({ cache.moves[$0] })
    where move.action == action && move.input != .max && successor(of: before, by: move) == after {
      return "\(actions[action]): \(shared { $0.typed.values.describe(input: move.input) })"
    }
    return actions[action]
  }
}
