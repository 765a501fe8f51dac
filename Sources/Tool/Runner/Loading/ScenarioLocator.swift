package import Diagnostics
import Host
import Reporting

/// Finds scenario files: by path, or by name under `scenarios/`.
package enum ScenarioLocator {
  /// The folder in which names are looked for.
  package static let folder = "scenarios"
  /// What a scenario file's name ends on.
  package static let suffix = ".yaml"

  /// The file that a word means; nil when there is none.
  package static func find(_ word: String) -> String? {
    if FileSystem.kind(of: word) == .file { return word }
    return files(in: folder).first { name(of: $0) == word }.map { Path.join(folder, $0) }
  }

  /// Reads the files that a scenario names.
  package static func reader(beside scenario: String) -> (String) -> SourceText? {
    { name in
      let path = name.hasPrefix("/") ? name : Path.join(Path.parent(of: scenario), name)
      guard FileSystem.kind(of: path) == .file else { return nil }
      return (try? FileSystem.content(of: path, limit: 1 << 20)).map {
        SourceText(name: path, bytes: $0)
      }
    }
  }

  /// A diagnostic that nothing is called so, or that what is called so is no scenario.
  static func missing(_ word: String, _ line: CommandLineText, at index: Int) -> Diagnostic {
    switch FileSystem.kind(of: word) {
    case .folder:
      let isResult = FileSystem.kind(of: Path.join(word, ResultFolder.commandFile)) == .file
      return line.diagnostic(
        RunDiagnostic.unknownScenario, at: index, "'\(word)' is a folder, not a scenario",
        hint: isResult
          ? "it holds results; 'nocturne replay' repeats them, and its run.txt holds the command"
          : "name the file of a scenario")
    case .other:
      return line.diagnostic(
        RunDiagnostic.unknownScenario, at: index, "'\(word)' is a device or a pipe, not a file",
        hint: "name the file of a scenario")
    case .file, nil:
      return line.diagnostic(
        RunDiagnostic.unknownScenario, at: index, "there is no scenario '\(word)'",
        hint: DidYouMean.hint(for: word, among: names, kind: "scenarios"))
    }
  }

  /// The names under `scenarios/`, in order; none without that folder.
  package static var names: [String] { files(in: folder).map(name).sorted() }

  /// The relative paths of the scenarios in `folder`, then of those in its direct subfolders.
  package static func files(in folder: String) -> [String] {
    let entries = (try? FileSystem.names(in: folder)) ?? []
    let nested = entries.flatMap { entry in
      ((try? FileSystem.names(in: Path.join(folder, entry))) ?? []).map { Path.join(entry, $0) }
    }
    return (entries + nested).filter {
      $0.hasSuffix(suffix) && FileSystem.kind(of: Path.join(folder, $0)) == .file
    }
  }

  private static func name(of path: String) -> String {
    String(path.split(separator: "/").last?.dropLast(suffix.count) ?? "")
  }
}
