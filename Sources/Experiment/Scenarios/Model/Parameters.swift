import NocturneDeterminism

/// The parameters of a system or the options of a behaviour, by name.
///
/// A typed getter returns nil if the schema has no parameter of that name and type.
public struct Parameters: Hashable, Sendable {
  /// The values in the order of the schema.
  package internal(set) var values: [Named<ParameterValue>] = []
  /// The parameters that the scenario sets explicitly. A system can refuse those without effect.
  public package(set) var written: [String] = []

  package subscript(name: String) -> ParameterValue? {
    values.first { $0.name == name }?.value
  }

  /// Sets a parameter explicitly, if the schema has it.
  package mutating func set(_ name: String, to value: ParameterValue) {
    guard let index = values.firstIndex(where: { $0.name == name }) else { return }
    values[index].value = value
    if !written.contains(name) { written.append(name) }
  }

  public func count(_ name: String) -> Int? {
    if case .count(let value) = self[name] { value } else { nil }
  }

  public func duration(_ name: String) -> Ticks? {
    if case .duration(let value) = self[name] { value } else { nil }
  }

  public func probability(_ name: String) -> Probability? {
    if case .probability(let value) = self[name] { value } else { nil }
  }

  package func rate(_ name: String) -> Rate? {
    if case .rate(let value) = self[name] { value } else { nil }
  }

  /// Returns a size parameter in bytes.
  public func size(_ name: String) -> Int? {
    if case .size(let value) = self[name] { value } else { nil }
  }

  public func boolean(_ name: String) -> Bool? {
    if case .boolean(let value) = self[name] { value } else { nil }
  }

  public func word(_ name: String) -> String? {
    if case .word(let value) = self[name] { value } else { nil }
  }

  public func nodes(_ name: String) -> NodeSet? {
    if case .nodes(let value) = self[name] { value } else { nil }
  }
}

extension Parameters {
  /// Accepts the parameters that the selected system declares.
  static let ofSystem = type("parameter") { ("the system '\($0.name)'", $0.parameters) }

  static func type(_ behaviour: SystemSchema.Behaviour) -> FieldType<Self> {
    type("option") { _ in ("the behaviour '\(behaviour.name)'", behaviour.options) }
  }

  private typealias Table = (owner: String, declared: [SystemSchema.Parameter])

  private static func type(_ noun: String, _ table: @escaping @Sendable (SystemSchema) -> Table)
    -> FieldType<Self>
  {
    /// The mapping with the fields of some parameters. Each draw needs only one of them.
    @Sendable func mapping(_ context: ParseContext, only names: [String]? = nil) -> Mapping<Self> {
      let (owner, all) = table(context.system)
      let indices = names?.compactMap { name in all.firstIndex { $0.name == name } }
      let fields: [Field<Self>] = (indices ?? Array(all.indices)).map { index in
        let parameter = all[index]
        return Field(
          parameter.name, \.values[index].value, parameter.kind.type,
          parameter.defaultValue.map { .text($0) } ?? .required
        ).about(parameter.about)
      }
      return Mapping(
        name: owner, blank: Self(values: all.map { Named($0.name, .boolean(false)) }),
        fields: fields, keys: (noun, .unknownParameter))
    }
    return FieldType(
      shape: .map(key: "the system's parameters", value: .anything("the system's default")),
      read: { node, context in
        var parameters = mapping(context).read(node, context)
        parameters?.written = node.entries.map(\.key)
        return parameters
      },
      write: { parameters, context in
        let fields = mapping(context, only: context.listsSettings ? nil : parameters.written).fields
        return .mapping(fields.map { ($0.name, $0.write(parameters, context)) })
      },
      setPart: { parameters, path, node, context in
        let name = path[path.startIndex]
        if node.isDisabled {
          parameters.written.removeAll { $0 == name }
        } else if !parameters.written.contains(name) {
          parameters.written.append(name)
        }
        return mapping(context, only: [name]).set(&parameters, at: path, to: node, context)
      })
  }
}
