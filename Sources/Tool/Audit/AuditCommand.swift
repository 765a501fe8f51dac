package import Commands
import Host
import Cryptography
import Machine
import Reporting
import Runner

extension Subcommand {
  /// The command `nocturne audit`.
  package static let audit = Subcommand(
    summary: "Verify a ledger's files, and execute them again",
    details: """
      LEDGER is a folder that 'run --ledger' has written. The first line of the output is PASS, or \
      FAIL with the first check that failed, its slot and the index of the command. The exit code is \
      0 or 1. Anyone can make a valid ledger with a genesis of their own, so give --genesis, or \
      compare the printed digest. The keys of a simulated ledger are not secret: they follow from \
      the run's seed.
      """,
    operands: Operands("LEDGER", count: 1...1), options: [.genesis]
  ) { call throws(RunFailure) in try runAudit(call.arguments, call.console) }
}

extension Option {
  fileprivate static let genesis = valueOption(
    "genesis", "FILE", .path, [.audit], "The genesis that you trust (default: the ledger's own)")
}

private func runAudit(_ arguments: ParsedArguments, _ console: any Console) throws(RunFailure)
  -> ExitCode
{
  let report: AuditReport
  do throws(FileError) {
    let trusted = try arguments.stringValue(.genesis).map { path throws(FileError) in
      try FileSystem.content(of: path, limit: RecordReader.sizeLimit)
    }
    let workers = ThreadPool(count: arguments.intValue(.jobs) ?? processorCount)
    report = try LedgerFiles(folder: arguments.operands[0]).audit(
      genesis: trusted, workers: workers)
  } catch {
    throw .file(error)
  }
  let exit: ExitCode = report.failure == nil ? .met : .unmet
  if arguments.has(.json) {
    console.writeLine(report.json(exit: exit))
  } else {
    for line in report.lines(isGenesisTrusted: arguments.has(.genesis)) { console.writeLine(line) }
  }
  return exit
}

extension AuditReport {
  /// The files do not name their seed, and no search covers all seeds. So every ledger gets this.
  private static let keys =
    "not secret if 'run --ledger' made them; anyone with the run's seed can sign another history"

  fileprivate func lines(isGenesisTrusted: Bool) -> [String] {
    let origin = isGenesisTrusted ? "" : " (the ledger's own; compare it with one that you trust)"
    let genesis = chain.map { ["genesis: \($0)\(origin)", "keys: \(Self.keys)"] } ?? []
    if let failure {
      return [
        "FAIL \(failure.check.name) slot \(failure.slot) index \(failure.index)", failure.reason,
      ]
        + genesis
    }
    return [
      "PASS",
      "slots: \(counts.slots), events: \(counts.events), receipts: \(counts.receipts), "
        + "signatures: \(counts.signatures), epoch: \(counts.epoch)",
      "state: \(state ?? .zero)",
    ] + genesis
  }

  fileprivate func json(exit: ExitCode) -> String {
    let json: JSONObject = [
      "verdict": failure == nil ? "PASS" : "FAIL", "check": failure?.check.name,
      "slot": failure?.slot, "index": failure?.index, "events": counts.events,
      "slots": counts.slots, "stateDigest": state?.hex, "signaturesVerified": counts.signatures,
      "receipts": counts.receipts, "epoch": counts.epoch, "genesisDigest": chain?.hex,
      "reason": failure?.reason, "keys": Self.keys,
    ]
    return json.output(of: "audit", exit: exit.rawValue)
  }
}
