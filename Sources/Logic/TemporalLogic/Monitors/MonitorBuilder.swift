import Determinism

/// Builds and minimises the deterministic Moore machine behind a ``MonitorTable``.
struct MonitorBuilder {
  /// A monitor state: the condition on the remaining steps, and the current states of the automata
  /// for the formula and its negation.
  private struct MonitorState {
    var progressed: FormulaProgression.State
    var states: FormulaAndNegationAutomata.StateSets

    var key: Fingerprint128 {
      var accumulator = FingerprintAccumulator()
      accumulator.combine(UInt64(UInt32(bitPattern: progressed.rest.index)))
      for kept in progressed.memory { accumulator.combine(UInt64(kept.index)) }
      for set in [states.holding, states.failing] {
        accumulator.combine(UInt64(set.count))
        for state in set { accumulator.combine(UInt64(state)) }
      }
      return accumulator.value
    }
  }

  private var progression: FormulaProgression
  private let automata: FormulaAndNegationAutomata
  private let atoms: [String]
  private var monitorStates: [MonitorState] = []
  private var stateIDs = LookupTable<Fingerprint128, Int>()
  /// The verdict of each state. State 0 is initial.
  private(set) var verdicts: [RunVerdict] = []
  private var next: [Int] = []

  /// Fails if a past operator contains a future operator, or if the automata are too large.
  init?(_ formula: FormulaID, in store: FormulaStore, atoms: [String]) {
    let progression = FormulaProgression(formula, in: store)
    guard !progression.hasFutureInsidePast,
      let automata = FormulaAndNegationAutomata(formula, in: store)
    else { return nil }
    (self.progression, self.automata, self.atoms) = (progression, automata, atoms)
  }

  /// The successors of a state, indexed by letter.
  func successors(_ monitorState: Int) -> ArraySlice<Int> {
    next[monitorState << atoms.count..<(monitorState + 1) << atoms.count]
  }

  /// Enumerates the reachable states. Returns false if a size limit is exceeded.
  mutating func exploreReachableStates() -> Bool {
    _ = findOrAddState(MonitorState(progressed: progression.initial, states: automata.initial))
    var current = 0
    while current < monitorStates.count {
      guard monitorStates.count << atoms.count <= MonitorTable.maxEntries else { return false }
      let monitorState = monitorStates[current]
      for letter in 0..<UInt64(1) << UInt64(atoms.count) {
        if verdicts[current].isFinal {
          next.append(current)
          continue
        }
        func holds(_ name: String) -> Bool {
          atoms.firstIndex(of: name).map { letter >> UInt64($0) & 1 == 1 } ?? false
        }
        let states = automata.successor(monitorState.states, holds)
        next.append(
          findOrAddState(
            MonitorState(
              progressed: progression.successor(monitorState.progressed, holds), states: states)))
      }
      current += 1
    }
    return !progression.isExhausted
  }

  private mutating func findOrAddState(_ monitorState: MonitorState) -> Int {
    var monitorState = monitorState
    let verdict = verdict(monitorState)
    if verdict.isFinal {
      // All states with the same final verdict collapse into one sink.
      monitorState.progressed = FormulaProgression.State(rest: .never, memory: [])
      (monitorState.states.holding, monitorState.states.failing) =
        verdict == .true ? ([0], []) : ([], [0])
    }
    if let known = stateIDs[monitorState.key] { return known }
    stateIDs.insert(monitorState.key, monitorStates.count)
    monitorStates.append(monitorState)
    verdicts.append(verdict)
    return monitorStates.count - 1
  }

  private func verdict(_ monitorState: MonitorState) -> RunVerdict {
    RunVerdict(
      monitorState.states.verdict,
      holdsSoFar: progression.holdsIfTraceEndsHere(monitorState.progressed))
  }

  /// The equivalence class of each state, by Moore's partition refinement.
  func equivalenceClasses() -> [Int] {
    var classOf = verdicts.map { RunVerdict.allCases.firstIndex(of: $0) ?? 0 }
    var count = 0
    while true {
      var known = LookupTable<Fingerprint128, Int>()
      var refined = classOf
      for monitorState in monitorStates.indices {
        var accumulator = FingerprintAccumulator()
        accumulator.combine(UInt64(classOf[monitorState]))
        for target in successors(monitorState) { accumulator.combine(UInt64(classOf[target])) }
        refined[monitorState] = known.getOrInsert(accumulator.value, known.count)
      }
      classOf = refined
      if known.count == count { return classOf }
      count = known.count
    }
  }
}
