import NocturneHost
import NocturneKit
import Synchronization

/// The checks of an audit. `TheLedger.md` describes them.
package enum AuditCheck: UInt8, CaseIterable, Sendable {
  case a1 = 1
  case a2, a3, a4, a5, a6, a7, a8, a9, a10, a11, a12, a13, a14, a15

  package var name: String { "A\(rawValue)" }
}

/// The reason why an audit stops before the end of the ledger.
enum AuditStop: Error {
  case failed(AuditCheck, String, index: Int = 0)
  case unreadable(FileError)
}

/// The result of an audit. It does not depend on the number of threads.
package struct AuditReport: Equatable, Sendable {
  /// The first check that failed, in the order of the ledger.
  package struct Failure: Equatable, Sendable {
    package let check: AuditCheck
    /// The slot that was being checked or was due next; 0 for the genesis.
    package let slot: UInt64
    /// The command's position in its batch; 0 if the failure is not about one command.
    package let index: Int
    /// One sentence.
    package let reason: String
  }

  /// The amount of work that passed all checks.
  package struct Counts: Equatable, Sendable {
    package var epoch: UInt32 = 0
    package var slots: UInt64 = 0
    package var events: UInt64 = 0
    package var receipts: UInt64 = 0
    /// The signatures of commands and records. Those inside payloads are not counted.
    package var signatures: UInt64 = 0
  }

  /// Nil if the ledger passed.
  package var failure: Failure?
  package var counts = Counts()
  /// The hash of the ledger's genesis file; nil if that is missing.
  package var chain: Digest?
  /// The state digest after the last slot; nil after a failure.
  package var state: Digest?
  /// The application that the genesis names.
  package var application: String?
  /// Whether the audit has executed the application. If not, it has used the stored results.
  package var executedApplication = false
  /// The events and receipts, and the application's last state. Both are empty unless listed.
  var outcomes: [ListedOutcome] = []
  var rows: [ApplicationRow] = []
}

extension LedgerFiles {
  /// Performs the checks A1 to A15.
  ///
  /// - Parameters:
  ///   - genesis: The content of a trusted genesis file; nil to trust the ledger's own.
  ///   - application: The code to execute; nil to use the application's stored results.
  ///   - listsOutcomes: Whether the report keeps every event and receipt.
  ///   - workers: The threads that verify signatures.
  /// - Throws: `FileError` if a file exists but cannot be read.
  package func audit(
    genesis: [UInt8]? = nil, application: (any LedgerApplication.Type)? = nil,
    listsOutcomes: Bool = false, workers: some WorkerPool
  ) throws(FileError)
    -> AuditReport
  {
    let reading = Mutex(
      Reading(files: self, trusted: genesis, application: application, listsOutcomes: listsOutcomes)
    )
    var pending = SignatureBatch()
    while true {
      let verification = SignatureBatch.Verification(pending)
      // The first worker reads and executes the next records, and then helps the others.
      workers.run { worker in
        if worker == 0 { reading.withLock { $0.advance() } }
        verification.work()
      }
      let (next, result, chain) = reading.withLock { ($0.batch, $0.result, $0.chain) }
      // An invalid signature in this batch is earlier in the ledger than any failure of the reader.
      if let (failure, counts) = verification.firstFailure {
        return AuditReport(failure: failure, counts: counts, chain: chain)
      }
      if let result, next.isEmpty { return try result.get() }
      pending = next
    }
  }
}

/// The part of an audit that runs on one thread.
private struct Reading {
  let files: LedgerFiles
  let trusted: [UInt8]?
  let application: (any LedgerApplication.Type)?
  let listsOutcomes: Bool
  var auditor: Auditor?
  var chain: Digest?
  /// The signatures that the latest call of `advance` has found.
  var batch = SignatureBatch()
  /// The result if all signatures are valid; nil until the reading has ended.
  var result: Result<AuditReport, FileError>?

  /// Checks records until a batch of signatures is full.
  mutating func advance() {
    batch = SignatureBatch()
    guard result == nil else { return }
    var report = AuditReport()
    do throws(AuditStop) {
      if auditor == nil {
        let reader = RecordReader(files)
        let genesis = try reader.readGenesis()
        chain = Hashing.sha256(genesis)
        auditor = try Auditor(genesis: genesis, trusted: trusted, reader)
        auditor?.state.application.code = application
        if listsOutcomes { auditor?.listed = [] }
        if let name = application?.name, name != auditor?.genesis.application?.name {
          throw .failed(.a15, "The genesis does not name the application '\(name)'.")
        }
      }
      report.state = try auditor?.checkRecords()
    } catch {
      switch error {
      case .unreadable(let error): result = .failure(error)
      case .failed(let check, let reason, let index):
        report.failure = .init(check: check, slot: auditor?.slot ?? 0, index: index, reason: reason)
      }
    }
    batch = auditor?.takeSignatures() ?? SignatureBatch()
    report.counts = auditor?.counts ?? .init()
    report.chain = chain
    report.application = auditor?.genesis.application?.name
    report.executedApplication = application != nil && application?.name == report.application
    if report.state != nil, let auditor, let listed = auditor.listed {
      report.outcomes = listed
      report.rows = auditor.state.applicationState.rows.map { ApplicationRow(key: $0, value: $1) }
    }
    if report.state != nil || report.failure != nil { result = .success(report) }
  }
}
