@testable import NocturneScenarios

/// Generates the JSON Schema of scenario files, for editors.
///
/// The schema accepts any system-specific name. Only the loader validates those.
enum ScenarioJSONSchema {
  /// The schema as a document (draft 2020-12), ending in a newline.
  static var document: String {
    var writer = SchemaWriter()
    writer.writeLine("{")
    writer.writeLine("  \"$schema\": \"https://json-schema.org/draft/2020-12/schema\",")
    writer.writeLine("  \"title\": \"A scenario of nocturne\",")
    writer.writeSchema(
      .object(name: "a scenario", fields: Scenario.mapping.documentation()), depth: 1)
    writer.writeLine("}")
    return writer.text
  }
}

/// Writes JSON Schema text, one keyword per line.
private struct SchemaWriter {
  private(set) var text = ""
  /// The pattern of a `$name` reference, which may replace any value.
  private static let reference = "^\\$\\S+$"

  mutating func writeLine(_ content: String) { text += content + "\n" }

  /// Writes the keywords of a shape, without the braces around them.
  mutating func writeSchema(_ shape: ValueSyntax, depth: Int) {
    let indent = String(repeating: "  ", count: depth)
    switch shape {
    case .scalar(let noun, let example, let pattern):
      let words = "\(noun), such as \(example)"
      writeLine("\(indent)\"description\": \(Self.quoted(words)),")
      guard let pattern else {
        writeLine("\(indent)\"type\": [\"string\", \"number\"]")
        return
      }
      writeLine("\(indent)\"type\": [\"string\", \"number\"],")
      writeLine("\(indent)\"pattern\": \(Self.quoted("(\(pattern))|\(Self.reference)"))")
    case .words(let words):
      // JSON Booleans must not be quoted.
      let values = words == ["true", "false"] ? words : words.map(Self.quoted)
      writeLine("\(indent)\"anyOf\": [")
      writeLine("\(indent)  {\"enum\": [\(values.joined(separator: ", "))]},")
      writeLine("\(indent)  {\"type\": \"string\", \"pattern\": \(Self.quoted(Self.reference))}")
      writeLine("\(indent)]")
    case .object(_, let fields): writeSchema(fields, depth: depth)
    case .map(_, let value):
      writeLine("\(indent)\"type\": \"object\",")
      writeNestedSchema("additionalProperties", value, depth: depth)
    case .list(let item):
      writeLine("\(indent)\"type\": \"array\",")
      writeNestedSchema("items", item, depth: depth)
    case .either(let shapes):
      writeLine("\(indent)\"anyOf\": [")
      for (index, one) in shapes.enumerated() {
        writeLine("\(indent)  {")
        writeSchema(one, depth: depth + 2)
        writeLine("\(indent)  }\(index + 1 < shapes.count ? "," : "")")
      }
      writeLine("\(indent)]")
    case .anything(let noun): writeLine("\(indent)\"description\": \(Self.quoted(noun))")
    }
  }

  private mutating func writeSchema(_ fields: [FieldDocumentation], depth: Int) {
    let indent = String(repeating: "  ", count: depth)
    writeLine("\(indent)\"type\": \"object\",")
    writeLine("\(indent)\"properties\": {")
    for (index, field) in fields.enumerated() {
      writeLine("\(indent)  \(Self.quoted(field.name)): {")
      writeLine("\(indent)    \"title\": \(Self.quoted(field.about)),")
      if !field.isRequired {
        writeLine("\(indent)    \"$comment\": \(Self.quoted("default: \(field.absent)")),")
      }
      writeSchema(field.shape, depth: depth + 2)
      writeLine("\(indent)  }\(index + 1 < fields.count ? "," : "")")
    }
    writeLine("\(indent)},")
    let required = fields.filter(\.isRequired).map { Self.quoted($0.name) }
    if !required.isEmpty {
      writeLine("\(indent)\"required\": [\(required.joined(separator: ", "))],")
    }
    writeLine("\(indent)\"additionalProperties\": false")
  }

  private mutating func writeNestedSchema(_ key: String, _ shape: ValueSyntax, depth: Int) {
    let indent = String(repeating: "  ", count: depth)
    writeLine("\(indent)\"\(key)\": {")
    writeSchema(shape, depth: depth + 1)
    writeLine("\(indent)}")
  }

  private static func quoted(_ text: String) -> String {
    "\"" + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\""
  }
}
