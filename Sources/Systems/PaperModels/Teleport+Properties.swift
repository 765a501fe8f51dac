public import ModelChecking

extension Teleport {
  /// The bits of the propositions about transitions: a teleport writes stale data, or a step
  /// changes an uninvolved node.
  enum TransitionProposition {
    static let (stale, touches): (UInt64, UInt64) = (1, 2)
  }

  public var propositions: [String] {
    ["stale", "touchesOthers", "logged", "uniqueProof", "noDouble", "conserved", "serialisable"]
      + ["refused", "askedTwice", "allDone"] + Self.ops.map { "inFlight_\($0)" }
  }

  public var pulses: UInt64 { TransitionProposition.stale | TransitionProposition.touches }

  func transitionPropositions(from row: Span<UInt32>, to next: Span<UInt32>) -> UInt64 {
    let isStale = Self.ops.indices.contains { op in
      guard next[StateBitLayout.applied[op]] > row[StateBitLayout.applied[op]] else { return false }
      let request = Request(op, of: row)
      let taken = isRepaired ? request.expected : request.read
      return !NodeObjectVersions(row[StateBitLayout.holds[request.from]]).contains(taken)
    }
    let isUpdate = next[StateBitLayout.updates] < row[StateBitLayout.updates]
    let touchesOthers = Self.nodes.indices.contains { node in
      if next[StateBitLayout.holds[node]] == row[StateBitLayout.holds[node]] || isUpdate {
        return false
      }
      return !Self.ops.indices.contains { op in
        guard row[StateBitLayout.pc[op]] == OperationPhase.read,
          next[StateBitLayout.pc[op]] != OperationPhase.read
        else {
          return false
        }
        let request = Request(op, of: row)
        return request.from == node || request.to == node
      }
    }
    return (isStale ? TransitionProposition.stale : 0)
      | (touchesOthers ? TransitionProposition.touches : 0)
  }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "I1", .always, "logged & uniqueProof",
        about: "a finished operation has changed its target if and only if there is one proof",
        tla: "Teleport!I1"),
      ModelProperty(
        "Logged", .always, "logged",
        about: "every finished operation that changed its target has a proof",
        tla: "Teleport!Logged"),
      ModelProperty(
        "UniqueProof", .always, "uniqueProof", about: "an operation has at most one proof",
        tla: "Teleport!UniqueProof"),
      ModelProperty(
        "NoDoubleTeleport", .always, "noDouble",
        about: "an operation changes its target once at most", tla: "Teleport!NoDoubleTeleport"),
      ModelProperty(
        "Conservation", .always, "conserved", about: "every object is in one place",
        tla: "Teleport!Conservation"),
      ModelProperty(
        "Serialisable", .always, "serialisable",
        about: "the state results from some serial order of all transactions",
        tla: "Teleport!Serialisable"),
      ModelProperty(
        "Fresh", .always, "!stale", about: "an operation writes the current state of its source",
        tla: "Teleport!Fresh"),
      ModelProperty(
        "Frame", .always, "!touchesOthers",
        about: "a node changes by a write to it, or by an operation from it or to it",
        tla: "Teleport!Frame"),
      ModelProperty(
        "Settles", .temporal,
        Self.ops.map { "G (inFlight_\($0) -> F !inFlight_\($0))" }.joined(separator: " & "),
        about: "every started operation is eventually done, refused or crashed",
        tla: "Teleport!Settles"),
      ModelProperty(
        "Refused", .sometimes, "refused",
        about: "an operation can be refused because the version that it expects is gone",
        tla: "Teleport!NeverRefused"),
      ModelProperty(
        "AskedTwice", .sometimes, "askedTwice",
        about: "an operation that has a proof can be retried", tla: "Teleport!NeverAskedTwice"),
      ModelProperty(
        "AllDone", .sometimes, "allDone", about: "all operations can be done",
        tla: "Teleport!NeverAllDone"),
    ]
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let log = TeleportProof.decodeAll(fromState: row)
    let proofs = Self.ops.indices.map { op in log.count { $0.op == op } }
    let pcs = Self.ops.indices.map { row[StateBitLayout.pc[$0]] }
    let inFlight = pcs.map { $0 == OperationPhase.read || $0 == OperationPhase.written }
    let states = Self.nodes.indices.map { NodeObjectVersions(row[StateBitLayout.holds[$0]]) }
    let effects = TransactionEffect.decodeAll(fromState: row)
    let facts: [Bool] = [
      false,
      false,
      pcs.indices.allSatisfy {
        inFlight[$0] || row[StateBitLayout.applied[$0]] == 0 || proofs[$0] > 0
      },
      proofs.allSatisfy { $0 <= 1 },
      pcs.indices.allSatisfy { row[StateBitLayout.applied[$0]] <= 1 },
      Self.objects.indices.allSatisfy { object in states.count { $0[object] != nil } == 1 },
      Self.hasSerialOrder(
        of: effects, left: 1 &<< UInt32(effects.count) - 1, from: NodeObjectVersions.initial,
        to: row[0]),
      pcs.contains(OperationPhase.refused),
      pcs.indices.contains { pcs[$0] == OperationPhase.read && proofs[$0] > 0 },
      pcs.allSatisfy { $0 == OperationPhase.done },
    ]
    var letter: UInt64 = 0
    for (bit, isTrue) in (facts + inFlight).enumerated() where isTrue { letter |= 1 << UInt64(bit) }
    return letter
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    func formatPerOperation(_ value: (Int) -> String) -> String {
      TLASyntax.formatRecord(Self.ops.indices.map { (Self.ops[$0], value($0)) })
    }
    let states = Self.nodes.indices.map {
      (Self.nodes[$0], NodeObjectVersions(row[StateBitLayout.holds[$0]]).text)
    }
    let requests = formatPerOperation { op in
      if row[StateBitLayout.request[op]] == 0 { return "None" }
      let request = Request(op, of: row)
      return TLASyntax.formatRecord([
        ("from", Self.nodes[request.from]), ("to", Self.nodes[request.to]),
        ("object", Self.objects[request.object]), ("read", request.read.text),
      ])
    }
    let log = TeleportProof.decodeAll(fromState: row).map {
      TLASyntax.formatRecord([
        ("op", Self.ops[$0.op]), ("to", Self.nodes[$0.to]), ("state", $0.state.text),
      ])
    }
    return [
      ModelVariable("holds", TLASyntax.formatRecord(states)),
      ModelVariable(
        "pc", formatPerOperation { OperationPhase.names[Int(row[StateBitLayout.pc[$0]])] }),
      ModelVariable("request", requests),
      ModelVariable("log", TLASyntax.formatSequence(log)),
      ModelVariable("applied", formatPerOperation { "\(row[StateBitLayout.applied[$0]])" }),
      ModelVariable(
        "effects", TLASyntax.formatSequence(TransactionEffect.decodeAll(fromState: row).map(\.text))
      ),
      ModelVariable(
        "budget",
        TLASyntax.formatRecord([
          ("updates", "\(row[StateBitLayout.updates])"),
          ("retries", "\(row[StateBitLayout.retries])"),
          ("replays", "\(row[StateBitLayout.replays])"),
        ])),
    ]
  }
}
