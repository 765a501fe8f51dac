/// The pieces of memory of one read or write, as a list of `iovec` gives them.
struct Buffers {
  private let ranges: [Range<Int>]
  let size: Int

  init(_ address: Int, _ size: Int) {
    ranges = [address..<address + size]
    self.size = size
  }

  init(listAt address: Int, count: Int, _ memory: Memory) throws(Errno) {
    guard 0...IOV_MAX ~= count else { throw .einval }
    let pieces: [Iovec] = try memory.load(count, at: address)
    guard pieces.allSatisfy({ $0.iov_len >= 0 }) else { throw .einval }
    ranges = pieces.map { $0.iov_base.bounded..<$0.iov_base.bounded + $0.iov_len.bounded }
    size = ranges.reduce(0) { $0 + $1.count }
  }

  /// Whether each piece begins and ends at a multiple of a power of two.
  func isAligned(to unit: Int) -> Bool {
    ranges.allSatisfy { $0.isEmpty || !($0.lowerBound | $0.count).has(unit - 1) }
  }

  /// The addresses of `count` bytes, after `skipped` others.
  private func pieces(after skipped: Int, count: Int) -> [Range<Int>] {
    var position: Int = 0
    return ranges.compactMap { range in
      defer { position += range.count }
      let start: Int = range.lowerBound - position + skipped
      let piece: Range<Int> = range.clamped(to: start..<start + count)
      return piece.isEmpty ? nil : piece
    }
  }

  /// How many of those bytes in a row the program may access in this way.
  func reach(after skipped: Int, count: Int, _ protection: Int, _ memory: Memory) -> Int {
    var total: Int = 0
    for piece in pieces(after: skipped, count: count) {
      let length: Int = memory.reach(from: piece.lowerBound, upTo: piece.count, protection)
      total += length
      if length < piece.count { break }
    }
    return total
  }

  func gather(after skipped: Int, count: Int, _ memory: Memory) throws(Errno) -> Bytes {
    var bytes: Bytes = []
    for piece in pieces(after: skipped, count: count) {
      let part: Bytes = try memory.read(piece.count, at: piece.lowerBound)
      bytes = bytes.isEmpty ? part : bytes + part
    }
    return bytes
  }

  func scatter(_ bytes: Bytes, after skipped: Int, _ memory: Memory) throws(Errno) {
    var done: Int = 0
    for piece in pieces(after: skipped, count: bytes.count) {
      try memory.store(Bytes(bytes[done..<done + piece.count]), at: piece.lowerBound)
      done += piece.count
    }
  }
}
