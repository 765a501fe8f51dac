/// A fast, keyed, non-cryptographic 128-bit hash.
///
/// Each of two lanes applies wyhash's folded multiplication, with the secret in both factors.
/// Simulated nodes cannot read the secret, so they cannot search for collisions. Two inputs collide
/// by chance with a probability of about 2⁻¹²⁸.
@frozen
@usableFromInline
struct KeyedFingerprint: Hashable, Sendable {
  @usableFromInline
  var high: UInt64
  @usableFromInline
  var low: UInt64
  @usableFromInline
  let key0: UInt64
  @usableFromInline
  let key1: UInt64

  @inlinable
  init(secret: Bytes32) {
    high = secret.word0
    low = secret.word1
    key0 = secret.word2
    key1 = secret.word3
  }

  @inlinable
  @inline(__always)
  mutating func absorb(_ first: UInt64, _ second: UInt64) {
    let upper = (high ^ first).multipliedFullWidth(by: key0 ^ second)
    let lower = (low ^ second).multipliedFullWidth(by: key1 ^ first)
    high = upper.high ^ upper.low
    low = lower.high ^ lower.low
  }

  @inlinable
  @inline(__always)
  mutating func absorb(_ bytes: Bytes32) {
    absorb(bytes.word0, bytes.word1)
    absorb(bytes.word2, bytes.word3)
  }

  /// Hashes the length and then the bytes, so that trailing zeros change the result.
  @inlinable
  @inline(__always)
  mutating func absorb(_ bytes: UnsafeRawBufferPointer) {
    let count = bytes.count
    absorb(UInt64(count), 0)
    var offset = 0
    while count - offset >= 16 {
      // Safe: the loop condition keeps both loads in bounds.
      unsafe absorb(
        Self.loadLittleEndianWord(bytes, offset), Self.loadLittleEndianWord(bytes, offset + 8))
      offset += 16
    }
    if offset == count { return }
    if count >= 8 {
      // Safe: both loads are in bounds. They may reread earlier bytes; this causes no collisions,
      // because the length was hashed.
      unsafe absorb(
        Self.loadLittleEndianWord(bytes, max(count - 16, 0)),
        Self.loadLittleEndianWord(bytes, count - 8))
    } else {
      var rest: UInt64 = 0
      // Safe: `index` is below `count`, so it is in bounds.
      for index in 0..<count { rest = unsafe rest << 8 | UInt64(bytes[index]) }
      absorb(rest, 0)
    }
  }

  /// Loads eight bytes as a little-endian integer.
  @inlinable
  @inline(__always)
  static func loadLittleEndianWord(_ bytes: UnsafeRawBufferPointer, _ offset: Int) -> UInt64 {
    // Safe: every caller passes an offset at least eight bytes before the end.
    unsafe bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self).littleEndian
  }

  /// The final 128-bit hash, as two words. Each word mixes both halves of the state.
  @inlinable
  @inline(__always)
  var words: (UInt64, UInt64) {
    let first = (high ^ key1).multipliedFullWidth(by: low ^ key0)
    let second = (low &+ key1).multipliedFullWidth(by: high &+ key0)
    return (first.high ^ first.low ^ high, second.high ^ second.low ^ low)
  }
}
