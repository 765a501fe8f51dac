import Determinism
import Diagnostics

/// A pattern compiled to an index lookup.
struct IndexLookup: Sendable {
  let pattern: ProjectedPattern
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
    case compare(ExpressionPlan, ComparisonOperator, ExpressionPlan)
  }

  let steps: [Step]
}

/// A compiled linear expression.
struct ExpressionPlan: Sendable {
  enum Operand: Sendable {
    case variable(Int)
    case parameter(Int)
    /// The `Int` is the variable over which `min` or `max` ranges.
    case aggregate(Aggregate, Int, QueryPlan)
  }

  let constant: Int64
  let parts: [(factor: Int64, part: Operand)]
}

/// A compiled state predicate.
enum AtomPlan: Sendable {
  case member(IndexLookup)
  case compare(ExpressionPlan, ComparisonOperator, ExpressionPlan)
  case exists(QueryPlan)
  /// Holds an index into the plan's `sequences`.
  case increasing(Int)
}

/// Describes which bindings to re-evaluate when a table changes.
struct ChangeTrigger: Sendable {
  let pattern: ProjectedPattern
  /// Whether the pattern binds every quantified variable.
  let bindsAllVariables: Bool
  /// Whether the change can affect bindings that have no monitor instance yet.
  let affectsIdleBindings: Bool
  /// The patterns and indexes that extend this pattern's partial binding to full bindings.
  let generators: [(pattern: ProjectedPattern, index: Int)]
  /// The index of the `increasing` constraint that the change updates, or -1.
  let sequence: Int
}

/// A property compiled for monitoring.
struct PropertyPlan: Sendable {
  let property: ParsedProperty
  let table: MonitorTable
  /// The compiled atoms, in the order of `table.atoms`.
  let atoms: [AtomPlan]
  /// The source text of each atom.
  let atomTexts: [String]
  /// The tables on which the property depends, each with its trigger.
  let triggers: [(view: Int, trigger: ChangeTrigger)]
  /// The patterns that bind every quantified variable.
  let generators: [ProjectedPattern]
  /// The monitor state of a binding that no fact has mentioned.
  let idleState: UInt16
  /// For each letter, whether a premise p of `G (p -> q)` holds; nil for other formulas.
  let premise: [Bool]?
  /// Lets the monitor skip atoms that cannot change its state; nil if not applicable.
  let shortCircuit: ShortCircuitTable?
  /// The pattern and the two variables of each `increasing` constraint.
  let sequences: [(pattern: ProjectedPattern, first: Int, second: Int)]
  let span: BoundDuration?
  /// The truth tables of p and q in `G (p -> G[<=500ms] q)`; nil for other formulas.
  let boundedAlways: BoundedAlwaysTables?
  /// The `after` clause: the time bound starts when this pattern first holds.
  let after: ProjectedPattern?
  /// The indices of the propositions that the formula uses.
  let propositions: [Int]
}

/// The truth tables of p and q in `G (p -> G[<=500ms] q)`, indexed by letter.
struct BoundedAlwaysTables: Sendable {
  let premise: [Bool]
  let goal: [Bool]
}

/// Lets a monitor stop evaluating atoms early: as soon as the first atoms show that its state does
/// not change and that no premise holds.
struct ShortCircuitTable: Sendable {
  private let atoms: Int
  /// Indexed by state and partial letter. A leading 1 bit encodes the partial letter's length.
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
