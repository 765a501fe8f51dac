import NocturneDiagnostics

/// A `--set KEY=VALUE` override from the command line.
package struct CommandLineOverride: Hashable, Sendable {
  /// A field path, such as `links.default.delay`, or the name of a `let:` variable.
  package var key: String
  /// The value in YAML syntax.
  package var value: String

  package init(key: String, value: String) {
    self.key = key
    self.value = value
  }

  /// The override as a source text, for diagnostics to quote.
  var source: SourceText { SourceText(name: "--set \(key)=\(value)", text: "\(key)=\(value)") }

  /// Parses the value as YAML. Source locations refer to ``source``.
  func parseValue(textIndex: Int) -> (tree: YAMLNode?, diagnostics: [Diagnostic]) {
    let source = source
    let start = key.utf8.count + 1
    guard value.utf8.contains(where: { $0 != UInt8(ascii: " ") }) else {
      let location = SourceRange(text: textIndex, range: start..<start)
      return (YAMLNode(content: .scalar("", isPlain: true), location: location), [])
    }
    // Replace the key with spaces, so that byte offsets match `source`.
    let padded = SourceText(name: source.name, text: String(repeating: " ", count: start) + value)
    var (tree, diagnostics) = YAMLParser.parse(padded, textIndex: textIndex)
    for index in diagnostics.indices where diagnostics[index].line == 1 {
      diagnostics[index].sourceLine = source.line(1)
    }
    return (tree, diagnostics)
  }
}
