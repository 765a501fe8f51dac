import NocturneCatalog
import NocturneDiagnostics
import NocturneMachine
import NocturneRegistration
import Testing

@testable import NocturneHost
@testable import NocturneScenarios

/// In each section of the page, a comment names top-level fields. The rest of it is generated.
@Suite("The scenario reference")
struct ScenarioReferenceTests {
  private static let path = Path.join(ReferenceTests.root, "Sources/Guides/ScenarioReference.md")

  @Test("Every example loads without a warning")
  func examplesLoad() throws {
    let store = try Self.usersSystem()
    let systems = Systems.all.schemas.adding(store.name, store)
    for example in Self.examples(in: try fileText(Self.path)) {
      let tree = try #require(YAMLNode(parsing: example), "\(example)")
      var text = example
      if tree["name"] == nil { text += "name: example\n" }
      if tree["system"] == nil { text += "system: nocturne\n" }
      let file = ScenarioFile.load(SourceText(name: "example", text: text), systems: systems)
      #expect(file.diagnostics.isEmpty, "\(text)\(file.diagnostics.rendered)")
    }
  }

  @Test("Every field has an example in its section, and the tables are up to date")
  func tablesAreCurrent() throws {
    let page = try fileText(Self.path)
    var unlisted = Scenario.mapping.documentation()
    var tables = ScenarioFieldTables()
    var sections: [String] = page.split(separator: "\n## ").map { String($0) }
    for (index, section) in sections.enumerated() {
      guard let mark = section.firstMatch(of: /<!-- fields: (.+) -->/) else { continue }
      var fields: [FieldDocumentation] = []
      for name in mark.output.1.split(separator: " ") {
        let found = unlisted.firstIndex { $0.name == name }
        let position = try #require(found, "'\(name)' is unknown, or listed twice")
        fields.append(unlisted.remove(at: position))
      }
      let examples = Self.examples(in: section).compactMap { YAMLNode(parsing: $0) }
      let markdown = tables.markdown(for: fields, examples: examples)
      sections[index] = "\(section[..<mark.range.upperBound])\n\n\(markdown)\n"
    }
    let missing: [String] = unlisted.map(\.name) + tables.fieldsWithoutExample
    #expect(missing.isEmpty, "ScenarioReference.md needs examples of \(missing)")

    let generated = sections.joined(separator: "\n## ")
    if Subprocess.environmentVariable("UPDATE_GOLDEN") == "1" {
      try AtomicFile.write(generated, to: Self.path)
    } else if generated != page {
      Issue.record("ScenarioReference.md: run with UPDATE_GOLDEN=1, then read the diff")
    }
  }

  private static func examples(in text: String) -> [String] {
    text.split(separator: "```yaml\n").dropFirst().map { String($0.split(separator: "```")[0]) }
  }

  /// Stands for a user's program, with the features that no built-in system has.
  private static func usersSystem() throws -> SystemSchema {
    var schema = try #require(Systems.all.schemas[named: "signed-vote"])
    schema.name = "my-store"
    schema.hasConnections = true
    schema.addFiles()
    schema.implements += [.spares, .tasks, .roles]
    schema.emittedFacts += ["elected", "ready"]
    schema.operatorRequests = [
      OperatorRequest.Kind("add", namesMember: true), OperatorRequest.Kind("snapshot"),
    ]
    return schema
  }
}
