@_exported import NocturneDeterminism

/// 32 bytes stored inline as four big-endian words, so word order equals byte order.
@frozen
public struct Bytes32: Hashable, Comparable, Canonical {
  public let word0: UInt64
  public let word1: UInt64
  public let word2: UInt64
  public let word3: UInt64

  public static var count: Int { 32 }

  @inlinable
  public init(_ word0: UInt64, _ word1: UInt64, _ word2: UInt64, _ word3: UInt64) {
    self.word0 = word0
    self.word1 = word1
    self.word2 = word2
    self.word3 = word3
  }

  /// - Precondition: `bytes.count == 32`.
  public init(bytes: [UInt8]) {
    precondition(bytes.count == Self.count, "\(bytes.count) bytes where 32 are needed")
    func bigEndianWord(_ index: Int) -> UInt64 {
      bytes[index * 8..<index * 8 + 8].reduce(0) { $0 << 8 | UInt64($1) }
    }
    self.init(bigEndianWord(0), bigEndianWord(1), bigEndianWord(2), bigEndianWord(3))
  }

  public var bytes: [UInt8] {
    // Safe: the bytes are copied while the pointer is valid.
    unsafe withPointer { unsafe Array(UnsafeBufferPointer(start: $0, count: Self.count)) }
  }

  /// The bytes as 64 lower-case hexadecimal digits.
  public var hex: String { bytes.hex }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool {
    if left.word0 != right.word0 { return left.word0 < right.word0 }
    if left.word1 != right.word1 { return left.word1 < right.word1 }
    if left.word2 != right.word2 { return left.word2 < right.word2 }
    return left.word3 < right.word3
  }

  @inlinable
  public static var untrustedType: Any.Type? { nil }

  @inlinable
  public func encode(into writer: inout CanonicalWriter) {
    writer.put(word0, word1, word2, word3)
  }

  @inlinable
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    word0 = try reader.take()
    word1 = try reader.take()
    word2 = try reader.take()
    word3 = try reader.take()
  }

  /// Calls `body` with a temporary pointer to the 32 bytes.
  func withPointer<R>(_ body: (UnsafePointer<UInt8>) -> R) -> R {
    let words = (word0.bigEndian, word1.bigEndian, word2.bigEndian, word3.bigEndian)
    // Safe: the tuple has no padding, and outlives the call.
    return unsafe Swift.withUnsafeBytes(of: words) {
      unsafe body($0.baseAddress.unsafelyUnwrapped.assumingMemoryBound(to: UInt8.self))
    }
  }

  /// Creates a value from the 32 bytes that `fill` writes.
  init(filledBy fill: (UnsafeMutablePointer<UInt8>) -> Void) {
    var words = Bytes32(0, 0, 0, 0)
    // Safe: the value has no padding and outlives the call. `UInt8` may alias any memory.
    unsafe withUnsafeMutableBytes(of: &words) {
      unsafe fill($0.baseAddress.unsafelyUnwrapped.assumingMemoryBound(to: UInt8.self))
    }
    self = words.byteSwappedFromMemory
  }

  /// Converts each word from big-endian to native byte order.
  var byteSwappedFromMemory: Bytes32 {
    Bytes32(word0.bigEndian, word1.bigEndian, word2.bigEndian, word3.bigEndian)
  }
}
