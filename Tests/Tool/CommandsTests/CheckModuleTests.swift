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

  @Test("A bound that disables an action is reported")
  func neverTaken() {
    #expect(check("vote-once --bounds Quorum=9").output.contains("never taken Decide"))
    #expect(!check("vote-once").output.contains("never taken"))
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

  @Test("A false assumption is an error at its line", arguments: ["", " --explore"])
  func assumption(option: String) {
    let answer = check("hysteresis-pub --bounds Window=0" + option)
    #expect(answer.exit == .badInput && answer.errors.contains("HysteresisPub.tla:3"))
  }

  @Test(
    "An option that a module does not support is refused",
    arguments: ["--checkpoint nowhere", "--reduce symmetry"])
  func refused(option: String) { #expect(check("projection " + option).exit == .usage) }

  @Test("A limit leaves the properties undecided")
  func limit() {
    let answer = check("teleport --property I1 --states 100")
    #expect(answer.exit == .inconclusive && answer.output.contains("--states 100 --property I1\n"))
  }

  @Test("The graph has TLC's number of states")
  func graph() throws {
    let folder = try TemporaryFolder()
    let answer = nocturne(["check", "fairness-forms", "--graph", Path.join(folder.path, "a.dot")])
    #expect(answer.exit == .met && answer.output.hasSuffix(", 16 states\n"))
  }

  @Test("No model hides a scenario of the same name")
  func names() { #expect(Set(Models.all.names).isDisjoint(with: ScenarioLocator.names)) }
}
