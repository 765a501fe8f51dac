import NocturneDeterminism
import NocturneMachine

/// A scripted order of events: each step performs one pending input.
///
/// Counterexamples are saved in this form, so that a person can read and edit them. The ID of a
/// Twins node means whichever copy has the input. Second copies also have IDs of their own, after
/// the cluster's nodes, in the order of the fault plan.
public struct Schedule: Equatable, Sendable {
  /// The event that a step triggers.
  package enum Action: Equatable, Sendable {
    /// The first start of a node. All nodes start before the other steps, in index order, so this
    /// step only gives the node's choices. It must precede all steps of other kinds.
    case start(NodeID)
    /// Delivers the `nth` message of a type in flight, counted from 1 in the order of sending.
    case deliver(label: UInt8, from: NodeID, to: NodeID, nth: Int)
    /// Fires the node's `nth` timer of a kind, in the order of their deadlines.
    case timer(label: UInt8, node: NodeID, nth: Int)
    /// Completes a store's oldest pending write. For a Twins node, `nth` selects the copy that
    /// holds the `nth` pending write.
    case stored(node: NodeID, store: StoreID, nth: Int = 1)
    /// The next request at a client becomes due.
    case client(node: NodeID)
    case crash(NodeID)
    case restart(NodeID)
    /// Resets the connection between two servers. They connect again at once.
    case reset(NodeID, NodeID)
    /// A Byzantine node sends a message, given by its canonical bytes. It arrives at once.
    case inject(label: UInt8, from: NodeID, to: NodeID, message: [UInt8])
    /// Stabilises the network (GST). Messages in flight between nodes are lost, unless the
    /// links are reliable.
    case heal
  }

  /// One scripted event, with an optional time, duplication or bit flip.
  package struct Step: Equatable, Sendable {
    package var action: Action
    /// The time of the step. Nil means the input's due time, or now if that has passed.
    ///
    /// A time before the input is due is allowed, since networks and clocks are inexact. The CPU
    /// work of the previous step ends at this time at the latest.
    package var at: Ticks?
    /// Whether the message is duplicated, so that a copy stays in flight.
    package var keepsCopy = false
    /// The index of the bit to flip in the encoded message.
    package var flippedBit: Int?
    /// Identifies the message or timer by content, because its position in the queue can change
    /// when earlier steps are skipped.
    package var inputKey: PendingInputKey?
    /// The answers to the node's calls of `choose` in this step. Further calls get 0. If the list
    /// is empty, the seed decides.
    package var choices: [Int] = []
    /// For `stored`: whether the write fails.
    package var fails = false
    /// For `crash`: the pending writes that become durable, although the node gets no
    /// acknowledgement. They count from 1 in the order of writing, over all the node's stores.
    package var survivingWrites: [Int] = []

    package init(
      _ action: Action, at time: Ticks? = nil, keepsCopy: Bool = false, flippedBit: Int? = nil
    ) {
      self.keepsCopy = keepsCopy
      self.flippedBit = flippedBit
      self.action = action
      self.at = time
    }

    package var isFirstStart: Bool { if case .start = action { true } else { false } }
  }

  /// Distinguishes pending inputs that have the same type, sender and receiver.
  package struct PendingInputKey: Equatable, Sendable {
    package var view: UInt32
    package var slot: UInt64
    /// The fingerprint of the encoded message or timer.
    package var payload: UInt64
    /// The index of the simulated machine that receives the input. Each copy of a Twins node runs
    /// on its own machine.
    package var host: UInt16

    package init(view: UInt32, slot: UInt64, payload: UInt64, host: UInt16) {
      self.view = view
      self.slot = slot
      self.payload = payload
      self.host = host
    }
  }

  package var steps: [Step]
  /// Whether normal timed simulation continues after the last step.
  public var continuesAfterLastStep: Bool
  /// Whether a step that cannot be performed is skipped. Otherwise it is an error.
  public var isLenient = false
  /// Whether a step cannot be performed while its message would overtake another on its link.
  package var keepsOrderOfLinks = false
  /// Whether timers that no step names fire too: before a later input of their node, and before
  /// the last step.
  package var firesOverdueTimers = false

  /// Whether the schedule has a `heal` step, which then sets GST.
  package var startsLivenessPhase: Bool { steps.contains { $0.action == .heal } }

  /// Whether any step injects a message from a Byzantine node.
  package var injectsMessages: Bool {
    steps.contains { if case .inject = $0.action { true } else { false } }
  }

  /// The name under which reports count injected messages.
  package static let injectionFaultName = "say"

  package init(_ steps: [Step], continuesAfterLastStep: Bool = false) {
    self.steps = steps
    self.continuesAfterLastStep = continuesAfterLastStep
  }
}

/// A step of a schedule that cannot be performed.
public struct ScheduleError: Error, Equatable, Sendable {
  /// The reason why a step cannot be performed.
  package enum Reason: Equatable, Sendable {
    /// The step names an input that is not pending.
    case inputNotPending
    /// The step names a node that does not exist.
    case unknownNode
    /// The step stabilises the network, but the run has no liveness phase, or is already in it.
    case noLivenessPhase
    /// The step resets a connection that does not exist at this time.
    case notConnected
    /// The step crashes a node while the fault model lets no more be down.
    case tooManyNodesDown
    /// The sender is not Byzantine, or cannot construct the message.
    case cannotForge
    /// The step's time is before `now`, the time of the previous step.
    case timeInPast(now: Ticks)
    /// An answer is out of range, or the node does not ask for it. `options` has the number of
    /// options in each choice that the node made.
    case wrongChoices(options: [Int])
    /// A surviving write is not among the node's `count` pending writes.
    case writeNotPending(count: Int)
  }

  /// The index of the step, from 0.
  public var step: Int
  package var reason: Reason
  /// The maximum number of pending inputs that an error lists.
  package static let maxPending = 40

  /// Descriptions of the pending inputs, earliest first; at most `maxPending`.
  public var pending: [String]

  package init(step: Int, reason: Reason, pending: [String]) {
    self.step = step
    self.reason = reason
    self.pending = pending
  }
}

extension ScheduleError: CustomStringConvertible {
  public var description: String {
    let waiting = pending.isEmpty ? "nothing waits" : pending.joined(separator: "; ")
    return "step \(step + 1) \(reason); now: \(waiting)"
  }
}

extension ScheduleError.Reason: CustomStringConvertible {
  /// The text that follows "step N" in an error message.
  package var description: String {
    switch self {
    case .inputNotPending: "names an input that is not pending"
    case .unknownNode: "names a node that does not exist"
    case .noLivenessPhase: "starts a liveness phase that is missing or has already started"
    case .notConnected: "resets a connection that does not exist"
    case .tooManyNodesDown: "crashes a node while too many others are down"
    case .cannotForge: "makes a node send a message that it cannot forge"
    case .wrongChoices: "has answers that do not fit the node's choices"
    case .writeNotPending: "lets a write survive that is not pending"
    case .timeInPast(let now): "is earlier than \(now), when the step before it happened"
    }
  }
}

extension Schedule.Action {
  /// The node that takes the step; nil for a step of the network.
  package var node: NodeID? {
    switch self {
    case .deliver(_, _, let node, _), .timer(_, let node, _), .stored(let node, _, _),
      .start(let node), .client(let node), .crash(let node), .restart(let node),
      .inject(_, _, let node, _):
      node
    case .heal, .reset: nil
    }
  }

  /// Returns a copy of the action that selects the `nth` matching input.
  package func selectingPendingInput(nth: Int) -> Schedule.Action {
    switch self {
    case .deliver(let label, let from, let to, _):
      .deliver(label: label, from: from, to: to, nth: nth)
    case .timer(let label, let node, _): .timer(label: label, node: node, nth: nth)
    case .stored(let node, let store, _): .stored(node: node, store: store, nth: nth)
    case .start, .client, .crash, .restart, .reset, .inject, .heal: self
    }
  }
}
