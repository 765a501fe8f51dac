import Host

/// Finds Nocturne's own files: a checkout, or the copy that `.ci/install` makes.
package enum SourceTree {
  /// The tree that contains `path`, or that is installed under the same prefix.
  package static func findRoot(near path: String) -> String? {
    var folder = Path.parent(of: path)
    let installed = Path.join(Path.parent(of: folder), "share/nocturne")
    if exists(at: installed) { return installed }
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

  /// The names of the modules in the tree at `folder`.
  package static func modules(in folder: String) -> [String] {
    let sources = Path.join(folder, "Sources")
    return ((try? FileSystem.entryNames(in: sources)) ?? []).flatMap {
      (try? FileSystem.entryNames(in: Path.join(sources, $0))) ?? []
    }
  }
}
