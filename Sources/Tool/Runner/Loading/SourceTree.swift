import NocturneDiagnostics
import NocturneHost
import NocturneShippedSpecs

/// Finds a checkout of Nocturne.
package enum SourceTree {
  /// The current folder if it is a tree, or else the program's own tree.
  package static var current: String? {
    exists(at: ".") ? "." : (try? Subprocess.ownExecutable()).flatMap(findRoot)
  }

  /// The tree that contains `path`.
  private static func findRoot(near path: String) -> String? {
    var folder = Path.parent(of: path)
    while !folder.isEmpty, folder != "/" {
      if exists(at: folder) { return folder }
      folder = Path.parent(of: folder)
    }
    return nil
  }

  package static func exists(at folder: String) -> Bool {
    FileSystem.kind(of: Path.join(folder, "Package.swift")) == .file
      && FileSystem.kind(of: Path.join(folder, "Sources/Kit/NocturneKit")) == .folder
  }

  /// Reports if `specs/` in the tree at `root` is not the one that was compiled into this program.
  package static func diagnoseStaleSpecs(at root: String = ".") -> [Diagnostic] {
    guard exists(at: root) else { return [] }
    func files(under path: String) -> [String] {
      guard let names = try? FileSystem.entryNames(in: Path.join(root, path)) else { return [path] }
      return names.flatMap { files(under: Path.join(path, $0)) }
    }
    let present = files(under: "specs").filter {
      [".tla", ".cfg", ".yaml"].contains(where: $0.hasSuffix)
    }
    let stale = (SpecLibrary.paths + present).first { path in
      let own = (try? FileSystem.content(of: Path.join(root, path))) ?? []
      return !SpecLibrary.isShipped(SourceText(name: path, bytes: own))
    }
    guard let stale else { return [] }
    let diagnostic = Diagnostic(
      file: stale, position: SourcePosition(line: 1, column: 1), code: RunDiagnostic.staleSpecs,
      message: "this program was built before the file was changed, added or deleted",
      hint: "the claims are about its own copy of specs/, so build it again")
    return [diagnostic]
  }
}
