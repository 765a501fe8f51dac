import NocturneDiagnostics
import NocturneHost
import NocturneReporting
import NocturneScenarios
import NocturneShippedFiles
import Synchronization

/// Finds a scenario by path, or by name: first under `scenarios/`, then among the shipped ones.
package enum ScenarioLocator {
  package static let suffix = ".yaml"

  /// The folders to search. A launcher script stands beside the scenarios of its child.
  private static let folders: [String] = {
    let beside = Path.join(Path.parent(of: CommandLineText.program), "scenarios")
    return CommandLineText.nodeOptions.isEmpty || beside == "scenarios" || beside == "./scenarios"
      ? ["scenarios"] : ["scenarios", beside]
  }()

  /// Set by a program that has the shipped systems. A user's own program lacks them.
  package static let offersShipped = Atomic(false)

  /// The paths of the scenarios that are compiled in. None of them uses a child's system.
  private static var shipped: [String] {
    let isOffered = offersShipped.load(ordering: .relaxed)
    guard isOffered, CommandLineText.nodeOptions.isEmpty else { return [] }
    return ShippedFile.all.map(\.path).filter { $0.hasPrefix("scenarios/") }
  }

  /// The file for a path or a name; nil if there is none, or if the name is ambiguous.
  package static func resolvePath(_ word: String) -> String? {
    if FileSystem.kind(of: word) == .file || shippedText(at: word) != nil { return word }
    let matches = paths(named: word)
    return matches.count == 1 ? matches[0] : nil
  }

  /// The scenarios of this name in the first folder that has any, or else the shipped one.
  package static func paths(named word: String) -> [String] {
    for folder in folders {
      let matches = scenarioFiles(in: folder).filter { name(of: $0) == word }
      if !matches.isEmpty { return matches.map { Path.join(folder, $0) } }
    }
    return shipped.filter { name(of: $0) == word }
  }

  /// Reads the scenario at a path that ``resolvePath(_:)`` has returned.
  package static func read(_ path: String) throws(FileError) -> SourceText {
    if let text = shippedText(at: path) { return SourceText(name: path, text: text) }
    return try InputFile(path, as: .scenario).text
  }

  /// Nil if a file has this path too, because the user's own file wins.
  private static func shippedText(at path: String) -> String? {
    FileSystem.kind(of: path) == nil && shipped.contains(path) ? ShippedFile.text(of: path) : nil
  }

  /// Returns a function that reads files relative to the scenario's folder.
  package static func makeFileReader(beside scenario: String) -> (String) -> SourceText? {
    { name in
      let path = name.hasPrefix("/") ? name : Path.join(Path.parent(of: scenario), name)
      return try? InputFile(path, as: .referenced).text
    }
  }

  /// Explains why ``resolvePath(_:)`` returned nil for `word`.
  static func explainMissing(_ word: String) -> (message: String, hint: String) {
    switch FileSystem.kind(of: word) {
    case .folder:
      let isResult = FileSystem.kind(of: Path.join(word, ResultFolder.commandFile)) == .file
      let hint =
        isResult
        ? "it holds results; 'nocturne replay' repeats them, and its run.txt holds the command"
        : "name the file of a scenario"
      let isEmpty = !isResult && scenarioFiles(in: word).isEmpty
      return (
        "'\(word)' is a folder, not a scenario" + (isEmpty ? ", and it holds none" : ""), hint
      )
    case .other:
      return ("'\(word)' is a device or a pipe, not a file", "name the file of a scenario")
    case nil where paths(named: word).count > 1:
      let hint = "give a path: " + paths(named: word).joined(separator: " or ")
      return ("several scenarios are named '\(word)'", hint)
    case .file, nil:
      let hint = DidYouMean.hint(for: word, among: names, kind: "scenarios")
      return ("there is no scenario '\(word)'", hint)
    }
  }

  /// The names of all scenarios, sorted.
  package static var names: [String] {
    Set((folders.flatMap(scenarioFiles) + shipped).map(name)).sorted()
  }

  /// The relative paths of the scenarios in `folder`, then of those in its direct subfolders.
  package static func scenarioFiles(in folder: String) -> [String] {
    let entries = (try? FileSystem.entryNames(in: folder)) ?? []
    let nested = entries.flatMap { entry in
      ((try? FileSystem.entryNames(in: Path.join(folder, entry))) ?? []).map {
        Path.join(entry, $0)
      }
    }
    return (entries + nested).filter {
      $0.hasSuffix(suffix) && FileSystem.kind(of: Path.join(folder, $0)) == .file
    }
  }

  private static func name(of path: String) -> String {
    String(Path.name(of: path).dropLast(suffix.count))
  }
}
