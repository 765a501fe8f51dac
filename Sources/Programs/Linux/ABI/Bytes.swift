/// The content of memory, of a file or of a packet.
package typealias Bytes = [UInt8]

// The records of Linux and of ELF, which have their lowest byte first.
extension [UInt8] {
  /// Numbers of eight bytes each.
  package init(words: [Int]) { self.init(words, size: 8) }

  /// Numbers of `size` bytes each.
  package init(_ numbers: [Int], size: Int) {
    self.init()
    reserveCapacity(numbers.count * size)
    for number in numbers {
      for index in 0..<size { append(UInt8(truncatingIfNeeded: number >> (8 * index))) }
    }
  }

  package init(zeros count: Int) { self.init(repeating: 0, count: count) }

  /// Reads a number without a sign. Bytes past the end count as zero.
  package func number(at offset: Int, size: Int = 8) -> Int {
    var value: Int = 0
    for index in 0..<size where offset + index < count {
      value |= Int(self[offset + index]) &<< (8 * index)
    }
    return value
  }

  package func int32(at offset: Int) -> Int { number(at: offset, size: 4).asInt32 }

  package var words: [Int] { stride(from: 0, to: count, by: 8).map { number(at: $0) } }

  /// Cuts the bytes off, or adds zeros.
  package func resized(to size: Int) -> Bytes {
    prefix(size) + Bytes(zeros: Swift.max(size - count, 0))
  }

  /// The text from an offset up to the next zero.
  package func text(at offset: Int = 0) -> String {
    String(decoding: dropFirst(Swift.max(offset, 0)).prefix { $0 != 0 }, as: UTF8.self)
  }
}

extension Int {
  /// Whether any of these bits is set.
  package func has(_ bits: Int) -> Bool { self & bits != 0 }

  /// The lower half, with its sign.
  package var asInt32: Int { Int(Int32(truncatingIfNeeded: self)) }

  /// The lower half, without a sign.
  var asUInt32: Int { self & 0xFFFF_FFFF }

  /// A program's pointer or length. One that is too large stays invalid, but cannot overflow a sum.
  package var bounded: Int { self < 0 || self > Layout.limit ? Layout.limit : self }

  /// - Parameter unit: A power of two.
  package func roundedUp(to unit: Int) -> Int { (self + unit - 1) & -unit }

  package var hexadecimal: String { String(UInt(bitPattern: self), radix: 16) }
}

/// The bytes of a pipe or a stream, which leave in the order in which they came.
struct ByteQueue {
  private var storage: Bytes = []
  private var start: Int = 0

  var count: Int { storage.count - start }
  var isEmpty: Bool { count == 0 }

  mutating func append(_ bytes: some Sequence<UInt8>) {
    if start > storage.count / 2 {
      storage.removeFirst(start)
      start = 0
    }
    storage += bytes
  }

  mutating func take(_ limit: Int, peeks: Bool = false) -> Bytes {
    let bytes: Bytes = Bytes(storage[start..<start + min(limit, count)])
    if !peeks { start += bytes.count }
    return bytes
  }
}
