import NocturneDeterminism

/// The options of a search. The number of workers never affects the result.
public struct SearchOptions: Sendable {
  /// The method of recognising visited states.
  package enum StateComparison: Sendable {
    /// Compares hashes, which may miss a state; see ``Exploration/collisionProbability``.
    case fingerprint64, fingerprint128
    /// Stores and compares full states.
    case exact
  }

  package var stateComparison = StateComparison.fingerprint64
  package var limits = SearchLimits()
  /// Whether the search ends at the first depth with a violation. Otherwise it continues, to decide
  /// the other properties and count all states.
  public var stopsAtViolation = true
  /// Whether a deadlock is a violation.
  public var checksDeadlock = true
  /// Whether to use symmetry reduction, if the system supports it.
  public var usesSymmetry = true
  /// Whether to use partial-order reduction, if the system supports it.
  public var usesPartialOrderReduction = false
  /// A unique description of the model. A checkpoint can be resumed only with the same subject.
  public var subject = ""
  /// Enables checkpoints. Breadth-first search only.
  public var checkpoints: CheckpointOptions?
  /// Enables spilling to disk at the memory limit. Breadth-first search only.
  package var spill: SpillOptions?
  package var workers: any WorkerPool = SingleWorker()

  /// `round` is the minimum number of states expanded between two checks of the limits. `batch` is
  /// the number that a lone worker expands at once. Fewer than four batches are not parallelised.
  package var (round, batch) = (4_096, 64)

  /// Creates the defaults: 64-bit fingerprints, one worker, no limits, stop at the first violation.
  public init() {}
}
