import CSodium

/// Incremental SHA-256 (FIPS 180-4), computed by libsodium.
public struct SHA256: Sendable {
  private var state = crypto_hash_sha256_state()

  public init() {
    // Safe: the pointer does not outlive the call, and SHA-256 needs no `sodium_init`.
    unsafe crypto_hash_sha256_init(&state)
  }

  /// Returns the 32-byte digest of the bytes.
  public static func hash(_ bytes: some Sequence<UInt8>) -> [UInt8] {
    var hash = SHA256()
    hash.update(bytes)
    return hash.digest()
  }

  public mutating func update(_ bytes: some Sequence<UInt8>) {
    let bytes = Array(bytes)
    // Safe: the pointers do not outlive the call.
    unsafe crypto_hash_sha256_update(&state, bytes, UInt64(bytes.count))
  }

  /// Returns the 32-byte digest of the input so far. More input may follow.
  public func digest() -> [UInt8] {
    var (state, digest) = (state, [UInt8](repeating: 0, count: 32))
    // Safe: libsodium writes exactly 32 bytes, the size of `digest`.
    unsafe crypto_hash_sha256_final(&state, &digest)
    return digest
  }
}

extension FixedWidthInteger {
  var bigEndianBytes: [UInt8] {
    stride(from: Self.bitWidth - 8, through: 0, by: -8).map {
      UInt8(truncatingIfNeeded: self >> Self($0))
    }
  }
}
