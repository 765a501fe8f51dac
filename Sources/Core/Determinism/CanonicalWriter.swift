/// Writes canonical bytes into a buffer that it owns and reuses.
///
/// An engine keeps one writer and calls ``reset()`` between values, so that encoding allocates
/// nothing once the buffer has grown to the largest value.
@frozen
@safe
public struct CanonicalWriter: ~Copyable {
  @usableFromInline
  var base: UnsafeMutableRawPointer
  /// The number of bytes written since the last ``reset()``.
  @inlinable
  public var count: Int { written }

  @usableFromInline
  var written = 0
  @usableFromInline
  var capacity: Int
  /// Whether the writer keeps ``untrustedType``. Only the model checker pays for that.
  @usableFromInline
  package var notesUntrustedTypes = false
  /// The latest ``Canonical/untrustedType`` among the parts of the written values.
  @usableFromInline
  package var untrustedType: Any.Type?

  @inlinable
  public init(capacity: Int = 256) {
    self.capacity = max(capacity, 16)
    // Safe: the writer owns this memory, and frees it in `deinit`.
    unsafe base = UnsafeMutableRawPointer.allocate(byteCount: self.capacity, alignment: 16)
  }

  @inlinable
  deinit {
    // Safe: the type is noncopyable, so the buffer has no other owner.
    unsafe base.deallocate()
  }

  /// Empties the writer, and keeps its capacity.
  @inlinable
  public mutating func reset() { written = 0 }

  /// Appends an integer big-endian, in its full width.
  @inlinable
  @inline(__always)
  public mutating func put<T: FixedWidthInteger & UnsignedInteger>(_ value: T) {
    let size = MemoryLayout<T>.size
    if written + size > capacity { growBuffer(by: size) }
    // Safe: the line above ensures room for `size` more bytes.
    unsafe base.storeBytes(of: value.bigEndian, toByteOffset: written, as: T.self)
    written += size
  }

  /// Appends four big-endian words. A fast path for digests and keys.
  @inlinable
  @inline(__always)
  public mutating func put(_ word0: UInt64, _ word1: UInt64, _ word2: UInt64, _ word3: UInt64) {
    if written + 32 > capacity { growBuffer(by: 32) }
    // Safe: the line above ensures room for 32 more bytes.
    let start = unsafe base + written
    unsafe start.storeBytes(of: word0.bigEndian, toByteOffset: 0, as: UInt64.self)
    unsafe start.storeBytes(of: word1.bigEndian, toByteOffset: 8, as: UInt64.self)
    unsafe start.storeBytes(of: word2.bigEndian, toByteOffset: 16, as: UInt64.self)
    unsafe start.storeBytes(of: word3.bigEndian, toByteOffset: 24, as: UInt64.self)
    written += 32
  }

  @inlinable
  @inline(__always)
  public mutating func encode<Value: Canonical>(_ value: Value) {
    if notesUntrustedTypes, let type = Value.untrustedType { untrustedType = type }
    value.encode(into: &self)
  }

  /// A fast path for byte arrays.
  @inlinable
  @inline(__always)
  public mutating func encode(_ bytes: [UInt8]) { put(bytes: bytes) }

  /// Appends a `u32` count and the bytes.
  @inlinable
  public mutating func put(bytes: [UInt8]) {
    put(UInt32(bytes.count))
    put(raw: bytes)
  }

  /// Appends bytes without a count, for fields of fixed length.
  @inlinable
  public mutating func put(raw bytes: [UInt8]) {
    // Safe: the pointer does not outlive the call.
    unsafe bytes.withUnsafeBytes { unsafe put(raw: $0) }
  }

  /// Appends bytes without a count, from memory that the caller owns.
  @inlinable
  public mutating func put(raw bytes: UnsafeRawBufferPointer) {
    guard let start = bytes.baseAddress else { return }
    if written + bytes.count > capacity { growBuffer(by: bytes.count) }
    // Safe: the capacity was checked above, and the source cannot overlap the private buffer.
    unsafe (base + written).copyMemory(from: start, byteCount: bytes.count)
    written += bytes.count
  }

  /// A copy of the written bytes. Safe: the pointer does not escape.
  public var bytes: [UInt8] { unsafe withUnsafeBytes { unsafe Array($0) } }

  /// Calls `body` with the written bytes. The pointer must not escape.
  @inlinable
  public borrowing func withUnsafeBytes<R>(_ body: (UnsafeRawBufferPointer) -> R) -> R {
    // Safe: the first `written` bytes of the buffer are initialised.
    unsafe body(UnsafeRawBufferPointer(start: base, count: written))
  }

  @usableFromInline
  @inline(never)
  mutating func growBuffer(by size: Int) {
    let larger = max(capacity * 2, written + size)
    let moved = UnsafeMutableRawPointer.allocate(byteCount: larger, alignment: 16)
    // Safe: both buffers hold at least `written` bytes, and the freed buffer is not used again.
    unsafe moved.copyMemory(from: base, byteCount: written)
    unsafe base.deallocate()
    unsafe base = moved
    capacity = larger
  }

  /// Appends an enumeration's value, with `tag` in place of its first byte.
  @inlinable
  public mutating func encode(_ value: some Canonical, replacingTagWith tag: UInt8) {
    let start = written
    encode(value)
    let end = written
    written = start
    put(tag)
    written = end
  }
}
