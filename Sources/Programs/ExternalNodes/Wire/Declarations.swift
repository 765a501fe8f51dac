import NocturneKit

/// The optional parts of a hello: what a Swift system would put into its schema.
struct Declarations: Sendable {
  /// A scenario field that only the nodes can give an effect. `oneVoteEach` rules out `stake`.
  enum Setting: String, CaseIterable { case leaders, topology, payload, spares, tasks, oneVoteEach }

  /// A property of the system. It is compiled once the hello's facts are known.
  struct Formula {
    let name: String
    let about: String
    let text: JSON

    var hasDeadline: Bool { text.text.contains(/\bwithin\b/) }
  }

  private static let ownProperties = [Panic.property, "Linearizable"]

  let settings: [Setting]
  let formulas: [Formula]
  let mutants: [SystemSchema.Mutant]
  let costs: [(tag: Tag, operation: SystemSchema.Operation)]
  let counters: [String]
  let gauges: [String]
  /// The latencies that the nodes measure themselves.
  let stages: [String]
  let phases: [String]
  /// The default of `liveness.within`; nil if no property has a deadline.
  let deadline: Ticks?
  let spec: SpecDeclaration?
  /// Whether traces show values as Python writes them.
  let isPython: Bool
  private let tuning: JSON?
  /// The numbers that `mutate` may put into a message.
  let integers: ClosedRange<Int128>
  private let assumptions: JSON?

  var propertiesWithDeadline: [String] { formulas.filter(\.hasDeadline).map(\.name) }

  init(_ field: JSON.Fields<Hello.Key>, facts: [Proposition], clients: Hello.Clients?)
    throws(WireError)
  {
    settings = try (field[.implements]?.list("\"implements\"") ?? []).map {
      json throws(WireError) in
      let setting = Setting.allCases[
        try json.word("the setting", among: Setting.allCases.map(\.rawValue))]
      guard setting != .payload || clients.map({ $0.model != .own }) == true else {
        throw json.error("only the clients of \"register\" and \"kv\" add a payload")
      }
      return setting
    }
    formulas = try Hello.readEach(field[.properties], taken: Self.ownProperties, Self.readFormula)
    mutants = try Hello.readEach(field[.mutants], taken: ["none"]) { json throws(WireError) in
      enum Key: String, CaseIterable { case name, breaks }
      let field = try json.fields("a mutant", Key.self)
      let name = field[.name] ?? json
      return (name, .init(try name.identifier(), breaks: try (field[.breaks] ?? json).identifier()))
    }
    costs = try Hello.readEach(field[.costs], Self.readCost)
    counters = try Hello.readNames(field[.counters])
    gauges = try Hello.readNames(field[.gauges])
    stages = try Hello.readNames(field[.stages], taken: ["reply", "consensus"])
    phases = try Hello.readNames(field[.phases])
    if let json = field[.phases], !phases.isEmpty, phases.count < 2 || clients == nil {
      throw json.error("the phases divide a client's latency, so they need clients and two names")
    }
    deadline = try field[.deadline].map { json throws(WireError) in
      Ticks(max(1, try json.integer("the deadline")))
    }
    // Otherwise a scenario could set `liveness.within`, and nothing would check it.
    if let json = field[.deadline], !formulas.contains(where: \.hasDeadline) {
      throw json.error(
        "no property uses the deadline", hint: "write 'F[<= within after healed]' in a property")
    }
    tuning = field[.tuning]
    integers = try tuning?["integers"].map(Self.range) ?? Payload.safeIntegers
    assumptions = field[.assumes]
    isPython = try field[.notation]?.word("the notation", among: ["json", "python"]) == 1
    spec = try field[.spec].map { json throws(WireError) in try SpecDeclaration(json, facts: facts)
    }
  }

  private static func readFormula(_ json: JSON) throws(WireError) -> (JSON, Formula) {
    enum Key: String, CaseIterable { case name, formula, about }
    let field = try json.fields("a property", Key.self)
    guard let name = field[.name], let text = field[.formula] else {
      throw json.error("a property needs \"name\" and \"formula\"")
    }
    let about = try field[.about]?.string("\"about\"") ?? ""
    return (name, Formula(name: try name.identifier(), about: about, text: text))
  }

  private static func readCost(_ json: JSON) throws(WireError) -> (
    JSON, (Tag, SystemSchema.Operation)
  ) {
    enum Key: String, CaseIterable { case name, `default`, about }
    let field = try json.fields("a cost", Key.self)
    let name = field[.name] ?? json
    guard let tag = Tag(parsing: try name.identifier()) else {
      throw name.error("the name of a cost has at most 8 characters")
    }
    let operation = SystemSchema.Operation(
      "work.\(tag)",
      defaultCost: "\(try field[.default]?.integer("the default", upTo: 60_000_000) ?? 0) us",
      about: try field[.about]?.string("\"about\"") ?? "")
    return (name, (tag, operation))
  }

  /// Compiles the properties.
  ///
  /// - Precondition: Their hello is the current one.
  func compileProperties() throws(WireError) -> [Property<External.Fact>] {
    try formulas.map { formula throws(WireError) in
      let text = try formula.text.string("the formula")
      do throws(ApplicationError) {
        return try ApplicationProperty(formula.name, text, about: formula.about)
          .compile(ExternalProjection.self)
      } catch {
        throw formula.text.error(error.description, hint: error.hint)
      }
    }
  }

  /// Applies `"assumes"`, which has the fields of a scenario's `assumes:`.
  func addAssumptions(to schema: inout SystemSchema) throws(WireError) {
    guard let assumptions else { return }
    guard assumptions.isObject else { throw assumptions.error("this must be an object") }
    do { try schema.assume(assumptions.text) } catch { throw assumptions.error(error.message) }
  }

  private static func range(_ json: JSON) throws(WireError) -> ClosedRange<Int128> {
    let ends = json.parts.compactMap { Int128($0.text) }
    guard json.isList, json.parts.count == 2, ends.count == 2, ends[0] <= ends[1] else {
      throw json.error("a range is a list of its lowest and its highest value")
    }
    return ends[0]...ends[1]
  }

  /// Reads what a hunt may change, and checks it against the system's parameters.
  func addTuning(to schema: inout SystemSchema) throws(WireError) {
    guard let tuning else { return }
    enum Key: String, CaseIterable {
      case ranges, resendTimeouts, primaryTimeouts, lemmas, clientsNeedOnlyWeakQuorum, integers
    }
    let field = try tuning.fields("\"tuning\"", Key.self)
    func names(_ list: JSON?, _ what: String, among known: [String]) throws(WireError) -> [String] {
      try (list?.list("this field") ?? []).map { json throws(WireError) in
        known[try json.word(what, among: known)]
      }
    }
    let counts = schema.parameters.filter { if case .count = $0.kind { true } else { false } }
    if let ranges = field[.ranges], !ranges.isObject {
      throw ranges.error("this must be an object")
    }
    for (name, range) in field[.ranges]?.members ?? [] {
      _ = try Self.range(range)
      let ends = try range.parts.map { end throws(WireError) in try end.integer("a count") }
      let index = try name.word("the integer parameter", among: counts.map(\.name))
      schema.tuning.ranges.append((counts[index].name, Int(ends[0])...Int(ends[1])))
    }
    let durations = schema.parameters.filter { $0.kind == .duration }.map(\.name)
    schema.tuning.resendTimeouts = try names(
      field[.resendTimeouts], "the duration", among: durations)
    schema.tuning.primaryTimeouts = try names(
      field[.primaryTimeouts], "the duration", among: durations)
    schema.tuning.lemmas = try names(field[.lemmas], "the property", among: formulas.map(\.name))
    schema.tuning.clientsNeedOnlyWeakQuorum = try field[.clientsNeedOnlyWeakQuorum]?.flag() ?? false
  }
}
