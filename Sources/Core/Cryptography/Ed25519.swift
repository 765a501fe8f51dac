import NocturneCSodium

/// Ed25519 detached signatures over raw bytes, without domain separation.
///
/// libsodium rejects malleable signatures and weak keys: an S not below the group order, points of
/// small order, and non-canonical point encodings.
///
/// - Source: Josefsson and Liusvaara, *Edwards-Curve Digital Signature Algorithm* (RFC 8032), §5.1.
enum Ed25519 {
  static func publicKey(seed: Bytes32) -> PublicKey {
    Sodium.ensureInitialised()
    var secretKey = [UInt8](repeating: 0, count: Int(crypto_sign_SECRETKEYBYTES))
    // Safe: the buffers have the sizes that libsodium expects. The secret key is discarded: it is
    // just the seed followed by the public key.
    return unsafe PublicKey(
      Bytes32 { publicKey in
        unsafe seed.withPointer { seed in
          _ = unsafe crypto_sign_seed_keypair(publicKey, &secretKey, seed)
        }
      })
  }

  static func sign(
    _ message: UnsafeRawBufferPointer, seed: Bytes32, publicKey: PublicKey
  ) -> Signature {
    let secretKey = Signature(head: seed, tail: publicKey.raw)
    // Safe: both buffers have the 64 bytes that libsodium expects.
    return unsafe Signature { signature in
      unsafe secretKey.withPointer { secretKey in
        _ = unsafe crypto_sign_detached(
          signature, nil, message.baseAddress?.assumingMemoryBound(to: UInt8.self),
          UInt64(message.count), secretKey)
      }
    }
  }

  static func verify(
    _ signature: Signature, of message: UnsafeRawBufferPointer, by key: PublicKey
  ) -> Bool {
    // Safe: libsodium reads 64 bytes of signature and 32 bytes of key, the sizes of the buffers.
    unsafe signature.withPointer { signature in
      unsafe key.raw.withPointer { key in
        unsafe crypto_sign_verify_detached(
          signature,
          message.baseAddress?.assumingMemoryBound(to: UInt8.self), UInt64(message.count),
          key) == 0
      }
    }
  }
}

extension Signature {
  /// Calls `body` with a temporary pointer to the 64 bytes.
  func withPointer<R>(_ body: (UnsafePointer<UInt8>) -> R) -> R {
    let words = (
      head.word0.bigEndian, head.word1.bigEndian, head.word2.bigEndian, head.word3.bigEndian,
      tail.word0.bigEndian, tail.word1.bigEndian, tail.word2.bigEndian, tail.word3.bigEndian
    )
    // Safe: the tuple has no padding, and outlives the call.
    return unsafe Swift.withUnsafeBytes(of: words) {
      unsafe body($0.baseAddress.unsafelyUnwrapped.assumingMemoryBound(to: UInt8.self))
    }
  }

  /// Makes a signature of the 64 bytes that `fill` writes.
  init(filledBy fill: (UnsafeMutablePointer<UInt8>) -> Void) {
    var halves = (Bytes32(0, 0, 0, 0), Bytes32(0, 0, 0, 0))
    // Safe: the tuple has no padding and outlives the call. `UInt8` may alias any memory.
    unsafe withUnsafeMutableBytes(of: &halves) {
      unsafe fill($0.baseAddress.unsafelyUnwrapped.assumingMemoryBound(to: UInt8.self))
    }
    self.init(head: halves.0.byteSwappedFromMemory, tail: halves.1.byteSwappedFromMemory)
  }
}
