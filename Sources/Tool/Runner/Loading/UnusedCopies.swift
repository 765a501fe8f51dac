import NocturneHost
import NocturneKit
import NocturneOutcomes

/// Finds an edited copy of a shipped file in a place that no command takes it from.
///
/// The search is bounded, because the current folder may be a large project or a home folder.
package struct UnusedCopies {
  /// The number of entries that the search looks at, below one root and in one folder.
  private static let maxEntries: (root: Int, folder: Int) = (10_000, 500)
  /// The beginnings of the names of the folders that are searched first.
  private static let likelyNames: [String] = ["tla", "spec", "formal", "model", "doc", "verif"]
  /// Entries that mark a folder of installed packages or of built files.
  private static let foreignMarks: [String] = ["pyvenv.cfg", "CACHEDIR.TAG", "conda-meta"]
  /// The files below the current folder and its repository. A command can load many scenarios.
  private static let nearby: [String] = (["."] + repository).flatMap(files)

  private let paths: [String]
  private let copies: SpecCopies

  /// - Parameters:
  ///   - copies: The files in the places from which the command takes copies.
  ///   - folders: The folders to search besides the current one and its repository.
  package init(besides copies: SpecCopies, alsoIn folders: [String] = []) {
    self.copies = copies
    paths = Self.nearby + folders.filter { !$0.isEmpty }.flatMap(Self.files)
  }

  /// Returns an error for a copy that differs from the text of its name in `used`.
  package func error(beside used: [SourceText]) -> Diagnostic? {
    for text in used {
      let isBuiltIn = SpecLibrary.isShipped(text)
      // A user's system may bring its own module of that name.
      guard isBuiltIn || text.name.hasSuffix(".tla") && copies.contains(text.name) else {
        continue
      }
      let name = Path.name(of: text.name)
      let copy = editedTexts { $0 == name }.first {
        $0.bytes != text.bytes && SpecLibrary.isCopy($0)
      }
      guard let copy else { continue }
      return Self.error(
        copy,
        "\(isBuiltIn ? "the built-in text" : "'\(text.name)'") would be checked, and not this copy",
        hint: isBuiltIn ? Self.advice : "keep only one of them")
    }
    return nil
  }

  /// Returns an error for a configuration of a used module that names a property of its own.
  func errorInConfigurations(beside used: [SourceText]) -> Diagnostic? {
    let configurations = used.filter { $0.name.hasSuffix(".cfg") }
    for text in used where SpecLibrary.isShipped(text) || copies.contains(text.name) {
      let module = String(Path.name(of: text.name).dropLast(".tla".count))
      let others = editedTexts { SpecLibrary.module(ofConfiguration: $0) == module }
      if others.isEmpty { continue }
      let known = (SpecLibrary.configurations(of: module) + configurations)
        .flatMap(AddedProperties.names)
      for other in others {
        guard let name = AddedProperties.names(in: other).first(where: { !known.contains($0) })
        else { continue }
        return Self.error(
          other, "the steps would not be checked against \(name)", hint: Self.advice)
      }
    }
    return nil
  }

  private static let advice: String =
    "move the copy into the current folder or below specs/; to leave it unused, rename it"

  private static func error(_ copy: SourceText, _ message: String, hint: String) -> Diagnostic {
    Diagnostic(
      file: copy.name, position: SourcePosition(line: 1, column: 1), code: RunDiagnostic.unusedCopy,
      message: message, hint: hint)
  }

  /// A file that cannot be read is nobody's working copy.
  private func editedTexts(named isWanted: (String) -> Bool) -> [SourceText] {
    paths.filter { isWanted(Path.name(of: $0)) }
      .compactMap { try? InputFile($0, as: .module).text }.filter { !SpecLibrary.isShipped($0) }
  }

  /// The root of the Git repository, if it is above the current folder.
  private static var repository: [String] {
    let depth = FileSystem.realPath(of: ".")?.split(separator: "/").count ?? 0
    let places = (0..<depth).map { Array(repeating: "..", count: $0).joined(separator: "/") }
    let root = places.first { FileSystem.kind(of: Path.join($0, ".git")) != nil } ?? ""
    return root.isEmpty ? [] : [root]
  }

  /// The modules and configurations below a folder, breadth first. Hidden folders are left out.
  private static func files(below root: String) -> [String] {
    var found: [String] = []
    var likely: ArraySlice<String> = [root]
    var others: ArraySlice<String> = []
    var visited: Set<String> = []
    var budget = maxEntries.root
    while budget > 0, let folder = likely.popFirst() ?? others.popFirst() {
      budget -= 1
      guard let place = FileSystem.realPath(of: folder), visited.insert(place).inserted,
        let names = try? FileSystem.entryNames(in: folder),
        folder == root || !names.contains(where: foreignMarks.contains)
      else { continue }
      for (index, name) in names.enumerated() where !name.hasPrefix(".") && name != "node_modules" {
        let isFile = name.hasSuffix(".tla") || name.hasSuffix(".cfg")
        if isFile { found.append(Path.join(folder, name)) }
        let isLikely = likelyNames.contains(where: name.lowercased().hasPrefix)
        guard !isFile, isLikely || index < maxEntries.folder else { continue }
        budget -= 1
        let path = Path.join(folder, name)
        guard FileSystem.kind(of: path) == .folder else { continue }
        if isLikely { likely.append(path) } else { others.append(path) }
      }
    }
    return found
  }
}
