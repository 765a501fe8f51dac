import NocturneCatalog
import NocturneKit
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneRunner

@Suite("Checks of the shipped TLA+ modules")
struct CheckModuleTests {
  private func check(_ line: String) -> Answer {
    nocturne(["spec", "check"] + line.split(separator: " ").map(String.init))
  }

  @Test("A module's name selects all its configurations, and --config one")
  func cases() {
    let all = check("VoteOnce --json")
    #expect(all.exit == .met && all.output.matches(of: /"config":/).count == 2)
    let one = check("projection --config repaired --json")
    #expect(one.exit == .met && one.output.contains(#""distinct":737,"#))
    #expect(check("VoteOnce --no-expect").exit == .unmet)
  }

  @Test("Each module with configurations has a name")
  func modules() {
    let folders = SpecLibrary.paths.filter { $0.hasSuffix(".cfg") }.map {
      Path.name(of: Path.parent(of: $0))
    }
    #expect(Set(folders) == Set(SpecLibrary.checkedModules))
  }

  @Test("A checkout whose specs differ from the compiled ones is noticed")
  func staleSpecs() throws {
    let folder = try TemporaryFolder()
    func staleFiles() -> [String] {
      SourceTree.diagnoseStaleSpecs(at: folder.path).map(\.file)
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

  @Test("No model hides a scenario of the same name")
  func names() { #expect(Set(Models.all.names).isDisjoint(with: ScenarioLocator.names)) }
}
