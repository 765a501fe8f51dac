import NocturneKit

/// The ledger as the paper describes it: gateways with their own stores, and no quorum.
enum Published: System {
  @Canonical
  @Labelled(
    "REQUEST", "EVENT", "FINAL", "RECEIPT", "STATE", "REPORT", "HALT", "GENESIS", "TELEPORT",
    "TELEPORTED", "GETHISTORY", "HISTORY", "SUBSCRIBE", "DELIVER", "QUERY", "ANSWER", "OBSERVE",
    "SNAPSHOT", "RELEASE")
  enum Message: Labelled {
    case request(SignedEvent)
    /// An event that the sender has stored, with the sender's signature.
    case event(SignedEvent, Signature)
    case final(event: Digest, Signature)
    case receipt(DiscardReceipt, Signature)
    /// A candidate for Xavier. A utility of nil stands for NaN.
    case state([SignedEvent], utility: UInt64?)
    /// The number of events in each session, for Magneto. Nil stands for NaN.
    case report(counters: [UInt32]?)
    case halt
    /// The sender has been resurrected for the `count`-th time, so all sessions are empty.
    case genesis(count: UInt32)
    case teleport(request: UInt64, source: Bool)
    case teleported(request: UInt64)
    case getHistory
    /// The hash of the last event of each session. It stands for the whole history.
    case history([Digest])
    case subscribe(after: [Digest])
    case deliver(SignedEvent)
    case query(session: UInt16, after: UInt32)
    case answer(events: UInt32, after: UInt32)
    case observe
    case snapshot(state: Digest)
    case release
  }

  @Canonical @Labelled
  enum Timer: Labelled {
    case due, retry, subscribe
    case think(request: UInt64)
    case xavier, magneto, breaker, resurrect
    case finalise(client: NodeID, event: Digest)
    case teleport(Teleport)
    case observe, release
  }

  @Canonical @Labelled
  enum Record: Labelled {
    case event(SignedEvent)
    /// A state that Xavier or Phoenix has installed in place of all earlier events.
    case state([SignedEvent])
    case receipt(DiscardReceipt)
    case teleport(Teleport)
    case halted(Bool)
    case view([UInt32])
    case cursor(Int)
  }

  /// The facts of `Published.properties`. A `command` or an `event` is the hash of an event.
  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case submitted(command: Digest, request: UInt64)
    case submitting(command: Digest)
    case shown(outcome: Digest)
    case final(command: Digest)
    case discarded(command: Digest)
    case answered(events: UInt32, written: UInt32)

    case started(replica: NodeID)
    case bound(session: UInt16, sequence: UInt32, event: Digest, time: Ticks)
    case stored(replica: NodeID, outcome: Digest)
    case rejected(command: Digest)
    case exec(events: Digest, state: Digest)
    case candidate(replica: NodeID, state: Digest, utility: UInt64)
    case resolved(replica: NodeID, state: Digest)
    case called(replica: NodeID, maxima: Int)
    case polled(replica: NodeID)
    case drifted(first: NodeID, second: NodeID)
    /// `needed` is n - f, the least number of correct gateways within the fault bound.
    case halted(replica: NodeID, needed: Int)
    case resumed(replica: NodeID, events: Int, finalised: Int)
    case entered(replica: NodeID, mode: UInt8)
    case switched(replica: NodeID, after: Ticks)
    case transferred(request: UInt64, proof: Digest, value: UInt64, source: UInt64)
    case logged(proof: Digest)
    case delivered(previous: Digest, before: Digest)
    case appended(replica: NodeID, position: Int)
    case projected(replica: NodeID, cursor: Int, applied: UInt32)
    case writing(replica: NodeID, readers: Int)
    case abandoned(command: Digest)

    static let durable = ["stored"]
    static let pulsed = [
      "submitting", "shown", "answered", "candidate", "resolved", "called", "polled", "drifted",
      "halted",
      "resumed", "entered", "switched", "delivered", "writing",
    ]
  }

  static let stages = ["visible", "final"]
}

/// The paper's event (§8.2). The client chooses the sequence number, and signs the event.
@Canonical
struct Event: Canonical {
  var client: NodeID
  var session: UInt16
  var sequence: UInt32
  var previous: Digest
  var time: Ticks
  var payload: UInt64
  /// False for an event type that the projector's `match` does not name.
  var hasKnownType = true

  func hash(_ context: inout Context<Published>) -> Digest { context.hash(self, .event) }

  func signed(_ context: inout Context<Published>) -> SignedEvent {
    SignedEvent(body: self, signature: context.sign(self, .event))
  }
}

@Canonical
struct SignedEvent: Canonical {
  let body: Event
  let signature: Signature
}

/// The paper's proof that one gateway has rejected an event (§9.1).
@Canonical
struct DiscardReceipt: Canonical {
  @Canonical
  enum Reason: Canonical {
    case invariantViolation, signatureInvalid, duplicateSequence
  }

  let event: Digest
  let reason: Reason
}

/// The last event of a session.
@Canonical
struct Head: Canonical {
  var sequence: UInt32 = 0
  var hash = Digest.zero
  var time = Ticks.zero

  func isFollowed(by event: Event) -> Bool {
    event.sequence == sequence + 1 && event.previous == hash
  }
}

extension Tag {
  static let event = Tag("event")
  static let anchor = Tag("a")
  static let final = Tag("final")
  static let receipt = Tag("receipt")
  static let state = Tag("state")
}

@Canonical
enum PublishedNode: Node {
  case gateway(Gateway)
  case client(PublishedClient)
  case observer(Observer)

  mutating func step(_ input: Input<Published>, _ context: inout Context<Published>) {
    // Consuming the node avoids a copy of its arrays.
    switch consume self {
    case .gateway(var gateway):
      gateway.step(input, &context)
      self = .gateway(gateway)
    case .client(var client):
      client.step(input, &context)
      self = .client(client)
    case .observer(let observer):
      observer.step(input, &context)
      self = .observer(observer)
    }
  }

  var factsWhenStopped: [Published.Fact] {
    guard case .client(let client) = self, let event = client.pending?.event else { return [] }
    return [.abandoned(command: event.hash)]
  }
}
