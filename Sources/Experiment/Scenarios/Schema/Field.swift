/// The declaration of a YAML field: its name, type, default and description.
///
/// The parser, the JSON Schema and the reference guide are all derived from these declarations.
struct Field<Value: Sendable>: AnyField {
  /// The value of a field when it is omitted.
  enum DefaultValue: Sendable {
    /// A default in YAML syntax.
    case text(String)
    /// A default value, with its description for the reference guide.
    case value(Value, description: String)
    /// A placeholder for a default that is computed from other fields, with its description.
    case derived(Value, description: String)
    /// The field is required. The placeholder lets parsing continue after the error.
    case required(placeholder: Value)
  }

  let name: String
  let kind: FieldType<Value>
  let absent: DefaultValue
  let about: String

  /// Declares a field whose default is the YAML `text`.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  init(_ name: String, _ kind: FieldType<Value>, _ text: String, _ about: String) {
    self.init(name, kind, absent: .text(text), about)
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  init(_ name: String, _ kind: FieldType<Value>, absent: DefaultValue, _ about: String) {
    self.name = name
    self.kind = kind
    self.absent = absent
    self.about = about
  }

  var summary: FieldDocumentation {
    let (words, isRequired) =
      switch absent {
      case .text(let text): (text, false)
      case .value(_, let description), .derived(_, let description): (description, false)
      case .required: ("must be given", true)
      }
    return FieldDocumentation(
      name: name, shape: kind.shape, absent: words, isRequired: isRequired, about: about)
  }
}

/// A type-erased `Field`.
protocol AnyField: Sendable {
  var name: String { get }
  var summary: FieldDocumentation { get }
}

extension Field where Value: ExpressibleByNilLiteral {
  /// Declares a field that is nil when omitted.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func optional<Wrapped: Sendable>(
    _ name: String, _ kind: FieldType<Wrapped>, description: String, _ about: String
  ) -> Field where Value == Wrapped? {
    Field(name, kind.optional, absent: .value(nil, description: description), about)
  }
}
