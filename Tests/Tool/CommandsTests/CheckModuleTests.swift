import NocturneCatalog
import NocturneKit
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneRunner

@Suite("Checks of the shipped TLA+ modules")
struct CheckModuleTests {
  private func check(_ line: String) -> Answer {
    nocturne(["check"] + line.split(separator: " ").map(String.init))
  }

  @Test("The default variant has TLC's counts")
  func counts() {
    let answer = check("projection --json")
    #expect(answer.exit == .met && answer.output.contains(#""engine":"tla""#))
    #expect(answer.output.contains(#""distinct":737,"#))
  }

  @Test("A bound sets a constant, and the expectation stays")
  func bounds() {
    let line = "projection --variant published --property ExactlyOnce"
    #expect(check(line).exit == .met && check(line + " --no-expect").exit == .unmet)
    // The published projector applies an event twice only after a crash.
    for name in ["MaxCrashes", "crashes"] {
      let answer = check(line + " --bounds \(name)=0")
      #expect(answer.exit == .unmet && answer.output.contains("verdict: ExactlyOnce holds"))
    }
    #expect(check("projection --bounds Variant=1").exit == .usage)
  }

  @Test("A checkout whose specs differ from the compiled ones is noticed")
  func staleSpecs() throws {
    let folder = try TemporaryFolder()
    func staleFiles() -> [String] {
      SourceTree.diagnoseStaleSpecs(at: folder.path, severity: .error).map(\.file)
    }
    func write(_ text: String, to path: String) throws {
      _ = try FileSystem.makeFolders(Path.parent(of: Path.join(folder.path, path)))
      try AtomicFile.write(text, to: Path.join(folder.path, path))
    }
    for path in ["Package.swift", "Sources/Kit/NocturneKit/a"] { try write("", to: path) }
    #expect(staleFiles() == [SpecLibrary.paths[0]], "a deleted file")
    for file in SpecLibrary.paths.compactMap(SpecLibrary.file) {
      try write(file.text, to: file.name)
    }
    #expect(staleFiles().isEmpty)
    for path in ["specs/New.tla", "specs/ledger/Teleport/Teleport.tla"] {
      try write("edited", to: path)
      #expect(staleFiles() == [path])
    }
  }

  @Test("A property of another variant has no expectation")
  func otherProperty() {
    let answer = check("projection --property NeverRestartedAndDone --json")
    #expect(answer.exit == .unmet && answer.output.contains(#""violated","expected":null"#))
  }

  @Test("No model hides a scenario of the same name")
  func names() { #expect(Set(Models.all.names).isDisjoint(with: ScenarioLocator.names)) }
}
