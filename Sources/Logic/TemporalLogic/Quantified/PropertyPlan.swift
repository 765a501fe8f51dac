import NocturneDeterminism
import NocturneDiagnostics

/// A pattern compiled to an index lookup.
struct IndexLookup: Sendable {
  let pattern: WildcardFreePattern
  /// The number of the table's index on the `key` columns.
  let index: Int
  /// The columns whose values are known before the lookup. The `open` columns bind variables.
  let key: [Int]
  let open: [Int]
}

/// A query compiled to a sequence of joins and filters.
struct QueryPlan: Sendable {
  enum Step: Sendable {
    case find(IndexLookup)
    case absent(IndexLookup)
    case each(Query.Enumeration)
    case compare(CompiledExpression, ComparisonOperator, CompiledExpression)
  }

  let steps: [Step]
}

/// A compiled linear expression.
struct CompiledExpression: Sendable {
  enum Operand: Sendable {
    case variable(Int)
    case parameter(Int)
    /// The `Int` is the variable over which `min`, `max` or `sum` ranges.
    case aggregate(AggregateFunction, Int, QueryPlan)
  }

  let constant: Int64
  let parts: [(factor: Int64, part: Operand)]
  /// One bit for each variable that can be negative.
  let signedVariables: UInt16

  func value(of variable: Int, in bindings: VariableBindings) -> Int128 {
    signedVariables >> variable & 1 == 1
      ? Int128(Int64(bitPattern: bindings[variable])) : Int128(bindings[variable])
  }
}

/// A compiled state predicate.
enum CompiledPredicate: Sendable {
  case member(IndexLookup)
  case compare(CompiledExpression, ComparisonOperator, CompiledExpression)
  case exists(QueryPlan)
  /// An `increasing x -> y` predicate, by its index in `PropertyPlan.sequences`.
  case increasing(Int)
}

/// Describes which bindings to re-evaluate when a table changes.
struct ReevaluationRule: Sendable {
  let pattern: WildcardFreePattern
  /// Whether the pattern binds every quantified variable; in a mixed formula, each without a range.
  let bindsAllVariables: Bool
  /// The lookups that find values for the `forall` variables that `pattern` does not mention. Empty
  /// unless the change can affect bindings that have no monitor instance yet.
  let generators: [(pattern: WildcardFreePattern, index: Int)]
  /// The index of the `increasing x -> y` predicate that reads this table; -1 if there is none.
  let sequence: Int
}

/// A property compiled for monitoring.
struct PropertyPlan: Sendable {
  let property: ParsedProperty
  let table: MonitorTable
  /// The compiled atoms, in the order of `table.atoms`.
  let atoms: [CompiledPredicate]
  /// The fact tables that the property reads, and what to re-evaluate when each changes.
  let reevaluationRules: [ReevaluationRule]
  /// See ``ParsedProperty/isMixed``.
  let isMixed: Bool
  /// The patterns that bind every quantified variable, as in ``ReevaluationRule``.
  let generators: [WildcardFreePattern]
  /// The monitor state for variable values that no fact has mentioned yet.
  let idleState: UInt16
  /// The truth table of the premise p in `G (p -> q)`; nil for formulas of other shapes.
  let premise: [Bool]?
  /// Whether any one fact violates the formula, as in `G !failed`. It then holds without facts.
  let isProhibition: Bool
  /// Lets the monitor skip atoms that cannot change its state; nil if not applicable.
  let shortCircuit: ShortCircuitTable?
  /// The pattern and the two variables of each `increasing` constraint.
  let sequences: [(pattern: WildcardFreePattern, first: Int, second: Int)]
  let span: TimeBoundDuration?
  /// The truth table of q in `G (p -> G[<=500ms] q)`; nil for other formulas.
  let boundedAlways: [Bool]?
  /// The p of `F[<= t after p]`. The time bound starts when p first holds.
  let after: WildcardFreePattern?
  /// The indices of the propositions that the formula uses.
  let propositions: [Int]
}

/// Lets a monitor skip the remaining propositions of a formula once they cannot affect the result.
struct ShortCircuitTable: Sendable {
  private let atoms: Int
  /// Whether skipping is allowed, by monitor state and known truth values (after a 1 bit).
  private let settled: [Bool]

  /// Formulas with more atoms are not short-circuited.
  private static let maxAtoms = 6

  init?(_ table: MonitorTable, premise: [Bool]?) {
    atoms = table.atoms.count
    if atoms > Self.maxAtoms { return nil }
    var settled = [Bool](repeating: false, count: table.stateCount << (atoms + 1))
    for state in 0..<table.stateCount {
      let first = state << (atoms + 1)
      for number in (1..<2 << atoms).reversed() {
        let length = UInt64.bitWidth - 1 - UInt64(number).leadingZeroBitCount
        let letter = number ^ 1 << length
        if length == atoms {
          settled[first + number] =
            Int(table.successor(UInt16(state), UInt64(letter))) == state && premise?[letter] != true
        } else {
          let longer = 2 << length | letter
          let other = longer | 1 << length
          settled[first + number] = settled[first + longer] && settled[first + other]
        }
      }
    }
    self.settled = settled
  }

  /// Whether the remaining atoms can be skipped, given the first `count` atoms in `letter`.
  func canSkipRemainingAtoms(_ state: UInt16, letter: UInt64, of count: Int) -> Bool {
    settled[Int(state) << (atoms + 1) + (1 << count | Int(letter))]
  }
}
