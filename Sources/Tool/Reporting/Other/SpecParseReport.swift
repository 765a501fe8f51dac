import NocturneDiagnostics
import NocturneTLAPlus

/// The output of `spec parse` for a valid module.
package struct SpecParseReport: Sendable {
  private let modules: ModuleSet

  package init(_ modules: ModuleSet) { self.modules = modules }

  package var text: String {
    let definitions = NumberFormat.pluralised(modules.definitions.count, "definition")
    let lines = ["\(modules.name): the syntax and the names are valid; \(definitions)"]
    let imports = modules.sources.dropFirst().map { "imports " + $0.name.printable() }
    return (lines + imports).joined(separator: "\n")
  }

  package var json: String {
    let json: JSONObject = [
      "module": modules.name, "files": modules.sources.map(\.name),
      "definitions": modules.definitions.jsonObjects { ["name": $0.name, "line": $0.line] },
    ]
    return json.output(of: "spec", exit: 0, diagnostics: modules.warnings)
  }
}
