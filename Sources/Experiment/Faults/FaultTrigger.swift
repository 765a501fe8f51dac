import NocturneDeterminism

/// A fault that hits the node which has just done something, such as voting.
///
/// A fault at a fixed time rarely falls into a short window, such as that between a vote and its
/// write. A trigger always does.
package struct FaultTrigger: Equatable, Sendable {
  /// The effect of a step that sets the trigger off.
  package enum Event: Equatable, Sendable {
    /// The node emits a fact with this label.
    case fact(UInt8)
    /// The node sends a message with this label.
    case message(UInt8)
    /// The node begins a write to the store of this name.
    case write(String)
  }

  /// The fault that the node suffers.
  package enum Action: String, CaseIterable, Sendable {
    case crash, pause
    /// A partition between the node and its ``FaultTrigger/peers``.
    case isolate

    /// The kind under which reports count the fault.
    package var kind: FaultKind { self == .crash ? .crash : self == .pause ? .pause : .partition }
  }

  package var event: Event
  /// The nodes that are watched. The second copy of a Twins node is never watched.
  package var nodes: NodeSet
  /// The matching steps that cause the fault, counted from 1 over all watched nodes.
  package var occurrences: ClosedRange<UInt64> = 1...1
  package var fault: Action
  /// The nodes from which `isolate` separates the node; nil for all.
  package var peers: NodeSet?
  /// The one task that `pause` stops; nil for the whole node.
  package var task: Int?
  /// The time from the step to the fault. With 0, the step's messages have left, and its writes
  /// are not yet durable.
  package var delay = Ticks.zero
  /// The length of the fault; `Ticks.never` if it is permanent.
  package var duration: Ticks
  /// No fault begins from this time on, and each one that is not permanent ends by then.
  package var until = Ticks.never

  package init(_ fault: Action, after event: Event, at nodes: NodeSet, for duration: Ticks) {
    self.fault = fault
    self.event = event
    self.nodes = nodes
    self.duration = duration
  }
}
