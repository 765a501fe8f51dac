@testable import Scenarios

/// Generates the reference guide for scenario files from the field declarations.
enum ScenarioFieldReference {
  /// One Markdown table for the top-level fields, and one for each nested mapping.
  static var markdown: String {
    var text = markdownTable("Top level", Scenario.mapping.documentation())
    for (path, fields) in nestedSections(of: Scenario.mapping.documentation(), path: "") {
      text += "\n" + markdownTable("`\(path)`", fields)
    }
    return text
  }

  private static func nestedSections(
    of fields: [FieldDocumentation], path: String
  ) -> [(path: String, fields: [FieldDocumentation])] {
    fields.flatMap { field in
      let own = path.isEmpty ? field.name : "\(path).\(field.name)"
      return nestedSections(of: field.shape, path: own)
    }
  }

  private static func nestedSections(
    of shape: ValueSyntax, path: String
  ) -> [(path: String, fields: [FieldDocumentation])] {
    switch shape {
    case .object(let name, let fields):
      // All delay fields accept the same distributions, so document them only once.
      if name == "a distribution", path != "links.NAME.delay" { return [] }
      // A client group has the same fields as `clients`.
      if name == "a client group" { return [] }
      return [(path, fields)] + nestedSections(of: fields, path: path)
    case .map(_, let value): return nestedSections(of: value, path: "\(path).NAME")
    case .list(let item): return nestedSections(of: item, path: "\(path).0")
    case .either(let shapes): return shapes.flatMap { nestedSections(of: $0, path: path) }
    case .scalar, .words, .anything: return []
    }
  }

  private static func markdownTable(_ title: String, _ fields: [FieldDocumentation]) -> String {
    var text = "### \(title)\n\n| Field | Value | Default | Meaning |\n|---|---|---|---|\n"
    for field in fields {
      let value = escapeCell(describe(field.shape))
      text +=
        "| `\(field.name)` | \(value) | \(escapeCell(field.absent)) | \(escapeCell(field.about)) |\n"
    }
    return text
  }

  private static func describe(_ shape: ValueSyntax) -> String {
    switch shape {
    case .scalar(let noun, let example, _): "\(noun), as `\(example)`"
    case .words(let words): words.map { "`\($0)`" }.joined(separator: ", ")
    case .object(_, let fields):
      "a mapping: " + fields.map { "`\($0.name)`" }.joined(separator: ", ")
    case .map(let key, let value): "a mapping from \(key) to \(describe(value))"
    case .list(let item): "a list of: \(describe(item))"
    case .either(let shapes): shapes.map(describe).joined(separator: "; or ")
    case .anything(let noun): noun
    }
  }

  private static func escapeCell(_ text: String) -> String { text.replacing("|", with: "\\|") }
}
