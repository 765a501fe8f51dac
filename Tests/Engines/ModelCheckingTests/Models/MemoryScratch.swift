import NocturneDeterminism
import Synchronization

/// An in-memory store with fault injection.
final class MemoryScratch: ScratchStore {
  private let blocks = MemoryBlocks()
  private let intactReadsLeft = Mutex(Int.max)
  /// Corrupts each block read after `intactReads` is used up; nil reports the block missing.
  let corrupt: @Sendable ([UInt8]) -> [UInt8]?

  init(corrupt: @escaping @Sendable ([UInt8]) -> [UInt8]? = { $0 }) { self.corrupt = corrupt }

  /// The number of writes that will still succeed.
  var room: Int {
    get { blocks.room.withLock { $0 } }
    set { blocks.room.withLock { $0 = newValue } }
  }

  /// The number of reads that will still return intact data.
  var intactReads: Int {
    get { intactReadsLeft.withLock { $0 } }
    set { intactReadsLeft.withLock { $0 = newValue } }
  }

  var names: [String] { blocks.names }
  var bytes: Int { blocks.blocks.withLock { $0.values.reduce(0) { $0 + $1.count } } }

  func write(_ bytes: [UInt8], to name: String) throws(BlockStoreError) {
    try blocks.write(bytes, to: name)
  }

  func read(_ name: String) throws(BlockStoreError) -> [UInt8] {
    let bytes = try blocks.read(name)
    let isWhole = intactReadsLeft.withLock { whole in
      whole -= 1
      return whole >= 0
    }
    if isWhole { return bytes }
    guard let corrupted = corrupt(bytes) else { throw .missing(name) }
    return corrupted
  }

  func remove(_ name: String) throws(BlockStoreError) {
    _ = try blocks.read(name)
    blocks.blocks.withLock { $0[name] = nil }
  }
}
