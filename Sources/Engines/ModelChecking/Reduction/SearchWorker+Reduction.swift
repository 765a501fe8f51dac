extension SearchWorker {
  /// Applies partial-order reduction to one state's steps, which start at `first` in the buffer.
  ///
  /// A stubborn set is used only if all its steps lead to the next depth. That test does not depend
  /// on the order of expansion or on the number of workers.
  func applyPartialOrderReduction(from first: Int, _ reduction: PartialOrderContext<Visited>) {
    let actions = (first..<buffer.count).map { buffer.actionIndex($0) }
    // Safe: `lists` has an extra last entry, which holds the lookups that await reduction.
    let undecided = unsafe lists[workerCount]
    let chosen = reduction.sets.candidateSets(among: actions).first { choice in
      let steps = actions.count { choice.contains($0) }
      // A step without a lookup is a self-loop, so it does not lead deeper.
      return steps
        == (0..<undecided.count).count { choice.contains(actionOfStep(undecided[$0].step)) }
        && (0..<undecided.count).allSatisfy {
          !choice.contains(actionOfStep(undecided[$0].step))
            || leadsToNextDepth(undecided[$0], reduction)
        }
    }
    if let chosen {
      for action in actions where !chosen.contains(action) {
        taken[action] -= 1
        generated -= 1
      }
    }
    for index in 0..<undecided.count {
      let (key, step) = undecided[index]
      if let chosen, !chosen.contains(actionOfStep(step)) { continue }
      // Safe: `lists` has an entry for each worker.
      unsafe lists[Self.owningWorker(of: key, workerCount)].append(key, step: step)
    }
    // Safe: `lists` has `workerCount + 1` entries.
    unsafe lists[workerCount].clear()
  }

  /// Adds the next depth's states to `fresh` after a checkpoint is restored.
  func markStatesVisited(_ rows: StateVectorList, into fresh: Visited) {
    for index in 0..<rows.count {
      var row = rows.withState(index) { row in row.indices.map { row[$0] } }
      if isSymmetric { row = system.canonicalised(row) }
      _ = fresh.insert(Visited.key(of: row.span, in: &system), row.span)
    }
  }

  private func actionOfStep(_ step: Int32) -> Int { buffer.actionIndex(Int(step)) }

  private func leadsToNextDepth(
    _ lookup: (key: Visited.Key, step: Int32), _ reduction: PartialOrderContext<Visited>
  ) -> Bool {
    withCanonicalState(Int(lookup.step)) { row in
      !reduction.visited.contains(lookup.key, row) || reduction.fresh.contains(lookup.key, row)
    }
  }
}

/// The data for partial-order reduction that all workers share.
struct PartialOrderContext<Visited: VisitedStates>: Sendable {
  let sets: StubbornSets
  let visited: Visited
  /// The visited states that are one step deeper than the frontier.
  var fresh: Visited
}
