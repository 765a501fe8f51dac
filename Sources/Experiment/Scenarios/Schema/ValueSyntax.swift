/// Describes the syntax of a field's value, for hints, the JSON Schema and the reference guide.
indirect enum ValueSyntax: Sendable {
  /// A scalar, optionally constrained by a regular expression.
  case scalar(noun: String, example: String, pattern: String?)
  /// One of the listed keywords.
  case words([String])
  /// A mapping with declared fields.
  case object(name: String, fields: [FieldDocumentation])
  /// A mapping with user-defined keys.
  case map(key: String, value: ValueSyntax)
  case list(ValueSyntax)
  case either([ValueSyntax])
  /// Any value, with a description such as "a table".
  case anything(String)

  /// A description for error messages, such as "a duration".
  var noun: String {
    switch self {
    case .scalar(let noun, _, _): noun
    case .words(let words): "one of \(words.joined(separator: ", "))"
    case .object(let name, _): "a mapping (\(name))"
    case .map(let key, _): "a mapping from \(key)"
    case .list(let item): "a list, each item \(item.noun)"
    case .either(let shapes): shapes.map(\.noun).joined(separator: ", or ")
    case .anything(let noun): noun
    }
  }

  /// Whether a value is always one word or one phrase.
  var isScalar: Bool {
    switch self {
    case .scalar, .words, .anything: true
    case .object, .map, .list, .either: false
    }
  }

}

/// The documentation of one field.
struct FieldDocumentation: Sendable {
  var name: String
  var shape: ValueSyntax
  /// The default value, or a description of it.
  var absent: String
  var isRequired: Bool
  /// A short description of the field.
  var about: String
}
