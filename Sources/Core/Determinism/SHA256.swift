import NocturneCSodium

/// SHA-256 (FIPS 180-4), computed by libsodium.
package enum SHA256 {
  /// Returns the 32-byte digest of the bytes.
  package static func hash(_ bytes: some Sequence<UInt8>) -> [UInt8] {
    let bytes = Array(bytes)
    var digest = [UInt8](repeating: 0, count: 32)
    // Safe: libsodium writes exactly 32 bytes, and SHA-256 needs no `sodium_init`.
    unsafe crypto_hash_sha256(&digest, bytes, UInt64(bytes.count))
    return digest
  }
}
