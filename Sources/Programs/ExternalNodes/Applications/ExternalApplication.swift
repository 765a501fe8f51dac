import NocturneKit

/// The ledger's application in the child of `--node`.
enum ExternalApplication: SelfRepeatingApplication {
  static var name: String { ApplicationProgram.current.hello.name }
  static var facts: [Proposition] { ApplicationProgram.current.hello.facts }
  static var mutants: [SystemSchema.Mutant] { ApplicationProgram.current.hello.declared.mutants }

  static var properties: [ApplicationProperty] {
    ApplicationProgram.current.hello.declared.formulas.map {
      ApplicationProperty($0.name, $0.text.stringValue ?? "", about: $0.about)
    }
  }

  static func fold(_ event: ApplicationEvent, into state: inout ApplicationState) throws {
    let isNumbered = event.client.utf8.allSatisfy(\.isDigit)
    let fields = JSON(object: [
      ("time", JSON(Int(clamping: event.time))),
      ("client", isNumbered ? JSON(Int(event.client) ?? 0) : JSON(event.client)),
      ("session", JSON(event.session)), ("type", JSON(event.type)), ("payload", event.payload),
    ])
    let mutant = state.mutant.map { [("mutant", JSON($0))] } ?? []
    let input = JSON(object: [("in", JSON("fold")), ("event", fields)] + mutant)
    switch try ApplicationProgram.current.call(input, state) {
    case .discard(let reason): throw Discard(reason)
    case .panic(let panic): throw ApplicationError(panic)
    case .accept(let rows, let facts):
      for row in rows { state[row.key] = row.value }
      for fact in facts { state.emit(fact.name, fact.value) }
    default: throw ApplicationError("this is not a reply to \"fold\"")
    }
  }

  static func views(of state: ApplicationState) throws -> [Named<JSON>] {
    switch try ApplicationProgram.current.call(JSON(object: [("in", JSON("views"))]), state) {
    case .views(let views): return views
    case .panic(let panic): throw ApplicationError(panic)
    default: throw ApplicationError("this is not a reply to \"views\"")
    }
  }
}

/// A line that an application's child writes: a question about the state, or its result.
enum ApplicationReply {
  case get(String)
  case getAll
  case accept([ApplicationRow], facts: [Named<[FactDatum]>])
  case discard(String)
  case views([Named<JSON>])
  case panic(Panic)
  /// The adapter has seen why another replica would not repeat the call.
  case nondeterministic(String)

  init(_ line: [UInt8]) throws(WireError) {
    let json = try JSON(parsing: line)
    guard json.members.count == 1, let (key, value) = json.members.first else {
      throw json.error("a reply is an object with one field")
    }
    _ = try key.word(
      "the reply", among: ["get", "accept", "discard", "views", "panic", "nondeterministic"])
    switch key.stringValue {
    case "get": self = value.isNull ? .getAll : .get(try value.string("a key"))
    case "discard": self = .discard(try value.string("the reason"))
    case "panic": self = .panic(try Panic(wire: value))
    case "nondeterministic": self = .nondeterministic(try value.string("the cause"))
    case "views":
      guard value.isObject else { throw value.error("the views must be an object") }
      self = .views(value.members.map { Named($0.stringValue ?? "", $1) })
    default:
      enum Key: String, CaseIterable { case writes, facts }
      let field = try value.fields("\"accept\"", Key.self)
      let writes = try Self.readNamedLists(field[.writes])
      if writes.contains(where: { $0.value.count > 1 }) {
        throw value.error("a write is a key, and at most one value")
      }
      self = .accept(
        writes.map { ApplicationRow(key: $0.name, value: $0.value.first) },
        facts: try Self.readNamedLists(field[.facts]).map { fact throws(WireError) in
          Named(fact.name, try fact.value.map { json throws(WireError) in try json.factDatum() })
        })
    }
  }

  private static func readNamedLists(_ json: JSON?) throws(WireError) -> [Named<[JSON]>] {
    try (json?.list("this field") ?? []).map { item throws(WireError) in
      let parts = try item.list("this item")
      return Named(try (parts.first ?? item).string("its first value"), Array(parts.dropFirst()))
    }
  }

  /// The line that answers a question; nil if this is a result.
  func answer(from state: ApplicationState) -> [UInt8]? {
    switch self {
    case .get(let key): Array(JSON(object: state[key].map { [(key, $0)] } ?? []).bytes)
    case .getAll: Array(JSON(object: state.rows).bytes)
    default: nil
    }
  }
}
