import NocturneHost

/// The examples that a package installs beside the program.
enum InstalledExamples {
  /// Copies the examples into a new folder, atomically.
  ///
  /// - Parameter documents: The installed folder of guides and examples; nil in a checkout.
  static func copy(from documents: String?, to folder: String) throws(FileError) {
    guard let documents else {
      throw FileError(
        "create", folder,
        reason: "this program was not installed, so it has no examples; "
          + "use .ci/install, or look in Sources/Adapters and Sources/Servers")
    }
    let contents = try files(in: Path.join(documents, "examples"), prefix: "")
    try AtomicFile.writeFolder(contents, to: folder, existing: .refuse)
  }

  private static func files(
    in folder: String, prefix: String
  ) throws(FileError) -> [(path: String, bytes: [UInt8])] {
    var found: [(path: String, bytes: [UInt8])] = []
    for name in try FileSystem.entryNames(in: folder) where !isLeftByRun(name) {
      let path = Path.join(folder, name)
      if FileSystem.kind(of: path) == .folder {
        found += try files(in: path, prefix: prefix + name + "/")
      } else {
        let bytes = try FileSystem.content(of: path)
        found.append((path: prefix + name, bytes: bytes))
      }
    }
    return found
  }

  /// pip compiles the installed Python files, and a user may have run an example in place.
  private static func isLeftByRun(_ name: String) -> Bool {
    name.hasPrefix(".") || name == "__pycache__" || name == "results"
  }
}
