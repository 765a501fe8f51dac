import NocturneKit

/// The `ReadModelProjector` of §8.3.
@Canonical
struct Projector: Canonical {
  /// The number of applied events, by session.
  var view: [UInt32]
  /// The number of events that the projector has taken from the log.
  var cursor = 0
  var isBusy = false

  init(sessions: Int) { view = Array(repeating: 0, count: sessions) }
}

/// The projector, the handover to live events, and Shadowcat.
extension Gateway {
  /// Applies one event and commits the view. The stream's position is committed afterwards.
  mutating func projectNextEvent(_ context: inout Context<Published>) {
    guard interpretation.hasReads, !projector.isBusy,
      ledger.events.indices.contains(projector.cursor)
    else { return }
    let event = ledger.events[projector.cursor].body
    if event.hasKnownType, event.session < projector.view.count {
      projector.view[Int(event.session)] &+= 1
    }
    projector.isBusy = true
    write(.view(projector.view), to: Self.viewStore, &context)
  }

  mutating func commitCursor(_ context: inout Context<Published>) {
    projector.cursor += 1
    write(.cursor(projector.cursor), to: Self.viewStore, &context)
  }

  mutating func finishProjection(_ context: inout Context<Published>) {
    projector.isBusy = false
    let applied = projector.view.reduce(0, &+)
    context.observe(.projected(replica: context.me, cursor: projector.cursor, applied: applied))
  }

  /// Empties the view, so that it is built again from a newly installed state.
  mutating func restartProjector(_ context: inout Context<Published>) {
    guard interpretation.hasReads else { return }
    projector = Projector(sessions: interpretation.sessions)
    _ = context.write(.view(projector.view), to: Self.viewStore)
    _ = context.write(.cursor(0), to: Self.viewStore)
  }

  /// Sends a live event. S3 demands that it continues the history that the subscriber has read.
  mutating func deliverToSubscribers(_ event: SignedEvent, _ context: inout Context<Published>) {
    let session = Int(event.body.session)
    for subscriber in subscribers {
      let before = subscriber.value[session]
      context.observe(.delivered(previous: event.body.previous, before: before), .pulse)
      guard event.body.previous == before else { return halt(&context) }
      subscribers[subscriber.key]?[session] = ledger.heads[session].hash
      context.send(.deliver(event), to: subscriber.key)
    }
  }

  /// The `observe` of §6.5. The borrow needs a read lock, which blocks writers until its release.
  mutating func lendState(to observer: NodeID, _ context: inout Context<Published>) {
    guard observer.index >= interpretation.keys.count else { return }
    if interpretation.lockTime > .zero { readers.insert(observer) }
    context.send(.snapshot(state: ledger.digest(&context)), to: observer)
  }
}

/// Shadowcat. It observes one gateway periodically.
@Canonical
struct Observer: Canonical {
  let gateway: NodeID
  let period: Ticks
  let lockTime: Ticks

  func step(_ input: Input<Published>, _ context: inout Context<Published>) {
    switch input {
    case .start, .timerFired(.observe):
      context.send(.observe, to: gateway)
      context.setTimer(.observe, after: lockTime + period)
    case .received(.snapshot, _) where lockTime > .zero: context.setTimer(.release, after: lockTime)
    case .timerFired(.release): context.send(.release, to: gateway)
    default: break
    }
  }
}
