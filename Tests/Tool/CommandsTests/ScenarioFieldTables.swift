@testable import NocturneScenarios

/// Writes the tables of the scenario reference, from the field declarations and from examples.
struct ScenarioFieldTables {
  /// The fields of one mapping, with its occurrences in the examples.
  private struct FieldGroup {
    var path: [String]
    var fields: [FieldDocumentation]
    var examples: [YAMLNode]

    var title: String { "`" + path.joined(separator: ".") + "`" }

    /// The page explains the distributions once, under "Values".
    var isDistribution: Bool { fields.contains { $0.name == "lognormal" } }

    func covers(_ other: FieldGroup) -> Bool {
      other.fields.allSatisfy { field in
        fields.contains { $0.name == field.name && $0.about == field.about }
      }
    }
  }

  private(set) var fieldsWithoutExample: [String] = []
  private var written: [FieldGroup] = []

  /// One table for these top-level fields and the fields inside them. A kind of mapping that has
  /// been listed already gets a sentence below the table.
  mutating func markdown(for fields: [FieldDocumentation], examples: [YAMLNode]) -> String {
    var queue = [FieldGroup(path: [], fields: fields, examples: examples)]
    var rows: [String] = ["| Field | Meaning | Default |", "|---|---|---|"]
    var notes: [String] = []
    while !queue.isEmpty {
      let group = queue.removeFirst()
      if group.isDistribution { continue }
      if let earlier = written.first(where: { $0.covers(group) }) {
        let names = Self.codeList(group.fields.map(\.name))
        notes.append("\(group.title) takes \(names), as in \(earlier.title).")
        continue
      }
      written.append(group)
      for field in group.fields {
        let path = group.path + [field.name]
        let values: [YAMLNode] = group.examples.compactMap { $0[field.name] }
        if values.isEmpty { fieldsWithoutExample.append(path.joined(separator: ".")) }
        let inner: [FieldGroup] = Self.groups(in: field.shape, at: path, values)
        // The text of a section introduces its only top-level field.
        let isIntroduced: Bool = group.path.isEmpty && fields.count == 1 && !inner.isEmpty
        if !isIntroduced { rows.append(Self.row(for: field, at: path)) }
        queue += inner
      }
    }
    let blocks: [String] = [rows.joined(separator: "\n")] + notes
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

  private static func row(for field: FieldDocumentation, at path: [String]) -> String {
    let name: String = path.joined(separator: ".")
    let words = keywords(of: field.shape)
    let isExplained = words == ["true", "false"] || words.allSatisfy { field.about.contains($0) }
    let meaning = isExplained ? field.about : "\(field.about) Keywords: \(codeList(words))."
    // The page says once that a rule inherits from the earlier ones.
    let own: String = field.absent.replacing("from earlier rules, else ", with: "")
    let absent: String = own == "must be given" ? "required" : own
    let cells: [String] = ["`\(name)`", meaning, absent]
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
