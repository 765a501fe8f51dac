import NocturneDeterminism

extension BreadthFirstSearch {
  private var rowsPerBlock: Int { 1 << 16 }

  /// A hash of the system's shape, the properties and the options. It must match on resumption.
  @_semantics("optimize.sil.specialize.generic.never")
  var signature: UInt64 {
    var writer = CanonicalWriter(capacity: 1_024)
    writer.put(UInt32(system.width))
    for name in system.actions + system.propositions + properties.map(\.name) {
      writer.encode(name)
    }
    for property in properties {
      writer.put(UInt8(property.quantifier == .always ? 0 : 1))
      writer.put(property.condition.reads)
    }
    writer.put(UInt32(Visited.keyWords))
    for flag in [
      workers[0].isSymmetric, workers[0].isConstrained, options.usesPartialOrderReduction,
      options.stopsAtViolation, options.checksDeadlock,
    ] { writer.encode(flag) }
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
    var blocks: [CheckpointBlock] = []
    func write(_ bytes: [UInt8], to name: String) throws(BlockStoreError) {
      try store.write(bytes, to: name)
      blocks.append(CheckpointBlock(name: name, fingerprint: Fingerprint.hash64(bytes)))
    }
    let parity = checkpointCount % 2
    try write(systemData, to: "memory-\(parity)")
    for segment in 0..<VisitedSetSegments.count {
      try write(encodeVisitedSegment(segment), to: "visited-\(parity)-\(segment)")
    }
    for block in 0..<links.blockCount {
      // Full blocks never change, so each is written only once.
      let isFull = block + 1 < links.blockCount
      if isFull, block < savedLinks.count {
        blocks.append(savedLinks[block])
        continue
      }
      let name = isFull ? "links-\(block)" : "links-\(parity)-last"
      try write(Self.encode(links.words(of: block)), to: name)
      if isFull, let last = blocks.last { savedLinks.append(last) }
    }
    for (name, rows, first) in [("frontier", frontier, first), ("next", next, 0)] {
      for (block, start) in stride(from: first, to: rows.count, by: rowsPerBlock).enumerated() {
        try write(encodeBlock(of: rows, from: start), to: "\(name)-\(parity)-\(block)")
      }
    }
    try store.write(encodeCheckpointHeader(listing: blocks, from: first), to: "head")
  }

  private func encodeBlock(of rows: StateVectorList, from start: Int) -> [UInt8] {
    let end = min(start + rowsPerBlock, rows.count)
    var writer = CanonicalWriter(capacity: 4 * system.width * (end - start))
    for index in start..<end { rows.withState(index) { Self.encodeStateVector($0, into: &writer) } }
    return writer.bytes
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
  static var magic: String { "nocturne checkpoint 5\n" }

  /// Encodes the `head` block: the search's identity, counters, results so far and block list.
  private func encodeCheckpointHeader(listing blocks: [CheckpointBlock], from first: Int) -> [UInt8]
  {
    var writer = CanonicalWriter(capacity: 1 << 14)
    writer.encode(Self.magic)
    writer.encode(options.subject)
    writer.put(signature)
    for number in [
      checkpointCount, frontier.count - first, next.count, links.count, counts.generated,
      counts.depth, counts.initial, counts.deadlocks, counts.frontierBytes,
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
    writer.encode(blocks)
    writer.put(writer.fingerprint)
    return writer.bytes
  }
}

/// An entry in a checkpoint's list of blocks.
@Canonical
struct CheckpointBlock: Canonical {
  let name: String
  let fingerprint: UInt64
}
