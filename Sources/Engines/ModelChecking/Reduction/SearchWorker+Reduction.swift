extension SearchWorker {
  /// Leaves out steps of one state, if some of them are enough.
  ///
  /// A set is taken only if all of its steps lead deeper: to states that were not found before this depth. That depends
  /// neither on how far this depth has been explored nor on who explores it.
  ///
  /// - Parameters:
  ///   - first: The first of the state's steps.
  ///   - reduction: What tells which steps are enough.
  func reduce(from first: Int, _ reduction: Reduction<Visited>) {
    let actions = (first..<buffer.count).map { buffer.action($0) }
    // The last list is of what is not yet known to be looked up.
    let undecided = unsafe lists[workers]
    let chosen = reduction.sets.choices(among: actions).first { choice in
      let steps = actions.count { choice.contains($0) }
      // A step that has no look-up does not lead deeper.
      return steps == (0..<undecided.count).count { choice.contains(action(undecided[$0].step)) }
        && (0..<undecided.count).allSatisfy {
          !choice.contains(action(undecided[$0].step)) || leadsDeeper(undecided[$0], reduction)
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
      if let chosen, !chosen.contains(action(step)) { continue }
      // There is a list for each worker.
      unsafe lists[Self.owner(of: key, workers)].append(key, step: step)
    }
    // As above.
    unsafe lists[workers].clear()
  }

  /// Inserts states that were found at this depth before the search was saved.
  func insert(_ rows: RowBlocks, into fresh: Visited) {
    for index in 0..<rows.count {
      var row = rows.withRow(index) { row in row.indices.map { row[$0] } }
      if isSymmetric {
        var draft = row.mutableSpan
        system.canonicalise(&draft)
      }
      _ = fresh.insert(Visited.key(of: row.span, in: &system), row.span)
    }
  }

  private func action(_ step: Int32) -> Int { buffer.action(Int(step)) }

  private func leadsDeeper(
    _ lookup: (key: Visited.Key, step: Int32), _ reduction: Reduction<Visited>
  ) -> Bool {
    withCanonicalRow(Int(lookup.step)) { row in
      !reduction.visited.contains(lookup.key, row) || reduction.fresh.contains(lookup.key, row)
    }
  }
}

/// What reduction asks, all workers the same.
struct Reduction<Visited: VisitedStates>: Sendable {
  let sets: StubbornSets
  /// All states that were found.
  let visited: Visited
  /// Those among them that are one step deeper than the states being expanded.
  var fresh: Visited
}
