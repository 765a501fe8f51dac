import NocturneHost

/// The files that `nocturne new` creates. In paths and contents, `{{NAME}}` stands for the given
/// name, and `{{DASHED}}` for its kebab-case form.
struct Template: Sendable {
  let files: [(path: String, text: String)]

  /// Writes a single-file template and returns its path. Never overwrites.
  func writeFile(_ name: String, below folder: String) throws(FileError) -> [String] {
    precondition(files.count == 1, "\(files.count) files")
    let path = Path.join(folder, Self.fillPlaceholders(files[0].path, name))
    try AtomicFile.write(Self.fillPlaceholders(files[0].text, name), to: path, existing: .refuse)
    return [path]
  }

  /// Writes all files into a new folder, atomically, and returns their paths.
  func writeFolder(_ name: String, below folder: String) throws(FileError) -> [String] {
    let top = Path.join(folder, name)
    let contents = files.map {
      (
        path: Self.fillPlaceholders($0.path, name),
        bytes: Array(Self.fillPlaceholders($0.text, name).utf8)
      )
    }
    try AtomicFile.writeFolder(contents, to: top, existing: .refuse)
    return contents.map { Path.join(top, $0.path) }
  }

  static func fillPlaceholders(_ text: String, _ name: String) -> String {
    text.replacing("{{NAME}}", with: name).replacing(
      "{{DASHED}}", with: NameValidator.kebabCased(name))
  }
}
