import NocturneDeterminism

extension BreadthFirstSearch {
  /// The counts and block list from a checkpoint's `head` block.
  private struct CheckpointHeader {
    var frontier = 0
    var next = 0
    var links = 0
    var number: UInt64 = 0
    var blocks: [CheckpointBlock] = []
  }

  /// Restores the search from a checkpoint.
  ///
  /// - Returns: The ID of the next state to expand.
  @_semantics("optimize.sil.specialize.generic.never")
  func restore(from store: any BlockStore) throws(CheckpointError) -> UInt64 {
    let bytes = try Self.readBlock("head", store)
    let body = Array(bytes.dropLast(8))
    guard let hash = Self.decodeWords(Array(bytes.suffix(8)))?.first,
      hash == Fingerprint.hash64(body)
    else { throw .damaged("head") }
    var reader = CanonicalReader(body)
    // Every format begins with these two, and the subject names the version.
    guard let magic = try? reader.decode(String.self), let subject = try? reader.decode(String.self)
    else { throw .damaged("head") }
    if magic != Self.magic || subject != options.subject { throw .mismatch(subject: subject) }
    let head: CheckpointHeader?
    do { head = try readHeader(&reader) } catch { throw .damaged("head") }
    guard let head else { throw .mismatch(subject: subject) }
    var blocks = head.blocks[...]
    let memory = try Self.readBlock(&blocks, store)
    guard workers[0].system.restoreCheckpointData(memory.bytes) else { throw .damaged(memory.name) }
    try restoreVisited(&blocks, store)
    try restoreParentPointers(head.links, &blocks, store)
    frontier = try restoreQueuedStates(head.frontier, &blocks, store)
    next = try restoreQueuedStates(head.next, &blocks, store)
    guard blocks.isEmpty, visited.count == links.count,
      head.number + UInt64(head.frontier + head.next) == UInt64(links.count)
    else { throw .damaged("head") }
    guard canReplayFrontier(from: Int(head.number)) else { throw .mismatch(subject: subject) }
    savedStates = links.count
    counts.distinct = links.count
    mergeWorkerResults()
    return head.number
  }

  private static func readBlock(
    _ name: String, _ store: any BlockStore
  ) throws(CheckpointError) -> [UInt8] {
    do throws(BlockStoreError) { return try store.read(name) } catch { throw .store(error) }
  }

  private static func readBlock(
    _ blocks: inout ArraySlice<CheckpointBlock>, _ store: any BlockStore
  ) throws(CheckpointError) -> (name: String, bytes: [UInt8]) {
    guard let block = blocks.popFirst() else { throw .damaged("head") }
    let bytes = try readBlock(block.name, store)
    if Fingerprint.hash64(bytes) != block.fingerprint { throw .damaged(block.name) }
    return (block.name, bytes)
  }

  /// - Returns: Nil if the checkpoint belongs to another search.
  private func readHeader(_ reader: inout CanonicalReader) throws(CanonicalError)
    -> CheckpointHeader?
  {
    if try reader.take(UInt64.self) != signature { return nil }
    var head = CheckpointHeader()
    func readCount() throws(CanonicalError) -> Int {
      let word = try reader.take(UInt64.self)
      guard word < 1 << 48 else { throw .truncated(at: reader.offset) }
      return Int(word)
    }
    checkpointCount = try readCount()
    head.frontier = try readCount()
    head.next = try readCount()
    head.links = try readCount()
    counts.generated = try readCount()
    counts.depth = try readCount()
    counts.initial = try readCount()
    counts.deadlocks = try readCount()
    counts.frontierBytes = try readCount()
    head.number = UInt64(try readCount())
    deadlock = try reader.take(UInt64.self)
    failure = try reader.take(UInt64.self)
    if deadlock == .max { deadlock = nil }
    if failure == .max { failure = nil }
    for action in counts.actions.indices {
      workers[0].taken[action] = try readCount()
      workers[0].distinct[action] = try readCount()
    }
    for property in properties.indices {
      let link = try reader.take(UInt64.self)
      let row: [UInt32] = try reader.decode()
      guard link != .max else { continue }
      guard row.count == system.width else { throw .truncated(at: reader.offset) }
      found[property] = SearchWorker.ViolationOrWitnessState(link: link, row: row)
    }
    head.blocks = try reader.decode()
    guard reader.remaining == 0, hasValidStateIDs(head) else { throw .truncated(at: reader.offset) }
    return head
  }

  private func hasValidStateIDs(_ head: CheckpointHeader) -> Bool {
    func isValidID(_ number: UInt64?) -> Bool { number.map { $0 < UInt64(head.links) } ?? true }
    func hasValidParent(_ link: UInt64) -> Bool {
      PackedParentPointer.parentStateID(link) == PackedParentPointer.root
        || isValidID(PackedParentPointer.parentStateID(link))
    }
    return isValidID(deadlock) && (failure == PackedParentPointer.root || isValidID(failure))
      && found.allSatisfy { $0.map { hasValidParent($0.link) } ?? true }
  }

  private func restoreVisited(
    _ blocks: inout ArraySlice<CheckpointBlock>, _ store: any BlockStore
  ) throws(CheckpointError) {
    for segment in 0..<VisitedSetSegments.count {
      let (name, bytes) = try Self.readBlock(&blocks, store)
      let isValid =
        Visited.keyWords > 0
        ? Self.decodeWords(bytes).map { visited.insert(words: $0, into: segment) } ?? false
        : restoreVisitedSegment(bytes, into: segment)
      if !isValid { throw .damaged(name) }
    }
  }

  /// Inserts states that were saved in full. Returns false if the data is invalid.
  private func restoreVisitedSegment(_ bytes: [UInt8], into segment: Int) -> Bool {
    Self.decodeStateVectors(bytes, width: system.width)?.allSatisfy { row in
      let key = Visited.key(of: row.span, in: &workers[0].system)
      return VisitedSetSegments.segmentIndex(key.word) == segment && visited.insert(key, row.span)
    } ?? false
  }

  /// Replays the paths to a sample of the queued states, to detect that the system has changed.
  private func canReplayFrontier(from number: Int) -> Bool {
    let count = frontier.count + next.count
    for position in stride(from: 0, to: count, by: max(1, count / 8)) {
      let (rows, index) =
        position < frontier.count ? (frontier, position) : (next, position - frontier.count)
      let row = rows.withState(index) { row in row.indices.map { row[$0] } }
      let (start, ordinals) = PackedParentPointer.path(to: links[number + position]) {
        links[Int($0)]
      }
      guard let path = try? StatePath(replaying: ordinals, from: start, on: &workers[0].system),
        path.last == row
      else { return false }
    }
    return true
  }

  private func restoreParentPointers(
    _ count: Int, _ blocks: inout ArraySlice<CheckpointBlock>, _ store: any BlockStore
  ) throws(CheckpointError) {
    while links.count < count {
      let block = blocks.first
      let (name, bytes) = try Self.readBlock(&blocks, store)
      guard let words = Self.decodeWords(bytes), !words.isEmpty else { throw .damaged(name) }
      for link in words {
        // A parent's ID is always smaller than its child's.
        let parent = PackedParentPointer.parentStateID(link)
        guard parent == PackedParentPointer.root || parent < links.count else {
          throw .damaged(name)
        }
        links.append(link)
      }
      if words.count == links.blockWords, let block { savedLinks.append(block) }
    }
    if links.count != count { throw .damaged("head") }
  }

  private func restoreQueuedStates(
    _ count: Int, _ blocks: inout ArraySlice<CheckpointBlock>, _ store: any BlockStore
  ) throws(CheckpointError) -> StateVectorList {
    let rows = StateVectorList(width: system.width)
    while rows.count < count {
      let (name, bytes) = try Self.readBlock(&blocks, store)
      guard let more = Self.decodeStateVectors(bytes, width: system.width), !more.isEmpty else {
        throw .damaged(name)
      }
      for row in more { rows.append(row.span) }
    }
    if rows.count != count { throw .damaged("head") }
    return rows
  }

  private static func decodeStateVectors(_ bytes: [UInt8], width: Int) -> [[UInt32]]? {
    if bytes.count % (4 * width) != 0 { return nil }
    return stride(from: 0, to: bytes.count, by: 4 * width).map { start in
      (0..<width).map { word in
        bytes[start + 4 * word..<start + 4 * word + 4].reduce(0) { $0 << 8 | UInt32($1) }
      }
    }
  }

  private static func decodeWords(_ bytes: [UInt8]) -> [UInt64]? {
    if bytes.count % 8 != 0 { return nil }
    return stride(from: 0, to: bytes.count, by: 8).map { start in
      bytes[start..<start + 8].reduce(0) { $0 << 8 | UInt64($1) }
    }
  }
}
