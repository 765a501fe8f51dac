/// Fast non-cryptographic hashes, identical in every process and on every machine.
///
/// Use them to identify states and messages. Use a cryptographic hash if an adversary can choose
/// the input.
///
/// - Source: Wang Yi, wyhash, final version 4 (public domain), with its published test vectors.
public enum Fingerprint {
  /// The 64-bit wyhash of the bytes.
  @inlinable
  public static func hash64(_ bytes: RawSpan, seed: UInt64 = 0) -> UInt64 {
    wyhash(
      bytes, seed: seed,
      secrets: (
        0x2d35_8dcc_aa6c_78a5, 0x8bb8_4b93_962e_acc9, 0x4b33_a62e_d433_d4a3, 0x4d5a_2da5_1de1_aa47
      ))
  }

  @inlinable
  public static func hash64(_ bytes: [UInt8], seed: UInt64 = 0) -> UInt64 {
    // Safe: an array of bytes has no uninitialised padding.
    unsafe hash64(bytes.span.bytes, seed: seed)
  }

  /// Returns the 64-bit fingerprint of bytes in memory that the caller keeps alive.
  @inlinable
  @unsafe
  public static func hash64(_ bytes: UnsafeRawBufferPointer, seed: UInt64 = 0) -> UInt64 {
    // Safe: the span does not outlive the call.
    unsafe hash64(bytes.bytes, seed: seed)
  }

  /// A 128-bit fingerprint whose low half is the 64-bit fingerprint.
  ///
  /// The high half is wyhash with the secrets of final version 3. A different seed would not
  /// suffice: some inputs collide under every seed.
  @inlinable
  public static func hash128(_ bytes: RawSpan) -> Fingerprint128 {
    Fingerprint128(
      high: wyhash(
        bytes, seed: 0,
        secrets: (
          0xa076_1d64_78bd_642f, 0xe703_7ed1_a0b4_28db, 0x8ebc_6af0_9c88_c6e3,
          0x5899_65cc_7537_4cc3
        )),
      low: hash64(bytes))
  }

  @inlinable
  public static func hash128(_ bytes: [UInt8]) -> Fingerprint128 {
    // Safe: an array of bytes has no uninitialised padding.
    unsafe hash128(bytes.span.bytes)
  }

  /// The XOR of the two halves of the 128-bit product.
  @inlinable
  @inline(__always)
  static func multiplyAndXorHalves(_ left: UInt64, _ right: UInt64) -> UInt64 {
    let product = left.multipliedFullWidth(by: right)
    return product.high ^ product.low
  }

  @usableFromInline typealias WyhashConstants = (UInt64, UInt64, UInt64, UInt64)

  @inlinable
  @inline(__always)
  static func wyhash(_ bytes: RawSpan, seed: UInt64, secrets: WyhashConstants) -> UInt64 {
    let count = bytes.byteCount
    var state = seed ^ multiplyAndXorHalves(seed ^ secrets.0, secrets.1)
    var first: UInt64 = 0
    var second: UInt64 = 0
    if count <= 16 {
      if count >= 4 {
        let middle = (count >> 3) << 2
        first = load32(bytes, 0) << 32 | load32(bytes, middle)
        second = load32(bytes, count - 4) << 32 | load32(bytes, count - 4 - middle)
      } else if count > 0 {
        first = load8(bytes, 0) << 16 | load8(bytes, count >> 1) << 8 | load8(bytes, count - 1)
      }
    } else {
      var offset = 0
      if count >= 48 {
        var state1 = state
        var state2 = state
        repeat {
          state = multiplyAndXorHalves(
            load64(bytes, offset) ^ secrets.1, load64(bytes, offset + 8) ^ state)
          state1 = multiplyAndXorHalves(
            load64(bytes, offset + 16) ^ secrets.2, load64(bytes, offset + 24) ^ state1)
          state2 = multiplyAndXorHalves(
            load64(bytes, offset + 32) ^ secrets.3, load64(bytes, offset + 40) ^ state2)
          offset += 48
        } while count - offset >= 48
        state ^= state1 ^ state2
      }
      while count - offset > 16 {
        state = multiplyAndXorHalves(
          load64(bytes, offset) ^ secrets.1, load64(bytes, offset + 8) ^ state)
        offset += 16
      }
      first = load64(bytes, count - 16)
      second = load64(bytes, count - 8)
    }
    let product = (first ^ secrets.1).multipliedFullWidth(by: second ^ state)
    return multiplyAndXorHalves(product.low ^ secrets.0 ^ UInt64(count), product.high ^ secrets.1)
  }

  @inlinable
  @inline(__always)
  static func load64(_ bytes: RawSpan, _ offset: Int) -> UInt64 {
    // Safe: every bit pattern is a valid integer, and `wyhash` passes only offsets in bounds.
    UInt64(
      littleEndian: unsafe bytes.unsafeLoadUnaligned(
        fromUncheckedByteOffset: offset, as: UInt64.self))
  }

  @inlinable
  @inline(__always)
  static func load32(_ bytes: RawSpan, _ offset: Int) -> UInt64 {
    // Safe: every bit pattern is a valid integer, and this load checks its bounds.
    let half = unsafe bytes.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt32.self)
    return UInt64(UInt32(littleEndian: half))
  }

  @inlinable
  @inline(__always)
  static func load8(_ bytes: RawSpan, _ offset: Int) -> UInt64 {
    // Safe: every bit pattern is a valid byte, and this load checks its bounds.
    UInt64(unsafe bytes.unsafeLoad(fromByteOffset: offset, as: UInt8.self))
  }
}
