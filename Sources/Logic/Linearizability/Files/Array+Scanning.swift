/// Searches in the bytes of a file. Most look at eight bytes at a time.
extension [UInt8] {
  /// The eight bytes from `offset`, with the first as the lowest, and zeros after the end.
  @inline(__always)
  func block(at offset: Int) -> UInt64 {
    guard offset >= 0, offset <= count - 8 else { return lastBlock(at: offset) }
    // Safe: the eight bytes are in the array, and every bit pattern is a valid integer.
    return unsafe withUnsafeBytes {
      UInt64(littleEndian: unsafe $0.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
    }
  }

  @inline(never)
  private func lastBlock(at offset: Int) -> UInt64 {
    self[offset...].reversed().reduce(0) { $0 << 8 | UInt64($1) }
  }

  /// The offset of the first byte whose high bit `marks` sets in its block, or the range's end.
  @inline(__always)
  func find(in range: Range<Int>, marks: (UInt64) -> UInt64) -> Int {
    var offset: Int = range.lowerBound
    while offset < range.upperBound {
      let found: UInt64 = marks(block(at: offset)) & UInt64(repeating: 0x80)
      if found != 0 { return Swift.min(offset + found.trailingZeroBitCount / 8, range.upperBound) }
      offset += 8
    }
    return range.upperBound
  }

  /// The offset of the character, or the range's end.
  @inline(__always)
  func find(_ character: Unicode.Scalar, in range: Range<Int>) -> Int {
    find(in: range) { $0.marks(of: character) }
  }

  /// The first run of bytes that are neither spaces nor control characters; empty if there is none.
  @inline(__always)
  func firstWord(in range: Range<Int>) -> Range<Int> {
    let start: Int = find(in: range) { ~$0.marks(below: 33) }
    return start..<find(in: start..<range.upperBound) { $0.marks(below: 33) }
  }

  func isASCII(in range: Range<Int>) -> Bool { find(in: range) { $0 } == range.upperBound }

  func newlines(in range: Range<Int>) -> Int {
    var total: Int = 0
    var offset: Int = range.lowerBound
    while offset < range.upperBound {
      let marks: UInt64 = block(at: offset).prefix(range.upperBound - offset).marks(of: "\n")
      // The product has the sum of all bytes in its highest byte.
      total += Int(((marks >> 7 & UInt64(repeating: 1)) &* UInt64(repeating: 1)) >> 56)
      offset += 8
    }
    return total
  }

  /// The length of the longest common prefix.
  func sharedLength(with other: [UInt8]) -> Int {
    let limit: Int = Swift.min(count, other.count)
    for offset in stride(from: 0, to: limit, by: 8) {
      let difference: UInt64 = block(at: offset) ^ other.block(at: offset)
      if difference != 0 { return Swift.min(offset + difference.trailingZeroBitCount / 8, limit) }
    }
    return limit
  }

  /// A faster `lexicographicallyPrecedes`.
  func precedes(_ other: [UInt8]) -> Bool {
    let offset: Int = sharedLength(with: other)
    return offset < other.count && (offset == count || self[offset] < other[offset])
  }

  /// The value of decimal digits; nil if there is none, another byte, or an overflow.
  @inline(__always)
  func decimal(in range: Range<Int>) -> Int64? {
    guard (1...19).contains(range.count) else { return nil }
    var number: UInt64 = 0
    for offset in range {
      guard self[offset].isDigit else { return nil }
      number = number &* 10 &+ UInt64(self[offset] & 15)
    }
    return Int64(exactly: number)
  }

  func hasSameBytes(in one: Range<Int>, and other: Range<Int>) -> Bool {
    one.count == other.count
      && stride(from: 0, to: one.count, by: 8).allSatisfy {
        (block(at: one.lowerBound + $0) ^ block(at: other.lowerBound + $0)).prefix(one.count - $0)
          == 0
      }
  }

  /// The length and the first seven bytes. Only texts of more than seven bytes can share a code.
  @inline(__always)
  func code(of range: Range<Int>) -> UInt64 {
    block(at: range.lowerBound).prefix(Swift.min(range.count, 7))
      | UInt64(UInt8(clamping: range.count)) << 56
  }
}

extension UInt64 {
  @inline(__always)
  fileprivate init(repeating byte: UInt8) { self = UInt64(byte) &* 0x0101_0101_0101_0101 }

  /// The lowest `count` bytes.
  @inline(__always)
  func prefix(_ count: Int) -> UInt64 { count < 8 ? self & (1 &<< UInt64(8 * count) &- 1) : self }

  /// Sets the high bit of exactly the bytes below `bound`, which is at most 128.
  @inline(__always)
  func marks(below bound: UInt8) -> UInt64 {
    ~((self & UInt64(repeating: 0x7F)) &+ UInt64(repeating: 128 - bound) | self)
  }

  /// Only the high bits of the bytes that are decimal digits.
  @inline(__always)
  var digitMarks: UInt64 { marks(below: 58) & ~marks(below: 48) & UInt64(repeating: 0x80) }

  /// Sets the high bit of exactly the bytes that equal an ASCII character.
  @inline(__always)
  func marks(of character: Unicode.Scalar) -> UInt64 {
    (self ^ UInt64(repeating: UInt8(ascii: character))).marks(below: 1)
  }
}

extension UInt8 {
  var isDigit: Bool { self &- UInt8(ascii: "0") < 10 }
}
