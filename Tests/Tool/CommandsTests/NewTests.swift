import NocturneRunner
import NocturneShippedFiles
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("New scenarios and systems")
struct NewTests {
  @Test("A scenario is one file, with its name in it, and is never overwritten")
  func scenario() throws {
    let folder = try TemporaryFolder()
    let path = Path.join(folder.path, "scenarios/lossy-link.yaml")
    let console = CapturedConsole()
    let words = ["new", "scenario", "lossy-link", "--folder", folder.path]
    #expect(Command.main(words, console: console) == .met)
    #expect(console.output == "made \(path)\n")
    let text = String(decoding: try FileSystem.content(of: path), as: UTF8.self)
    #expect(text.contains("lossy-link") && !text.contains("{{"))
    #expect(Command.main(words, console: console) == .inputOutput)
    #expect(
      console.errors == "error: cannot create '\(path)': it exists already [file-system]\n")
  }

  @Test("A system is one folder, made whole, with its name in paths and texts")
  func system() throws {
    let folder = try TemporaryFolder()
    let console = CapturedConsole()
    let words = ["new", "system", "PingPong", "--folder", folder.path]
    #expect(Command.main(words, console: console) == .met)
    let made = console.output.split(separator: "\n").dropLast().map {
      String($0.dropFirst("made ".count))
    }
    var lines = 0
    for path in made {
      let text = String(decoding: try FileSystem.content(of: path), as: UTF8.self)
      #expect(!text.contains("{{") && !path.contains("{{") && !text.contains("signed-vote"))
      // A package binds its own copy of the module.
      #expect(!text.contains("SpecLibrary"))
      #expect(!text.contains("signedVote") && !text.contains("package import"))
      #expect(text.contains(ShippedFile.origin) == path.hasSuffix("Package.swift"))
      if path.contains("/Sources/"), path.hasSuffix(".swift") { lines += text.count { $0 == "\n" } }
    }
    #expect((50...130).contains(lines))
    #expect(try FileSystem.entryNames(in: folder.path) == ["PingPong"])
    #expect(Command.main(words, console: console) == .inputOutput)
  }

  @Test(
    "A system depends on the URL or the folder that is given",
    arguments: [
      ("https://example.org/a/sim.git", #"url: "https://example.org/a/sim.git""#, "sim"),
      ("git@example.org:sim", #"url: "git@example.org:sim""#, "sim"),
      (#"file:///a "b"/c/"#, #"url: "file:///a \"b\"/c/""#, "c"),
      (".", #"path: "\#(ReferenceTests.root)""#, Path.name(of: ReferenceTests.root)),
    ])
  func dependency(place: String, declaration: String, identity: String) throws {
    let folder = try TemporaryFolder()
    let words = ["new", "system", "Commands", "--folder", folder.path, "--package"]
    #expect(Command.main(words + [folder.path], console: CapturedConsole()) == .inputOutput)
    #expect(Command.main(words + [place], console: CapturedConsole()) == .met)
    let manifest = try fileText(Path.join(folder.path, "Commands/Package.swift"))
    #expect(manifest.contains(declaration) && manifest.contains(#"package: "\#(identity)""#))
  }

  /// Tests/Adapters/python runs these folders.
  @Test(
    "A system in another language holds its adapter, and no path but in the ignored note",
    arguments: [
      ("python", "protocol.py", "adapter/nocturne/__init__.py"),
      ("go", "main.go", "adapter/go.mod"),
      ("rust", "src/main.rs", "adapter/src/lib.rs"),
    ])
  func otherLanguage(language: String, node: String, adapter: String) throws {
    let folder = try TemporaryFolder()
    let console = CapturedConsole()
    let words = ["new", "system", "TemporalLogic", "--language", language, "--folder", folder.path]
    #expect(Command.main(words, console: console) == .met)
    let top = Path.join(folder.path, "TemporalLogic")
    func text(_ path: String) throws -> String {
      String(decoding: try FileSystem.content(of: Path.join(top, path)), as: UTF8.self)
    }
    func files(below path: String) throws -> [String] {
      try FileSystem.entryNames(in: Path.join(top, path)).map { path + $0 }.flatMap {
        FileSystem.kind(of: Path.join(top, $0)) == .folder ? try files(below: $0 + "/") : [$0]
      }
    }
    let made = try files(below: "")
    #expect(made.contains(adapter) && !made.contains { $0.contains("_test") })
    for path in made where path != ".nocturne-program" {
      for banned in ["{{NAME", "{{DASHED", "signed-vote", "VoteOnce", ReferenceTests.root] {
        #expect(try text(path).contains(banned) == false, "\(path): \(banned)")
      }
    }
    #expect(try text(node).contains(#""temporal-logic""#))
    #expect(try text("scenarios/temporal-logic.yaml").contains("expect: {Agreement: violated}"))
    #expect(try text(".nocturne-program") == Subprocess.ownExecutable())
    #expect(try text(".gitignore").contains(".nocturne-program"))
  }

  @Test("The program holds every scenario and each file of the adapters, byte for byte")
  func shippedFiles() throws {
    for file in ShippedFile.all {
      #expect(try fileText(Path.join(ReferenceTests.root, file.path)) == file.text, "\(file.path)")
    }
    #expect(
      ShippedFile.all.count { $0.path.hasPrefix("scenarios/") } == ReferenceTests.scenarios.count)
  }

  @Test("The examples are copied without what runs have left, and never overwrite a folder")
  func examples() throws {
    let documents = try TemporaryFolder()
    let installed = ["a.py", "nats/nocturne", "__pycache__/a.pyc", ".build/go", "nats/results/a"]
    for path in installed {
      try AtomicFile.write("#!" + path, to: Path.join(documents.path, "examples/" + path))
    }
    let folder = try TemporaryFolder()
    let copy = Path.join(folder.path, "examples")
    try InstalledExamples.copy(from: documents.path, to: copy)
    #expect(try FileSystem.entryNames(in: copy) == ["a.py", "nats"])
    #expect(try FileSystem.entryNames(in: Path.join(copy, "nats")) == ["nocturne"])
    #expect(try fileText(Path.join(copy, "nats/nocturne")) == "#!nats/nocturne")

    try AtomicFile.write("edited", to: Path.join(copy, "a.py"))
    #expect(throws: FileError.self) { try InstalledExamples.copy(from: documents.path, to: copy) }
    #expect(try fileText(Path.join(copy, "a.py")) == "edited")
  }

  /// `.ci/packaging/try-package` runs the command with an installed program.
  @Test("A program that is not installed says where the examples are")
  func examplesInCheckout() throws {
    let folder = try TemporaryFolder()
    let console = CapturedConsole()
    let words = ["new", "examples", "--folder", folder.path]
    #expect(Command.main(words, console: console) == .inputOutput)
    #expect(console.errors.contains("Sources/Adapters"))
    #expect(try FileSystem.entryNames(in: folder.path).isEmpty)
  }

  @Test(
    "A scenario and a system need a name, and the examples take none",
    arguments: [["scenario"], ["system"], ["examples", "mine"], ["examples", "--language", "go"]])
  func names(operands: [String]) {
    #expect(Command.main(["new"] + operands, console: CapturedConsole()) == .usage)
  }

  @Test("Only a system has a language")
  func languageOfScenario() {
    let words = ["new", "scenario", "lossy-link", "--language", "go"]
    #expect(Command.main(words, console: CapturedConsole()) == .usage)
  }

  @Test(
    "Names that would not work are refused",
    arguments: ["", "-", "a-", "-a", "a--b", "A", "a_b", "ä", "a/b", "..", "a b"])
  func badScenarios(name: String) {
    #expect(NameValidator.violatedNamingRule(scenario: name) != nil)
  }

  @Test(
    "Names of systems that would not work are refused",
    arguments: ["", "pingPong", "Ping-Pong", "1Ping", "Äpfel", "Type", "NocturneX", "A/B", "A.B"])
  func badSystems(name: String) {
    #expect(NameValidator.violatedNamingRule(system: name) != nil)
  }

  @Test("Lengths end at 64")
  func lengths() {
    #expect(NameValidator.violatedNamingRule(scenario: String(repeating: "a", count: 64)) == nil)
    #expect(NameValidator.violatedNamingRule(scenario: String(repeating: "a", count: 65)) != nil)
    #expect(NameValidator.violatedNamingRule(system: String(repeating: "A", count: 64)) == nil)
    #expect(NameValidator.violatedNamingRule(system: String(repeating: "A", count: 65)) != nil)
  }

  @Test(
    "Capitals begin words",
    arguments: [
      ("PingPong", "ping-pong"), ("Flatnet", "flatnet"), ("TwoPC", "two-pc"),
      ("PBFTNode", "pbft-node"), ("Raft2Log", "raft2-log"), ("A", "a"),
    ])
  func dashes(name: String, dashed: String) {
    #expect(NameValidator.kebabCased(name) == dashed)
    #expect(NameValidator.violatedNamingRule(scenario: dashed) == nil)
  }
}
