@_exported public import Determinism

/// A participant: a value that changes only by ``step(_:_:)``.
///
/// There is one type per system, an `enum` over its roles (replica, client, observer), so that a
/// cluster is one array. Nothing but the input and the context gets in: no clock, generator, task,
/// lock, logger, network or global. The simulator runs the node, the model checker copies and
/// fingerprints it, unchanged.
public protocol Node: Canonical {
  /// The system whose messages, timers, records and facts it uses.
  associatedtype S: System

  /// Takes one input; the effects go out through the context.
  mutating func step(_ input: Input<S>, _ context: inout Context<S>)
}

/// What can happen to a node.
public enum Input<S: System> {
  /// The node starts, or restarts after a crash without its volatile state. `durable` holds the
  /// records that its stores still have, in the order of writing.
  case start(durable: [S.Record])
  /// A message arrived. `from` names the link, and does not prove who wrote the message.
  case received(S.Message, from: NodeID)
  /// A timer fired, or a client's next request is due.
  case timerFired(S.Timer)
  /// A write is durable.
  case stored(Ticket)
  /// A write failed, and nothing of it is kept.
  case storeFailed(Ticket)
}

/// What a node does to the world, as the engine sees it.
public enum Effect<S: System> {
  /// Sends a message to one node.
  case send(S.Message, to: NodeID)
  /// Sends one shared message to each of some nodes, in ascending order.
  case broadcast(S.Message, to: NodeSet)
  /// Sets a timer, replacing one of the same name.
  case setTimer(S.Timer, after: Ticks)
  /// Cancels a timer, if it is set.
  case cancelTimer(S.Timer)
  /// Writes a record to one of the node's own stores.
  case write(S.Record, to: StoreID, ticket: Ticket)
  /// Releases the records of one of the node's own stores up to a ticket.
  case forget(upTo: Ticket, in: StoreID)
  /// Emits a fact for the properties to check.
  case observe(S.Fact, FactChange)
  /// Reports something for the figures of a run.
  case measure(Metric)
  /// Misbehaviour, reported by a Byzantine node's wrapper. An array keeps the effect small.
  case lies([ByzantineEffect<S>])
}

extension Effect: Equatable {}
extension Effect: Sendable {}
extension Input: Equatable {}
extension Input: Sendable {}

/// One of the stores of a node, numbered from 0 in the order of the cluster's definition.
@frozen
@Canonical
public struct StoreID: Hashable, Canonical {
  /// The position among the node's stores.
  public let index: UInt8

  /// Names the store at a position.
  @inlinable
  public init(_ index: UInt8) { self.index = index }
}

/// Identifies a write. A node never gets the same ticket twice.
@frozen
@Canonical
public struct Ticket: Hashable, Comparable, Canonical {
  /// The number of the node's writes before it.
  public let number: UInt32

  /// Names a write.
  @inlinable
  public init(_ number: UInt32) { self.number = number }

  /// Orders by time of writing.
  @inlinable
  public static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}
