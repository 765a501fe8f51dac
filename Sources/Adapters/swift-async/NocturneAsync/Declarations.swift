/// The faults that a protocol tolerates.
public enum FaultModel: String, Encodable, Sendable {
  case byzantine, crash
}

/// How long a fact holds after it is emitted. The guide `Properties.md` explains each.
public enum Lifetime: String, Encodable, Sendable {
  case latched, pulsed, revocable, durable
}

/// The default of a value that a scenario can set under `parameters:`.
public enum Parameter: Sendable, ExpressibleByBooleanLiteral, ExpressibleByIntegerLiteral {
  case flag(Bool)
  /// It is not negative.
  case number(Int)
  case duration(Duration)

  public init(booleanLiteral value: Bool) { self = .flag(value) }
  public init(integerLiteral value: Int) { self = .number(value) }

  func declaration(named name: String) -> Hello.Parameter {
    switch self {
    case .flag(let flag): Hello.Parameter(name: name, type: "boolean", default: .flag(flag))
    case .number(let number): Hello.Parameter(name: name, type: "integer", default: .number(number))
    case .duration(let time):
      Hello.Parameter(name: name, type: "duration", default: .number(time.microseconds))
    }
  }
}

/// Nocturne's own clients. Their operations arrive as ``Input/request(_:)``.
public struct Clients: Encodable, Sendable {
  /// The object on which the operations work.
  public enum Model: String, Encodable, Sendable {
    case register
    case keyValue = "kv"
  }

  private let model: Model
  private let once: Bool

  /// - Parameter once: Whether each attempt reaches one replica at most once. Use it if your
  ///   replicas cannot recognise a repeated request.
  public init(_ model: Model, once: Bool = false) {
    self.model = model
    self.once = once
  }
}

/// The first line of the wire protocol.
struct Hello: Encodable {
  struct Fact: Encodable {
    let name: String
    let fields: [String]
    let lifetime: Lifetime?
  }

  struct Parameter: Encodable {
    let name: String
    let type: String
    let `default`: Scalar
  }

  let nocturne: Int = 1
  let release: String = "0.4.0-dev"
  let program: String = "linux"
  let files: Bool = true
  let timers: [String] = ["wake"]
  let implements: [String] = Executors.arePausable ? ["tasks"] : []
  let name: String
  let about: String
  let faultModel: FaultModel
  let messages: [String]
  let stores: [String]
  let facts: [Fact]
  let parameters: [Parameter]
  let clients: Clients?
}

/// The value of a parameter, or of a fact's field.
enum Scalar: Codable {
  case flag(Bool), number(Int), word(String)

  init(from decoder: any Decoder) throws {
    let value: any SingleValueDecodingContainer = try decoder.singleValueContainer()
    self =
      try (try? .number(value.decode(Int.self))) ?? (try? .flag(value.decode(Bool.self)))
      ?? .word(value.decode(String.self))
  }

  func encode(to encoder: any Encoder) throws {
    switch self {
    case .flag(let flag): try flag.encode(to: encoder)
    case .number(let number): try number.encode(to: encoder)
    case .word(let word): try word.encode(to: encoder)
    }
  }
}

extension Duration {
  /// Rounded up, and cut to about 70 years.
  var microseconds: Int {
    let (seconds, attoseconds) = max(.zero, min(self, .seconds(1 << 31))).components
    return Int(seconds * 1_000_000 + (attoseconds + 999_999_999_999) / 1_000_000_000_000)
  }
}
