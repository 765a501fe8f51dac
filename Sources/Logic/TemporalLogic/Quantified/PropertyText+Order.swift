// Whether the order in which things are told makes a difference to a property.
//
// What latched propositions say only grows, so that an atom that speaks of nothing else changes once at most, and in one
// direction. If the monitor's table comes to the same state whichever atoms change first, a run is judged by all that it
// tells in the end: that no two replicas order different batches is such a property, and that every command has an outcome
// in the end; that what is shown was stored before is none.

extension FormulaProperty {
  /// Whether runs that tell the same things in different orders are checked alike.
  public var ignoresOrder: Bool {
    guard let table = text.table, text.bound == nil, table.atoms.count <= Self.maxOrdered else {
      return false
    }
    var changes: [AtomChange] = []
    for atom in table.atoms {
      guard let number = text.store.atoms.firstIndex(of: atom),
        let change = text.atoms[number].change(schema)
      else { return false }
      changes.append(change)
    }
    return table.isConfluent(changes)
  }

  /// Whether it can only be harder to keep where a pulse comes sooner, whatever else is emitted, as long as nothing is revoked:
  /// so is it with what has to be true already at the moment of the pulse, as of an outcome that somebody is shown.
  public func isStrictest(withPulseFirst proposition: Int) -> Bool {
    guard let table = text.table, text.bound == nil, table.atoms.count <= Self.maxOrdered else {
      return false
    }
    var (changes, pulses): ([AtomChange], UInt64) = ([], 0)
    for (place, name) in table.atoms.enumerated() {
      guard let number = text.store.atoms.firstIndex(of: name) else { return false }
      if case .pattern(let pattern) = text.atoms[number], pattern.proposition == proposition {
        pulses |= 1 << UInt64(place)
        changes.append(.never)
      } else {
        guard let change = text.atoms[number].change(schema.withoutRevocations) else {
          return false
        }
        changes.append(change)
      }
    }
    return table.isStrictest(with: pulses, before: changes)
  }

  /// Of more atoms there are too many orders.
  private static var maxOrdered: Int { 6 }
}

/// How an atom may change while more and more is emitted.
enum AtomChange { case never, toTrue, toFalse }

extension StateAtom {
  /// How the atom may change; nil if it may change back.
  fileprivate func change(_ schema: FactSchema) -> AtomChange? {
    switch self {
    case .pattern(let pattern): return schema.lasts(pattern) ? .toTrue : nil
    case .exists(let query): return schema.grows(query) ? .toTrue : nil
    case .increasing(_, _, let pattern): return schema.lasts(pattern) ? .toFalse : nil
    case .comparison(let left, let relation, let right):
      if left.isConstant && right.isConstant { return .never }
      guard right.isConstant, schema.grows(left) else { return nil }
      switch relation {
      case .less, .atMost: return .toFalse
      case .greater, .atLeast: return .toTrue
      case .equal, .different: return nil
      }
    }
  }
}

extension Term {
  fileprivate var isConstant: Bool {
    parts.allSatisfy { if case .aggregate = $0.part { false } else { true } }
  }
}

extension FactSchema {
  /// The same where nothing is taken back.
  fileprivate var withoutRevocations: FactSchema {
    FactSchema(
      propositions.map { known in
        Proposition(
          known.name, known.fields, known.summary,
          lasting: known.lasting == .revocable ? .latched : known.lasting, slot: known.slotField)
      }, parameters: parameters)
  }

  fileprivate func lasts(_ pattern: Pattern) -> Bool {
    propositions[pattern.proposition].lasting == .latched
  }

  /// Whether a query finds all that it has found before.
  fileprivate func grows(_ query: Query) -> Bool {
    query.literals.allSatisfy { literal in
      switch literal {
      case .pattern(let pattern): lasts(pattern)
      case .absent: false
      case .comparison(let left, _, let right): left.isConstant && right.isConstant
      }
    }
  }

  /// Whether a sum never becomes less.
  fileprivate func grows(_ term: Term) -> Bool {
    term.parts.allSatisfy { factor, part in
      guard case .aggregate(let aggregate, let query) = part else { return true }
      return factor > 0 && aggregate != .min && grows(query)
    }
  }
}

extension MonitorTable {
  /// Whether of any two steps in which atoms change either may come first.
  fileprivate func isConfluent(_ changes: [AtomChange]) -> Bool {
    let all = UInt64(1) << UInt64(changes.count) - 1
    func bits(_ change: AtomChange) -> UInt64 {
      changes.indices.reduce(0) { changes[$1] == change ? $0 | 1 << UInt64($1) : $0 }
    }
    let (never, falling) = (bits(.never), bits(.toFalse))
    /// The atoms that have changed tell the letter, given those that never do.
    func isConfluent(_ constant: UInt64) -> Bool {
      func step(_ state: UInt16, _ changed: UInt64) -> UInt16 {
        after(state, (changed & ~never) ^ falling | constant)
      }
      var reached = [(step(initial, 0), UInt64(0))]
      var next = 0
      while next < reached.count {
        let (state, changed) = reached[next]
        next += 1
        if step(state, changed) != state { return false }
        let left = all & ~never & ~changed
        for first in 1...max(1, left) where first & ~left == 0 && first <= left {
          let one = step(state, changed | first)
          for second in 1...max(1, left) where second & ~(left & ~first) == 0 && second <= left {
            let other = step(state, changed | second)
            if step(one, changed | first | second) != step(other, changed | first | second) {
              return false
            }
          }
          let after = (one, changed | first)
          if !reached.contains(where: { $0 == after }) { reached.append(after) }
        }
      }
      return true
    }
    return (0...all).allSatisfy { $0 & ~never != 0 || isConfluent($0) }
  }

  /// Whether a pulse of some atoms leads to the same state before any step in which others change as after it, or to a
  /// violation.
  fileprivate func isStrictest(with pulses: UInt64, before changes: [AtomChange]) -> Bool {
    let all = UInt64(1) << UInt64(changes.count) - 1
    func bits(_ change: AtomChange) -> UInt64 {
      changes.indices.reduce(0) { changes[$1] == change ? $0 | 1 << UInt64($1) : $0 }
    }
    let (never, falling) = (bits(.never) & ~pulses, bits(.toFalse))
    func isStrictest(_ constant: UInt64) -> Bool {
      func step(_ state: UInt16, _ changed: UInt64) -> UInt16 {
        after(state, changed ^ falling | constant)
      }
      var reached = [(step(initial, 0), UInt64(0))]
      var next = 0
      while next < reached.count {
        let (state, changed) = reached[next]
        next += 1
        func note(_ found: UInt16, _ changed: UInt64) {
          if !reached.contains(where: { $0 == (found, changed) }) {
            reached.append((found, changed))
          }
        }
        let left = all & ~never & ~pulses & ~changed
        for more in 0...left where more & ~left == 0 {
          let later = changed | more
          if more != 0 { note(step(state, later), later) }
          for pulse in 1...max(1, pulses) where pulse & ~pulses == 0 {
            let first = step(step(step(state, changed | pulse), changed), later)
            let last = step(step(step(state, later), later | pulse), later)
            if first != last, verdict(first) != .false { return false }
            note(first, later)
          }
        }
      }
      return true
    }
    return (0...all).allSatisfy { $0 & ~never != 0 || isStrictest($0) }
  }
}
