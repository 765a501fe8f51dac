import Determinism
import Faults
import Machine

/// Explores the honest code of a Byzantine node, to learn what that code can send and know.
///
/// The node may receive any known message at any time, and repeatedly. It does not crash.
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
    let id: NodeID
    var node: N
    var nextTicket: UInt32 = 0
    /// The tick at which the node last read the clock. Its next step is no earlier.
    var tick: UInt32 = 0
    var timerBudgets: [UInt8]
    var timers: [N.S.Timer] = []
    var writes: [WriteTicket] = []
    /// The node's messages to itself.
    var ownMessages: [N.S.Message] = []
  }

  /// The outcomes of one input in one state, as IDs.
  private struct Transition {
    var states: [UInt32] = []
    var sent: [UInt32] = []
    var readsClock = false
  }

  /// An input, and its position in the state's lists or its ID in `received`.
  private enum Event {
    case start
    case received(UInt32)
    case ownMessage(Int)
    case timer(Int)
    case stored(Int)

    var key: UInt64 {
      switch self {
      case .start: 0
      case .received(let id): UInt64(id) << 3 | 1
      case .ownMessage(let index): UInt64(index) << 3 | 2
      case .timer(let index): UInt64(index) << 3 | 3
      case .stored(let index): UInt64(index) << 3 | 4
      }
    }
  }

  private let runner: NodeRunner<N>
  private let bounds: ClusterBounds
  private var states = Interner<State>()
  private var received = Interner<Envelope<N.S>>()
  private var sent = Interner<N.S.Message>()
  private var transitions = LookupTable<Fingerprint128, Transition>()

  init(_ runner: NodeRunner<N>, _ bounds: ClusterBounds) {
    (self.runner, self.bounds) = (runner, bounds)
  }

  /// Explores breadth first, up to ``AdversaryBounds/honestSteps`` steps after the start.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func explore(
    _ id: NodeID, receiving known: [Envelope<N.S>], until now: UInt32, mustStop: () -> Bool
  ) -> Runs {
    let deliveries = known.map { envelope in
      Event.received(received.intern(bytes: envelope.canonicalBytes) { envelope })
    }
    var runs = Runs()
    var (isReached, isSent) = (LookupTable<UInt64, Bool>(), LookupTable<UInt64, Bool>())
    var frontier = [
      intern(State(id: id, node: runner.initialState(of: id), timerBudgets: bounds.timerBudgets))
    ]
    for depth in 0...bounds.adversary.honestSteps + 1 {
      var next: [UInt32] = []
      for state in frontier where !mustStop() {
        for event in depth == 0 ? [.start] : deliveries + ownEvents(in: state, &runs.limits) {
          var step = Transition()
          for tick in states[state].tick...now {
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
      runs.states += next.map { states[$0].node }
      frontier = next
    }
    return runs
  }

  private mutating func intern(_ state: State) -> UInt32 {
    states.intern(bytes: state.canonicalBytes) { state }
  }

  private func ownEvents(in id: UInt32, _ limits: inout ReachedLimits) -> [Event] {
    let state = states[id]
    var events = state.ownMessages.indices.map(Event.ownMessage)
    events += state.writes.indices.map(Event.stored)
    for (index, timer) in state.timers.enumerated() {
      if let views = bounds.views, timer.view >= views - 1 {
        limits.insert(ReachedLimit(.views))
      } else if bounds.canTimerFire(timer.label, with: state.timerBudgets) {
        events.append(.timer(index))
      } else {
        limits.insert(ReachedLimit(.timers, timer.labelText))
      }
    }
    return events
  }

  private mutating func transition(
    _ event: Event, in id: UInt32, atTick tick: UInt32, _ mustStop: () -> Bool
  ) -> Transition {
    var accumulator = FingerprintAccumulator()
    for word in [UInt64(id), event.key, UInt64(tick)] { accumulator.combine(word) }
    if let known = transitions[accumulator.value] { return known }
    var state = states[id]
    let input = take(event, from: &state)
    var transition = Transition()
    for outcome in runner.outcomes(
      of: input, on: state.node, as: state.id, at: bounds.time(ofTick: tick),
      nextTicket: state.nextTicket, mustStop: mustStop)
    {
      var after = state
      (after.node, after.nextTicket) = (outcome.node, outcome.nextTicket)
      if outcome.readsClock { after.tick = tick }
      for effect in outcome.effects { apply(effect, to: &after, &transition) }
      transition.states.append(intern(after))
      transition.readsClock = transition.readsClock || outcome.readsClock
    }
    transitions.insert(accumulator.value, transition)
    return transition
  }

  private func take(_ event: Event, from state: inout State) -> Input<N.S> {
    switch event {
    case .start: return .start(durable: [])
    case .received(let id): return .received(received[id].message, from: received[id].sender)
    case .ownMessage(let index):
      return .received(state.ownMessages.remove(at: index), from: state.id)
    case .stored(let index): return .stored(state.writes.remove(at: index))
    case .timer(let index):
      bounds.chargeTimer(state.timers[index].label, to: &state.timerBudgets)
      return .timerFired(state.timers.remove(at: index))
    }
  }

  private mutating func apply(
    _ effect: Effect<N.S>, to state: inout State, _ transition: inout Transition
  ) {
    for (message, receivers) in effect.sentMessages {
      transition.sent.append(sent.intern(bytes: message.canonicalBytes) { message })
      if receivers.contains(state.id) { state.ownMessages.append(message) }
    }
    switch effect {
    case .setTimer(let timer, _): if !state.timers.contains(timer) { state.timers.append(timer) }
    case .cancelTimer(let timer):
      state.timers.removeAll { $0 == timer }
      bounds.renewBudget(of: timer.label, in: &state.timerBudgets)
    case .write(_, _, let ticket): state.writes.append(ticket)
    default: break
    }
  }
}
