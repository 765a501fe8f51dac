import NocturneHost
import NocturneKit
import NocturneOutcomes

/// The user's copies of the files of `specs/`.
///
/// A file replaces the shipped file of the same name. It is in the current folder, below `specs/`,
/// or in a copy of the shipped file's own folder. ``UnusedCopies`` finds those in other places.
package struct SpecCopies: Sendable {
  /// Limits the search, because links can form a cycle.
  private static let maxDepth = 4

  /// The paths of all modules and configurations in those places.
  private let paths: [String]

  /// - Parameter others: Folders that count like the current one.
  package init(alsoIn others: [String] = []) {
    func files(in folder: String, depth: Int) -> [String] {
      let names = (try? FileSystem.entryNames(in: folder.isEmpty ? "." : folder)) ?? []
      return names.flatMap { name in
        let path = folder.isEmpty ? name : Path.join(folder, name)
        guard name.hasSuffix(".tla") || name.hasSuffix(".cfg") else {
          return depth > 0 ? files(in: path, depth: depth - 1) : []
        }
        return FileSystem.kind(of: path) == .file ? [path] : []
      }
    }
    let copiedFolders = SpecLibrary.paths.filter { $0.hasSuffix(".tla") }.flatMap { path in
      let folder = Path.parent(of: path)
      let name = Path.name(of: folder)
      return [name, Path.join(Path.name(of: Path.parent(of: folder)), name)]
    }
    let folders = ([""] + copiedFolders).withoutDuplicates
    paths = ([""] + others).withoutDuplicates.flatMap { root in
      folders.flatMap { files(in: Path.join(root, $0), depth: 0) }
        + files(in: Path.join(root, "specs"), depth: Self.maxDepth)
    }
  }

  func contains(_ path: String) -> Bool { paths.contains(path) }

  /// Returns the copy with this name that differs from the shipped file, or else that file.
  ///
  /// - Throws: If two copies have different edits, because one would go unchecked.
  package func file(_ name: String) throws(FileError) -> SourceText? {
    let edited = try editedFiles { $0 == name }
    if let other = edited.first(where: { $0.bytes != edited[0].bytes }) {
      let reason = "'\(edited[0].name)' has the same name and another text; keep only one of them"
      throw FileError("use", other.name, reason: reason)
    }
    return edited.first ?? SpecLibrary.file(name)
  }

  /// The configurations of a shipped module, with those that the user has added, sorted by name.
  package func configurations(of module: String) throws(FileError) -> [SourceText] {
    let shipped = SpecLibrary.configurations(of: module).map { Path.name(of: $0.name) }
    let own = paths.map(Path.name).filter { $0.hasPrefix("MC\(module)_") && $0.hasSuffix(".cfg") }
    return try Set(shipped + own).sorted().map { name throws(FileError) in try file(name) }
      .compactMap(\.self)
  }

  /// The copies of shipped modules that the user has changed.
  package func editedModules() throws(FileError) -> [SourceText] {
    try editedFiles { $0.hasSuffix(".tla") && SpecLibrary.file($0) != nil }
  }

  /// The same, and the configurations of shipped modules that the user has changed or written.
  package func editedFiles() throws(FileError) -> [SourceText] {
    try editedModules() + editedFiles { SpecLibrary.module(ofConfiguration: $0) != nil }
  }

  private func editedFiles(named isWanted: (String) -> Bool) throws(FileError) -> [SourceText] {
    try paths.filter { isWanted(Path.name(of: $0)) }.map { path throws(FileError) in
      try InputFile(path, as: path.hasSuffix(".cfg") ? .configuration : .module).text
    }.filter { !SpecLibrary.isShipped($0) }
  }
}
