import NocturneDeterminism
import NocturneDiagnostics

/// The files of `specs/`, which are compiled into the program.
///
/// Each text is named by its path in the repository, such as `specs/ledger/Teleport/Teleport.tla`.
public enum SpecLibrary {
  private static let files = embeddedFiles()
  /// Sorted by name, because a command in a checkout looks up every file.
  private static let byName: [(name: String, index: Int)] =
    files.indices.map { (name(of: files[$0].path), $0) }.sorted { $0 < $1 }

  /// The paths of all files, sorted.
  package static var paths: [String] { files.map(\.path) }

  /// The file with this path, or with this name in any folder; nil if there is none.
  package static func file(_ path: String) -> SourceText? {
    let name = Self.name(of: path)
    let found = byName[byName.prefixCount { $0.name < name }...].prefix { $0.name == name }
    return found.map { files[$0.index] }.first { $0.path == path || $0.path.hasSuffix("/" + path) }
      .map { SourceText(name: $0.path, text: $0.text) }
  }

  private static func name(of path: String) -> String {
    let slash = path.utf8.lastIndex(of: UInt8(ascii: "/"))
    return slash.map { String(path[$0...].dropFirst()) } ?? path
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

  /// The one of ``checkedModules`` that a file such as `MCRaft_mine.cfg` or `Raft.cfg` belongs to.
  package static func module(ofConfiguration path: String) -> String? {
    let stem = String(name(of: path).trimmingPrefix("MC").prefix { $0 != "_" && $0 != "." })
    return path.hasSuffix(".cfg") && file("MC\(stem).tla") != nil ? stem : nil
  }

  /// Whether a shipped file has this name and these lines, wherever the text is from.
  package static func isShipped(_ text: SourceText) -> Bool {
    guard let shipped = file(name(of: text.name)) else { return false }
    return shipped.bytes == text.bytes || lines(of: shipped) == lines(of: text)
  }

  /// Whether a text has the name and a quarter of the lines of a shipped file. Many projects have a
  /// `Raft.tla` of their own.
  package static func isCopy(_ text: SourceText) -> Bool {
    guard let shipped = file(name(of: text.name)) else { return false }
    let own = lines(of: text)
    let written = lines(of: shipped).filter { $0.contains(where: \.isLetter) }
    return 4 * written.count(where: own.contains) >= written.count
  }

  /// The lines that are not empty. An editor or Git may change the line ends of a copy.
  private static func lines(of text: SourceText) -> [Substring] {
    text.text.trimmingPrefix("\u{FEFF}").split(whereSeparator: \.isNewline)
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
