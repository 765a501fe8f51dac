import Determinism

extension BreadthFirstSearch {
  private var rowsPerBlock: Int { 1 << 16 }

  /// A hash of the system's shape, the properties and the options. It must match on resumption.
  @_semantics("optimize.sil.specialize.generic.never")
  var signature: UInt64 {
    var writer = CanonicalWriter(capacity: 1_024)
    writer.put(UInt32(system.width))
    for name in system.actions + system.propositions + properties.map(\.name) {
      writer.put(bytes: Array(name.utf8))
    }
    for property in properties {
      writer.put(UInt8(property.quantifier == .always ? 0 : 1))
      writer.put(property.condition.reads)
    }
    writer.put(UInt32(Visited.keyWords))
    for flag in [
      workers[0].isSymmetric, workers[0].isConstrained, options.usesPartialOrderReduction,
      options.stopsAtViolation, options.checksDeadlock,
    ] { writer.put(UInt8(flag ? 1 : 0)) }
    return Fingerprint.hash64(writer.bytes)
  }

  /// Writes a checkpoint if one is due.
  ///
  /// - Parameters:
  ///   - first: The frontier index of the first unexpanded state.
  ///   - isLast: Whether the search ends here, which forces a checkpoint.
  func saveCheckpointIfDue(from first: Int, isLast: Bool = false) throws(CheckpointError) {
    guard let checkpoints = options.checkpoints else { return }
    guard isLast || checkpoints.isDue(links.count - savedStates),
      let data = workers[0].system.encodeCheckpointData()
    else { return }
    savedStates = links.count
    do throws(BlockStoreError) {
      try saveCheckpoint(from: first, data, to: checkpoints.store)
    } catch {
      throw .writeFailed(error)
    }
    checkpoints.onSave()
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private func saveCheckpoint(from first: Int, _ systemData: [UInt8], to store: any BlockStore)
    throws(BlockStoreError)
  {
    checkpointCount += 1
    var head = CheckpointBlockList()
    try head.writeAndListBlock(systemData, named: "memory-\(checkpointCount % 2)", store)
    for segment in 0..<VisitedSetSegments.count {
      try head.writeAndListBlock(
        encodeVisitedSegment(segment), named: "visited-\(checkpointCount % 2)-\(segment)", store)
    }
    for block in 0..<links.blockCount {
      // Full blocks never change, so each is written only once.
      let isFull = block + 1 < links.blockCount
      if isFull, block < savedLinks.count {
        head.blocks.append(savedLinks[block])
        continue
      }
      let name = isFull ? "links-\(block)" : "links-\(checkpointCount % 2)-last"
      try head.writeAndListBlock(Self.encode(links.words(of: block)), named: name, store)
      if isFull, let last = head.blocks.last { savedLinks.append(last) }
    }
    try saveQueuedStates(of: frontier, from: first, "frontier", to: store, &head)
    try saveQueuedStates(of: next, from: 0, "next", to: store, &head)
    try store.write(encodeCheckpointHeader(listing: head, from: first), to: "head")
  }

  private func saveQueuedStates(
    of rows: StateVectorList, from first: Int, _ name: String, to store: any BlockStore,
    _ head: inout CheckpointBlockList
  ) throws(BlockStoreError) {
    for (block, start) in stride(from: first, to: rows.count, by: rowsPerBlock).enumerated() {
      let end = min(start + rowsPerBlock, rows.count)
      var writer = CanonicalWriter(capacity: 4 * system.width * (end - start))
      for index in start..<end {
        rows.withState(index) { Self.encodeStateVector($0, into: &writer) }
      }
      try head.writeAndListBlock(
        writer.bytes, named: "\(name)-\(checkpointCount % 2)-\(block)", store)
    }
  }

  /// Encodes a segment of the visited set: fingerprints, or full states in exact mode.
  private func encodeVisitedSegment(_ segment: Int) -> [UInt8] {
    if Visited.keyWords > 0 { return Self.encode(visited.keys(of: segment).flatMap(\.words)) }
    var writer = CanonicalWriter(capacity: 1 << 16)
    visited.forEachState(of: segment) { Self.encodeStateVector($0, into: &writer) }
    return writer.bytes
  }

  private static func encodeStateVector(_ row: Span<UInt32>, into writer: inout CanonicalWriter) {
    for index in row.indices { writer.put(row[index]) }
  }

  private static func encode(_ words: [UInt64]) -> [UInt8] {
    var writer = CanonicalWriter(capacity: 8 * words.count + 16)
    for word in words { writer.put(word) }
    return writer.bytes
  }

  /// The first bytes of the `head` block. The digit is the format version.
  static var magic: [UInt8] { Array("nocturne checkpoint 4\n".utf8) }

  /// Encodes the `head` block: the search's identity, counters, results so far and block list.
  private func encodeCheckpointHeader(listing blocks: CheckpointBlockList, from first: Int)
    -> [UInt8]
  {
    var writer = CanonicalWriter(capacity: 1 << 14)
    writer.put(bytes: Self.magic)
    writer.put(bytes: Array(options.subject.utf8))
    writer.put(signature)
    for number in [
      checkpointCount, frontier.count - first, next.count, links.count, counts.generated,
      counts.depth,
      counts.initial, counts.deadlocks, counts.frontierBytes,
      links.count - next.count - frontier.count + first,
    ] { writer.put(UInt64(number)) }
    for number in [deadlock, failure] { writer.put(number ?? .max) }
    for action in counts.actions.indices {
      for kind in [\SearchWorker<System, Visited>.taken, \.distinct] {
        writer.put(UInt64(workers.reduce(0) { $0 + $1[keyPath: kind][action] }))
      }
    }
    for discovery in found {
      writer.put(discovery?.link ?? .max)
      writer.encode(discovery?.row ?? [])
    }
    writer.put(UInt32(blocks.blocks.count))
    for block in blocks.blocks {
      writer.put(bytes: Array(block.name.utf8))
      writer.put(block.fingerprint)
    }
    let hash = Fingerprint.hash64(writer.bytes)
    writer.put(hash)
    return writer.bytes
  }
}

/// The blocks of a checkpoint, in order, with their fingerprints.
struct CheckpointBlockList {
  struct Block: Sendable {
    var name: String
    var fingerprint: UInt64
  }

  var blocks: [Block] = []

  mutating func writeAndListBlock(
    _ bytes: [UInt8], named name: String, _ store: any BlockStore
  ) throws(BlockStoreError) {
    try store.write(bytes, to: name)
    blocks.append(Block(name: name, fingerprint: Fingerprint.hash64(bytes)))
  }
}
