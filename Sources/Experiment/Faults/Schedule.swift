public import Determinism
public import Machine

/// A scripted order of events: each step performs one pending input.
///
/// Counterexamples are saved in this form, so that a person can read and edit them. Nodes are
/// positions in the cluster. A twin's position means whichever copy has the input. Second copies
/// also have positions of their own, after the members, in the plan's order.
public struct Schedule: Equatable, Sendable {
  /// What a step lets happen.
  public enum Action: Equatable, Sendable {
    /// Delivers the `nth` message of a type in flight, counted from 1 in the order of sending.
    case deliver(label: UInt8, from: NodeID, to: NodeID, nth: Int)
    /// Fires the node's `nth` timer of a kind, in the order of their deadlines.
    case timer(label: UInt8, node: NodeID, nth: Int)
    /// Makes a store's oldest write durable. For twins, `nth` picks the copy that holds the `nth`
    /// pending write.
    case stored(node: NodeID, store: StoreID, nth: Int = 1)
    /// The next request at a client becomes due.
    case client(node: NodeID)
    /// A node stops.
    case crash(NodeID)
    /// A node restarts.
    case restart(NodeID)
    /// A Byzantine node sends a message, given by its canonical bytes. It arrives at once.
    case say(label: UInt8, from: NodeID, to: NodeID, message: [UInt8])
    /// The core of the plan's second phase heals; messages that are in flight then are lost.
    case heal
  }

  /// One step.
  public struct Step: Equatable, Sendable {
    /// What happens.
    public var action: Action
    /// When; nil for the earliest instant that neither the step before nor the input's own time forbids.
    ///
    /// An instant before the input's own time is allowed: networks and clocks are not that exact.
    public var at: Ticks?
    /// Whether a copy of the message stays in flight.
    public var keeps = false
    /// The bit of the message's canonical bytes that flips on the way, from 0.
    public var flip: Int?
    /// Identifies the input in a lenient schedule, in place of `nth`.
    public var mark: Mark?

    /// A step.
    public init(_ action: Action, at time: Ticks? = nil, keeps: Bool = false, flip: Int? = nil) {
      (self.keeps, self.flip) = (keeps, flip)
      self.action = action
      self.at = time
    }
  }

  /// What distinguishes inputs with the same kind, sender and receiver.
  public struct Mark: Equatable, Sendable {
    /// The view that a message or timer belongs to.
    public var view: UInt32
    /// The slot that it belongs to.
    public var slot: UInt64
    /// The fingerprint of its canonical bytes.
    public var payload: UInt64
    /// The seat that takes it, which tells the copies of a twinned node apart.
    public var seat: UInt16

    /// A mark.
    public init(view: UInt32, slot: UInt64, payload: UInt64, seat: UInt16) {
      self.view = view
      self.slot = slot
      self.payload = payload
      self.seat = seat
    }
  }

  /// The steps in order.
  public var steps: [Step]
  /// Whether the run goes on in the order of time after the last step.
  public var goesOn: Bool
  /// Whether impossible steps are skipped.
  public var isLenient = false

  /// Whether a step says when the core stabilises, in place of the plan.
  public var heals: Bool { steps.contains { $0.action == .heal } }

  /// Whether a step is a Byzantine node's message.
  public var says: Bool {
    steps.contains { step in
      if case .say = step.action { true } else { false }
    }
  }

  /// The kind of fault under which such steps are counted.
  package static let saying = "say"

  /// A schedule.
  public init(_ steps: [Step], goesOn: Bool = false) {
    self.steps = steps
    self.goesOn = goesOn
  }
}

/// A step of a schedule that cannot be performed.
public struct ScheduleError: Error, Equatable, Sendable {
  /// What is wrong with a step.
  public enum Reason: Equatable, Sendable {
    /// It names an input that is not pending.
    case nothingWaits
    /// It names a node that does not exist.
    case unknownNode
    /// It lets a core heal, and the plan has none or it has healed before.
    case nothingHeals
    /// The sender is not Byzantine, or cannot construct the message.
    case unsayable
    /// Its time is before `now`, the time of the previous step.
    case past(now: Ticks)
  }

  /// The position of the step, from 0.
  public var step: Int
  /// What is wrong with it.
  public var reason: Reason
  /// The most pending inputs that an error lists.
  public static let maxPending = 40

  /// The pending inputs in words, earliest first; at most ``maxPending``.
  public var pending: [String]

  /// A step that cannot happen.
  public init(step: Int, reason: Reason, pending: [String]) {
    self.step = step
    self.reason = reason
    self.pending = pending
  }
}

extension ScheduleError: CustomStringConvertible {
  /// The reason in words, with the pending inputs.
  public var description: String {
    let waiting = pending.isEmpty ? "nothing waits" : pending.joined(separator: "; ")
    return "step \(step + 1) \(reason); now: \(waiting)"
  }
}

extension ScheduleError.Reason: CustomStringConvertible {
  /// What the step does wrong, as the rest of a sentence.
  public var description: String {
    switch self {
    case .nothingWaits: "names an input that is not pending"
    case .unknownNode: "names a node that does not exist"
    case .nothingHeals: "heals a core, but none is left to heal"
    case .unsayable: "makes a node send a message that it cannot forge"
    case .past(let now): "lies before \(now), when the step before it happened"
    }
  }
}

extension Schedule.Action {
  /// The node that takes the step; nil for a step of the network.
  public var node: NodeID? {
    switch self {
    case .deliver(_, _, let node, _), .timer(_, let node, _), .stored(let node, _, _),
      .client(let node), .crash(let node), .restart(let node), .say(_, _, let node, _):
      node
    case .heal: nil
    }
  }

  /// The same action on the `nth` input of its kind.
  package func named(nth: Int) -> Schedule.Action {
    switch self {
    case .deliver(let label, let from, let to, _):
      .deliver(label: label, from: from, to: to, nth: nth)
    case .timer(let label, let node, _): .timer(label: label, node: node, nth: nth)
    case .stored(let node, let store, _): .stored(node: node, store: store, nth: nth)
    case .client, .crash, .restart, .say, .heal: self
    }
  }
}
