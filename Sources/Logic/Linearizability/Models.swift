public import Determinism

/// A register with read, write, compare-and-set and append. It is empty at the start.
public struct RegisterModel: SequentialModel, Sendable {
  /// The content of a register.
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
        left.utf8.elementsEqual(right.utf8)
      default: false
      }
    }
  }

  /// A request to a register.
  public enum Operation: Canonical {
    case read
    case write(Value)
    /// Writes the second value if the register holds the first.
    case compareAndSet(Value, Value)
    /// Appends to a text. Any other content counts as the empty text.
    case append(String)
  }

  /// The answer of a register.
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
  public struct Operation: Canonical {
    public var key: String
    public var action: RegisterModel.Operation

    public init(key: String, _ action: RegisterModel.Operation) {
      (self.key, self.action) = (key, action)
    }
  }

  private let register: RegisterModel

  /// Creates a store in which every key holds `initialState`.
  public init(initialState: State = .empty) { register = RegisterModel(initialState: initialState) }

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

// Written by hand, because `@Canonical` is declared in a module that this module does not import.
extension RegisterModel.Value {
  public func encode(into writer: inout CanonicalWriter) {
    switch self {
    case .empty: writer.put(UInt8(0))
    case .integer(let value): writer.encode(tag: 1, value)
    case .other(let spelling): writer.encode(tag: 3, spelling)
    case .text(var text):
      writer.put(UInt8(2))
      writer.put(UInt32(text.utf8.count))
      // Appends make many long states, and this copies their bytes only once.
      text.withUTF8 { unsafe writer.put(raw: UnsafeRawBufferPointer($0)) }
    }
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    switch try reader.take(UInt8.self) {
    case 0: self = .empty
    case 1: self = .integer(try reader.decode())
    case 2: self = .text(try reader.decode())
    case 3: self = .other(try reader.decode())
    case let tag: throw .unknownTag(UInt64(tag), at: reader.offset - 1)
    }
  }
}

extension RegisterModel.Operation {
  public func encode(into writer: inout CanonicalWriter) {
    switch self {
    case .read: writer.put(UInt8(0))
    case .write(let value): writer.encode(tag: 1, value)
    case .compareAndSet(let old, let new):
      writer.encode(tag: 2, old)
      writer.encode(new)
    case .append(let suffix): writer.encode(tag: 3, suffix)
    }
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    switch try reader.take(UInt8.self) {
    case 0: self = .read
    case 1: self = .write(try reader.decode())
    case 2: self = .compareAndSet(try reader.decode(), try reader.decode())
    case 3: self = .append(try reader.decode())
    case let tag: throw .unknownTag(UInt64(tag), at: reader.offset - 1)
    }
  }
}

extension RegisterModel.Result {
  public func encode(into writer: inout CanonicalWriter) {
    switch self {
    case .value(let value): writer.encode(tag: 0, value)
    case .ok: writer.put(UInt8(1))
    case .mismatch: writer.put(UInt8(2))
    }
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    switch try reader.take(UInt8.self) {
    case 0: self = .value(try reader.decode())
    case 1: self = .ok
    case 2: self = .mismatch
    case let tag: throw .unknownTag(UInt64(tag), at: reader.offset - 1)
    }
  }
}

extension KeyValueModel.Operation {
  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(key)
    writer.encode(action)
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    (key, action) = (try reader.decode(), try reader.decode())
  }
}

extension CanonicalWriter {
  fileprivate mutating func encode(tag: UInt8, _ value: some Canonical) {
    put(tag)
    encode(value)
  }
}
