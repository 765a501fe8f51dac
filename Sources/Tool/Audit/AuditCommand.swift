package import Commands
import Host
import Cryptography
import Machine
import Reporting
import Runner

/// The action of `nocturne audit`.
package func runAudit(_ arguments: ParsedArguments, _ console: any Console, _ program: Program)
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
    return RunFailure.file(error).printError(arguments, console)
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
    var json = JSONWriter()
    json.writeTopLevelObject(command: "audit", exit: Int(exit.rawValue)) { json in
      json.writeField("verdict", failure == nil ? "PASS" : "FAIL")
      json.writeField("check", failure?.check.name)
      json.writeField("slot", failure?.slot)
      json.writeField("index", failure?.index)
      json.writeField("events", counts.events)
      json.writeField("slots", counts.slots)
      json.writeField("stateDigest", state?.hex)
      json.writeField("signaturesVerified", counts.signatures)
      json.writeField("receipts", counts.receipts)
      json.writeField("epoch", counts.epoch)
      json.writeField("genesisDigest", chain?.hex)
      json.writeField("reason", failure?.reason)
      json.writeField("keys", Self.keys)
    }
    return json.text
  }
}
