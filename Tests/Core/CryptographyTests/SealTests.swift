import NocturneCSodium
import NocturneDeterminism
import Testing

@testable import NocturneCryptography

@Suite("Encryption between two nodes")
struct SealTests {
  private let plaintext = Array("THRUST at 120 Hz".utf8)

  /// The X25519 key pair of a node, derived as `makeKey` documents it, by libsodium alone.
  private func boxKeys(index: UInt8) -> (publicKey: [UInt8], secret: [UInt8]) {
    let seed =
      Array("nct-key".utf8) + UInt64(7).canonicalBytes + Array("n".utf8) + [0, 0, 0, index]
    let empty = [UInt8](repeating: 0, count: 32)
    var signing = empty
    var signingSecret = empty + empty
    var point = empty
    var secret = empty
    #expect(crypto_sign_seed_keypair(&signing, &signingSecret, Hashing.sha256(seed).bytes) == 0)
    #expect(crypto_sign_ed25519_sk_to_curve25519(&secret, signingSecret) == 0)
    #expect(crypto_scalarmult_base(&point, secret) == 0)
    return (point, secret)
  }

  @Test("A box is libsodium's crypto_box, in every mode", arguments: CryptoMode.allCases)
  func matchesLibsodium(mode: CryptoMode) throws {
    let crypto = CryptoProvider(mode: mode, seed: 7)
    let keys = (0..<2).map { crypto.makeKey(role: "n", index: $0) }
    let box = try #require(
      crypto.seal(plaintext, with: keys[0], for: crypto.publicKey(of: keys[1])))
    var expected = [UInt8](repeating: 0, count: 16 + plaintext.count)
    let status = crypto_box_easy(
      &expected, plaintext, UInt64(plaintext.count), Array(box[..<24]),
      boxKeys(index: 1).publicKey, boxKeys(index: 0).secret)
    #expect(status == 0 && Array(box[24...]) == expected)
    #expect(box.count == plaintext.count + AuthenticatedBox.overhead)

    let other = CryptoProvider(mode: .full, seed: 7)
    let sender = other.makeKey(role: "n", index: 0)
    #expect(other.seal(plaintext, with: sender, for: crypto.publicKey(of: keys[1])) == box)
  }

  @Test("Only the receiver opens a box, and only if it is intact", arguments: CryptoMode.allCases)
  func opens(mode: CryptoMode) throws {
    let crypto = CryptoProvider(mode: mode, seed: 7)
    let keys = (0..<3).map { crypto.makeKey(role: "n", index: $0) }
    let names = keys.map(crypto.publicKey)
    let box = try #require(crypto.seal(plaintext, with: keys[0], for: names[1]))
    #expect(crypto.open(box, with: keys[1], from: names[0]) == plaintext)
    #expect(crypto.open(box, with: keys[2], from: names[0]) == nil)
    #expect(crypto.open(box, with: keys[1], from: names[2]) == nil)
    for index in box.indices {
      var changed = box
      changed[index] ^= 1
      #expect(crypto.open(changed, with: keys[1], from: names[0]) == nil)
      #expect(crypto.open(Array(box[..<index]), with: keys[1], from: names[0]) == nil)
    }
    let second = try #require(crypto.seal(plaintext.reversed(), with: keys[0], for: names[1]))
    #expect(second[..<24] != box[..<24], "two plaintexts must not share a nonce")
    #expect(crypto.seal(plaintext, with: keys[0], for: PublicKey(Bytes32(0, 0, 0, 0))) == nil)
  }
}
