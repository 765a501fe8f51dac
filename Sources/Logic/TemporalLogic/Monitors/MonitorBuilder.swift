import Determinism

/// Builds and minimises the deterministic Moore machine behind a ``MonitorTable``.
struct MonitorBuilder {
  /// A monitor state: the progressed formula, and the current states of both Büchi automata.
  private struct Place {
    var left: Progression.State
    var states: PrefixAutomata.States

    var key: Fingerprint128 {
      var accumulator = FingerprintAccumulator()
      accumulator.absorb(UInt64(UInt32(bitPattern: left.rest.index)))
      for kept in left.memory { accumulator.absorb(UInt64(kept.index)) }
      for set in [states.holding, states.failing] {
        accumulator.absorb(UInt64(set.count))
        for state in set { accumulator.absorb(UInt64(state)) }
      }
      return accumulator.value
    }
  }

  private var progression: Progression
  private let automata: PrefixAutomata
  private let atoms: [String]
  private var places: [Place] = []
  private var numbers = LookupTable<Fingerprint128, Int>()
  /// The verdict of each state. State 0 is initial.
  private(set) var verdicts: [RunVerdict] = []
  private var next: [Int] = []

  /// Fails if a past operator contains a future operator, or if the automata are too large.
  init?(_ formula: FormulaID, in store: FormulaStore, atoms: [String]) {
    let progression = Progression(formula, in: store)
    guard !progression.isMixed, let automata = PrefixAutomata(formula, in: store)
    else { return nil }
    (self.progression, self.automata, self.atoms) = (progression, automata, atoms)
  }

  /// The successors of a state, indexed by letter.
  func row(_ place: Int) -> ArraySlice<Int> {
    next[place << atoms.count..<(place + 1) << atoms.count]
  }

  /// Enumerates the reachable states. Returns false if a size limit is exceeded.
  mutating func explore() -> Bool {
    _ = number(Place(left: progression.initial, states: automata.initial))
    var current = 0
    while current < places.count {
      guard places.count << atoms.count <= MonitorTable.maxEntries else { return false }
      let place = places[current]
      for letter in 0..<UInt64(1) << UInt64(atoms.count) {
        if verdicts[current].isFinal {
          next.append(current)
          continue
        }
        func holds(_ name: String) -> Bool {
          atoms.firstIndex(of: name).map { letter >> UInt64($0) & 1 == 1 } ?? false
        }
        let states = automata.after(place.states, holds)
        next.append(number(Place(left: progression.after(place.left, holds), states: states)))
      }
      current += 1
    }
    return !progression.isExhausted
  }

  private mutating func number(_ place: Place) -> Int {
    var place = place
    let verdict = verdict(place)
    if verdict.isFinal {
      // All states with the same final verdict collapse into one sink.
      place.left = Progression.State(rest: .never, memory: [])
      (place.states.holding, place.states.failing) = verdict == .true ? ([0], []) : ([], [0])
    }
    if let known = numbers[place.key] { return known }
    numbers.insert(place.key, places.count)
    places.append(place)
    verdicts.append(verdict)
    return places.count - 1
  }

  private func verdict(_ place: Place) -> RunVerdict {
    RunVerdict(place.states.verdict, holdsSoFar: progression.holdsAtEnd(place.left))
  }

  /// The equivalence class of each state, by Moore's partition refinement.
  func classes() -> [Int] {
    var classOf = verdicts.map { RunVerdict.allCases.firstIndex(of: $0) ?? 0 }
    var count = 0
    while true {
      var known = LookupTable<Fingerprint128, Int>()
      var made = 0
      var refined = classOf
      for place in places.indices {
        var accumulator = FingerprintAccumulator()
        accumulator.absorb(UInt64(classOf[place]))
        for target in row(place) { accumulator.absorb(UInt64(classOf[target])) }
        let key = accumulator.value
        if known[key] == nil {
          known.insert(key, made)
          made += 1
        }
        refined[place] = known[key] ?? 0
      }
      classOf = refined
      if made == count { return classOf }
      count = made
    }
  }
}
