import NocturneKit

/// A TLA+ module of the child, with the sources of its constants and variables.
struct SpecDeclaration: Sendable {
  /// The value of a constant.
  enum Constant {
    case value(TLAValue)
    /// A word of ``scenarioWords``, or `parameters.NAME`.
    case scenario(JSON)
  }

  /// The source of a variable.
  enum Variable {
    /// The set of the tuples of the fact with this label.
    case fact(UInt8)
    /// A function from the correct replicas to what each reports under `abstraction`.
    case state(initial: TLAValue)
  }

  static let scenarioWords = ["replicas", "correct", "byzantine", "n", "f", "quorum", "stake"]

  /// The bound module, and then those that it may extend or instantiate.
  let modules: [SourceText]
  let invariants: [String]
  let constants: [(name: String, value: Constant)]
  let variables: [(name: String, source: Variable)]

  /// The variables that the nodes report themselves.
  var stateVariables: [String] {
    variables.filter { if case .state = $0.source { true } else { false } }.map(\.name)
  }

  /// The labels of the facts that are variables.
  var factLabels: [UInt8] {
    variables.compactMap { if case .fact(let label) = $0.source { label } else { nil } }
  }

  init(_ json: JSON, facts: [Proposition]) throws(WireError) {
    enum Key: String, CaseIterable { case modules, invariants, constants, variables }
    let field = try json.fields("\"spec\"", Key.self)
    modules = try (field[.modules]?.list("\"modules\"") ?? []).map { module throws(WireError) in
      enum Key: String, CaseIterable { case file, text }
      let field = try module.fields("a module", Key.self)
      return SourceText(
        name: try (field[.file] ?? module).string("the module's file"),
        text: try (field[.text] ?? module).string("the module's text"))
    }
    guard !modules.isEmpty else { throw json.error("\"spec\" needs a module") }
    invariants = try Hello.readNames(field[.invariants])
    constants = try Self.members(of: field[.constants]).map { name, value throws(WireError) in
      if let word = value.onlyMember(named: "$scenario") { return (name, .scenario(word)) }
      return (name, .value(try TLAValue(value)))
    }
    variables = try Self.members(of: field[.variables]).map { name, source throws(WireError) in
      if let initial = source.onlyMember(named: "initial") {
        return (name, .state(initial: try TLAValue(initial)))
      }
      guard let fact = source.onlyMember(named: "fact") else {
        throw source.error("a variable has either \"fact\" or \"initial\"")
      }
      return (name, .fact(UInt8(try fact.word("the fact", among: facts.map(\.name)))))
    }
    guard !variables.isEmpty else { throw json.error("\"spec\" needs \"variables\"") }
  }

  private static func members(of object: JSON?) throws(WireError) -> [(String, JSON)] {
    if let object, !object.isObject { throw object.error("this must be an object") }
    var members: [(String, JSON)] = []
    for (key, value) in object?.members ?? [] {
      let name = try key.identifier()
      if members.contains(where: { $0.0 == name }) { throw key.error("this name stands twice") }
      members.append((name, value))
    }
    return members
  }

  /// Checks that each constant from the scenario names something that exists.
  func checkConstants(_ parameters: [SystemSchema.Parameter]) throws(WireError) {
    let known = Self.scenarioWords + parameters.map { "parameters.\($0.name)" }
    for case (_, .scenario(let word)) in constants { _ = try word.word("the value", among: known) }
  }

  /// Reads a reply's `abstraction`: one value for each of ``stateVariables``.
  func readAbstraction(_ json: JSON) throws(WireError) -> [TLAValue] {
    let members = try Self.members(of: json)
    let names = stateVariables
    return try names.map { name throws(WireError) in
      guard members.count == names.count, let member = members.first(where: { $0.0 == name }) else {
        throw json.error("the abstraction must have the variables \(names.joined(separator: ", "))")
      }
      return try TLAValue(member.1)
    }
  }
}

extension JSON {
  fileprivate func onlyMember(named name: StaticString) -> JSON? {
    let members = members
    return members.count == 1 && members[0].key.isString(name) ? members[0].value : nil
  }
}

extension TLAValue {
  /// A list is a tuple, an object is a record, and null is the model value `Nil`.
  fileprivate init(_ json: JSON) throws(WireError) {
    if let set = json.onlyMember(named: "$set") {
      self = .set(try set.list("a set").map(Self.init))
    } else if let function = json.onlyMember(named: "$function") {
      self = try Self.function(from: function.list("a function").map(Self.readPair), json)
    } else if json.isObject {
      self = try Self.function(from: json.members, json)
    } else if json.isList {
      self = .tuple(try json.parts.map(Self.init))
    } else if json.isString {
      self = .string(try json.string("a value"))
    } else if let flag = json.boolean {
      self = .bool(flag)
    } else if json.isNull {
      self = .model("Nil")
    } else if let number = Int32(json.text) {
      self = .int(Int(number))
    } else {
      throw json.error("a number in TLA+ must be an integer of 32 bits")
    }
  }

  private static func readPair(_ json: JSON) throws(WireError) -> (key: JSON, value: JSON) {
    let pair = try json.list("an entry of a function")
    guard pair.count == 2 else { throw json.error("an entry of a function is [key, value]") }
    return (pair[0], pair[1])
  }

  private static func function(from pairs: [(key: JSON, value: JSON)], _ json: JSON)
    throws(WireError) -> Self
  {
    guard Set(pairs.map(\.key.bytes)).count == pairs.count else {
      throw json.error("a key stands twice")
    }
    return .function(
      try pairs.map { pair throws(WireError) in (try Self(pair.key), try Self(pair.value)) })
  }
}
