import Determinism

/// The disk-backed queues and visited keys of a breadth-first search.
///
/// The in-memory table holds only the states found since it was last emptied. Any other state is a
/// candidate until a batched lookup shows whether it is on disk (delayed duplicate detection).
final class SpilledSearch<Key: StateKey> {
  /// A state that is either new or a duplicate of a state on disk.
  struct Candidate: BitwiseCopyable, Sendable {
    var key: Key
    var link: UInt64
    /// The action of the step that reached the state.
    var action: UInt32
  }

  let scratch: ScratchBlocks
  private let tellBytes: @Sendable (Int) -> Void
  private let width: Int
  private let blockBytes: Int
  /// The unexpanded states of the current depth.
  private(set) var frontier: RowSpool
  private(set) var next: RowSpool
  /// The visited keys on disk, by segment.
  private(set) var runs: [SortedRun<Key>]
  /// Whether any visited keys are on disk.
  private(set) var hasRuns = false
  private(set) var candidates: WordLog<Candidate>

  /// - Parameter limit: The memory limit in bytes, which determines the block size.
  init(_ spill: Spill, width: Int, limit: Int) {
    scratch = ScratchBlocks(spill.store)
    tellBytes = spill.tell
    self.width = width
    blockBytes = min(max(limit / 64, 64), 1 << 20)
    frontier = RowSpool(width: width, blockBytes: blockBytes)
    next = RowSpool(width: width, blockBytes: blockBytes)
    runs = Array(repeating: SortedRun(), count: Segments.count)
    candidates = WordLog(blockBytes: blockBytes)
  }

  /// A new, empty log for parent links, with this search's block size.
  var links: WordLog<UInt64> { WordLog(blockBytes: blockBytes) }

  /// The memory used by queued states.
  var rowBytes: Int { frontier.bytes + next.bytes }
  /// The memory used by the candidates and by the indices of the keys on disk.
  var tableBytes: Int { candidates.bytes + runs.reduce(0) { $0 + $1.bytes } }

  func tell() { tellBytes(scratch.bytes) }

  /// Makes the next depth's states the frontier.
  func descend() {
    frontier = next
    next = RowSpool(width: width, blockBytes: blockBytes)
  }

  /// Queues a state that may be a duplicate of a state on disk.
  func append(_ candidate: Candidate, _ row: Span<UInt32>) {
    next.append(row)
    candidates.append(candidate)
  }

  /// Looks up all candidates on disk, and discards the duplicates from the queue.
  ///
  /// - Parameter tell: Called for each candidate, in order.
  func settle(_ tell: (Candidate, _ isNew: Bool) -> Void) throws(SpillError) {
    let base = next.added - candidates.count
    let (order, ends) = placesBySegment
    for number in 0..<Segments.count {
      let start = number == 0 ? 0 : ends[number - 1]
      if start == ends[number] { continue }
      var wanted = order[start..<ends[number]].map { place in
        (key: candidates[Int(place)].key, place: Int(place))
      }
      wanted.sort { $0.key < $1.key }
      try runs[number].lookUp(wanted.map(\.key), in: scratch) {
        next.strike(base + wanted[$0].place)
      }
    }
    for place in 0..<candidates.count { tell(candidates[place], !next.isStruck(base + place)) }
    candidates = WordLog(blockBytes: blockBytes)
  }

  /// The candidates' indices sorted by segment, and the end offset of each segment.
  private var placesBySegment: (order: [UInt32], ends: [Int]) {
    var ends = [Int](repeating: 0, count: Segments.count)
    for place in 0..<candidates.count { ends[Segments.index(candidates[place].key.word)] += 1 }
    for number in 1..<Segments.count { ends[number] += ends[number - 1] }
    var starts = [0] + ends.dropLast()
    var order = [UInt32](repeating: 0, count: candidates.count)
    for place in 0..<candidates.count {
      let number = Segments.index(candidates[place].key.word)
      order[starts[number]] = UInt32(place)
      starts[number] += 1
    }
    return (order, ends)
  }

  /// Merges a segment's keys into those on disk.
  func store(_ keys: consuming [Key], of segment: Int) throws(SpillError) {
    if keys.isEmpty { return }
    keys.sort()
    try runs[segment].merge(
      keys, blockKeys: max(4, blockBytes / MemoryLayout<Key>.stride), in: scratch)
    hasRuns = true
  }

  /// Moves the full blocks of both queues to disk.
  func writeOutRows() throws(SpillError) {
    try frontier.writeOut(to: scratch)
    try next.writeOut(to: scratch)
  }
}
