/// Bounds that make every evaluation end. Exceeding one is an error, never a verdict.
package struct EvaluationLimits: Sendable {
  /// The work for one state or one formula, in elements visited and operators called.
  package var work = 1 << 32
  /// The number of elements in a set or a sequence, and of successors of a state.
  package var elements = 1 << 24 - 1
  /// The size of all distinct values together; at most 8 GiB.
  package var valueBytes = 8 << 30
  /// The size of the new values after which the temporary ones are freed.
  package var garbageBytes = 16 << 20
  /// The stack space for recursion. The calling thread's stack must be twice as large.
  package var stackBytes = 3 << 20
  /// The number of operations after all definitions are expanded.
  package var nodes = 4_000_000
  /// Whether results are cached and formulas unrolled. Tests switch it off, to check both.
  package var usesCaches = true

  package init() {}

  /// Limits that allow a few milliseconds of work, for fuzzing.
  package static var small: EvaluationLimits {
    var limits = EvaluationLimits()
    limits.work = 100_000
    limits.elements = 2_000
    limits.valueBytes = 16 << 20
    limits.stackBytes = 1 << 20
    limits.nodes = 20_000
    limits.garbageBytes = 1 << 10
    return limits
  }
}
