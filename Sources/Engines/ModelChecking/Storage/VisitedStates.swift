/// The set of visited states, divided by key into 64 segments.
///
/// Workers may use it concurrently if none inserts, or if each accesses only its own segments.
@usableFromInline
protocol VisitedStates: AnyObject, Sendable {
  associatedtype Key: StateKey

  /// Creates an empty set for states of `width` words.
  init(width: Int)

  /// Returns the key of a state, which must be canonical under symmetry reduction.
  static func key<System: TransitionSystem>(of row: Span<UInt32>, in system: inout System) -> Key

  /// Returns 1 if the first probe finds the key, else 0. It has no branches, so the cache misses of
  /// consecutive calls overlap.
  func isFoundByFirstProbe(_ key: Key) -> UInt64
  /// Returns 1 if the second probe finds the key, else 0.
  func isFoundBySecondProbe(_ key: Key) -> UInt64
  /// Inserts a state, and returns whether it is new.
  func insert(_ key: Key, _ row: Span<UInt32>) -> Bool

  /// The number of 64-bit words in a key; 0 if the set stores full states.
  static var keyWords: Int { get }
  /// Returns a segment's keys in slot order; empty if the set stores full states.
  func keys(of segment: Int) -> [Key]
  /// Inserts keys that are encoded as ``StateKey/words``.
  ///
  /// - Returns: Whether all keys are new and belong to the segment.
  func insert(words: [UInt64], into segment: Int) -> Bool

  /// Calls `body` with each state of a segment. Does nothing if the set stores only fingerprints.
  func forEachState(of segment: Int, _ body: (Span<UInt32>) -> Void)

  var count: Int { get }
  /// The memory used by the set.
  var bytes: Int { get }
}

extension VisitedStates {
  @usableFromInline
  func forEachState(of segment: Int, _ body: (Span<UInt32>) -> Void) {}
}
