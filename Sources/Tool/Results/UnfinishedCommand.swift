import NocturneHost
import NocturneReporting
import NocturneRunner

/// A file among the results that stands for a command until it has ended without an error.
///
/// A broken scenario, a program that does not start and a kill leave no result. Without this file,
/// `report` would see only the other results, and pass.
package struct UnfinishedCommand {
  static let suffix = ".unfinished"

  private let command: String
  private let operands: String
  private let path: String

  /// Returns nil if a link is in the file's place, or if no operand exists.
  package init?(_ command: String, operands words: [String], below root: String) {
    // No later command would replace the file of a mistyped name.
    let found = words.filter {
      FileSystem.kind(of: $0) != nil || ScenarioLocator.resolvePath($0) != nil
    }
    if found.isEmpty { return nil }
    self.command = command
    operands = found.joined(separator: " ")
    let parts = found.flatMap { $0.split(separator: "/") }.filter { $0 != "." }.map(String.init)
    let name = FileName.percentEncoded(([command] + parts).joined(separator: ","))
    guard let path = try? ResultPath.resolve(name + Self.suffix, below: root) else { return nil }
    self.path = path
  }

  /// The files beside a scenario's folder of results that are about this scenario.
  ///
  /// - Parameter references: The operands from which its results were made.
  static func all(beside folder: String, references: [String]) -> [StoredResult] {
    struct Fields: Decodable { let scenario: String }
    guard let real = FileSystem.realPath(of: folder) else { return [] }
    let root = Path.parent(of: real)
    let names = ([real] + references).map(Path.name).flatMap { [$0, $0 + ScenarioLocator.suffix] }
    let files = ((try? FileSystem.entryNames(in: root)) ?? []).filter { $0.hasSuffix(suffix) }
    return files.map { StoredResult(Path.join(root, $0)) }.filter { file in
      let words = file.decodeResult(as: Fields.self)?.scenario.split { $0 == " " || $0 == "/" }
      return words?.contains { names.contains(String($0)) } == true
    }
  }

  package func begin() { write(beginning) }

  /// Records an error, which stays until the same command runs on the same files again.
  package func fail(_ error: String, _ exit: ExitCode) { write(text(exit, error.firstLine)) }

  package func end() {
    if StoredResult(path).resultJSON == beginning { try? FileSystem.remove(path) }
  }

  private var beginning: String { text(.inconclusive, "It was killed, or is still running.") }

  private func text(_ exit: ExitCode, _ error: String) -> String {
    (["scenario": operands, "error": error] as JSONObject).output(of: command, exit: exit.rawValue)
  }

  /// A command that cannot write here says so itself, when it writes its results.
  private func write(_ text: String) { try? AtomicFile.write(text, to: path) }
}
