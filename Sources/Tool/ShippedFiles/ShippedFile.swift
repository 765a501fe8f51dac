/// A scenario, or a source file of an adapter or a template, which is compiled into the program.
package struct ShippedFile: Sendable {
  /// The path in the repository, such as `scenarios/examples/signed-vote.yaml`.
  package let path: String
  /// The content, which ends with a newline.
  package let text: String

  /// All files, sorted by path.
  package static let all = embeddedFiles().map { ShippedFile(path: $0.path, text: $0.text) }

  /// The URL from which this program's sources were cloned; their folder if they have no history.
  package static let origin = repositoryOrigin

  /// The text of the file with this path; nil if there is none.
  package static func text(of path: String) -> String? { all.first { $0.path == path }?.text }
}
