// Decides whether a property depends on the order of facts, for partial-order reduction.
//
// Permanent facts only accumulate, so a monotone atom over them changes at most once. If the
// monitor reaches the same state for every order of these changes, only the final set of facts
// matters. Agreement is such a property. "A reply is stored before it is sent" is not.

extension FormulaProperty {
  /// Whether every order of the same facts gives the same verdict.
  public var ignoresOrder: Bool {
    guard let table = text.table, text.bound == nil,
      table.atoms.count <= Self.maxAtomsForOrderAnalysis
    else {
      return false
    }
    var changes: [AtomMonotonicity] = []
    for atom in table.atoms {
      guard let number = text.store.atoms.firstIndex(of: atom),
        let change = text.atoms[number].monotonicity(schema)
      else { return false }
      changes.append(change)
    }
    return table.isOrderIndependent(changes)
  }

  /// Whether emitting a single-step fact earlier preserves every violation, if no fact is revoked.
  /// For example, this holds for `reply` in `G (reply -> stored)`.
  public func preservesViolations(whenEmittedEarlier proposition: Int) -> Bool {
    guard let table = text.table, text.bound == nil,
      table.atoms.count <= Self.maxAtomsForOrderAnalysis
    else {
      return false
    }
    var (changes, pulses): ([AtomMonotonicity], UInt64) = ([], 0)
    for (index, name) in table.atoms.enumerated() {
      guard let number = text.store.atoms.firstIndex(of: name) else { return false }
      if case .pattern(let pattern) = text.atoms[number], pattern.proposition == proposition {
        pulses |= 1 << UInt64(index)
        changes.append(.never)
      } else {
        guard let change = text.atoms[number].monotonicity(schema.withoutRevocations) else {
          return false
        }
        changes.append(change)
      }
    }
    return table.earlierFactsPreserveViolations(moving: pulses, before: changes)
  }

  /// The order analysis is exponential, so it is skipped for formulas with more atoms.
  private static var maxAtomsForOrderAnalysis: Int { 6 }
}

/// The direction in which an atom can change as facts accumulate.
enum AtomMonotonicity { case never, toTrue, toFalse }

extension [AtomMonotonicity] {
  fileprivate func bitMask(of direction: AtomMonotonicity) -> UInt64 {
    indices.reduce(0) { self[$1] == direction ? $0 | 1 << UInt64($1) : $0 }
  }
}

extension StatePredicate {
  /// Returns the direction in which new facts can change the predicate; nil if both are possible.
  fileprivate func monotonicity(_ schema: FactSchema) -> AtomMonotonicity? {
    switch self {
    case .pattern(let pattern): return schema.isPermanent(pattern) ? .toTrue : nil
    case .exists(let query): return schema.isMonotone(query) ? .toTrue : nil
    case .increasing(_, _, let pattern): return schema.isPermanent(pattern) ? .toFalse : nil
    case .comparison(let left, let relation, let right):
      if left.isConstant && right.isConstant { return .never }
      guard right.isConstant, schema.isMonotone(left) else { return nil }
      switch relation {
      case .less, .atMost: return .toFalse
      case .greater, .atLeast: return .toTrue
      case .equal, .different: return nil
      }
    }
  }
}

extension LinearExpression {
  fileprivate var isConstant: Bool {
    parts.allSatisfy { if case .aggregate = $0.part { false } else { true } }
  }
}

extension FactSchema {
  /// The schema with every revocable proposition treated as permanent.
  fileprivate var withoutRevocations: FactSchema {
    FactSchema(
      propositions.map { known in
        Proposition(
          known.name, known.fields, known.summary,
          lifetime: known.lifetime == .revocable ? .latched : known.lifetime, slot: known.slotField)
      }, parameters: parameters)
  }

  fileprivate func isPermanent(_ pattern: FactPattern) -> Bool {
    propositions[pattern.proposition].lifetime == .latched
  }

  /// Whether new facts can only add matches to the query.
  fileprivate func isMonotone(_ query: Query) -> Bool {
    query.literals.allSatisfy { literal in
      switch literal {
      case .pattern(let pattern): isPermanent(pattern)
      case .absent: false
      case .comparison(let left, _, let right): left.isConstant && right.isConstant
      }
    }
  }

  /// Whether new facts can only increase the term.
  fileprivate func isMonotone(_ term: LinearExpression) -> Bool {
    term.parts.allSatisfy { factor, part in
      guard case .aggregate(let aggregate, let query) = part else { return true }
      return factor > 0 && aggregate != .min && isMonotone(query)
    }
  }
}

extension MonitorTable {
  /// Returns whether the monitor reaches the same state in whichever order the propositions change.
  fileprivate func isOrderIndependent(_ changes: [AtomMonotonicity]) -> Bool {
    let all = UInt64(1) << UInt64(changes.count) - 1
    let (never, falling) = (changes.bitMask(of: .never), changes.bitMask(of: .toFalse))
    /// `constant` holds the values of the propositions that never change.
    func isConfluent(_ constant: UInt64) -> Bool {
      func step(_ state: UInt16, _ changed: UInt64) -> UInt16 {
        successor(state, (changed & ~never) ^ falling | constant)
      }
      var reached = [(step(initial, 0), UInt64(0))]
      var next = 0
      while next < reached.count {
        let (state, changed) = reached[next]
        next += 1
        if step(state, changed) != state { return false }
        let left = all & ~never & ~changed
        for first in 1...max(1, left) where first & ~left == 0 && first <= left {
          let lhs = step(state, changed | first)
          for second in 1...max(1, left) where second & ~(left & ~first) == 0 && second <= left {
            let other = step(state, changed | second)
            if step(lhs, changed | first | second) != step(other, changed | first | second) {
              return false
            }
          }
          let after = (lhs, changed | first)
          if !reached.contains(where: { $0 == after }) { reached.append(after) }
        }
      }
      return true
    }
    return (0...all).allSatisfy { $0 & ~never != 0 || isConfluent($0) }
  }

  /// Returns whether making the one-step propositions `pulses` true earlier can never hide a
  /// violation.
  fileprivate func earlierFactsPreserveViolations(
    moving pulses: UInt64, before changes: [AtomMonotonicity]
  )
    -> Bool
  {
    let all = UInt64(1) << UInt64(changes.count) - 1
    let (never, falling) = (changes.bitMask(of: .never) & ~pulses, changes.bitMask(of: .toFalse))
    func holdsForConstants(_ constant: UInt64) -> Bool {
      func step(_ state: UInt16, _ changed: UInt64) -> UInt16 {
        successor(state, changed ^ falling | constant)
      }
      var reached = [(step(initial, 0), UInt64(0))]
      var next = 0
      while next < reached.count {
        let (state, changed) = reached[next]
        next += 1
        func enqueue(_ found: UInt16, _ changed: UInt64) {
          if !reached.contains(where: { $0 == (found, changed) }) {
            reached.append((found, changed))
          }
        }
        let left = all & ~never & ~pulses & ~changed
        for more in 0...left where more & ~left == 0 {
          let later = changed | more
          if more != 0 { enqueue(step(state, later), later) }
          for pulse in 1...max(1, pulses) where pulse & ~pulses == 0 {
            let first = step(step(step(state, changed | pulse), changed), later)
            let last = step(step(step(state, later), later | pulse), later)
            if first != last, verdict(first) != .false { return false }
            enqueue(first, later)
          }
        }
      }
      return true
    }
    return (0...all).allSatisfy { $0 & ~never != 0 || holdsForConstants($0) }
  }
}
