import NocturneDiagnostics

/// The files of `specs/`, which are compiled into the program.
///
/// Each text is named by its path in the repository, such as `specs/ledger/Teleport/Teleport.tla`.
public enum SpecLibrary {
  private static let files = embeddedFiles()

  /// The paths of all files, sorted.
  package static var paths: [String] { files.map(\.path) }

  /// The file with this path, or with this name in any folder; nil if there is none.
  package static func file(_ name: String) -> SourceText? {
    files.first { $0.path == name || $0.path.hasSuffix("/" + name) }
      .map { SourceText(name: $0.path, text: $0.text) }
  }

  /// The module with this name, such as `Teleport` or `MCTeleport`; nil if there is none.
  public static func module(_ name: String) -> SourceText? { file(name + ".tla") }

  /// The configurations in the folder of a module such as `Teleport`, sorted by name.
  package static func configurations(of module: String) -> [SourceText] {
    files.filter {
      $0.path.hasSuffix(".cfg") && $0.path.split(separator: "/").dropLast().last == module[...]
    }.map { SourceText(name: $0.path, text: $0.text) }
  }
}
