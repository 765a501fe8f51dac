import NocturneDiagnostics

/// An argument of a proposition in a formula.
enum PatternArgument: Equatable, Sendable {
  /// The wildcard `_`, or an omitted field.
  case any
  /// A variable with a constant offset, such as `k + 1`.
  case variable(Int, plus: Int64)
  case constant(UInt64)

  var variableIndex: Int? { if case .variable(let index, _) = self { index } else { nil } }
}

/// A proposition with arguments, such as `ordered(slot: k, batch: _)`.
struct FactPattern: Equatable, Sendable {
  let proposition: Int
  let arguments: [PatternArgument]
}

/// A linear expression, such as `2 * Q - n + 1`.
struct LinearExpression: Equatable, Sendable {
  enum Operand: Equatable, Sendable {
    case variable(Int)
    case parameter(Int)
    case aggregate(AggregateFunction, Query)
  }

  var constant: Int64 = 0
  var parts: [(factor: Int64, part: Operand)] = []

  static func == (left: Self, right: Self) -> Bool {
    left.constant == right.constant
      && left.parts.elementsEqual(right.parts) { $0.factor == $1.factor && $0.part == $1.part }
  }
}

/// An aggregate function over the matches of a query.
enum AggregateFunction: String, Sendable, CaseIterable {
  case count
  /// The extreme values of the query's first variable; 0 if nothing matches.
  case max, min
  /// The total of the query's first variable, over all facts that match.
  case sum
}

/// A comparison operator.
enum ComparisonOperator: String, Sendable {
  case equal = "=", different = "!=", less = "<", atMost = "<=", greater = ">", atLeast = ">="

  func holds(_ left: Int128, _ right: Int128) -> Bool {
    switch self {
    case .equal: left == right
    case .different: left != right
    case .less: left < right
    case .atMost: left <= right
    case .greater: left > right
    case .atLeast: left >= right
    }
  }
}

/// A conjunctive query: the values of `variables` that satisfy all `literals`.
struct Query: Equatable, Sendable {
  indirect enum Literal: Equatable, Sendable {
    case pattern(FactPattern)
    case absent(FactPattern)
    case comparison(LinearExpression, ComparisonOperator, LinearExpression)
  }

  /// A variable that no pattern binds, and that takes each value of its range.
  struct Enumeration: Equatable, Sendable {
    let variable: Int
    let values: ClosedRange<UInt64>
  }

  var variables: [Int]
  var literals: [Literal]
  var enumerations: [Enumeration] = []
}

/// A state predicate, which the temporal formula treats as an atomic proposition.
enum StatePredicate: Equatable, Sendable {
  case pattern(FactPattern)
  case comparison(LinearExpression, ComparisonOperator, LinearExpression)
  case exists(Query)
  /// `increasing x -> y: pattern`: with the other variables fixed, a greater x has a greater y.
  case increasing(Int, Int, FactPattern)

  /// The patterns of the predicate, also those inside its queries.
  var allPatterns: [FactPattern] {
    switch self {
    case .pattern(let pattern), .increasing(_, _, let pattern): [pattern]
    case .comparison(let left, _, let right):
      (left.parts + right.parts).flatMap { term -> [FactPattern] in
        if case .aggregate(_, let query) = term.part { Self.exists(query).allPatterns } else { [] }
      }
    case .exists(let query):
      query.literals.flatMap { literal -> [FactPattern] in
        switch literal {
        case .pattern(let pattern), .absent(let pattern): [pattern]
        case .comparison(let left, let op, let right): Self.comparison(left, op, right).allPatterns
        }
      }
    }
  }

  /// The patterns that give a `sum` its numbers.
  var summedPatterns: [FactPattern] {
    switch self {
    case .pattern, .increasing: []
    case .comparison(let left, _, let right):
      (left.parts + right.parts).flatMap { term -> [FactPattern] in
        guard case .aggregate(let function, let query) = term.part else { return [] }
        let inner = Self.exists(query)
        return inner.summedPatterns
          + inner.allPatterns.filter {
            function == .sum && $0.arguments.map(\.variableIndex).contains(query.variables.first)
          }
      }
    case .exists(let query):
      query.literals.flatMap { literal -> [FactPattern] in
        guard case .comparison(let left, let op, let right) = literal else { return [] }
        return Self.comparison(left, op, right).summedPatterns
      }
    }
  }

  /// Whether further facts cannot make it false. Decided by its syntax.
  ///
  /// - Parameter aggregates: The functions that count as rising with the facts.
  func isMonotone(aggregates: [AggregateFunction] = [.count, .max]) -> Bool {
    switch self {
    case .pattern: return true
    case .increasing: return false
    case .exists(let query):
      return query.literals.allSatisfy { literal in
        switch literal {
        case .pattern: true
        case .absent: false
        case .comparison(let left, let op, let right):
          Self.comparison(left, op, right).isMonotone(aggregates: aggregates)
        }
      }
    case .comparison(let left, let op, let right):
      let sign: Int64 = op == .atLeast || op == .greater ? 1 : op == .atMost || op == .less ? -1 : 0
      return [(left, sign), (right, -sign)].allSatisfy { side, sign in
        side.parts.allSatisfy { term in
          guard case .aggregate(let function, let query) = term.part else { return true }
          return aggregates.contains(function) && term.factor.signum() == sign
            && Self.exists(query).isMonotone(aggregates: aggregates)
        }
      }
    }
  }

  var isFalseWithoutFacts: Bool {
    switch self {
    case .pattern, .exists: !hasEnumeration
    case .comparison, .increasing: false
    }
  }

  /// Whether a query of its own can have matches without any fact.
  var hasEnumeration: Bool {
    switch self {
    case .pattern, .increasing: false
    case .exists(let query): !query.enumerations.isEmpty
    case .comparison(let left, _, let right):
      (left.parts + right.parts).contains {
        if case .aggregate(_, let query) = $0.part { !query.enumerations.isEmpty } else { false }
      }
    }
  }
}

/// The time bound in `F[<=500ms]` or `G[<=500ms]`.
struct TimeBound: Sendable {
  /// `F` or `G`.
  let op: Operator
  let span: TimeBoundDuration
  /// The p of `F[<= t after p]`. The time bound starts when p first holds.
  let after: FactPattern?
}

/// The duration of a time bound: a constant, or a parameter of the run.
enum TimeBoundDuration: Equatable, Sendable {
  case microseconds(UInt64)
  case parameter(Int)
}

/// A parsed property: a quantified temporal formula over state predicates.
struct ParsedProperty: Sendable {
  let name: String
  let summary: String
  let tla: String?
  let published: String?
  /// The `forall` variables, followed by the local variables of queries.
  let variables: [(name: String, kind: ValueKind)]
  /// The number of `forall` variables.
  let quantifiedCount: Int
  let formula: FormulaID
  let store: FormulaStore
  /// The state predicate behind each atom of `store`.
  let atoms: [StatePredicate]
  /// The `in a..b` range of each `forall` variable; nil if it ranges over the emitted values.
  let domains: [ClosedRange<UInt64>?]
  /// The `forall` variables without a range.
  let openVariables: [Int]
  let bound: TimeBound?
  /// The formula's byte range in `text`. `body` excludes the `forall` prefix.
  let range: Range<Int>
  let body: Range<Int>
  let text: SourceText
  /// The string literals.
  let strings: [String]
  let fieldConstraints: [FieldConstraint]
  let usesParameter: Bool
  /// Shared by all copies, so that a formula is compiled at most once, and only if it is used.
  let cache = CompiledFormula.Cache()
  let obligationCache = ObligationCache()

  /// Nil if the formula is too large to monitor.
  var compiled: CompiledFormula? { cache.value { CompiledFormula(formula, in: store) } }

  var table: MonitorTable? { compiled?.table }

  /// Whether the bindings are known in advance: every `forall` variable has an explicit range.
  var hasFixedBindings: Bool { openVariables.isEmpty }

  /// Whether some `forall` variables have a range, and others have none.
  var isMixed: Bool { !openVariables.isEmpty && openVariables.count < quantifiedCount }

  /// The formula's source text on one line, without the `forall` prefix.
  var bodyText: String { text.singleLineText(in: body) }
}

extension SourceText {
  /// The text in `range`, with each run of white space replaced by one space.
  func singleLineText(in range: Range<Int>) -> String {
    let words = bytes[range].split { $0 <= 0x20 }
    return words.map { String(decoding: $0, as: UTF8.self) }.joined(separator: " ")
  }
}
