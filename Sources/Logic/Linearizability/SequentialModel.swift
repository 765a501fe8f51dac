import NocturneDeterminism

/// The specification of an object: what each operation does if operations run one at a time.
///
/// The checker compares states, operations and results by their canonical bytes. It calls
/// ``apply(_:to:)`` at most once for each state and operation of a key, so that call may be slow.
public protocol SequentialModel {
  associatedtype State: Canonical
  associatedtype Operation: Canonical
  associatedtype Result: Canonical

  /// The state before the first operation. Each key starts in this state.
  var initialState: State { get }

  /// Executes one operation. The answer may depend only on the arguments.
  func apply(_ operation: Operation, to state: State) -> (state: State, result: Result)

  /// The part of the object that the operation uses. Each key has a state of its own, and is
  /// checked alone. By default there is one key.
  func key(of operation: Operation) -> String

  /// Whether the operation never changes the state when it returns `result`. If `result` is nil:
  /// whether it never changes the state at all.
  ///
  /// The default, false, is always correct. True makes the search faster.
  func isReadOnly(_ operation: Operation, returning result: Result?) -> Bool

  /// The operation in a timeline, such as `write(3)`.
  func describe(operation: Operation) -> String
  /// The result in a timeline, such as `ok`.
  func describe(result: Result) -> String
}

extension SequentialModel {
  public func key(of operation: Operation) -> String { "" }
  public func isReadOnly(_ operation: Operation, returning result: Result?) -> Bool { false }
  public func describe(operation: Operation) -> String { "\(operation)" }
  public func describe(result: Result) -> String { "\(result)" }
}

/// An event of a client history. `id` names the request, and is unique in the history.
///
/// A request that has no `complete` or `fail` event may take effect at any later time, or never.
public enum HistoryEvent<Operation, Result> {
  /// A client sends a request. Repeating the event for a retry changes nothing.
  case invoke(id: UInt64, Operation)
  /// The client receives the result.
  case complete(id: UInt64, Result)
  /// The client learns that the request has not taken effect, and never will. A timeout is not
  /// such an event.
  case fail(id: UInt64)
}

extension HistoryEvent: Sendable where Operation: Sendable, Result: Sendable {}
extension HistoryEvent: Equatable where Operation: Equatable, Result: Equatable {}
