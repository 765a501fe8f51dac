import NocturneKit
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// Performs commands in this process, with one system and a folder of its own.
struct Workbench: ~Copyable {
  let system: SystemEntry
  let folder: TemporaryFolder

  /// The path of the scenario, which has these fields besides its name and system.
  let scenario: String

  init(_ system: SystemEntry, _ fields: String) throws {
    let folder = try TemporaryFolder()
    scenario = try folder.file("s.yaml", "name: s\nsystem: \(system.schema.name)\n" + fields)
    self.folder = folder
    self.system = system
  }

  func path(_ name: String) -> String { Path.join(folder.path, name) }

  /// Performs a command on the scenario, or on another file, and returns its JSON.
  ///
  /// Without `--out`, the results go to the folder `results`.
  @discardableResult
  func expect(
    _ exit: ExitCode, _ command: String, on file: String? = nil, _ options: String...,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> JSON {
    let answer = self.answer([command, file ?? scenario] + options + ["--json"])
    let comment = Comment(rawValue: answer.output + answer.errors)
    try #require(answer.exit == exit, comment, sourceLocation: sourceLocation)
    return try JSON(parsing: answer.output.utf8.filter { $0 != UInt8(ascii: "\n") })
  }

  /// Performs a command line, and returns what it prints.
  func answer(_ words: [String]) -> Answer {
    let hasResults = ["run", "hunt", "check", "capacity"].contains(words[0])
    let out = hasResults && !words.contains("--out") ? ["--out", path("results")] : []
    let console = CapturedConsole()
    let exit = Command.main(words + out, console: console, systems: Registry([system]))
    return (exit, console.output, console.errors)
  }
}

extension JSON {
  /// The values at a path such as `cases.0.properties.*.verdict`, where `*` stands for each item.
  func values(at path: String) -> [JSON] {
    path.split(separator: ".").reduce([self]) { values, step in
      values.flatMap { value -> [JSON] in
        guard let items = try? value.list("") else { return value[String(step)].map { [$0] } ?? [] }
        return Int(step).map { Array(items.dropFirst($0).prefix(1)) } ?? items
      }
    }
  }

  /// The same values as texts. A string loses its quotes.
  func texts(at path: String) -> [String] { values(at: path).map { $0.stringValue ?? $0.text } }
}
