import Synchronization

extension FormulaProperty {
  /// Whether the formula never stops to demand something, as `G F p` and `F G p` do.
  ///
  /// So does `G (p -> F q)` if p can stay true while q ends. That depends on the facts' lifetimes.
  public var isEndless: Bool {
    !text.store.hasFiniteWitnesses(text.formula) || standingLetters.contains(true)
  }

  /// For each letter of the formula's atoms, whether its facts can demand again what they have got.
  /// In `G (up -> F leads)`, that is the letter with both facts, if `leads` is revocable.
  ///
  /// It is empty for a formula with a time bound, which fails in a finite time as safety does.
  public var standingLetters: [Bool] {
    text.obligationCache.standingLetters.withLock { stored in
      if stored == nil { stored = findStandingLetters() }
      return stored ?? []
    }
  }

  private func findStandingLetters() -> [Bool] {
    guard !hasTimeBound, !isSafety, let table = text.table else { return [] }
    let parts = (obligations.isEmpty ? [self] : obligations).compactMap {
      StandingDemand($0.text, schema)
    }
    var found = table.letters.map { _ in false }
    for part in parts {
      let (letters, bits) = (part.letters, part.table.atoms.compactMap(table.atoms.firstIndex))
      for letter in found.indices {
        let own = bits.reversed().reduce(0) { $0 << 1 | letter >> $1 & 1 }
        found[letter] = found[letter] || letters.contains(UInt64(own))
      }
    }
    return found
  }
}

/// Searches a monitor for obligations that can open again and again without a new request.
private struct StandingDemand {
  let table: MonitorTable
  /// The bits of the atoms that never end, and of those that last one step.
  private var latched: UInt64 = 0
  private var pulsed: UInt64 = 0
  /// Whether only a fact can make an atom true.
  private var isMonotone = true

  init?(_ property: ParsedProperty, _ schema: FactSchema) {
    guard let table = property.table else { return nil }
    self.table = table
    for (name, atom) in zip(property.store.atoms, property.atoms) {
      guard let bit = table.atoms.firstIndex(of: name) else { continue }
      let lifetimes = atom.allPatterns.map { schema.propositions[$0.proposition].lifetime }
      if !atom.isMonotone {
        isMonotone = false
      } else if lifetimes.allSatisfy({ $0 == .latched }) {
        latched |= 1 << bit
      } else if lifetimes.contains(.pulsed) {
        pulsed |= 1 << bit
      }
    }
  }

  /// The letters after which an obligation can open without a pulse or a new latched fact, and can
  /// then be met again.
  var letters: Set<UInt64> {
    let states = (0..<table.stateCount).map { UInt16($0) }
    // If no fact is true or remembered, the one that opens an obligation is a new request.
    let idle = isMonotone ? table.successor(table.initial, 0) : nil
    var found: Set<UInt64> = []
    for fixed in table.letters where fixed & ~latched == 0 {
      let letters = table.letters.filter { $0 & latched == fixed }
      let open = states.map { state in
        table.verdict(state) == .presumablyFalse
          && letters.contains { table.verdict(table.successor(state, $0)) == .presumablyTrue }
      }
      let reopens = states.map { state in
        table.verdict(state) == .presumablyTrue
          && letters.contains { $0 & pulsed == 0 && open[Int(table.successor(state, $0))] }
      }
      for letter in letters {
        let next = states.lazy.map { table.successor($0, letter) }
        if next.contains(where: { reopens[Int($0)] && (letter != 0 || $0 != idle) }) {
          found.insert(letter)
        }
      }
    }
    return found
  }
}
