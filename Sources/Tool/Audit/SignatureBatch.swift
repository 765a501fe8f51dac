import NocturneCSodium
import NocturneCryptography
import NocturneMachine
import Synchronization

/// Signatures that wait for verification, in the order of the ledger.
struct SignatureBatch: Sendable {
  /// The origin of a signature, for the report.
  struct Origin: Sendable {
    let check: AuditCheck
    let slot: UInt64
    var index = 0
    /// The replica or governor; nil for a client.
    var signer: UInt16?
    /// The name of the signed message, such as "COMMIT".
    let subject: StaticString
  }

  private struct Item {
    /// The position in `bytes` of the message, the signature and the key.
    let range: Range<Int>
    let origin: Origin
    let countsBefore: AuditReport.Counts
  }

  private var bytes: [UInt8] = []
  private var items: [Item] = []

  var isEmpty: Bool { items.isEmpty }
  var isFull: Bool { items.count >= 2_048 || bytes.count >= 4 << 20 }

  mutating func append(
    _ signature: Signature, of message: inout CanonicalWriter, by key: PublicKey, _ origin: Origin,
    countsBefore: AuditReport.Counts
  ) {
    let start = bytes.count
    message.encode(all: signature, key)
    // Safe: the bytes are copied while the pointer is valid.
    unsafe message.withUnsafeBytes { unsafe bytes.append(contentsOf: $0) }
    items.append(Item(range: start..<bytes.count, origin: origin, countsBefore: countsBefore))
  }

  /// Verifies one signature at once, for a rule whose outcome depends on it.
  static func verify(
    _ signature: Signature, of message: borrowing CanonicalWriter, by key: PublicKey
  ) -> Bool {
    let bytes = message.bytes + signature.bytes + key.bytes
    return isValid(bytes, bytes.indices)
  }

  /// Verifies message ‖ signature ‖ key. The earlier hashing of a record has initialised libsodium.
  private static func isValid(_ bytes: [UInt8], _ range: Range<Int>) -> Bool {
    let length = range.count - 96
    // Safe: the range holds the message, then 64 bytes of signature and 32 bytes of key.
    return unsafe bytes[range].withUnsafeBufferPointer { buffer in
      guard let start = buffer.baseAddress else { return false }
      return unsafe crypto_sign_verify_detached(
        start + length, start, UInt64(length), start + length + 64) == 0
    }
  }

  /// The verification of one batch by several threads.
  final class Verification: Sendable {
    private let batch: SignatureBatch
    private let next = Atomic(0)
    private let firstInvalid = Atomic(Int.max)

    init(_ batch: SignatureBatch) { self.batch = batch }

    /// Verifies signatures until none is left before the first invalid one.
    func work() {
      while true {
        let position = next.add(1, ordering: .relaxed).oldValue
        if position >= min(batch.items.count, firstInvalid.load(ordering: .relaxed)) { return }
        if !isValid(batch.bytes, batch.items[position].range) {
          firstInvalid.min(position, ordering: .relaxed)
        }
      }
    }

    /// The first invalid signature. Read it after all calls of `work` have returned.
    var firstFailure: (AuditReport.Failure, AuditReport.Counts)? {
      let position = firstInvalid.load(ordering: .relaxed)
      guard position < batch.items.count else { return nil }
      let origin = batch.items[position].origin
      let role = origin.check == .a12 ? "governor" : "replica"
      let signer = origin.signer.map { "\(role) \($0)" } ?? "the client"
      let failure = AuditReport.Failure(
        check: origin.check, slot: origin.slot, index: origin.index,
        reason: "The signature of \(signer) on the \(origin.subject) is invalid.")
      return (failure, batch.items[position].countsBefore)
    }
  }
}
