import NocturneDeterminism

/// A state machine that the model checker can explore.
///
/// A state is a row: a fixed number of 32-bit words, whose meaning the system defines. Two rows are
/// the same state exactly if their words are equal, after ``canonicalise(_:)`` under symmetry.
///
/// Each worker has its own copy of the system, so methods may mutate caches and buffers. Their
/// results must depend only on the state: the same steps in the same order, in every process. A
/// system that interns values must therefore order and fingerprint by value, not by ID.
public protocol TransitionSystem: Sendable {
  /// The number of words in a state, at least 1.
  var width: Int { get }
  /// The action names, by index.
  var actions: [String] { get }
  /// The proposition names, in bit order; at most 64.
  var propositions: [String] { get }
  /// The propositions that describe steps instead of states, as a bit set. Empty by default.
  var pulses: UInt64 { get }
  /// The fairness conditions on infinite runs. Empty by default.
  var fairness: [ActionFairness] { get }
  /// A reduced system whose steps each join one or more steps of this system. Nil by default.
  ///
  /// It must reach every combination of propositions at the same distance, counted in single steps.
  var compound: Self? { get }
  /// Whether the system implements ``canonicalise(_:)`` for symmetry reduction. False by default.
  var hasSymmetry: Bool { get }
  /// Whether the system has a state constraint, like TLC's `CONSTRAINT`. False by default.
  var hasConstraint: Bool { get }
  /// Whether a proposition or a fairness condition had no value. A search for liveness then fails.
  /// False by default.
  var hasFailed: Bool { get }

  mutating func appendInitialStates(to buffer: inout SuccessorBuffer)

  /// Emits a state's successors. A state without successors is a deadlock.
  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer)

  /// Returns the propositions true in a state, as a bit set. It must not include ``pulses``.
  mutating func truePropositions(in row: Span<UInt32>) -> UInt64

  /// Returns a well-mixed 64-bit hash of a canonical state. By default, hashes the words.
  mutating func fingerprint(of row: Span<UInt32>) -> UInt64

  /// Returns a 128-bit hash of a canonical state. By default, hashes the words.
  mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128

  /// Replaces a state by the representative of its symmetry class.
  ///
  /// Symmetric states must have the same propositions, and the same steps up to symmetry.
  ///
  /// - Source: Ip and Dill, *Better verification through symmetry* (FMSD 9, 1996).
  mutating func canonicalise(_ row: inout MutableSpan<UInt32>)

  /// Whether a state satisfies the state constraint. Other states are checked, but are neither
  /// counted nor expanded.
  ///
  /// - Parameters:
  ///   - row: The state.
  ///   - parent: The previous state; empty for an initial state.
  mutating func satisfiesConstraint(_ row: Span<UInt32>, from parent: Span<UInt32>) -> Bool

  /// Expands a step of ``compound`` into single steps of this system.
  ///
  /// - Parameters:
  ///   - ordinal: The step's successor index in the reduced system.
  ///   - before: The step's source state in the reduced system.
  ///   - compound: The reduced system.
  ///   - row: The corresponding state of this system.
  /// - Returns: The successor index of each single step, by default `[ordinal]`; nil if the step
  ///   cannot be replayed.
  mutating func splitIntoSingleSteps(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>
  ) -> [Int]?

  /// Returns the ``fairness`` conditions whose action a step takes, as a bit set. By default these
  /// are the conditions that list the action, if the step changes the state.
  mutating func fairActions(takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>)
    -> UInt64

  /// Returns the ``fairness`` conditions whose action is enabled, as a bit set. Defaults to
  /// `taken`.
  ///
  /// - Parameters:
  ///   - row: The state.
  ///   - taken: The conditions taken by the state's steps. The result must include them.
  mutating func fairActions(enabledIn row: Span<UInt32>, taken: UInt64) -> UInt64

  /// Encodes the data outside the states that a checkpoint needs, such as interning tables. Empty
  /// by default.
  ///
  /// - Returns: Nil if a stop has left out some successors. The last checkpoint then stays.
  mutating func encodeCheckpointData() -> [UInt8]?

  /// Restores the data saved with a checkpoint, so that the IDs in saved states keep their meaning.
  ///
  /// - Returns: Whether the bytes are valid.
  mutating func restoreCheckpointData(_ bytes: [UInt8]) -> Bool

  /// The approximate size of the system's own tables; 0 by default. It must not depend on the
  /// number of workers.
  var memoryBytes: Int { get }

  /// Called before the random walk with this number, and before its replay. A system that samples
  /// its initial states may give each walk others. Does nothing by default.
  mutating func beginWalk(_ number: Int)

  /// Whether the latest successors were only a sample, so that a lack of them is no deadlock. Only
  /// random walks allow that. False by default.
  var hasSampled: Bool { get }
}

extension TransitionSystem {
  public var pulses: UInt64 { 0 }
  public var fairness: [ActionFairness] { [] }
  public var compound: Self? { nil }
  public var hasSymmetry: Bool { false }
  public var hasConstraint: Bool { false }
  public var hasSampled: Bool { false }
  public mutating func beginWalk(_ number: Int) {}
  public var hasFailed: Bool { false }

  @inlinable
  @inline(__always)
  public mutating func fingerprint(of row: Span<UInt32>) -> UInt64 {
    // Safe: `UInt32` has no padding, so every byte is initialised.
    unsafe Fingerprint.hash64(row.bytes)
  }

  @inlinable
  @inline(__always)
  public mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128 {
    // Safe: `UInt32` has no padding, so every byte is initialised.
    unsafe Fingerprint.hash128(row.bytes)
  }

  @inlinable
  public mutating func canonicalise(_ row: inout MutableSpan<UInt32>) {}

  public mutating func splitIntoSingleSteps(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>
  ) -> [Int]? { [ordinal] }

  @inlinable
  public mutating func satisfiesConstraint(_ row: Span<UInt32>, from parent: Span<UInt32>) -> Bool {
    true
  }

  public mutating func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    if row.indices.allSatisfy({ row[$0] == next[$0] }) { return 0 }
    var bits: UInt64 = 0
    for (number, condition) in fairness.enumerated() where condition.actions.contains(action) {
      bits |= 1 << UInt64(number)
    }
    return bits
  }

  @inlinable
  public mutating func fairActions(enabledIn row: Span<UInt32>, taken: UInt64) -> UInt64 { taken }

  public mutating func encodeCheckpointData() -> [UInt8]? { [] }

  public mutating func restoreCheckpointData(_ bytes: [UInt8]) -> Bool { bytes.isEmpty }

  @inlinable public var memoryBytes: Int { 0 }
}
