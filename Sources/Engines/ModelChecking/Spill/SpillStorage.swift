import NocturneDeterminism

/// The disk-backed queues and visited keys of a breadth-first search.
///
/// The in-memory table holds only the states found since it was last emptied. Any other state is a
/// candidate until a batched lookup shows whether it is on disk (delayed duplicate detection).
final class SpillStorage<Key: StateKey> {
  /// A state that is either new or a duplicate of a state on disk.
  struct PossiblyNewState: BitwiseCopyable, Sendable {
    var key: Key
    var link: UInt64
    /// The action of the step that reached the state.
    var action: UInt32
  }

  let scratch: SpilledBlockStore
  private let onProgress: @Sendable (Int) -> Void
  private let width: Int
  private let blockBytes: Int
  /// The unexpanded states of the current depth.
  private(set) var frontier: DiskQueue
  private(set) var next: DiskQueue
  /// The visited keys on disk, by segment.
  private(set) var diskKeys: [DiskKeySet<Key>]
  private(set) var hasKeysOnDisk = false
  private(set) var candidates: SpillableList<PossiblyNewState>

  /// - Parameter limit: The memory limit in bytes, which determines the block size.
  init(_ spill: SpillOptions, width: Int, limit: Int) {
    scratch = SpilledBlockStore(spill.store)
    onProgress = spill.onProgress
    self.width = width
    blockBytes = min(max(limit / 64, 64), 1 << 20)
    frontier = DiskQueue(width: width, blockBytes: blockBytes)
    next = DiskQueue(width: width, blockBytes: blockBytes)
    diskKeys = Array(repeating: DiskKeySet(), count: VisitedSetSegments.count)
    candidates = SpillableList(blockBytes: blockBytes)
  }

  /// A new, empty log for parent links, with this search's block size.
  var links: SpillableList<UInt64> { SpillableList(blockBytes: blockBytes) }

  var rowBytes: Int { frontier.bytes + next.bytes }
  /// The memory used by the candidates and by the indices of the keys on disk.
  var tableBytes: Int { candidates.bytes + diskKeys.reduce(0) { $0 + $1.bytes } }

  func reportDiskUse() { onProgress(scratch.bytes) }

  /// Makes the next depth's states the frontier.
  func advanceDepth() {
    frontier = next
    next = DiskQueue(width: width, blockBytes: blockBytes)
  }

  /// Queues a state that may be a duplicate of a state on disk.
  func append(_ candidate: PossiblyNewState, _ row: Span<UInt32>) {
    next.append(row)
    candidates.append(candidate)
  }

  /// Looks up all candidates on disk, and discards the duplicates from the queue.
  ///
  /// - Parameter body: Called for each candidate, in order.
  func deduplicateAgainstDisk(_ body: (PossiblyNewState, _ isNew: Bool) -> Void) throws(SpillError)
  {
    let base = next.added - candidates.count
    let (order, ends) = candidatesBySegment
    for number in 0..<VisitedSetSegments.count {
      let start = number == 0 ? 0 : ends[number - 1]
      if start == ends[number] { continue }
      var wanted = order[start..<ends[number]].map { position in
        (key: candidates[Int(position)].key, position: Int(position))
      }
      wanted.sort { $0.key < $1.key }
      try diskKeys[number].forEachKeyFoundOnDisk(wanted.map(\.key), in: scratch) {
        next.markDiscarded(base + wanted[$0].position)
      }
    }
    for position in 0..<candidates.count {
      body(candidates[position], !next.isDiscarded(base + position))
    }
    candidates = SpillableList(blockBytes: blockBytes)
  }

  /// The candidates' indices sorted by segment, and the end offset of each segment.
  private var candidatesBySegment: (order: [UInt32], ends: [Int]) {
    var ends = [Int](repeating: 0, count: VisitedSetSegments.count)
    for position in 0..<candidates.count {
      ends[VisitedSetSegments.segmentIndex(candidates[position].key.word)] += 1
    }
    for number in 1..<VisitedSetSegments.count { ends[number] += ends[number - 1] }
    var starts = [0] + ends.dropLast()
    var order = [UInt32](repeating: 0, count: candidates.count)
    for position in 0..<candidates.count {
      let number = VisitedSetSegments.segmentIndex(candidates[position].key.word)
      order[starts[number]] = UInt32(position)
      starts[number] += 1
    }
    return (order, ends)
  }

  /// Merges a segment's keys into those on disk.
  func spillKeys(_ keys: consuming [Key], of segment: Int) throws(SpillError) {
    if keys.isEmpty { return }
    keys.sort()
    try diskKeys[segment].merge(
      keys, blockKeys: max(4, blockBytes / MemoryLayout<Key>.stride), in: scratch)
    hasKeysOnDisk = true
  }

  func spillQueues() throws(SpillError) {
    try frontier.spillFullBlocks(to: scratch)
    try next.spillFullBlocks(to: scratch)
  }
}
