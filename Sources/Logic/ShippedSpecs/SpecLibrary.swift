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

  /// The names of the modules that have configurations, in the order of their paths.
  package static var checkedModules: [String] {
    paths.filter { $0.hasSuffix(".tla") }.compactMap { path in
      let parts = path.split(separator: "/")
      return parts.last == "MC\(parts[parts.count - 2]).tla" ? String(parts[parts.count - 2]) : nil
    }
  }

  /// Finds one of ``checkedModules``, also as `phoenix-store` for `PhoenixStore`.
  package static func checkedModule(spelled word: String) -> String? {
    checkedModules.first { $0.lowercased() == word.lowercased().filter { $0 != "-" } }
  }

  /// Whether a shipped file has this name and these bytes, wherever the text is from.
  package static func isShipped(_ text: SourceText) -> Bool {
    let shipped = file(String(text.name.split(separator: "/").last ?? ""))?.bytes
    // The build adds a missing last newline.
    return shipped == text.bytes || shipped == text.bytes + [0x0A]
  }

  /// Names texts for an answer: a user's file by its path, and all shipped ones as `built-in`.
  package static func origins(of texts: [SourceText]) -> [String] {
    texts.filter { !isShipped($0) }.map(\.name)
      + (texts.contains(where: isShipped) ? ["built-in"] : [])
  }

  /// The configurations in the folder of a module such as `Teleport`, sorted by name.
  package static func configurations(of module: String) -> [SourceText] {
    files.filter {
      $0.path.hasSuffix(".cfg") && $0.path.split(separator: "/").dropLast().last == module[...]
    }.map { SourceText(name: $0.path, text: $0.text) }
  }
}
