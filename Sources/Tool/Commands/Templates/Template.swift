import Host

/// Files to start from. In paths and in texts `{{NAME}}` stands for the name given, `{{DASHED}}`
/// for the same in lower case with dashes.
struct Template: Sendable {
  /// Path and text of each file.
  let files: [(path: String, text: String)]

  /// Writes a single-file template and returns its path. Never overwrites.
  func makeFile(_ name: String, below folder: String) throws(FileError) -> [String] {
    precondition(files.count == 1, "\(files.count) files")
    let path = Path.join(folder, Self.filled(files[0].path, name))
    try AtomicFile.write(Self.filled(files[0].text, name), to: path, existing: .refuse)
    return [path]
  }

  /// Writes all files into a new folder, atomically, and returns their paths.
  func makeFolder(_ name: String, below folder: String) throws(FileError) -> [String] {
    let top = Path.join(folder, name)
    let contents = files.map {
      (path: Self.filled($0.path, name), bytes: Array(Self.filled($0.text, name).utf8))
    }
    try AtomicFile.writeFolder(contents, to: top, existing: .refuse)
    return contents.map { Path.join(top, $0.path) }
  }

  /// Replaces the placeholders.
  static func filled(_ text: String, _ name: String) -> String {
    text.replacing("{{NAME}}", with: name).replacing("{{DASHED}}", with: NewName.dashed(name))
  }
}
