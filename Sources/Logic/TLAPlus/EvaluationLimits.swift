/// Bounds that make every evaluation end. Exceeding one is an error, never a verdict.
public struct EvaluationLimits: Sendable {
  /// The work for one state or one formula, in elements visited and operators called.
  public var work = 1 << 32
  /// The number of elements in a set or a sequence, and of successors of a state.
  public var elements = 1 << 24 - 1
  /// The size of all distinct values together; at most 8 GiB.
  public var valueBytes = 8 << 30
  /// The size of the new values after which the temporary ones are freed.
  public var garbageBytes = 16 << 20
  /// The stack space for recursion. The calling thread's stack must be twice as large.
  public var stackBytes = 3 << 20
  /// The number of operations after all definitions are expanded.
  public var nodes = 4_000_000
  /// Whether results are cached. Tests switch it off, to check the caches.
  public var usesCaches = true

  public init() {}

  /// Limits that allow a few milliseconds of work, for fuzzing.
  public static var small: EvaluationLimits {
    var limits = EvaluationLimits()
    (limits.work, limits.elements, limits.valueBytes) = (100_000, 2_000, 16 << 20)
    (limits.stackBytes, limits.nodes, limits.garbageBytes) = (1 << 20, 20_000, 1 << 10)
    return limits
  }
}
