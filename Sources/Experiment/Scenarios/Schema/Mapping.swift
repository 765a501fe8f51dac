import NocturneDiagnostics

/// A YAML mapping with declared fields, and the type that holds them.
struct Mapping<Root: Sendable>: Sendable {
  /// Describes the mapping in messages, such as "a crash".
  let name: String
  /// The initial values.
  let blank: Root
  var fields: [Field<Root>]
  /// Describes the keys in messages, and gives the code for an unknown key.
  var keys = (noun: "field", code: ScenarioDiagnostic.unknownField)
  /// Validates the constraints between the fields. It runs on read values and on edited ones.
  var check: @Sendable (Root, Section<Root>) -> Void = { _, _ in }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func fieldType() -> FieldType<Root> {
    FieldType(
      shape: .object(name: name, fields: documentation()), read: { read($0, $1) },
      write: { write($0, $1) }, validate: { validate($0, $1) },
      setPart: { set(&$0, at: $1, to: $2, $3) })
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func documentation() -> [FieldDocumentation] {
    let context = ParseContext()
    return fields.map { field in
      let (absent, isRequired) =
        switch field.absence {
        case .initial: (field.write(blank, context).flowText, false)
        case .described(let text), .text(let text): (text, false)
        case .required: ("must be given", true)
        }
      return FieldDocumentation(
        name: field.name, shape: field.shape, absent: absent, isRequired: isRequired,
        about: field.meaning)
    }
  }

  /// Reads all fields. An invalid field gets its default, so that one pass finds all errors.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func read(_ node: YAMLNode, _ context: ParseContext) -> Root? {
    let names = fields.map(\.name)
    guard case .mapping(let entries) = node.content else {
      return context.refuse(
        .wrongShape, node.location, "expected a mapping (\(name)), found \(node.noun)",
        hint: "fields: \(names.joined(separator: ", "))")
    }
    for entry in entries where !names.contains(entry.key) {
      context.reportUnknownName(
        entry.key, entry.location, noun: keys.noun, of: name, known: names, code: keys.code)
    }
    var value = blank
    for field in fields {
      context.path.append(field.name)
      defer { context.path.removeLast() }
      if let child = node[field.name] {
        if field.set(&value, [], child, context) { continue }
        context.withoutReporting { field.reset(&value, blank, context) }
      } else if case .required = field.absence {
        context.report(
          .missingField, node.location, "'\(field.name)' is missing",
          hint: "\(field.name): \(field.meaning)")
      } else {
        field.reset(&value, blank, context)
      }
    }
    check(value, Section(value, of: self, node, context))
    return value
  }

  /// Writes the fields that differ from their defaults, or all fields for a list of settings.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func write(_ value: Root, _ context: ParseContext) -> YAMLNode {
    let section = Section(value, of: self, nil, context)
    check(value, section)
    return .mapping(
      fields.filter { !section.hidden.contains($0.name) }.compactMap { field in
        var isWritten =
          section.has(field) || context.isField(field.name, among: context.statedPaths)
        if case .described = field.absence {} else if context.listsSettings { isWritten = true }
        guard isWritten else { return nil }
        return (field.name, context.inField(field.name) { field.write(value, context) })
      })
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func validate(_ value: Root, _ context: ParseContext) {
    for field in fields {
      guard let validate = field.validate else { continue }
      context.inField(field.name) { validate(value, context) }
    }
    check(value, Section(value, of: self, nil, context))
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func set(
    _ value: inout Root, at path: ArraySlice<String>, to node: YAMLNode, _ context: ParseContext
  ) -> Bool {
    guard let field = fields.first(where: { $0.name == path.first }) else { return false }
    context.path.append(field.name)
    defer { context.path.removeLast() }
    guard path.count == 1, node.isDisabled else {
      return field.set(&value, path.dropFirst(), node, context)
    }
    if case .required = field.absence { return false }
    field.reset(&value, blank, context)
    return true
  }
}

extension FieldType {
  /// Accepts a mapping with the declared fields.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func mapping(
    _ name: String, _ blank: Value, @FieldList<Value> fields: () -> [Field<Value>],
    check: @escaping @Sendable (Value, Section<Value>) -> Void = { _, _ in }
  ) -> FieldType {
    Mapping(name: name, blank: blank, fields: fields(), check: check).fieldType()
  }
}
