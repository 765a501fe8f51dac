import NocturneDiagnostics
import NocturneDeterminism
import NocturneOutcomes

/// Prints a node's state field by field. Bytes are printed in hexadecimal.
@usableFromInline
package enum NodeStatePrinter {
  private static let maxElements = 16
  private static let maxLineLength = 100

  /// Lists all parts of a value that is inside `depth` containers.
  @usableFromInline
  static func parts(of value: Any, depth: Int = 0) -> [ValuePart] {
    var parts: [ValuePart] = []
    func append(_ key: String, _ view: ValueView, level: Int) {
      parts.append(ValuePart(depth: UInt8(level), key: key, shape: view.shape, text: view.text))
      for (key, value) in view.parts {
        let inner = view.shape == .set ? "" : value
        append(key, ValueView(of: inner, depth: depth + level + 1), level: level + 1)
      }
    }
    append("", ValueView(of: value, depth: depth), level: 0)
    return parts
  }

  /// Prints a value as indented lines.
  @usableFromInline
  static func multilineText(_ value: Any) -> String {
    var lines: [String] = []
    func append(_ value: Any, named name: String?, depth: Int) {
      let view = ValueView(of: value, depth: depth)
      let margin = String(repeating: "  ", count: depth + 1)
      if view.parts.isEmpty || view.shape == .set {
        return lines.append(margin + (name.map { $0 + ": " } ?? "") + singleLineText(of: value))
      }
      lines.append(margin + (name ?? "\(type(of: value))") + ":")
      let shown = view.shape == .record ? view.parts[...] : view.parts.prefix(maxElements)
      for (key, value) in shown { append(value, named: key, depth: depth + 1) }
      if shown.count < view.parts.count {
        lines.append(margin + "  … and \(view.parts.count - shown.count) more")
      }
    }
    append(value, named: nil, depth: 0)
    return lines.map { $0.printable() + "\n" }.joined()
  }

  /// Prints a value in one truncated line: `{slot: 3, votes: [0, 2, …]}`.
  package static func singleLineText(of value: Any) -> String {
    var text = ""
    appendSingleLineText(value, depth: 0, to: &text)
    return text
  }

  private static func appendSingleLineText(_ value: Any, depth: Int, to text: inout String) {
    let view = ValueView(of: value, depth: depth)
    if view.parts.isEmpty { return text.append(view.shape == .scalar ? view.text : view.emptyText) }
    let isCall = view.text.hasSuffix("(")
    text += view.text
    for (index, (key, value)) in view.parts.enumerated() {
      if index > 0 { text += ", " }
      guard text.utf8.count < maxLineLength else {
        text += "…"
        break
      }
      if view.shape != .list { text += key }
      if view.shape == .set { continue }
      if view.shape != .list { text += isCall ? "=" : ": " }
      appendSingleLineText(value, depth: depth + 1, to: &text)
    }
    text += isCall ? ")" : view.text.hasSuffix("[") ? "]" : "}"
  }
}
