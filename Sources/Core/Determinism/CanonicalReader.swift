/// A decoder for the ``Canonical`` encoding.
@frozen
public struct CanonicalReader: ~Copyable {
  @usableFromInline
  var bytes: [UInt8]
  /// The number of bytes consumed.
  @inlinable
  public var offset: Int { position }

  @usableFromInline
  var position = 0

  @inlinable
  public init(_ bytes: [UInt8]) { self.bytes = bytes }

  /// The number of bytes not yet consumed.
  @inlinable
  public var remaining: Int { bytes.count - position }

  /// Reads a big-endian integer.
  @inlinable
  public mutating func take<T: FixedWidthInteger>(_: T.Type = T.self) throws(CanonicalError) -> T {
    let size = MemoryLayout<T>.size
    guard remaining >= size else { throw .truncated(at: bytes.count) }
    var value: T = 0
    for index in position..<position + size { value = value << 8 | T(bytes[index]) }
    position += size
    return value
  }

  /// Reads a `u32` element count. Throws if it exceeds the number of remaining bytes.
  @inlinable
  public mutating func readElementCount() throws(CanonicalError) -> Int {
    let count = Int(try take(UInt32.self))
    guard count <= remaining else { throw .truncated(at: bytes.count) }
    return count
  }

  @inlinable
  @inline(__always)
  public mutating func decode<C: Canonical>(_: C.Type = C.self) throws(CanonicalError) -> C {
    try C(decoding: &self)
  }

  /// A fast path for byte arrays.
  @inlinable
  @inline(__always)
  public mutating func decode(_: [UInt8].Type = [UInt8].self) throws(CanonicalError) -> [UInt8] {
    try readLengthPrefixedBytes()
  }

  @inlinable
  public mutating func readLengthPrefixedBytes() throws(CanonicalError) -> [UInt8] {
    try readRawBytes(readElementCount())
  }

  /// Reads `count` bytes without a length prefix.
  @inlinable
  public mutating func readRawBytes(_ count: Int) throws(CanonicalError) -> [UInt8] {
    guard remaining >= count else { throw .truncated(at: bytes.count) }
    defer { position += count }
    return Array(bytes[position..<position + count])
  }

  /// Reads a length-prefixed ASCII string. ASCII avoids any dependence on Unicode normalisation.
  public mutating func readASCIIString() throws(CanonicalError) -> String {
    let start = position
    let text = try readLengthPrefixedBytes()
    guard text.allSatisfy({ $0 < 0x80 }) else {
      throw .notCanonical("text is not ASCII", at: start)
    }
    return String(decoding: text, as: UTF8.self)
  }

  /// Steps back by one byte, and makes `byte` the next to be read.
  public mutating func pushBack(_ byte: UInt8) {
    position -= 1
    bytes[position] = byte
  }
}
