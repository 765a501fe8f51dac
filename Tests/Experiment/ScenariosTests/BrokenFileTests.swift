import NocturneDiagnostics
import NocturneScenarios
import Testing

@Suite("Diagnostics for invalid scenario files")
struct BrokenFileTests {
  static let names = Golden.names(in: "Broken")

  @Test("A broken file gives its golden diagnostics and no case", arguments: names)
  func diagnostics(name: String) throws {
    let bytes = try Golden.bytes(of: "Broken/\(name).yaml")
    let text = SourceText(name: "\(name).yaml", bytes: bytes)
    let file = ScenarioFile.load(
      text, overrides: Self.overrides(in: text), systems: SampleSystems.all)
    try Golden.expect(file.diagnostics.rendered, "Broken/\(name).txt")
    #expect(file.diagnostics.hasErrors)
    #expect(file.cases.isEmpty)
  }

  @Test("The invalid files cover every diagnostic code")
  func coverage() throws {
    #expect(Self.names.count >= 25)
    var seen: Set<String> = []
    for name in Self.names {
      let golden = String(
        decoding: try Golden.bytes(of: "Broken/\(name).txt"), as: UTF8.self)
      for code in ScenarioDiagnostic.allCases where golden.contains("[\(code.rawValue)]") {
        seen.insert(code.rawValue)
      }
    }
    // These codes need files too large to commit. Other tests generate them.
    let elsewhere: Set = ["file-too-large", "too-large"]
    let missing = ScenarioDiagnostic.allCases.map(\.rawValue)
      .filter { !seen.contains($0) && !elsewhere.contains($0) }
    #expect(missing.isEmpty)
  }

  /// Comments of the form `# --set KEY=VALUE` at the start of a file.
  static func overrides(in text: SourceText) -> [CommandLineOverride] {
    (1...text.lineCount).compactMap { number in
      let line = text.line(number)
      guard line.hasPrefix("# --set "), let equals = line.firstIndex(of: "=") else { return nil }
      let key = line[line.index(line.startIndex, offsetBy: 8)..<equals]
      return CommandLineOverride(
        key: String(key), value: String(line[line.index(after: equals)...]))
    }
  }
}
