import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes

/// Gives a node blocking writes: its later effects wait until such a write is durable.
///
/// The node goes on handling inputs. To others it looks like a blocked thread, which would handle
/// them later, because all its effects keep their order and wait. Only timers do not wait. A write
/// that fails is repeated, so a restart may find its record twice in a row.
///
/// ```swift
/// mutating func step(_ input: Input<Voting>, _ context: inout Context<Voting>) {
///   if barrier.beginStep(input, retryTimer: .retryWrite, &context) { return }
///   defer { barrier.endStep(&context) }
///   barrier.write(.vote(value), to: .log, &context)
///   context.send(.vote(value), to: leader)  // It leaves once the vote is durable.
/// }
/// ```
public struct WriteBarrier<S: System>: Canonical {
  private struct Held: Equatable {
    let effect: Effect<S>
    var isBlocking = false
  }

  /// The time until a failed write is tried again. Without it, no virtual time might pass.
  private static var retryDelay: Ticks { .milliseconds(10) }

  /// The blocking write in progress, and then the effects that wait for it.
  private var held: [Held] = []
  /// The position of the step's first effect that has not been looked at. It is 0 between steps.
  private var mark = 0

  public init() {}

  /// The facts that wait.
  package var heldFacts: [S.Fact] {
    held.compactMap { if case .observe(let fact, _) = $0.effect { fact } else { nil } }
  }

  /// Call this first in each step. Returns true if the input concerns only the blocking write.
  public mutating func beginStep(
    _ input: Input<S>, retryTimer: S.Timer, _ context: inout Context<S>
  ) -> Bool {
    if case .write(_, _, let awaited) = held.first?.effect {
      switch input {
      case .stored(awaited):
        held.removeFirst()
        let free = held.prefix { !$0.isBlocking }.count
        for next in held.prefix(free + 1) { context.perform(next.effect) }
        held.removeFirst(free)
        return true
      case .storeFailed(awaited):
        context.setTimer(retryTimer, after: Self.retryDelay)
        return true
      case .timerFired(retryTimer):
        context.perform(held[0].effect)
        return true
      case .received(let message, let peer) where message == S.message(for: .connected):
        dropMessages(to: peer)
      default: break
      }
    }
    mark = context.count
    return false
  }

  /// Writes a record. No `stored` or `storeFailed` follows for its ticket.
  @discardableResult
  public mutating func write(_ record: S.Record, to store: StoreID, _ context: inout Context<S>)
    -> WriteTicket
  {
    holdEffects(&context)
    let ticket = context.write(record, to: store)
    if !held.isEmpty { _ = context.removeEffects(since: mark) }
    held.append(Held(effect: .write(record, to: store, ticket: ticket), isBlocking: true))
    mark = context.count
    return ticket
  }

  /// Call this last in each step that ``beginStep(_:retryTimer:_:)`` has left to the node.
  public mutating func endStep(_ context: inout Context<S>) {
    holdEffects(&context)
    mark = 0
  }

  private mutating func holdEffects(_ context: inout Context<S>) {
    for effect in held.isEmpty ? [] : context.removeEffects(since: mark) {
      switch effect {
      case .setTimer, .cancelTimer, .byzantine: context.perform(effect)
      case .observe(let fact, let change):
        context.log(TraceEntry.text(ofFact: fact, change) + TraceEntry.heldSuffix)
        held.append(Held(effect: effect))
      default: held.append(Held(effect: effect))
      }
    }
    mark = context.count
  }

  /// Drops the messages that were meant for an earlier connection to a peer.
  private mutating func dropMessages(to peer: NodeID) {
    held = held.compactMap {
      switch $0.effect {
      case .send(_, peer): nil
      case .broadcast(let message, let nodes):
        Held(effect: .broadcast(message, to: nodes.subtracting([peer])))
      default: $0
      }
    }
  }

  // MARK: Canonical

  /// A held effect without the metrics, which are no part of a node's state.
  @Canonical
  fileprivate enum Encoded: Canonical {
    case send(S.Message, NodeSet)
    case write(S.Record, StoreID, WriteTicket, isBlocking: Bool)
    case delete(WriteTicket, StoreID)
    case observe(S.Fact, change: UInt8)
  }

  private var encoded: [Encoded] {
    held.compactMap {
      switch $0.effect {
      case .send(let message, let node): .send(message, [node])
      case .broadcast(let message, let nodes): .send(message, nodes)
      case .write(let record, let store, let ticket):
        .write(record, store, ticket, isBlocking: $0.isBlocking)
      case .deleteRecords(let ticket, let store): .delete(ticket, store)
      case .observe(let fact, let change): .observe(fact, change: change.rawValue)
      case .measure, .setTimer, .cancelTimer, .byzantine: nil
      }
    }
  }

  public static func == (left: Self, right: Self) -> Bool { left.encoded == right.encoded }

  public static var untrustedType: Any.Type? { nil }

  // Written by hand, because `Effect` has no encoding.
  public func encode(into writer: inout CanonicalWriter) { writer.encode(encoded) }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    for item in try reader.decode() as [Encoded] {
      switch item {
      case .send(let message, let nodes): held.append(Held(effect: .broadcast(message, to: nodes)))
      case .write(let record, let store, let ticket, let isBlocking):
        held.append(Held(effect: .write(record, to: store, ticket: ticket), isBlocking: isBlocking))
      case .delete(let ticket, let store):
        held.append(Held(effect: .deleteRecords(upTo: ticket, in: store)))
      case .observe(let fact, let number):
        guard let change = FactChange(rawValue: number) else {
          throw .notCanonical("a change of a fact", at: reader.offset)
        }
        held.append(Held(effect: .observe(fact, change)))
      }
    }
  }
}
