import NocturneHost

/// The paths below a folder of results. That folder may be a stranger's, so a command must get
/// every path that it writes or removes from here.
package enum ResultPath {
  /// The folder of results, unless the user names another.
  static let defaultRoot = "results"

  /// The folder of results of a command without `--out`.
  package static var configuredRoot: String {
    Subprocess.environmentVariable("NOCTURNE_RESULTS") ?? defaultRoot
  }

  /// Joins `root` and `path`. Throws at a link, which could lead outside `root`.
  ///
  /// A root that the user has named may be a link. Nobody has vouched for the default one.
  package static func resolve(_ path: String, below root: String) throws(FileError) -> String {
    var places = [root]
    for name in path.split(separator: "/") {
      places.append(Path.join(places[places.count - 1], String(name)))
    }
    for place in places.dropFirst(root == defaultRoot ? 0 : 1)
    where FileSystem.kind(of: place, followsLink: false) == .other {
      throw FileError(
        "write", place, reason: "it is a link or a device; choose another place by --out")
    }
    return places[places.count - 1]
  }
}
