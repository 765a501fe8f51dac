import NocturneCommands
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Subcommand {
  /// The command `nocturne ledger`.
  static let ledger = Subcommand(
    summary: "Print a ledger's events and receipts",
    details: """
      LEDGER is a folder that 'run --ledger' has written. The ledger is audited first, and is not \
      printed if the audit fails. Pass its application with --node to see the application's views \
      too. The table shortens long payloads; --json prints them in full, along with the \
      application's state.
      """,
    operands: Operands("LEDGER", count: 1...1)
  ) { call throws(RunFailure) in try printLedger(call) }
}

extension Command {
  /// The entry point of a package with a ledger's application. It adds `audit` and `ledger`:
  /// `Command.main(application: Bank.self, system: try .ledger(Bank.self)).exit()`.
  public static func main(application: any LedgerApplication.Type, system: SystemEntry) -> ExitCode
  {
    var program = Program(systems: [system], audit: .all)
    program.application = application
    return main(program)
  }
}

/// An event or a receipt, as `nocturne ledger` prints it.
struct ListedOutcome: Equatable, Sendable {
  let slot: UInt64
  let index: UInt32
  let time: UInt64
  let client: String
  let session: String
  let type: String
  /// Nil for the ledger's built-in commands, whose payloads are binary.
  let payload: JSON?
  /// The event's number in its session; nil for a receipt.
  var number: UInt64?
  var reason: String?
  let hash: Digest

  /// Returns nil for a command that was skipped.
  init?(_ body: OutcomeBody, hash: Digest, of request: Request, _ genesis: GenesisFile) {
    switch body {
    case .skipped: return nil
    case .event(let event):
      slot = event.slot
      index = event.index
      time = event.time
      number = event.sequence
    case .receipt(let receipt):
      slot = receipt.slot
      index = receipt.index
      time = receipt.time
      reason = receipt.refusal.note ?? "\(receipt.refusal.reason)"
    }
    let own = request.kind == .application ? try? OwnEvent(canonicalBytes: request.payload) : nil
    type = own?.type.text ?? "\(request.kind)"
    payload = own?.payload
    session = request.session.text
    self.hash = hash
    client =
      genesis.name(ofClient: request.client)
      ?? genesis.clientKeys.firstIndex(of: request.client).map { "\($0)" } ?? "\(request.client)"
  }

  fileprivate var json: JSONObject {
    [
      "slot": slot, "index": index, "timeUs": time, "client": client, "session": session,
      "type": type, "payload": payload, "outcome": reason == nil ? "event" : "receipt",
      "number": number, "reason": reason, "hash": hash.hex,
    ]
  }
}

extension JSON: JSONLiteral {}

private func printLedger(_ call: Invocation) throws(RunFailure) -> ExitCode {
  let report = try AuditReport(call, listsOutcomes: true)
  guard report.failure == nil else { return report.write(for: call) }
  let values = Dictionary(report.rows.map { (Array($0.key.utf8), $0) }) { first, _ in first }
  let state = ApplicationState(
    mutant: nil, value: { values[Array($0.utf8)]?.value }, rows: { report.rows })
  let views: [Named<JSON>]?
  do { views = try call.application?.views(of: state) } catch {
    let lines = "\(error)".split(separator: "\n").map(String.init)
    throw .childFailed(ChildFailure(.invalid, "the application's views fail", details: lines))
  }
  if call.arguments.has(.json) {
    let json: JSONObject = [
      "application": report.application, "applicationExecuted": report.executedApplication,
      "outcomes": report.outcomes.map(\.json), "state": JSON(object: state.rows),
      "views": views.map { JSON(object: $0.map { ($0.name, $0.value) }) },
    ]
    call.console.writeLine(json.output(of: "ledger", exit: 0))
    return .met
  }
  let table = Table(
    report.outcomes,
    [
      .right("slot") { "\($0.slot)" }, .right("ms") { "\($0.time / 1_000)" },
      .left("client", \.client), .left("session", \.session), .left("type", \.type),
      .left("payload") {
        $0.payload.map { $0.text.count > 48 ? $0.text.prefix(47) + "…" : $0.text }
      },
      .left("outcome") { $0.reason.map { "receipt: \($0)" } ?? "event \($0.number ?? 0)" },
    ])
  var lines = ["events: \(report.counts.events), receipts: \(report.counts.receipts), audit: PASS"]
  lines += report.applicationLines + [""] + table.renderLines(indent: 0)
  if let views, !views.isEmpty { lines += [""] + views.map { "\($0.name): \($0.value)" } }
  for line in lines { call.console.writeLine(line) }
  return .met
}
