import NocturneDiagnostics
import NocturneOutcomes

// Other data files, such as the papers' claims, share the syntax of scenario files.

extension YAMLNode {
  /// Parses a file. The tree is nil after a fatal error.
  package static func parse(_ source: SourceText) -> (tree: YAMLNode?, diagnostics: [Diagnostic]) {
    YAMLParser.parse(source, textIndex: 0)
  }

  /// The node's bytes in its file.
  package var range: Range<Int> { location.range }

  /// The items of a list. Any other node counts as a list with one item.
  package var items: [YAMLNode] {
    if case .sequence(let items) = content { items } else { [self] }
  }
}

extension YAMLEntry {
  /// The key's bytes in its file.
  package var range: Range<Int> { location.range }
}

extension SystemSchema {
  /// Parses a bound as under `expect:`; nil if it is malformed, or the system has no such figure.
  package func parseBound(_ text: String, on name: String) -> MetricBound? {
    guard let figure = figure(named: name) else { return nil }
    return ExpectationParser.parseBound(.scalar(text), figure.unit, ParseContext())
  }
}
