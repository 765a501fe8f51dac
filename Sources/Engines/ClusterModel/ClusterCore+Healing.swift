import Determinism
import Machine

/// One run after GST: the network is timely, and Byzantine nodes are silent.
///
/// A run may become quiescent with a liveness obligation pending, because a node must ask again for
/// a message. Exploring every timing of that request takes too many states. So each quiescent state
/// is treated as GST: messages arrive in the order of sending, and timers fire in rounds.
///
/// - Source: the global stabilisation time of Dwork, Lynch and Stockmeyer, *Consensus in the
///   Presence of Partial Synchrony* (JACM 1988), §2.
struct Healing<N: Node> {
  private let core: ClusterCore<N>
  /// Resend timers that count as set at every node, because a search with hints forgets them.
  private var assumedTimers: [N.S.Timer] = []
  /// The nodes' states. They are not interned, since that could drop fields needed for resending.
  private var seats: [Seat<N>]
  /// The timers that are set, oldest first.
  private var set: [(place: Int, timer: N.S.Timer)] = []
  /// The undelivered inputs, oldest first.
  private var inputs: [(place: Int, input: Input<N.S>)] = []
  /// The ID of the property monitors' state.
  private var facts: UInt32

  private static var maxRounds: Int { 24 }
  /// The maximum number of rounds between two timeouts. In between, nodes only resend.
  private static var roundsPerTimeout: Int { 6 }
  /// The limit that ends a round if the nodes never stop sending.
  private static var maxStepsPerRound: Int { 10_000 }

  init(
    of members: [(seat: UInt32, waiting: [UInt32])], _ facts: UInt32, in core: ClusterCore<N>
  ) {
    (self.core, self.facts) = (core, facts)
    seats = members.map { core.seats[$0.seat] }
    if core.hints != nil {
      for case .timer(let timer) in core.inputs.things where isResend(timer) {
        assumedTimers.append(timer)
      }
    }
    for (place, member) in members.enumerated() {
      for input in member.waiting {
        switch core.inputs[input] {
        case .message(let message, let sender): send(message, from: Int(sender), to: place)
        case .timer(let timer): start(timer, at: place)
        }
      }
    }
  }

  /// Runs until no liveness obligation is pending, or for `maxRounds`.
  ///
  /// - Returns: The ID of the final monitor state.
  mutating func outcome() -> UInt32 {
    deliver()
    for round in 1...Self.maxRounds where core.facts.hasOpen(facts) {
      for place in seats.indices where !core.isLying(place) {
        inputs += assumedTimers.map { (place, .timerFired($0)) }
      }
      fireTimers(resends: true)
      let isResending = !assumedTimers.isEmpty || set.contains { isResend($0.timer) }
      if !isResending && inputs.isEmpty || round.isMultiple(of: Self.roundsPerTimeout) {
        fireTimers(resends: false)
      }
      deliver()
    }
    return facts
  }

  private func isResend(_ timer: N.S.Timer) -> Bool {
    core.views?.resendTimers.contains(timer.label) ?? false
  }

  /// Fires the resend timers of correct nodes, or their other timers.
  private mutating func fireTimers(resends: Bool) {
    let due = set.filter {
      !core.isLying($0.place) && isResend($0.timer) == resends
        && (resends || core.viewsLeft(to: seats[$0.place]) > 0)
    }
    // An earlier timer's step may cancel a later one.
    for (place, timer) in due where set.contains(where: { $0 == (place, timer) }) {
      stop(timer, at: place)
      take(.timerFired(timer), at: place)
    }
  }

  private mutating func start(_ timer: N.S.Timer, at place: Int) {
    stop(timer, at: place)
    if !assumedTimers.contains(timer) { set.append((place, timer)) }
  }

  private mutating func stop(_ timer: N.S.Timer, at place: Int) {
    set.removeAll { $0.place == place && $0.timer == timer }
  }

  private mutating func deliver() {
    var next = 0
    while next < min(inputs.count, Self.maxStepsPerRound) {
      take(inputs[next].input, at: inputs[next].place)
      next += 1
    }
    inputs.removeFirst(next)
  }

  /// Queues a message, unless its sender or receiver is Byzantine.
  private mutating func send(_ message: N.S.Message, from sender: Int, to place: Int) {
    if core.isLying(place) || core.isLying(sender) { return }
    inputs.append((place, .received(message, from: core.routes.identity(sender))))
  }

  /// Runs one step of a node and applies its effects. Every write succeeds.
  private mutating func take(_ input: Input<N.S>, at place: Int) {
    if seats[place].node == nil { return }
    let outcomes = core.outcomes(of: input, at: seats[place])
    guard let outcome = outcomes.first else { return }
    if outcomes.count > 1 { core.skipped.choicesAfterGST = true }
    seats[place] = outcome.seat
    var told: [(N.S.Fact, FactChange)] = []
    for effect in outcome.effects {
      switch effect {
      case .send(let message, let receiver): broadcast(message, to: [receiver], from: place)
      case .broadcast(let message, let receivers): broadcast(message, to: receivers, from: place)
      case .write(_, _, let ticket): inputs.append((place, .stored(ticket)))
      case .observe(let fact, let latch): told.append((fact, latch))
      case .setTimer(let timer, _): start(timer, at: place)
      case .cancelTimer(let timer): stop(timer, at: place)
      case .forget, .lies, .measure: break
      }
    }
    facts = core.facts.tell(core.facts.number(told, at: place), to: facts)
  }

  private mutating func broadcast(
    _ message: N.S.Message, to receivers: NodeSet, from place: Int
  ) {
    for receiver in receivers {
      if let target = core.routes.place(from: place, to: receiver) {
        send(message, from: place, to: target)
      }
    }
  }
}

extension ClusterCore {
  /// Continues a run after GST, and returns the ID of the final monitor state.
  func healed(_ members: [(local: UInt32, waiting: [UInt32])], _ facts: UInt32) -> UInt32 {
    locked {
      // This run samples only one schedule, so it must not affect the vacuity check.
      let exercised = self.facts.exercised
      defer { self.facts.exercised = exercised }
      let members = members.map { (seat: locals[Int($0.local)].seat, waiting: $0.waiting) }
      var healing = Healing(of: members, facts, in: self)
      return healing.outcome()
    }
  }
}
