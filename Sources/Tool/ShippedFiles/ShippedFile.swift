/// A scenario or a source file of an adapter, which is compiled into the program.
public struct ShippedFile: Sendable {
  /// The path in the repository, such as `scenarios/examples/signed-vote.yaml`.
  public let path: String
  /// The content, which ends with a newline.
  public let text: String

  /// All files, sorted by path.
  public static let all = embeddedFiles().map { ShippedFile(path: $0.path, text: $0.text) }

  /// The text of the file with this path; nil if there is none.
  public static func text(of path: String) -> String? { all.first { $0.path == path }?.text }
}
