@testable import NocturneScenarios

/// Writes the tables of the scenario reference, from the field declarations and from examples.
struct ScenarioFieldTables {
  /// The fields of one mapping, with its occurrences in the examples.
  private struct FieldGroup {
    var path: [String]
    var fields: [FieldDocumentation]
    var examples: [YAMLNode]

    var title: String { "`" + path.joined(separator: ".") + "`" }

    func covers(_ other: FieldGroup) -> Bool {
      other.fields.allSatisfy { field in
        fields.contains { $0.name == field.name && $0.about == field.about }
      }
    }
  }

  private static let maxExampleLength = 48

  private(set) var fieldsWithoutExample: [String] = []
  private var written: [FieldGroup] = []

  /// One table for these top-level fields, and one for each new kind of mapping inside them.
  mutating func markdown(for fields: [FieldDocumentation], examples: [YAMLNode]) -> String {
    var queue = [FieldGroup(path: [], fields: fields, examples: examples)]
    var blocks: [String] = []
    while !queue.isEmpty {
      let group = queue.removeFirst()
      if let earlier = written.first(where: { $0.covers(group) }) {
        let names = Self.codeList(group.fields.map(\.name))
        blocks.append("\(group.title) takes \(names), as in \(earlier.title).")
        continue
      }
      written.append(group)
      if !group.path.isEmpty { blocks.append("In \(group.title):") }
      var rows = ["| Field | Example | Meaning | Default |", "|---|---|---|---|"]
      for field in group.fields {
        let path = group.path + [field.name]
        let values: [YAMLNode] = group.examples.compactMap { $0[field.name] }
        if values.isEmpty { fieldsWithoutExample.append(path.joined(separator: ".")) }
        rows.append(Self.row(for: field, values))
        queue += Self.groups(in: field.shape, at: path, values)
      }
      blocks.append(rows.joined(separator: "\n"))
    }
    return blocks.joined(separator: "\n\n")
  }

  private static func groups(
    in shape: ValueSyntax, at path: [String], _ values: [YAMLNode]
  ) -> [FieldGroup] {
    switch shape {
    case .object(_, let fields): [FieldGroup(path: path, fields: fields, examples: values)]
    case .map(_, let value):
      groups(in: value, at: path + ["NAME"], values.flatMap { $0.entries }.map(\.value))
    case .list(let item): groups(in: item, at: path + ["0"], values.flatMap { items(of: $0) })
    case .either(let shapes): shapes.flatMap { groups(in: $0, at: path, values) }
    case .scalar, .words, .anything: []
    }
  }

  private static func items(of node: YAMLNode) -> [YAMLNode] {
    if case .sequence(let items) = node.content { items } else { [] }
  }

  private static func row(for field: FieldDocumentation, _ values: [YAMLNode]) -> String {
    let texts: [String] = values.map { $0.flowText(isExact: false) }
    let example = texts.first { $0.count <= maxExampleLength }.map { "`\($0)`" } ?? "see above"
    let words = keywords(of: field.shape)
    let isExplained = words == ["true", "false"] || words.allSatisfy { field.about.contains($0) }
    let meaning = isExplained ? field.about : "\(field.about) Keywords: \(codeList(words))."
    let cells: [String] = ["`\(field.name)`", example, meaning, field.absent]
    let escaped: [String] = cells.map { $0.replacing("|", with: "\\|") }
    return "| " + escaped.joined(separator: " | ") + " |"
  }

  private static func keywords(of shape: ValueSyntax) -> [String] {
    switch shape {
    case .words(let words): words
    case .either(let shapes): shapes.flatMap { keywords(of: $0) }
    case .scalar, .object, .map, .list, .anything: []
    }
  }

  private static func codeList(_ words: [String]) -> String {
    words.map { "`\($0)`" }.joined(separator: ", ")
  }
}
