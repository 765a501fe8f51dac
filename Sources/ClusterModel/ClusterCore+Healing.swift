import Determinism
import Machine

/// What comes once the network is timely, Byzantine nodes are silent, and whoever waits for others repeats what it has said.
///
/// A run may come to rest with something open: a Byzantine node has helped some members on and left one behind, who has to ask for what
/// it lacks. To explore when it asks would take very many states. Instead each state of rest is taken for the moment from
/// which on messages arrive, in the order in which they are sent, and the timers fire by which nodes repeat themselves.
/// Where that is of no use for long, whoever still waits for something times out, but in the last view.
///
/// - Source: the global stabilisation time of Dwork, Lynch and Stockmeyer, *Consensus in the Presence of Partial Synchrony*
///   (JACM 1988), §2.
struct Healing<N: Node> {
  private let core: ClusterCore<N>
  /// The timers by which nodes repeat themselves.
  private let timers: [N.S.Timer]
  /// As they are, and not as states are told apart: it matters now what a node has said.
  private var seats: [Seat<N>]
  /// Which other timers are set, oldest first.
  private var set: [(place: Int, timer: N.S.Timer)] = []
  /// What is on its way, oldest first.
  private var inputs: [(place: Int, input: Input<N.S>)] = []
  /// What properties know.
  private var facts: UInt32

  /// After so many rounds of repetition nothing new comes.
  private static var mostRounds: Int { 24 }
  /// As many rounds are shorter than anybody's patience.
  private static var patience: Int { 6 }

  init(
    of members: [(seat: UInt32, waiting: [UInt32])], _ facts: UInt32, in core: ClusterCore<N>
  ) {
    (self.core, self.facts) = (core, facts)
    timers = core.inputs.things.compactMap { pending in
      guard case .timer(let timer) = pending else { return nil }
      return core.setting.insight?.repeating.contains(timer.label) ?? false ? timer : nil
    }
    seats = members.map { core.seats[$0.seat] }
    for (place, member) in members.enumerated() {
      for input in member.waiting {
        switch core.inputs[input] {
        case .message(let message, let sender): send(message, from: Int(sender), to: place)
        case .timer(let timer): start(timer, at: place)
        }
      }
    }
  }

  /// What properties know in the end, or as soon as none has anything open.
  mutating func outcome() -> UInt32 {
    for round in 1...Self.mostRounds {
      deliver()
      if !core.facts.hasOpen(facts) { break }
      for place in seats.indices where !core.isLying(place) {
        inputs += timers.map { (place, .timerFired($0)) }
      }
      if round.isMultiple(of: Self.patience) { losePatience() }
    }
    return facts
  }

  private mutating func losePatience() {
    let due = set.filter { !core.isLying($0.place) && core.viewsLeft(to: seats[$0.place]) > 0 }
    for (place, timer) in due {
      stop(timer, at: place)
      inputs.append((place, .timerFired(timer)))
    }
  }

  private mutating func start(_ timer: N.S.Timer, at place: Int) {
    stop(timer, at: place)
    if !timers.contains(timer) { set.append((place, timer)) }
  }

  private mutating func stop(_ timer: N.S.Timer, at place: Int) {
    set.removeAll { $0.place == place && $0.timer == timer }
  }

  private mutating func deliver() {
    var next = 0
    while next < inputs.count {
      take(inputs[next].input, at: inputs[next].place)
      next += 1
    }
    inputs.removeAll(keepingCapacity: true)
  }

  /// Byzantine nodes are neither heard nor told anything.
  private mutating func send(_ message: N.S.Message, from sender: Int, to place: Int) {
    if core.isLying(place) || core.isLying(sender) { return }
    inputs.append((place, .received(message, from: core.routes.identity(sender))))
  }

  /// A member takes an input; what it writes is durable at once.
  private mutating func take(_ input: Input<N.S>, at place: Int) {
    if seats[place].node == nil { return }
    guard let outcome = core.outcomes(of: input, at: seats[place]).first else { return }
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
  /// What properties know of members, with what waits for them, once all is healed.
  func healed(_ members: [(local: UInt32, waiting: [UInt32])], _ facts: UInt32) -> UInt32 {
    locked {
      // What happens in a single order exercises no property.
      let exercised = self.facts.exercised
      defer { self.facts.exercised = exercised }
      let members = members.map { (seat: locals[Int($0.local)].seat, waiting: $0.waiting) }
      var healing = Healing(of: members, facts, in: self)
      return healing.outcome()
    }
  }
}
