import NocturneCSodium
import NocturneDeterminism

/// One-shot hash functions.
public enum Hashing {
  /// The SHA-256 digest of `bytes`.
  ///
  /// - Source: NIST, *Secure Hash Standard* (FIPS 180-4), §6.2.
  public static func sha256(_ bytes: [UInt8]) -> Digest {
    // Safe: the pointer does not outlive the call.
    unsafe bytes.withUnsafeBytes { unsafe sha256($0) }
  }

  public static func sha256(_ bytes: UnsafeRawBufferPointer) -> Digest {
    // Safe: `digest` has room for 32 bytes. libsodium accepts a null pointer for an empty message.
    unsafe Digest(
      Bytes32 { digest in
        _ = unsafe crypto_hash_sha256(
          digest, bytes.baseAddress?.assumingMemoryBound(to: UInt8.self), UInt64(bytes.count))
      })
  }

  /// The SHA-256 of the writer's bytes, through the cache if there is one.
  public static func sha256(_ writer: borrowing CanonicalWriter, _ cache: HashCache? = nil)
    -> Digest
  {
    if let cache { return cache.sha256(writer) }
    // Safe: the pointer does not outlive the call.
    return unsafe writer.withUnsafeBytes { unsafe sha256($0) }
  }

  /// The unkeyed BLAKE2b-256 digest of `bytes`.
  ///
  /// - Source: Saarinen and Aumasson, *The BLAKE2 Cryptographic Hash* (RFC 7693).
  public static func blake2b(_ bytes: [UInt8]) -> Digest {
    Sodium.ensureInitialised()
    // Safe: `digest` has room for 32 bytes. libsodium accepts a null pointer for an empty message.
    return unsafe Digest(
      Bytes32 { digest in
        _ = unsafe crypto_generichash(digest, Bytes32.count, bytes, UInt64(bytes.count), nil, 0)
      })
  }
}
