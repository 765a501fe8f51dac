import NocturneDeterminism

/// Builds and minimises the deterministic Moore machine behind a ``MonitorTable``.
struct MonitorBuilder {
  /// A monitor state: the condition on the remaining steps, and the current states of the automata
  /// for the formula and its negation.
  private struct MonitorState {
    var progressed: FormulaProgression.State
    var automata: PrefixMonitor

    var key: Fingerprint128 {
      // All states with the same final verdict collapse into one sink.
      if automata.verdict != .inconclusive {
        return [automata.verdict == .true ? 1 : 0].fingerprint
      }
      let conditions = ([progressed.rest] + progressed.memory).map { Int($0.index) }
      return (conditions + [automata.holding.count] + automata.holding + automata.failing)
        .fingerprint
    }
  }

  /// The verdict of each state. State 0 is initial.
  private(set) var verdicts: [RunVerdict] = []
  /// The successors of each state, indexed by letter.
  private(set) var successors: [[Int]] = []

  /// Enumerates the reachable states. Fails if a past operator contains a future operator, or if a
  /// size limit is exceeded.
  init?(_ formula: FormulaID, in store: FormulaStore, atoms: [String]) {
    var progression = FormulaProgression(formula, in: store)
    guard !progression.hasFutureInsidePast, let automata = PrefixMonitor(formula, in: store) else {
      return nil
    }
    let letters = (0..<1 << atoms.count).map { letter in
      atoms.indices.filter { letter >> $0 & 1 == 1 }.map { atoms[$0] }
    }
    let initial = MonitorState(progressed: progression.initial, automata: automata)
    var found = StateNumbering<Fingerprint128, MonitorState>()
    _ = found.findOrAdd(initial, key: initial.key)
    while verdicts.count < found.states.count {
      guard found.states.count << atoms.count <= MonitorTable.maxEntries else { return nil }
      let number = verdicts.count
      let state = found.states[verdicts.count]
      let verdict = RunVerdict(
        state.automata.verdict, holdsSoFar: progression.holdsIfTraceEndsHere(state.progressed))
      verdicts.append(verdict)
      successors.append(
        letters.map { letter in
          if verdict.isFinal { return number }
          var next = state
          next.progressed = progression.successor(state.progressed) { letter.contains($0) }
          next.automata.observeStep(letter)
          return found.findOrAdd(next, key: next.key)
        })
    }
    if progression.isExhausted { return nil }
  }

  /// The equivalence class of each state, by Moore's partition refinement.
  func equivalenceClasses() -> [Int] {
    var classOf = verdicts.map { RunVerdict.allCases.firstIndex(of: $0) ?? 0 }
    var count = 0
    while true {
      var known = LookupTable<Fingerprint128, Int>()
      classOf = successors.indices.map { state in
        let signature = ([state] + successors[state]).map { classOf[$0] }
        return known.getOrInsert(signature.fingerprint, known.count)
      }
      if known.count == count { return classOf }
      count = known.count
    }
  }
}
