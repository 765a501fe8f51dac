import NocturneKit

/// A client of the published design. It numbers its own events, and trusts any one gateway.
///
/// One request is in flight at a time, because each event names the hash of the previous one.
@Canonical
struct PublishedClient: Node, LoadGenerator {
  typealias S = Published

  @Canonical
  struct Pending: Canonical {
    let request: UInt64
    let message: Published.Message
    /// The event's hash and sequence number; nil for a teleport.
    let event: Head?
    var isVisible = false
  }

  let interpretation: Interpretation
  var load: ClientLoad
  /// The last event of its session that the client has seen.
  var head = Head()
  var pending: Pending?
  var resurrections: UInt32 = 0

  private var index: Int { Int(load.client) }
  private var session: UInt16 { UInt16(index % interpretation.sessions) }
  /// The gateway that gets the first attempt of each request.
  var gateway: NodeID { NodeID(index % interpretation.gatewayCount) }
  var freeLane: Int? { pending == nil ? 0 : nil }

  mutating func step(_ input: Input<Published>, _ context: inout Context<Published>) {
    switch input {
    case .start:
      if index < interpretation.subscribers {
        context.setTimer(.subscribe, after: interpretation.joinAfter)
      }
      startLoad(clientCount: interpretation.clients.count, &context)
    case .timerFired(.due): generateRequest(&context)
    case .timerFired(.think): handleThinkTimer(&context)
    case .timerFired(.subscribe): context.send(.getHistory, to: gateway)
    case .timerFired(.retry):
      guard let pending else { return }
      context.broadcast(
        pending.message, to: interpretation.failsOver ? interpretation.gateways : [gateway])
      context.setTimer(.retry, after: interpretation.retry)
    case .received(let message, let sender) where sender.index < interpretation.gatewayCount:
      receive(message, from: sender, &context)
    default: break
    }
  }

  private mutating func receive(
    _ message: Published.Message, from sender: NodeID, _ context: inout Context<Published>
  ) {
    switch message {
    case .event(let event, let signature) where event.body.session == session:
      guard interpretation.isSigned(event.body, .anchor, signature, byGateway: sender, &context),
        interpretation.isAuthentic(event, &context)
      else { return }
      show(event.body, &context)
    case .final(let event, let signature):
      guard interpretation.isSigned(event, .final, signature, byGateway: sender, &context) else {
        return
      }
      context.observe(.final(command: event))
      guard let request = pending?.request, let own = pending?.event, own.hash == event
      else { return }
      advance(to: own, &context)
      if interpretation.hasReads {
        context.send(.query(session: session, after: own.sequence), to: sender)
      }
      finish(.reached(request: request, stage: 1, completes: true), &context)
    case .receipt(let receipt, let signature):
      guard interpretation.isSigned(receipt, .receipt, signature, byGateway: sender, &context)
      else { return }
      context.observe(.discarded(command: receipt.event))
      guard let pending, pending.event?.hash == receipt.event else { return }
      finish(.rejected(request: pending.request), &context)
    case .teleported(let request) where pending?.request == request && pending?.event == nil:
      finish(.reached(request: request, stage: 1, completes: true), &context)
    case .genesis(let count) where count > resurrections:
      resurrections = count
      head = Head()
      if let pending, pending.event != nil { submit(pending.request, &context) }
    case .history(let heads): context.send(.subscribe(after: heads), to: sender)
    case .answer(let events, let written):
      context.observe(.answered(events: events, written: written), .pulse)
    default: break
    }
  }

  private mutating func show(_ event: Event, _ context: inout Context<Published>) {
    let hash = event.hash(&context)
    context.observe(.shown(outcome: hash), .pulse)
    advance(to: Head(sequence: event.sequence, hash: hash, time: event.time), &context)
  }

  private mutating func advance(to event: Head, _ context: inout Context<Published>) {
    if event.sequence > head.sequence { head = event }
    guard let request = pending, request.event == event, !request.isVisible else { return }
    pending?.isVisible = true
    context.measure(.milestone(.reached(request: request.request, stage: 0, completes: false)))
  }

  private mutating func finish(_ end: RequestMilestone, _ context: inout Context<Published>) {
    guard let request = pending?.request else { return }
    pending = nil
    context.cancelTimer(.retry)
    context.measure(.milestone(end))
    scheduleNextRequests(after: request, &context)
  }

  func thinkTimer(after request: UInt64) -> Published.Timer { .think(request: request) }

  func recordRequestDue(_ request: UInt64, _ context: inout Context<Published>) {
    context.measure(.milestone(.offered(request: request)))
  }

  mutating func sendRequest(_ request: UInt64, lane: Int, _ context: inout Context<Published>) {
    context.measure(.milestone(.admitted(request: request)))
    submit(request, &context)
  }

  private mutating func submit(_ request: UInt64, _ context: inout Context<Published>) {
    let next: Pending
    let fromLast = interpretation.clients.count - 1 - index
    if fromLast < interpretation.teleporters {
      // Two teleporters copy in opposite directions.
      let message = Published.Message.teleport(request: request, source: fromLast % 2 == 1)
      next = Pending(request: request, message: message, event: nil)
    } else {
      let event = nextEvent(payload: request, &context)
      let hash = event.hash(&context)
      context.observe(.submitted(command: hash, request: request))
      context.observe(.submitting(command: hash), .pulse)
      next = Pending(
        request: request, message: .request(event.signed(&context)),
        event: Head(sequence: event.sequence, hash: hash, time: event.time))
    }
    pending = next
    context.send(next.message, to: gateway)
    context.setTimer(.retry, after: interpretation.retry)
  }

  /// The event that continues the client's session.
  func nextEvent(payload: UInt64, _ context: inout Context<Published>) -> Event {
    let sequence = head.sequence &+ 1
    let every = interpretation.unknownTypeEvery
    return Event(
      client: context.me, session: session, sequence: sequence, previous: head.hash,
      time: interpretation.usesWallClock ? context.now : max(context.now, head.time + Ticks(1)),
      payload: payload, hasKnownType: every == 0 || sequence % every != 0)
  }
}
