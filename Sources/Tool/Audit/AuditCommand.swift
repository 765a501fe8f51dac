import NocturneCommands
import NocturneHost
import NocturneCryptography
import NocturneMachine
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension AuditCommands {
  package static let all = AuditCommands(
    audit: .audit, ledger: .ledger, auditor: ("ledger", failure))

  @Sendable
  private static func failure(in files: [(path: String, bytes: [UInt8])]) -> String? {
    do {
      return try LedgerFiles(files).audit(workers: SingleWorker()).failure.map {
        "the ledger fails \($0.check.name) at slot \($0.slot): \($0.reason)"
      }
    } catch { return error.description }
  }
}

extension Subcommand {
  /// The command `nocturne audit`.
  static let audit = Subcommand(
    summary: "Verify a ledger's files, and execute its commands again",
    details: """
      LEDGER is a folder that 'run --ledger' has written. The first line of the output is PASS, or \
      FAIL with the first check that failed, its slot and the index of the command. The exit code \
      is 0 for PASS and 1 for FAIL. If the ledger has an application, pass it with --node; \
      otherwise the audit does not check the application's rules.
      Anyone can make a valid ledger with their own genesis, so pass --genesis, or compare the \
      printed digest with one that you trust. The keys of a simulated ledger are not secret, \
      because they are derived from the run's seed.
      """,
    operands: Operands("LEDGER", count: 1...1), options: [.genesis]
  ) { call throws(RunFailure) in try call.auditLedger() }
}

extension Invocation {
  fileprivate func auditLedger() throws(RunFailure) -> ExitCode {
    let ledger = arguments.operands[0]
    let options = [Option.genesis, .node].flatMap(arguments.words)
    let files = [ledger] + arguments.stringValues(.genesis)
    let writer = VerdictWriter(self, [ledger] + options, files: files)
    let isMissing = files.contains { FileSystem.kind(of: $0) == nil }
    if !isMissing { writer.begin() }
    let report: AuditReport
    do { report = try AuditReport(self) } catch {
      writer.fail(error, isNameMissing: isMissing)
      throw error
    }
    let lines = report.lines(isGenesisTrusted: arguments.has(.genesis))
    return writer.finish(
      report.write(for: self), json: report.json, text: lines.map { $0 + "\n" }.joined())
  }
}

extension Option {
  fileprivate static let genesis = valueOption(
    "genesis", "FILE", .path, [.audit, .ledger],
    "The genesis that you trust (default: the ledger's own)")
}

extension AuditReport {
  /// Audits the ledger that a command line names.
  init(_ call: Invocation, listsOutcomes: Bool = false) throws(RunFailure) {
    let arguments = call.arguments
    do throws(FileError) {
      let trusted = try arguments.stringValue(.genesis).map { path throws(FileError) in
        try FileSystem.content(of: path, limit: RecordReader.sizeLimit)
      }
      self = try LedgerFiles(folder: arguments.operands[0]).audit(
        genesis: trusted, application: call.application, listsOutcomes: listsOutcomes,
        workers: ThreadPool(count: arguments.intValue(.jobs) ?? processorCount))
    } catch {
      throw .file(error)
    }
    // A broken child says nothing about the ledger, so it must not have the exit code of FAIL.
    if let failure = call.applicationFailure {
      throw .childFailed(ChildFailure(.invalid, failure.summary, details: failure.details))
    }
  }

  func write(for call: Invocation) -> ExitCode {
    let exit: ExitCode = failure == nil ? .met : .unmet
    let lines =
      call.arguments.has(.json)
      ? [json.output(of: "audit", exit: exit.rawValue)]
      : lines(isGenesisTrusted: call.arguments.has(.genesis))
    for line in lines { call.console.writeLine(line) }
    return exit
  }

  var applicationLines: [String] {
    guard let application else { return [] }
    let status =
      executedApplication
      ? "executed again; the audit does not check your formulas"
      : "NOT executed; a quorum has signed its results, and you can check them with --node"
    return ["application: \(application), \(status)"]
  }

  /// The files do not name their seed, and no search covers all seeds. So every ledger gets this.
  private static let keys =
    "not secret if 'run --ledger' made them; anyone with the run's seed can sign another history"

  fileprivate func lines(isGenesisTrusted: Bool) -> [String] {
    let origin = isGenesisTrusted ? "" : " (the ledger's own; compare it with one that you trust)"
    let genesis = chain.map { ["genesis: \($0)\(origin)", "keys: \(Self.keys)"] } ?? []
    if let failure {
      let hint =
        "hint: a mutant or other code may have made this ledger; without --node, the audit trusts the stored results"
      return [
        "FAIL \(failure.check.name) slot \(failure.slot) index \(failure.index)", failure.reason,
      ]
        + (failure.check == .a15 && executedApplication ? [hint] : []) + genesis
    }
    return [
      "PASS",
      "slots: \(counts.slots), events: \(counts.events), receipts: \(counts.receipts), "
        + "signatures: \(counts.signatures), epoch: \(counts.epoch)",
      "state: \(state ?? .zero)",
    ] + applicationLines + genesis
  }

  fileprivate var json: JSONObject {
    [
      "verdict": failure == nil ? "PASS" : "FAIL", "check": failure?.check.name,
      "slot": failure?.slot, "index": failure?.index, "events": counts.events,
      "slots": counts.slots, "stateDigest": state?.hex, "signaturesVerified": counts.signatures,
      "receipts": counts.receipts, "epoch": counts.epoch, "genesisDigest": chain?.hex,
      "reason": failure?.reason, "keys": Self.keys, "application": application.unlessNil,
      "applicationExecuted": executedApplication.only(if: application != nil),
    ]
  }
}
