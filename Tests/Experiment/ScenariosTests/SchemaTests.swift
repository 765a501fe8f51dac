import NocturneDiagnostics
import FoundationEssentials
import Testing

@testable import NocturneScenarios

@Suite("Field declarations")
struct SchemaTests {
  @Test("Every default is valid for its field")
  func defaults() {
    // Reading an empty scenario reads every default; a bad one traps.
    let file = ScenarioTests.load("name: d\nsystem: ledger\n")
    #expect(file.diagnostics.isEmpty)
    let empty = ScenarioTests.load(
      """
      name: d
      system: ledger
      liveness: {after: 1 s, within: 1 s}
      check: {}
      clocks: {a: {}}
      byzantine: [{nodes: [], behaviours: []}]
      stores: {wal: {faults: [{kind: torn}]}}
      draw: {n: {oneOf: [4]}}
      """)
    #expect(empty.diagnostics.rendered == "")
  }

  @Test("Every field has a description, and its name is valid in a path")
  func words() {
    func visit(_ shape: ValueSyntax, _ path: String) {
      for field in shape.fields {
        #expect(FieldPath.isValidName(field.name), "\(path).\(field.name)")
        #expect(field.about.hasSuffix("."), "\(path).\(field.name): \(field.about)")
        #expect(!field.absent.isEmpty, "\(path).\(field.name)")
        visit(field.shape, "\(path).\(field.name)")
      }
      switch shape {
      case .map(_, let value), .list(let value): visit(value, path)
      case .either(let shapes): for one in shapes { visit(one, path) }
      case .scalar, .words, .object, .anything: break
      }
    }
    visit(.object(name: "a scenario", fields: Scenario.mapping.documentation()), "")
  }

  @Test("Every code has an explanation, and names are unique")
  func explanations() {
    let registry = DiagnosticRegistry([ScenarioDiagnostic.self])
    #expect(registry.entries.count == ScenarioDiagnostic.allCases.count)
    #expect(ScenarioDiagnostic.entries.count == ScenarioDiagnostic.allCases.count)
  }

  @Test("The committed JSON Schema is up to date")
  func jsonSchema() throws {
    try Golden.expect(
      ScenarioJSONSchema.document, Golden.root.appending(path: "scenarios/scenario.schema.json"))
  }
}

extension ValueSyntax {
  /// The declared fields of this mapping, or of its alternatives.
  fileprivate var fields: [FieldDocumentation] {
    switch self {
    case .object(_, let fields): fields
    case .either(let shapes): shapes.flatMap(\.fields)
    case .scalar, .words, .map, .list, .anything: []
    }
  }
}
