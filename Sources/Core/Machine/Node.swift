@_exported import NocturneDeterminism

/// A deterministic state machine: a value that changes only in ``step(_:_:)``.
///
/// A system has one node type, typically an `enum` of its roles, such as replica and client. A step
/// may use only its input and context: no system clock, random generator, thread, I/O or global.
/// The simulator and the model checker can then run the same code.
public protocol Node: Canonical {
  associatedtype S: System

  /// Handles one input, and emits effects through the context.
  mutating func step(_ input: Input<S>, _ context: inout Context<S>)

  /// The facts that the engine emits if the node now crashes or pauses for good. None by default.
  ///
  /// A client names its open requests here, so that a property need not demand their completion.
  var factsWhenStopped: [S.Fact] { get }

  /// Returns the node's operating system if only its process crashes now. Nil by default.
  ///
  /// The result takes the node's place, and gets the next start. Until then, it gets its own timers
  /// and the messages of ``System/isForKernel(_:)``. The model checker does not call this.
  func kernelAfterCrash(_ context: inout Context<S>) -> Self?
}

extension Node {
  public var factsWhenStopped: [S.Fact] { [] }
  public func kernelAfterCrash(_ context: inout Context<S>) -> Self? { nil }
}

/// An event that a node handles in one step.
public enum Input<S: System> {
  /// The node starts, or restarts after a crash without its volatile state. `durable` holds the
  /// records that its stores still have, in the order of writing.
  case start(durable: [S.Record])
  /// A message arrived. `from` is the sender on the link; it may not be the message's author.
  case received(S.Message, from: NodeID)
  /// A timer fired, or a client's next request is due.
  case timerFired(S.Timer)
  /// A write is durable.
  case stored(WriteTicket)
  /// A write failed. A restart may still find its record, as after a failed `fsync`.
  case storeFailed(WriteTicket)
}

/// An output of a node's step, which the engine performs.
public enum Effect<S: System> {
  case send(S.Message, to: NodeID)
  /// Sends a message to each receiver, in ascending order of node ID.
  case broadcast(S.Message, to: NodeSet)
  /// Sets a timer. Replaces a pending timer of the same name.
  case setTimer(S.Timer, after: Ticks)
  /// Cancels a timer, if it is set.
  case cancelTimer(S.Timer)
  /// Writes a record to one of the node's own stores.
  case write(S.Record, to: StoreID, ticket: WriteTicket)
  /// Deletes a store's records up to and including the write that the ticket identifies.
  case deleteRecords(upTo: WriteTicket, in: StoreID)
  /// Emits a fact for the properties to check.
  case observe(S.Fact, FactChange)
  /// Reports a performance metric.
  case measure(Metric)
  /// Misbehaviour, reported by a Byzantine node's wrapper. An array keeps the effect small.
  case byzantine([ByzantineEffect<S>])
}

extension Effect: Equatable {}
extension Effect: Sendable {}
extension Input: Equatable {}
extension Input: Sendable {}

/// The index of one of a node's durable stores.
@frozen
@Canonical
public struct StoreID: Hashable, Canonical {
  public let index: UInt8

  @inlinable
  public init(_ index: UInt8) { self.index = index }
}

/// The ID of a write to a store, which its acknowledgement repeats. A node never reuses an ID.
@frozen
@Canonical
public struct WriteTicket: Hashable, Comparable, Canonical {
  /// The sequence number of the write at its node, from 0.
  public let number: UInt32

  @inlinable
  public init(_ number: UInt32) { self.number = number }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}
