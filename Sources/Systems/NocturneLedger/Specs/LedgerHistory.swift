import NocturneKit

/// The commands and slots of a run, as values of the module `EventLedger`.
///
/// Nodes name most things by their digests, and forget old slots. So the history keeps what each
/// digest stands for.
@Canonical
struct LedgerHistory: Canonical {
  /// The fields of a command that the module reads.
  @Canonical
  struct Request: Canonical {
    /// The signer's node; nil if no client has the key.
    let client: NodeID?
    let lane: UInt16
    let number: UInt64
    let session: Name
    /// The object that a teleport moves, and the version that it expects.
    let move: MoveObjectPayload?
    let opensSession: Bool

    /// The module's `object` and `version`. To open a session is to change it for the first time.
    var expectation: (object: String, version: TLAValue) {
      if let move { return ("\(move.domain) \(move.object)", .clamping(move.expectedVersion)) }
      return opensSession ? (session.text, 0) : ("", -1)
    }
  }

  /// The result of executing one batch.
  @Canonical
  struct Slot: Canonical {
    let execution: Digest
    let time: UInt64
    let commands: [Digest]
    let outcomes: [Outcome]
  }

  private(set) var requests = OrderedMap<Digest, Request>()
  private var events = OrderedMap<Digest, LedgerEvent>()
  /// Each slot, as the first correct replica has executed it.
  var slots: [Slot] = []

  // MARK: Reading nodes

  /// Returns the command's hash.
  mutating func record(_ command: Command, _ setup: LedgerSetup) -> Digest {
    let hash = DomainSeparator(chain: setup.chain).hash(command, .command)
    requests[hash] = Request(
      client: setup.node(withKey: command.client), lane: command.lane, number: command.sequence,
      session: command.session, move: command.teleport,
      opensSession: command.kind == .openSession)
    return hash
  }

  /// Reads a slot that a replica has just executed.
  mutating func read(_ entry: LogEntry<Ledger>, of replica: Replica) -> Slot {
    let batch = entry.record.batch
    var outcomes: [Outcome] = []
    for (index, digest) in entry.record.outcomes.enumerated() {
      let phoenix = replica.xavier.application.phoenix
      guard let outcome = phoenix.outcome(slot: batch.slot, index: UInt32(index)) else { continue }
      if case .event(let event) = outcome { events[digest.hash] = event }
      outcomes.append(outcome)
    }
    return Slot(
      execution: entry.execution, time: batch.time,
      commands: batch.commands.map { record($0.command, replica.setup) }, outcomes: outcomes)
  }

  // MARK: Values

  /// The first 31 bits of a hash. They keep the order of the commands in a batch.
  private func value(ofHash hash: Digest) -> TLAValue { .clamping(hash.value >> 33) }

  func value(ofCommand hash: Digest) -> TLAValue {
    guard let request = requests[hash] else { return .record(["hash": value(ofHash: hash)]) }
    return .record([
      "hash": value(ofHash: hash), "client": request.client.map(TLAValue.node) ?? -1,
      "lane": .clamping(request.lane), "number": .clamping(request.number),
      "session": .string(request.session.text), "clock": 0,
      "object": .string(request.expectation.object),
      "version": request.expectation.version,
    ])
  }

  /// The event with this hash; nil if no correct replica has made it.
  func value(ofEvent hash: Digest) -> TLAValue? { events[hash].map { value(of: .event($0)) } }

  func value(of slot: Slot) -> TLAValue {
    .record([
      "time": .clamping(slot.time), "size": .int(slot.commands.count),
      "outcomes": .tuple(slot.outcomes.map(value(of:))),
    ])
  }

  private func value(of outcome: Outcome) -> TLAValue {
    let command = value(ofCommand: outcome.command)
    switch outcome {
    case .event(let event):
      let link = events[event.previous].map { [value(ofHash: $0.command), .clamping($0.time)] }
      return .record([
        "kind": "event", "command": command, "time": .clamping(event.time),
        "sequence": .clamping(event.sequence), "previous": .tuple(link ?? []),
      ])
    case .receipt(let receipt):
      let isWrongNumber = receipt.reason == .duplicateSequence || receipt.reason == .outOfOrder
      return .record([
        "kind": .string(isWrongNumber ? receipt.reason.labelText : "REFUSED"), "command": command,
        "time": .clamping(receipt.time),
      ])
    }
  }
}
