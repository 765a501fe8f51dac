import NocturneHost
import NocturneKit

/// The user's copies of the files of `specs/`.
///
/// A file replaces the shipped file of the same name, if it is in the current folder, in a copy of
/// the module's folder there, or below `specs/`.
package struct SpecCopies: Sendable {
  /// Limits the search, because links can form a cycle.
  private static let maxDepth = 4

  /// The paths of all modules and configurations in those places.
  private let paths: [String]

  package init() {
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
    paths =
      ([""] + SpecLibrary.checkedModules).flatMap { files(in: $0, depth: 0) }
      + files(in: "specs", depth: Self.maxDepth)
  }

  /// Returns the first copy with this name that differs from the shipped file, or else that file.
  package func file(_ name: String) throws(FileError) -> SourceText? {
    for path in paths where Path.name(of: path) == name {
      let text = try InputFile(path, as: name.hasSuffix(".cfg") ? .configuration : .module).text
      if !SpecLibrary.isShipped(text) { return text }
    }
    return SpecLibrary.file(name)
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
    let names = paths.map(Path.name).filter { $0.hasSuffix(".tla") && SpecLibrary.file($0) != nil }
    return try names.map { name throws(FileError) in try file(name) }.compactMap(\.self)
      .filter { !SpecLibrary.isShipped($0) }
  }
}
