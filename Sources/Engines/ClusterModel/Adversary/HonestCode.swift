import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// An input of a Byzantine node's honest code, with its ID or the index of its store.
private enum HonestEvent {
  case start, restart
  case received(UInt32)
  case timer(UInt32)
  case stored(Int, isDurable: Bool)

  var key: UInt64 {
    switch self {
    case .start: 0
    case .restart: 1
    case .received(let id): UInt64(id) << 3 | 2
    case .timer(let id): UInt64(id) << 3 | 3
    case .stored(let store, let isDurable): UInt64(store) << 3 | (isDurable ? 4 : 5)
    }
  }
}

/// The outcomes of one input in one state, as IDs.
private struct HonestTransition {
  var states: [UInt32] = []
  var sent: [UInt32] = []
  var readsClock = false
}

/// A state's own inputs, and the limits that withhold others.
private struct HonestSummary {
  /// The first tick at which the node can take a step.
  let tick: UInt32
  /// The ID of the node alone, without its stores and budgets; nil before its start.
  var node: UInt32?
  var events: [HonestEvent] = []
  var limits = ReachedLimits()
}

/// Explores the honest code of a Byzantine node, to learn what that code can send and know.
///
/// The node may receive any known message at any time, and repeatedly. It has the budgets for
/// failed writes and restarts to itself.
struct HonestCode<N: Node> {
  /// The result of an exploration.
  struct Runs {
    /// The states that the node can reach.
    var states: [N] = []
    /// The messages that it sends on the way.
    var sent: [N.S.Message] = []
    var limits = ReachedLimits()
    var readsClock = false
  }

  @Canonical
  fileprivate struct State: Canonical {
    var snapshot: NodeSnapshot<N>
    /// The tick at which the node last read the clock. Its next step is no earlier.
    var tick: UInt32 = 0
    var restartsLeft: Int
    var storeFaultsLeft: Int
    /// The IDs of the timers that are set, ascending.
    var timers: [UInt32] = []
    /// The IDs of the node's messages to itself, ascending.
    var ownMessages: [UInt32] = []
    /// Those that were pending twice. They stay pending, so that their number is not state.
    var repeatedMessages: [UInt32] = []
  }

  private let runner: NodeRunner<N>
  private let bounds: ClusterBounds
  private var states = Interner<State>()
  private var summaries: [HonestSummary] = []
  private var nodes = Interner<N>()
  private var received = Interner<Envelope<N.S>>()
  private var sent = Interner<N.S.Message>()
  private var timers = Interner<N.S.Timer>()
  private var transitions = LookupTable<Fingerprint128, HonestTransition>()

  init(_ runner: NodeRunner<N>, _ bounds: ClusterBounds) {
    self.runner = runner
    self.bounds = bounds
  }

  /// Explores breadth first, up to ``AdversaryBounds/honestSteps`` steps after the start.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func explore(
    _ id: NodeID, receiving known: [Envelope<N.S>], until now: UInt32, mustStop: () -> Bool
  ) -> Runs {
    let deliveries = known.map { envelope in
      HonestEvent.received(received.intern(bytes: envelope.canonicalBytes) { envelope })
    }
    var runs = Runs()
    var isReached = LookupTable<UInt64, Bool>()
    var isSent = LookupTable<UInt64, Bool>()
    var isListed = LookupTable<UInt64, Bool>()
    let mayCrash = bounds.crashing?.contains(id) ?? true
    let unstarted = NodeSnapshot<N>(
      nodeIndex: id.index, stores: runner.stores(of: id).map { _ in .init() }, timerBudgets: [])
    var frontier = [
      intern(
        State(
          snapshot: unstarted, restartsLeft: mayCrash ? min(bounds.crashes, bounds.restarts) : 0,
          storeFaultsLeft: bounds.storeFaults))
    ]
    for depth in 0...bounds.adversary.honestSteps + 1 {
      var next: [UInt32] = []
      for state in frontier where !mustStop() {
        let own = summaries[Int(state)]
        runs.limits.formUnion(own.limits)
        for event in depth == 0 ? [.start] : deliveries + own.events {
          var step = HonestTransition()
          for tick in own.tick...now {
            let timed = transition(event, in: state, atTick: tick, mustStop)
            step.states += timed.states
            step.sent += timed.sent
            guard timed.readsClock else { break }
            step.readsClock = true
          }
          let new = step.states.filter { isReached.insert(UInt64($0), true) == nil }
          let messages = step.sent.filter { isSent.insert(UInt64($0), true) == nil }
          if depth > bounds.adversary.honestSteps {
            if new.isEmpty, messages.isEmpty { continue }
            runs.limits.insert(ReachedLimit(.steps))
            return runs
          }
          next += new
          runs.sent += messages.map { sent[$0] }
          runs.readsClock = runs.readsClock || step.readsClock
        }
      }
      runs.states += next.compactMap { summaries[Int($0)].node }
        .filter { isListed.insert(UInt64($0), true) == nil }.map { nodes[$0] }
      frontier = next
    }
    return runs
  }

  private mutating func intern(_ state: State) -> UInt32 {
    let id = states.intern(bytes: state.canonicalBytes) { state }
    if Int(id) == summaries.count {
      let new = summary(of: state)
      summaries.append(new)
    }
    return id
  }

  private mutating func summary(of state: State) -> HonestSummary {
    var own = HonestSummary(tick: state.tick, events: state.ownMessages.map { .received($0) })
    if let node = state.snapshot.node {
      own.node = nodes.intern(bytes: node.canonicalBytes) { node }
    }
    if state.restartsLeft > 0 { own.events.append(.restart) }
    for (index, store) in state.snapshot.stores.enumerated() where !store.pending.isEmpty {
      own.events.append(.stored(index, isDurable: true))
      if state.storeFaultsLeft > 0 { own.events.append(.stored(index, isDurable: false)) }
    }
    for index in state.timers {
      let timer = timers[index]
      if let views = bounds.views, timer.view >= views - 1 {
        own.limits.insert(ReachedLimit(.views))
      } else if bounds.canTimerFire(timer.label, with: state.snapshot.timerBudgets) {
        own.events.append(.timer(index))
      } else {
        own.limits.insert(ReachedLimit(.timers, timer.labelText))
      }
    }
    return own
  }

  private mutating func transition(
    _ event: HonestEvent, in id: UInt32, atTick tick: UInt32, _ mustStop: () -> Bool
  ) -> HonestTransition {
    var accumulator = FingerprintAccumulator()
    accumulator.combine(UInt64(id) << 32 | UInt64(tick))
    accumulator.combine(event.key)
    let key = accumulator.value
    if let known = transitions[key] { return known }
    var state = states[id]
    let input = take(event, from: &state)
    let me = NodeID(Int(state.snapshot.nodeIndex))
    var transition = HonestTransition()
    for outcome in runner.outcomes(
      of: input, on: state.snapshot.node ?? runner.initialState(of: me), as: me,
      at: bounds.time(ofTick: tick), nextTicket: state.snapshot.nextTicket, mustStop: mustStop)
    {
      var after = state
      after.snapshot.node = outcome.node
      after.snapshot.nextTicket = outcome.nextTicket
      if outcome.readsClock { after.tick = tick }
      for effect in outcome.effects { apply(effect, of: me, to: &after, &transition) }
      transition.states.append(intern(after))
      transition.readsClock = transition.readsClock || outcome.readsClock
    }
    transitions.insert(key, transition)
    return transition
  }

  private func take(_ event: HonestEvent, from state: inout State) -> Input<N.S> {
    switch event {
    case .start, .restart:
      if case .restart = event { state.restartsLeft -= 1 }
      state.snapshot.node = nil
      state.snapshot.timerBudgets = bounds.timerBudgets
      state.timers = []
      let records = state.snapshot.durableRecords
      for store in state.snapshot.stores.indices {
        state.snapshot.stores[store].losePendingWrites()
        if state.restartsLeft == 0 { state.snapshot.stores[store].durable = [] }
      }
      return .start(durable: records)
    case .received(let id):
      if !state.repeatedMessages.contains(id) { state.ownMessages.removeAll { $0 == id } }
      return .received(received[id].message, from: received[id].sender)
    case .stored(let store, let isDurable):
      let ticket = state.snapshot.stores[store].pending[0].ticket
      // Only a restart reads the records.
      state.snapshot.stores[store].completeOldestWrite(
        isDurable: isDurable && state.restartsLeft > 0)
      if !isDurable { state.storeFaultsLeft -= 1 }
      return isDurable ? .stored(ticket) : .storeFailed(ticket)
    case .timer(let id):
      bounds.chargeTimer(timers[id].label, to: &state.snapshot.timerBudgets)
      state.timers.removeAll { $0 == id }
      return .timerFired(timers[id])
    }
  }

  private mutating func apply(
    _ effect: Effect<N.S>, of me: NodeID, to state: inout State,
    _ transition: inout HonestTransition
  ) {
    func insert(_ id: UInt32, into ids: inout [UInt32]) {
      if !ids.contains(id) { ids = (ids + [id]).sorted() }
    }
    for (message, receivers) in effect.sentMessages {
      transition.sent.append(sent.intern(bytes: message.canonicalBytes) { message })
      guard receivers.contains(me) else { continue }
      let envelope = Envelope<N.S>(message, from: me)
      let id = received.intern(bytes: envelope.canonicalBytes) { envelope }
      if state.ownMessages.contains(id) { insert(id, into: &state.repeatedMessages) }
      insert(id, into: &state.ownMessages)
    }
    switch effect {
    case .setTimer(let timer, _):
      insert(timers.intern(bytes: timer.canonicalBytes) { timer }, into: &state.timers)
    case .cancelTimer(let timer):
      state.timers.removeAll { timers[$0] == timer }
      bounds.renewBudget(of: timer.label, in: &state.snapshot.timerBudgets)
    case .write(let record, let store, let ticket):
      state.snapshot.stores[Int(store.index)].pending.append(.init(record: record, ticket: ticket))
    case .deleteRecords(let ticket, let store):
      state.snapshot.stores[Int(store.index)].deleteRecords(upTo: ticket)
    default: break
    }
  }
}
