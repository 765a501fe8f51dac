import NocturneDiagnostics

@testable import NocturneTemporalLogic

/// A naive monitor: builds the whole word for each binding, and evaluates the formula on it.
struct ReferenceMonitor {
  let text: ParsedProperty
  /// The facts that hold after each step.
  private(set) var states: [[ToyFact]] = []
  private var holding: [ToyFact] = []
  private var limit: UInt64 = 0
  private var limits: [UInt64] = []

  init(_ text: ParsedProperty) { self.text = text }

  mutating func step(_ facts: [ToyFact]) {
    let schema = ToyProjection.schema
    holding.removeAll { schema.propositions[$0.proposition].lifetime == .pulsed }
    for fact in facts {
      switch schema.propositions[fact.proposition].name {
      case "over": continue
      case "set": limit = fact.values[0]
      default:
        holding.removeAll { $0.proposition == fact.proposition && $0.values == fact.values }
        if !fact.isRevoked { holding.append(fact) }
      }
    }
    states.append(holding)
    limits.append(limit)
  }

  /// All bindings: each value of each range, with the emitted values of the other variables.
  private var bindings: [[UInt64]] {
    (text.hasFixedBindings ? [[]] : emittedValues).flatMap { (emitted: [UInt64]) in
      var rest = emitted[...]
      var all: [[UInt64]] = [[]]
      for domain in text.domains {
        let values: [UInt64] = if let domain { Array(domain) } else { [rest.removeFirst()] }
        all = all.flatMap { one in values.map { one + [$0] } }
      }
      return all
    }
  }

  /// The values of the variables without a range, from facts that bind them all.
  private var emittedValues: [[UInt64]] {
    let open = text.domains.indices.filter { text.domains[$0] == nil }
    var found: [[UInt64]] = []
    for state in states {
      for atom in text.atoms {
        for pattern in patterns(of: atom) {
          for fact in state where fact.proposition == pattern.proposition {
            var values = [UInt64?](repeating: nil, count: text.variables.count)
            let fits = zip(pattern.arguments, fact.values).allSatisfy { unify($0, $1, &values) }
            let full = open.compactMap { values[$0] }
            if fits, full.count == open.count, !found.contains(full) {
              found.append(full)
            }
          }
        }
      }
    }
    return found
  }

  private func patterns(of atom: StatePredicate) -> [FactPattern] {
    switch atom {
    case .pattern(let pattern), .increasing(_, _, let pattern): [pattern]
    case .exists(let query): patterns(of: query)
    case .comparison(let left, _, let right):
      (left.parts + right.parts).flatMap { part -> [FactPattern] in
        if case .aggregate(_, let query) = part.part { patterns(of: query) } else { [] }
      }
    }
  }

  private func patterns(of query: Query) -> [FactPattern] {
    query.literals.compactMap { literal in
      if case .pattern(let pattern) = literal { pattern } else { nil }
    }
  }

  private func unify(_ argument: PatternArgument, _ value: UInt64, _ values: inout [UInt64?])
    -> Bool
  {
    switch argument {
    case .any: return true
    case .constant(let constant): return constant == value
    case .variable(let variable, let plus):
      let wanted = value &- UInt64(bitPattern: plus)
      if let known = values[variable] { return known == wanted }
      values[variable] = wanted
      return true
    }
  }

  // MARK: Atoms

  private func holds(_ atom: StatePredicate, _ values: [UInt64?], _ step: Int) -> Bool {
    switch atom {
    case .pattern(let pattern): return !answers([.pattern(pattern)], values, step).isEmpty
    case .exists(let query): return !answers(to: query, values, step).isEmpty
    case .comparison(let left, let relation, let right):
      return relation.holds(value(left, values, step), value(right, values, step))
    case .increasing(let first, let second, let pattern):
      let pairs = answers([.pattern(pattern)], values, step)
        .map { ($0[first] ?? 0, $0[second] ?? 0) }
      return pairs.allSatisfy { one in
        pairs.allSatisfy { other in one.0 >= other.0 || one.1 < other.1 }
      }
    }
  }

  /// All assignments that satisfy the literals, by trying each fact for each pattern.
  private func answers(to query: Query, _ values: [UInt64?], _ step: Int) -> [[UInt64?]] {
    var starts = [values]
    for enumeration in query.enumerations {
      starts = starts.flatMap { start in
        enumeration.values.map { value in
          var next = start
          next[enumeration.variable] = value
          return next
        }
      }
    }
    return starts.flatMap { answers(query.literals, $0, step) }
  }

  private func answers(
    _ literals: [Query.Literal], _ values: [UInt64?], _ step: Int
  ) -> [[UInt64?]] {
    var found = [values]
    for case .pattern(let pattern) in literals {
      found = found.flatMap { values in
        states[step].compactMap { fact -> [UInt64?]? in
          var values = values
          guard fact.proposition == pattern.proposition,
            zip(pattern.arguments, fact.values).allSatisfy({ unify($0, $1, &values) })
          else { return nil }
          return values
        }
      }
    }
    found = found.filter { values in
      literals.allSatisfy { literal in
        switch literal {
        case .pattern: true
        case .absent(let pattern): answers([.pattern(pattern)], values, step).isEmpty
        case .comparison(let left, let relation, let right):
          relation.holds(value(left, values, step), value(right, values, step))
        }
      }
    }
    return found.reduce(into: []) { all, one in
      if !all.contains(one) { all.append(one) }
    }
  }

  private func value(_ term: LinearExpression, _ values: [UInt64?], _ step: Int) -> Int128 {
    term.parts.reduce(Int128(term.constant)) { sum, part in
      let value: Int128 =
        switch part.part {
        case .variable(let variable): Int128(values[variable] ?? 0)
        case .parameter: Int128(limits[step])
        case .aggregate(let aggregate, let query):
          aggregated(aggregate, query.variables[0], answers(to: query, values, step))
        }
      return sum + Int128(part.factor) * value
    }
  }

  private func aggregated(
    _ aggregate: AggregateFunction, _ variable: Int, _ answers: [[UInt64?]]
  ) -> Int128 {
    let all = answers.map { Int128($0[variable] ?? 0) }
    return switch aggregate {
    case .count: Int128(all.count)
    case .sum: all.reduce(0, +)
    case .max: all.max() ?? 0
    case .min: all.min() ?? 0
    }
  }

  // MARK: Verdicts

  /// The verdict for a binding after `count` steps.
  private func known(_ binding: [UInt64], after count: Int) -> RunVerdict? {
    var values: [UInt64?] = binding
    while values.count < text.variables.count { values.append(nil) }
    let word = (0..<count).map { step in
      text.atoms.indices.filter { holds(text.atoms[$0], values, step) }.map { text.store.atoms[$0] }
    }
    guard var monitor = PrefixMonitor(text.formula, in: text.store) else { return nil }
    for letter in word { monitor.observeStep(letter) }
    let isKept = WordEvaluator(text.formula, in: text.store, on: Word(prefix: word)).holds
    return RunVerdict(monitor.verdict, holdsSoFar: isKept)
  }

  /// The first step, counted from 1, after which some binding is violated.
  var violatedAt: Int? {
    let all = bindings
    return (1...max(1, states.count)).first { count in
      all.contains { known($0, after: count) == .false }
    }
  }

  /// Whether any binding has a pending obligation at the end.
  var isOpen: Bool { bindings.contains { known($0, after: states.count) == .presumablyFalse } }
}
