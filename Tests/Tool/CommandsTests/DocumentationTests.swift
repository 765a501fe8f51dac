import NocturneCatalog
import NocturneRegistration
import NocturneScenarios
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneRunner

@Suite("Documents")
struct DocumentationTests {
  private static let root = ReferenceTests.root

  private static func text(of document: String) throws -> String {
    String(decoding: try FileSystem.content(of: Path.join(root, document)), as: UTF8.self)
  }

  @Test(
    "The scenario that a document shows runs as it stands, and meets its expectations",
    arguments: ["Sources/Guides/ScenarioFiles.md", "Sources/Guides/TheLedger.md"])
  func example(document: String) throws {
    let text = try Self.text(of: document)
    let parts = text.split(separator: /```yaml.*\n/, maxSplits: 1)
    let scenario = try #require(parts.last?.split(separator: "\n```\n", maxSplits: 1).first)
    try #require(scenario.hasPrefix("name: "))

    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "example.yaml")
    try AtomicFile.write(String(scenario), to: file)
    let console = CapturedConsole()
    let exit = Command.main(["run", file, "--out", folder.path], console: console)
    #expect(exit == .met, "\(console.errors)\(console.output)")
  }

  @Test("The guide's formulas have the documented verdicts")
  func formulas() throws {
    let text = try Self.text(of: "Sources/Guides/Properties.md")
    let part = try #require(text.split(separator: "```yaml\nformulas:", maxSplits: 1).last)
    let formulas = try #require(part.split(separator: "\n```\n", maxSplits: 1).first)
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "formulas.yaml")
    let head = """
      name: formulas
      system: nocturne
      n: 4
      clients: {count: 2, load: {rate: 10/s, commands: 3}}
      """
    try AtomicFile.write("\(head)\nformulas:\(formulas)\n", to: file)
    let console = CapturedConsole()
    let exit = Command.main(["run", file, "--out", folder.path], console: console)
    #expect(exit == .met, "\(console.errors)\(console.output)")
  }

  @Test("Every command of the README and the guides can be given, and its subject exists")
  func commands() throws {
    let readme = try Self.text(of: "README.md")
    let guides = try Self.text(of: "Sources/Guides/README.md").matches(of: /\((\w*\.md)\)/)
      .map { "Sources/Guides/" + $0.1 }
    #expect(guides.count >= 7)
    let text = try readme + guides.map(Self.text).joined()
    let blocks = text.split(separator: "```sh\n").dropFirst().compactMap {
      $0.split(separator: "\n```\n", maxSplits: 1).first
    }
    var known = 0
    for line in blocks.joined(separator: "\n").split(separator: "\n") {
      for command in Self.commands(of: line) where command.first == "nocturne" {
        let words = Command.movingLeadingNodeOption(Array(command.dropFirst()))
        let arguments = try #require(try? ArgumentParser.parse(words), "\(line)")
        guard [.run, .check, .replay, .shrink].contains(arguments.command),
          let name = arguments.operands.first, !name.hasSuffix(ScenarioLocator.suffix),
          !name.contains("/")
        else { continue }
        known += 1
        let isModel = arguments.command == .check && Models.all.names.contains(name)
        #expect(
          isModel
            || ReferenceTests.scenarios.map(Path.name).contains(name + ScenarioLocator.suffix),
          "\(line)")
      }
    }
    #expect(known > 40)
  }

  @Test("The README is short")
  func readme() throws { #expect(try Self.text(of: "README.md").count { $0 == "\n" } <= 200) }

  /// The words of each command of a line, as a shell would read what the README shows.
  private static func commands(of line: Substring) -> [[String]] {
    var commands: [[String]] = [[]]
    var word: String?
    var isQuoted = false
    for character in line + " " {
      switch character {
      case "'":
        isQuoted.toggle()
        word = word ?? ""
      case " " where !isQuoted:
        if word == "#" || word == ">" { return commands }
        if word == "&&" {
          commands.append([])
        } else if let word {
          commands[commands.count - 1].append(word)
        }
        word = nil
      default: word = (word ?? "") + String(character)
      }
    }
    return commands
  }
}
