import NocturneDeterminism

/// The blocks that a search has spilled to disk. Reading a block verifies its checksum.
final class SpilledBlockStore {
  /// A handle to a block on disk.
  struct Block: Sendable {
    let number: Int
    let bytes: Int
    let fingerprint: UInt64

    var name: String { "block-\(number)" }
  }

  private let store: any ScratchStore
  private var written = 0
  /// The current size on disk.
  private(set) var bytes = 0
  private(set) var peakBytes = 0

  init(_ store: any ScratchStore) { self.store = store }

  func write<Word: BitwiseCopyable>(_ words: [Word]) throws(SpillError) -> Block {
    // Safe: `Word` consists of integers without padding, and the pointer does not escape.
    let bytes = unsafe words.withUnsafeBytes { unsafe Array($0) }
    let block = Block(number: written, bytes: bytes.count, fingerprint: Fingerprint.hash64(bytes))
    do throws(BlockStoreError) { try store.write(bytes, to: block.name) } catch {
      throw .store(error)
    }
    written += 1
    self.bytes += bytes.count
    peakBytes = max(peakBytes, self.bytes)
    return block
  }

  /// Reads a block. `Word` must be the type that the block was written with.
  func read<Word: BitwiseCopyable>(
    _ block: Block, as type: Word.Type = Word.self
  ) throws(SpillError) -> [Word] {
    let bytes: [UInt8]
    do throws(BlockStoreError) { bytes = try store.read(block.name) } catch { throw .store(error) }
    guard bytes.count == block.bytes, Fingerprint.hash64(bytes) == block.fingerprint else {
      throw .damaged(block.name)
    }
    let count = bytes.count / MemoryLayout<Word>.stride
    // Safe: the bytes are exactly `count` words, and every bit pattern is a valid `Word`.
    return unsafe [Word](unsafeUninitializedCapacity: count) { buffer, initialised in
      unsafe bytes.withUnsafeBytes {
        unsafe UnsafeMutableRawBufferPointer(buffer).copyMemory(from: $0)
      }
      initialised = count
    }
  }

  func remove(_ block: Block) throws(SpillError) {
    do throws(BlockStoreError) { try store.remove(block.name) } catch { throw .store(error) }
    bytes -= block.bytes
  }
}
