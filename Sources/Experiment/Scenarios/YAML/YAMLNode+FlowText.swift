import NocturneDeterminism

extension YAMLNode {
  /// The node as one line of normalised YAML in flow style.
  var flowText: String { flowText(isExact: false) }

  /// - Parameter isExact: Whether a quoted `off` or `$name` keeps its quotes, and so its meaning.
  func flowText(isExact: Bool) -> String {
    switch content {
    case .scalar(let text, let isPlain):
      let isKeyword = isExact && !isPlain && (text == RandomFieldPlan.off || text.hasPrefix("$"))
      return isNull ? "null" : Self.quotedIfNeeded(text, isKeyword: isKeyword)
    case .sequence(let items):
      return "[" + items.map { $0.flowText(isExact: isExact) }.joined(separator: ", ") + "]"
    case .mapping(let entries):
      let pairs = entries.map {
        "\(Self.quotedIfNeeded($0.key)): \($0.value.flowText(isExact: isExact))"
      }
      return "{" + pairs.joined(separator: ", ") + "}"
    }
  }

  /// Formats a scalar, with quotes only where they are needed.
  private static func quotedIfNeeded(_ text: String, isKeyword: Bool = false)
    -> String
  {
    let isSafe =
      !nulls.contains(text)
      && text.utf8.allSatisfy { $0.isAlphanumeric || $0 >= 0x80 || " .-_/%$+*()".utf8.contains($0) }
      && !text.hasPrefix(" ") && !text.hasSuffix(" ") && !text.hasPrefix("-")
      && !text.hasPrefix("%") && !text.hasPrefix("/")
    if isSafe, !isKeyword { return text }
    var quoted = "\""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "\"", "\\": quoted += "\\\(scalar)"
      case "\n": quoted += "\\n"
      case "\t": quoted += "\\t"
      case "\r": quoted += "\\r"
      case _ where scalar.value < 0x20 || scalar.value == 0x7F:
        quoted += "\\x" + [UInt8(scalar.value)].hex
      default: quoted.unicodeScalars.append(scalar)
      }
    }
    return quoted + "\""
  }
}
