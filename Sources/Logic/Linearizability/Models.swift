import NocturneDeterminism

/// A register with read, write, compare-and-set and append. It is empty at the start.
public struct RegisterModel: SequentialModel, Sendable {
  /// The content of a register.
  @Canonical
  public enum Value: Canonical, ExpressibleByIntegerLiteral, CustomStringConvertible {
    case empty
    case integer(Int64)
    case text(String)
    /// Any other value. Equal values must have the same spelling.
    case other(String)

    public init(integerLiteral value: Int64) { self = .integer(value) }

    public var description: String {
      switch self {
      case .empty: "nil"
      case .integer(let value): "\(value)"
      case .text(let text): text.debugDescription
      case .other(let spelling): spelling
      }
    }

    /// Compares texts by their bytes. `String` would equate different forms of an accent.
    public static func == (left: Self, right: Self) -> Bool {
      switch (left, right) {
      case (.empty, .empty): true
      case (.integer(let left), .integer(let right)): left == right
      case (.text(let left), .text(let right)), (.other(let left), .other(let right)):
        left.hasSameBytes(as: right)
      default: false
      }
    }
  }

  /// A request to a register.
  @Canonical
  public enum Operation: Canonical {
    case read
    case write(Value)
    /// Writes the second value if the register holds the first.
    case compareAndSet(Value, Value)
    /// Appends to a text. Any other content counts as the empty text.
    case append(String)
  }

  /// The answer of a register.
  @Canonical
  public enum Result: Canonical {
    /// The answer to a read.
    case value(Value)
    /// The operation has written.
    case ok
    /// A compare-and-set has found another value.
    case mismatch
  }

  public let initialState: Value

  public init(initialState: Value = .empty) { self.initialState = initialState }

  public func apply(_ operation: Operation, to state: Value) -> (state: Value, result: Result) {
    switch operation {
    case .read: return (state, .value(state))
    case .write(let value): return (value, .ok)
    case .compareAndSet(let old, let new): return state == old ? (new, .ok) : (state, .mismatch)
    case .append(""): return (state, .ok)
    case .append(let suffix):
      guard case .text(let text) = state else { return (.text(suffix), .ok) }
      return (.text(text + suffix), .ok)
    }
  }

  public func isReadOnly(_ operation: Operation, returning result: Result?) -> Bool {
    operation == .read || result == .mismatch
  }

  public func describe(operation: Operation) -> String { operation.text(key: nil) }

  public func describe(result: Result) -> String {
    switch result {
    case .value(let value): value.description
    case .ok: "ok"
    case .mismatch: "mismatch"
    }
  }
}

/// A key-value store: one ``RegisterModel`` for each key.
public struct KeyValueModel: SequentialModel, Sendable {
  public typealias State = RegisterModel.Value
  public typealias Result = RegisterModel.Result

  /// A request to the register of one key.
  @Canonical
  public struct Operation: Canonical {
    public var key: String
    public var action: RegisterModel.Operation

    public init(key: String, _ action: RegisterModel.Operation) {
      self.key = key
      self.action = action
    }
  }

  private let register: RegisterModel

  /// Creates a store in which every key holds `initialState`.
  public init(initialState: State = .empty) {
    register = RegisterModel(initialState: initialState)
  }

  public var initialState: State { register.initialState }

  public func apply(_ operation: Operation, to state: State) -> (state: State, result: Result) {
    register.apply(operation.action, to: state)
  }

  public func key(of operation: Operation) -> String { operation.key }

  public func isReadOnly(_ operation: Operation, returning result: Result?) -> Bool {
    register.isReadOnly(operation.action, returning: result)
  }

  public func describe(operation: Operation) -> String {
    operation.action.text(key: operation.key.isEmpty ? nil : operation.key)
  }

  public func describe(result: Result) -> String { register.describe(result: result) }
}

extension RegisterModel.Operation {
  fileprivate func text(key: String?) -> String {
    let (name, values): (String, [RegisterModel.Value]) =
      switch self {
      case .read: ("read", [])
      case .write(let value): ("write", [value])
      case .compareAndSet(let old, let new): ("cas", [old, new])
      case .append(let suffix): ("append", [.text(suffix)])
      }
    let arguments = [key].compactMap(\.self) + values.map(\.description)
    return "\(name)(\(arguments.joined(separator: ", ")))"
  }
}

extension String {
  fileprivate func hasSameBytes(as other: String) -> Bool {
    guard utf8.count == other.utf8.count else { return false }
    let mine = utf8
    let theirs = other.utf8
    let left: Span<UInt8> = mine.span
    let right: Span<UInt8> = theirs.span
    for index in left.indices where left[index] != right[index] { return false }
    return true
  }
}
