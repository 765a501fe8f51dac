import NocturneCSodium
import NocturneDeterminism

/// Authenticated encryption between the owners of two Ed25519 keys: libsodium's `crypto_box`.
///
/// A box is the 24-byte nonce, the 16-byte authenticator, and the ciphertext. The nonce is a keyed
/// hash of the plaintext, so sealing needs no randomness.
///
/// - Source: Bernstein, *Cryptography in NaCl* (2009); Rogaway and Shrimpton, *Deterministic
///   Authenticated-Encryption* (EUROCRYPT 2006), for the nonce.
enum AuthenticatedBox {
  private static let nonceSize = Int(crypto_box_NONCEBYTES)
  static let overhead = nonceSize + crypto_box_macbytes()

  /// The X25519 key that both owners can compute; nil if `peer` is not a valid public key.
  static func sharedKey(seed: Bytes32, own: PublicKey, peer: PublicKey) -> [UInt8]? {
    let empty = [UInt8](repeating: 0, count: Bytes32.count)
    var secret = empty
    var point = empty
    var shared = empty
    // Safe: libsodium reads 64 bytes of an Ed25519 secret key, and every other key has 32 bytes.
    guard unsafe crypto_sign_ed25519_sk_to_curve25519(&secret, seed.bytes + own.bytes) == 0,
      unsafe crypto_sign_ed25519_pk_to_curve25519(&point, peer.bytes) == 0,
      unsafe crypto_box_beforenm(&shared, point, secret) == 0
    else { return nil }
    return shared
  }

  static func seal(_ plaintext: [UInt8], key: [UInt8], nonceKey: Bytes32) -> [UInt8] {
    var nonce = [UInt8](repeating: 0, count: nonceSize)
    var box = [UInt8](repeating: 0, count: overhead - nonceSize + plaintext.count)
    let size = UInt64(plaintext.count)
    // Safe: both outputs have the sizes that libsodium writes, and both keys have 32 bytes.
    _ = unsafe crypto_generichash(&nonce, nonceSize, plaintext, size, nonceKey.bytes, Bytes32.count)
    _ = unsafe crypto_box_easy_afternm(&box, plaintext, size, nonce, key)
    return nonce + box
  }

  /// Returns nil if the box was changed, or was sealed with another key.
  static func open(_ sealed: [UInt8], key: [UInt8]) -> [UInt8]? {
    guard sealed.count >= overhead else { return nil }
    let box = Array(sealed[nonceSize...])
    var plaintext = [UInt8](repeating: 0, count: sealed.count - overhead)
    // Safe: `sealed` begins with the nonce, and the plaintext has the size of the ciphertext.
    let status = unsafe crypto_box_open_easy_afternm(
      &plaintext, box, UInt64(box.count), sealed, key)
    return status == 0 ? plaintext : nil
  }
}
