import NocturneAudit
import NocturneCSodium
import NocturneHost
import NocturneKit
import NocturneLedger
import Synchronization

/// Benchmarks of the audit, on ledgers of four replicas with 64 events in each slot.
enum AuditBenchmarks {
  static let quick = rate(name: "audit-20k", events: 20_000)

  /// The rows that run only when they are named. The memory is the peak of the whole process.
  static let long: [Benchmark] = [
    rate(name: "audit-million", events: 1_000_000),
    .memory("audit-million-memory", atMost: 200_000_000) {
      if mostEvents.load(ordering: .relaxed) >= 1_000_000 { return }
      _ = valueOrTrap { try measureAudit(events: 1_000_000) }
    },
  ]

  /// The size of the largest audit in this process.
  private static let mostEvents = Atomic(0)

  private static func rate(name: String, events: Int) -> Benchmark {
    Benchmark(
      name: name, unit: "signature", gateMilli: 800,
      baseline: .kernel("libsodium's verify", { measureVerify(count: min(events, 200_000)) }),
      run: { valueOrTrap { try measureAudit(events: events) } })
  }

  /// Writes a ledger to disk and audits it. Returns the audit's CPU picoseconds per signature.
  private static func measureAudit(events: Int) throws -> UInt64 {
    var configuration = LedgerConfiguration()
    configuration.clients = 4
    let folder = try makeTemporaryFolder()
    defer { try? FileSystem.remove(folder) }
    var ledger = try ScriptedLedger(configuration)
    let slots = (events + 63) / 64
    for slot in 1...slots {
      ledger.appendFullSlot()
      if slot == slots { ledger.seal() }
      while let file = ledger.writer.files.popLast() {
        try AtomicFile.write(file.bytes, to: Path.join(folder, file.path))
      }
    }
    let clock = CPUStopwatch()
    let report = try LedgerFiles(folder: folder).audit(workers: ThreadPool())
    precondition(report.failure == nil && report.counts.events >= events, "\(report)")
    mostEvents.max(events, ordering: .relaxed)
    return clock.picoseconds(per: report.counts.signatures)
  }

  /// Verifies signatures of messages as long as a command. Returns picoseconds per signature.
  private static func measureVerify(count: Int) -> UInt64 {
    let crypto = CryptoProvider(mode: .full, seed: 1)
    let key = crypto.makeKey(role: "client", index: 0)
    let tag = Tag("cmd")
    let publicKey = crypto.publicKey(of: key).bytes
    // Distinct signatures, because repeating one would train the branch predictor.
    let signed = (0..<2_048).map { number in
      let body = [UInt64](repeating: UInt64(number), count: 10)
      return (crypto.sign(body, tag, with: key).bytes, crypto.domain.taggedBytes(body, tag))
    }
    let clock = CPUStopwatch()
    for number in 0..<count {
      let (signature, message) = signed[number % signed.count]
      // Safe: the arrays have the sizes that libsodium expects.
      let status = unsafe crypto_sign_verify_detached(
        signature, message, UInt64(message.count), publicKey)
      precondition(status == 0, "a valid signature does not verify")
    }
    return clock.picoseconds(per: UInt64(count))
  }
}
