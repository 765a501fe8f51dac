import NocturneKit

/// The files that the runs of a shard or a hunt have loaded, such as scripts and libraries.
@Canonical
package struct FileDigests: Canonical {
  @Canonical
  package struct File: Canonical {
    /// An absolute path.
    package let path: String
    /// Empty if a run has looked for the file in vain.
    package let digest: String
  }

  /// The folder in which the command ran. Another machine may have its files in another place.
  private var folder: String = ""
  private var files: [File] = []

  package init() {}

  /// - Parameter earlier: Those of the command that this one has resumed. None may have changed.
  package init(_ digests: [String: String], in folder: String, after earlier: Self = Self()) {
    self.folder = folder
    let moved = earlier.files.map { (earlier.moving($0.path, to: folder), $0.digest) }
    files = digests.merging(moved) { own, _ in own }.sorted { $0.key < $1.key }.map {
      File(path: $0.key, digest: $0.value)
    }
  }

  private func moving(_ path: String, to other: String) -> String {
    path.hasPrefix(folder + "/") ? other + path.dropFirst(folder.count) : path
  }

  /// Returns the path of a file that differs today; nil if none does.
  ///
  /// A file in the command's folder is looked for in `current`, and else in its old place.
  package func firstChange(in current: String, digest: (String) -> String) -> String? {
    for file in files {
      let path: String = moving(file.path, to: current)
      let today: String = digest(path)
      if (today.isEmpty ? digest(file.path) : today) != file.digest { return path }
    }
    return nil
  }
}
