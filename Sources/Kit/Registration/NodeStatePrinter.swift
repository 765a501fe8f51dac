package import Determinism

/// A map, whose entries are printed by key and not by their position in its storage.
package protocol PrintableMap {
  var entries: [(key: String, value: Any)] { get }
}

extension OrderedMap: PrintableMap {
  package var entries: [(key: String, value: Any)] {
    map { (NodeStatePrinter.singleLineText(of: $0.key), $0.value) }
  }
}

/// Prints a node's state field by field, by reflection. Bytes are printed in hexadecimal.
@usableFromInline
enum NodeStatePrinter {
  /// Prints a value as indented lines.
  @usableFromInline
  static func multilineText(_ value: Any) -> String {
    var lines: [String] = []
    appendIndentedLines(value, named: nil, depth: 0, to: &lines)
    return lines.joined(separator: "\n") + "\n"
  }

  private static let maxDepth = 16
  private static let maxElements = 16

  private static func appendIndentedLines(
    _ value: Any, named name: String?, depth: Int, to lines: inout [String]
  ) {
    let margin = String(repeating: "  ", count: depth + 1)
    let head = margin + (name.map { $0 + ": " } ?? "")
    if let text = scalarText(value) { return lines.append(head + text) }
    let mirror = makeMirror(value)
    if mirror.displayStyle == .optional {
      guard let wrapped = mirror.children.first?.value else { return lines.append(head + "nil") }
      return appendIndentedLines(wrapped, named: name, depth: depth, to: &lines)
    }
    if mirror.children.isEmpty { return lines.append(head + textOfEmptyValue(value, mirror)) }
    if depth >= maxDepth { return lines.append(head + "…") }
    lines.append(margin + (name ?? "\(mirror.subjectType)") + ":")
    for (index, child) in mirror.children.enumerated() {
      if index == maxElements, mirror.displayStyle != .struct {
        lines.append(margin + "  … and \(mirror.children.count - maxElements) more")
        return
      }
      appendIndentedLines(
        child.value, named: Self.fieldName(of: child, at: index), depth: depth + 1, to: &lines)
    }
  }

  /// Prints a value in one truncated line: `{slot: 3, votes: [0, 2, …]}`.
  static func singleLineText(of value: Any) -> String {
    var text = ""
    appendSingleLineText(value, depth: 0, to: &text)
    return text
  }

  private static let maxLineLength = 100

  private static func appendSingleLineText(_ value: Any, depth: Int, to text: inout String) {
    if let word = scalarText(value) { return text.append(word) }
    let mirror = makeMirror(value)
    if mirror.displayStyle == .optional {
      guard let wrapped = mirror.children.first?.value else { return text.append("nil") }
      return appendSingleLineText(wrapped, depth: depth, to: &text)
    }
    if mirror.children.isEmpty { return text.append(textOfEmptyValue(value, mirror)) }
    let isList = mirror.displayStyle == .collection || mirror.displayStyle == .set
    text.append(isList ? "[" : "{")
    for (index, child) in mirror.children.enumerated() {
      if index > 0 { text.append(", ") }
      guard text.utf8.count < maxLineLength, depth < maxDepth else {
        text.append("…")
        break
      }
      if !isList { text.append(fieldName(of: child, at: index) + ": ") }
      appendSingleLineText(child.value, depth: depth + 1, to: &text)
    }
    text.append(isList ? "]" : "}")
  }

  private static func makeMirror(_ value: Any) -> Mirror {
    guard let map = value as? any PrintableMap else { return Mirror(reflecting: value) }
    return Mirror(
      value, children: map.entries.map { (label: $0.key, value: $0.value) as Mirror.Child },
      displayStyle: .dictionary)
  }

  /// A field's label, or its index if it has no label.
  static func fieldName(of child: Mirror.Child, at index: Int) -> String {
    child.label.map { $0.hasPrefix(".") ? String($0.dropFirst()) : $0 } ?? "\(index)"
  }

  /// The text of a value that is printed whole, such as a number; nil for a container.
  static func scalarText(_ value: Any) -> String? {
    if let bytes = value as? [UInt8] { return hexadecimal(bytes) }
    let mirror = Mirror(reflecting: value)
    switch mirror.displayStyle {
    case .collection, .dictionary, .set, .optional, .tuple: return nil
    default: break
    }
    return (value as? any CustomStringConvertible).map(\.description)
  }

  private static func textOfEmptyValue(_ value: Any, _ mirror: Mirror) -> String {
    switch mirror.displayStyle {
    case .collection, .dictionary, .set: "none"
    default: "\(value)"
    }
  }

  private static func hexadecimal(_ bytes: [UInt8]) -> String {
    let digits = bytes.prefix(32).map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }
    let rest = bytes.count > 32 ? "…, \(bytes.count) bytes" : ""
    return bytes.isEmpty ? "none" : digits.joined() + rest
  }
}
