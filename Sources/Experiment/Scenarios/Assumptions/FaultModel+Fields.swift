import NocturneDeterminism
import NocturneDiagnostics

extension FaultModel {
  /// Accepts `assumes:`. An omitted field keeps the value that the system declares.
  static let type = FieldType<Self>(
    shape: mapping(over: .byzantine, servers: []).shape,
    read: { mapping(in: $1).read($0, $1) },
    write: { mapping(in: $1).write($0, $1) },
    setPart: { mapping(in: $3).setPart(&$0, $1, $2, $3) })

  fileprivate static let declared = "the system's"

  private static func mapping(in context: ParseContext) -> FieldType<Self> {
    let servers = context.names.roles.filter { !$0.value.isClient && !$0.value.isByzantine }
    return mapping(over: context.system.completeFaultModel, servers: servers.map(\.name))
  }

  private static func mapping(over base: Self, servers: [String]) -> FieldType<Self> {
    .mapping("a fault model", base) {
      Field("links", \.links, .enumKeyword("kind of link"), .described(declared))
        .about("On `reliable` links a partition holds messages back, and loses none.")
      Field("fifo", \.isFIFO, .boolean, .described(declared))
        .about("Whether every link keeps the order of its messages.")
      Field("timing", \.timing, .enumKeyword("timing model"), .described(declared))
        .about("When the scenario's delays are upper bounds: never, eventually, or always.")
      Field("clockError", \.clockError, durationOrAny, .described(declared))
        .about("The largest difference between a wall clock and the true time.")
      Field("resilience", \.resilience, resilience, ifNil: declared)
        .about("The fewest replicas for f faults, such as `5f + 1`. It decides the default of `f`.")
      Field("replicas", \.replicas, Role.mapping(over: base.replicas), .described(declared))
        .about("The faults of the nodes that `n` counts.")
      Field("clients", \.clients, Role.mapping(over: base.clients), .described(declared))
        .about("The faults of the clients.")
      Field("others", \.others, roles(over: base, servers: servers), .described(declared))
        .about(
          "The faults of each further role, such as `workers`. A server role of `roles` that is",
          "named here has these bounds in place of those of `replicas`.")
      Field(
        "storage", \.storage, .list(of: .enumKeyword("storage fault"), allowsSingle: true),
        .described(declared)
      )
      .about("The faults that stores and files must survive.")
      Field("fileSystem", \.fileSystem, .enumKeyword("file system"), .described(declared))
        .about("What a power loss leaves of the names of files. `posix` promises less than `ext4`.")
    } check: { model, section in
      if !model.storage.contains(where: \.isCrash) {
        section.report(
          .missingValue, at: \.storage, "'storage' has no kind of crash",
          hint: "add 'process-crash'; if no node restarts, write 'replicas: {recovers: false}'")
      }
      guard (model.links == .connections) != (base.links == .connections) else { return }
      section.report(
        .conflictingFields, at: \.links,
        "the nodes are written for \(base.links == .connections ? "connections" : "datagrams")",
        hint: "only the system decides that; a child process sets 'connections'")
    }
  }

  private static let resilience = FieldType<Resilience>.scalar(
    "a number of replicas in terms of f", example: "5f + 1",
    pattern: "^[0-9]* *f( *[+-] *[0-9]+)?$",
    parse: { (text, _) throws(ScalarParseError) in
      guard let resilience = Resilience(parsing: text) else {
        throw ScalarParseError(
          .badValue, "'\(text.prefix(60))' is not a resilience",
          hint: "write the fewest replicas for f faults, such as '5f + 1'")
      }
      return resilience
    }, write: { $0.text })

  private static let durationOrAny = FieldType<Ticks>.numberWithUnit(
    .duration, or: ("any", .never), make: { Ticks(UInt64($0)) },
    write: { $0 == .never ? "any" : durationText($0) })

  private static func roles(over model: Self, servers: [String]) -> FieldType<[Named<Role>]> {
    let base = model.others
    let fields: [Field<[Named<Role>]>] =
      base.enumerated().map { index, role in
        Field(role.name, \.[index].value, Role.mapping(over: role.value), .described(declared))
      }
      + servers.map {
        Field($0, \.[role: $0], Role.mapping(over: model.replicas), ifNil: "among the replicas")
      }
    var type = Mapping(name: "'others'", blank: base, fields: fields, keys: ("role", .unknownNode))
      .fieldType()
    type.shape = .map(key: "the system's roles", value: Role.mapping(over: Role()).shape)
    return type
  }
}

extension [Named<FaultModel.Role>] {
  fileprivate subscript(role name: String) -> FaultModel.Role? {
    get { first { $0.name == name }?.value }
    set { self = filter { $0.name != name } + (newValue.map { [Named(name, $0)] } ?? []) }
  }
}

extension FaultModel.Role {
  fileprivate static func mapping(over base: Self) -> FieldType<Self> {
    .mapping("the faults of a role", base) {
      Field("byzantine", \.byzantine, bound, .described(FaultModel.declared))
        .about("How many nodes may be Byzantine.")
      Field("dead", \.dead, bound, .described(FaultModel.declared))
        .about(
          "How many nodes may crash and never return. Byzantine and dead nodes together are",
          "at most as many as the larger bound.")
      Field("progress", \.progress, progress(over: base.progress), .described(FaultModel.declared))
        .about("Narrower bounds, beyond which the system is safe, but need not make progress.")
      Field("recovers", \.recovers, .boolean, ifNil: FaultModel.declared)
        .about("Whether nodes may crash and restart.")
      Field("down", \.down, bound, .described(FaultModel.declared))
        .about("How many nodes may be down or recovering at once. A further crash does not happen.")
      Field("recoveredBy", \.recoveredBy, .name, ifNil: FaultModel.declared)
        .about("The fact by which a restarted node says that it has recovered.")
    }
  }

  private static func progress(over base: FaultModel.Progress) -> FieldType<FaultModel.Progress> {
    .mapping("the bounds for progress", base) {
      Field("dead", \.dead, bound, .described(FaultModel.declared))
        .about("With how many dead or Byzantine nodes requests must still succeed.")
      Field("byzantine", \.byzantine, bound, .described(FaultModel.declared))
        .about("How many of those may be Byzantine.")
    }
  }

  private static let bound = FieldType<FaultModel.Bound>.scalar(
    "a number, f or all", example: "f", pattern: "^([0-9]+|f|all)$",
    parse: { (text, _) throws(ScalarParseError) in
      if text == "f" { return .f }
      if text == "all" { return .all }
      guard let count = Decimal.wholeNumber(text[...]), count <= UInt16.max else {
        throw ScalarParseError(
          .badValue, "'\(text.prefix(60))' is not a number of nodes",
          hint: "write a number, 'f' or 'all'")
      }
      return .count(Int(count))
    }, write: { if case .count(let count) = $0 { "\(count)" } else { "\($0)" } })
}

extension SystemSchema {
  /// The declared model, with the parts that follow from the system's roles and messages.
  var completeFaultModel: FaultModel {
    var model = faultModel
    if hasConnections { model.links = .connections }
    model.others = groups.filter { $0.count != .replicas && $0.count != .clients }.map { group in
      faultModel.others.first { $0.name == group.plural } ?? Named(group.plural, .init())
    }
    return model
  }

  /// Changes the fault model by a text in the syntax of `assumes:`.
  package mutating func assume(_ text: String) throws(InvalidScenario) {
    let context = ParseContext(ScenarioNames(self))
    let model = YAMLNode(parsing: text).flatMap { context.parseValue(FaultModel.type, $0) }
    guard let model, !context.hasErrors else {
      let error = context.diagnostics.first
      throw InvalidScenario(
        (error?.message ?? "this is not a fault model") + (error?.hint.map { "; " + $0 } ?? ""))
    }
    faultModel = model
  }
}
