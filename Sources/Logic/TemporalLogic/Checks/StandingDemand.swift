extension FormulaProperty {
  /// Whether the formula may never stop to demand something, as `G F p` and `F G p` do.
  ///
  /// So may `G (p -> F q)`, if q can become false again while p stays true.
  package var isEndless: Bool {
    isAboutSteadyState || standingLetters.contains(true)
  }

  /// For each letter of the formula's atoms, whether its facts can demand again what they have got.
  /// In `G (up -> F leads)`, that is the letter with both facts, if `leads` is revocable.
  ///
  /// It is for a search, which tries each restart itself. So a crash counts as latched.
  package var standingLetters: [Bool] {
    guard let table = text.table else { return [] }
    var found = table.letters.map { _ in false }
    for part in parts {
      guard let demand = StandingDemand(part.text, schema) else { continue }
      let letters = demand.letters
      let bits = demand.table.atoms.compactMap(table.atoms.firstIndex)
      for letter in found.indices
      where letters[bits.reversed().reduce(0) { $0 << 1 | letter >> $1 & 1 }] {
        found[letter] = true
      }
    }
    return found
  }

  private var parts: [Self] { obligations.isEmpty ? [self] : obligations }
}

/// Searches a monitor for obligations that can open again and again without a new request.
private struct StandingDemand {
  let table: MonitorTable
  /// The bits of the atoms that never end, and of those that last one step.
  private var latched: UInt64 = 0
  private var pulsed: UInt64 = 0
  /// Whether only a fact can make an atom true.
  private var isMonotone = true

  /// Returns nil for safety and for a time bound. Both fail in a finite time.
  init?(_ property: ParsedProperty, _ schema: FactSchema) {
    guard property.bound == nil, !property.store.isSafety(property.formula),
      let table = property.table
    else { return nil }
    self.table = table
    for (name, atom) in zip(property.store.atoms, property.atoms) {
      guard let bit = table.atoms.firstIndex(of: name) else { continue }
      let facts = atom.allPatterns.map { schema.propositions[$0.proposition] }
      if !atom.isMonotone() {
        isMonotone = false
      } else if facts.allSatisfy({ $0.lifetime == .latched || $0.name == "crashed" }) {
        latched |= 1 << bit
      } else if facts.contains(where: { $0.lifetime == .pulsed }) {
        pulsed |= 1 << bit
      }
    }
  }

  /// For each letter, whether an obligation can open after it, and can then be met again.
  ///
  /// A pulse or a new latched fact would be a new request, so neither counts. One step is enough,
  /// because a formula that awaits something has no `X` or `Y`.
  var letters: [Bool] {
    let states = (0..<table.stateCount).map { UInt16($0) }
    var found = table.letters.map { _ in false }
    for fixed in table.letters where fixed & ~latched == 0 {
      let letters = table.letters.filter { $0 & latched == fixed }
      let isOpen = states.map { state in
        table.verdict(state) == .presumablyFalse
          && letters.contains { table.verdict(table.successor(state, $0)) == .presumablyTrue }
      }
      for state in states where table.verdict(state) == .presumablyTrue {
        let opening = letters.filter { $0 & pulsed == 0 && isOpen[Int(table.successor(state, $0))] }
        for letter in letters where !opening.isEmpty && table.successor(state, letter) == state {
          if opening.contains(where: { isStanding(letter, before: $0, in: state) }) {
            found[Int(letter)] = true
          }
        }
      }
    }
    return found
  }

  /// Whether facts only end, or begin beside one that is true or remembered. Other facts are new
  /// requests, as `down` is in `G (down -> F !down)`.
  private func isStanding(_ letter: UInt64, before next: UInt64, in state: UInt16) -> Bool {
    let lasting = letter & ~pulsed
    let isIdle = lasting == 0 && state == table.successor(table.initial, 0)
    return !isMonotone || next & ~lasting == 0 || lasting & ~next == 0 && !isIdle
  }
}
