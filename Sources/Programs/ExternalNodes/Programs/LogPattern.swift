import NocturneKit

/// A text to look for in log lines, such as `became leader at term {term}`.
///
/// A field of the fact in braces takes one ``LogValue``. The fact's other fields get the node's
/// index.
struct LogPattern: Sendable {
  struct Match {
    /// The effect that emits the fact, as an adapter would write it.
    let effect: JSON
    /// False if further text on the line could change a value.
    let isFinal: Bool
    /// Whether a value goes on in the next lines, which no pattern reads.
    let isCut: Bool
  }

  let fact: Proposition
  /// Whether the scenario says that one line makes the fact true for good.
  let isSaidToLast: Bool
  /// The text before the first field.
  private let start: [UInt8]
  /// The index of each field, and the text after it.
  private var gaps: [(field: Int, text: [UInt8])] = []

  /// Returns nil if the pattern names a field that the fact lacks, or does not begin with text.
  init?(_ pattern: LinePattern, for fact: Proposition) {
    self.fact = fact
    isSaidToLast = [.latched, .durable].contains(pattern.lifetime)
    let text = String(decoding: Self.withoutPadding(Array(pattern.text.utf8)[...]), as: UTF8.self)
    let matches = text.matches(of: Self.field)
    let ends = matches.map(\.range.lowerBound) + [text.endIndex]
    start = Array(text[..<ends[0]].utf8)
    if start.isEmpty { return nil }
    for (match, end) in zip(matches, ends.dropFirst()) {
      guard let field = fact.fields.firstIndex(where: { $0.name == match.1 }) else { return nil }
      gaps.append((field, Array(text[match.range.upperBound..<end].utf8)))
    }
  }

  static func fieldNames(in text: String) -> [String] {
    text.matches(of: field).map { String($0.1) }
  }

  private static var field: Regex<(Substring, Substring)> { /\{(\w+)\}/ }

  /// Makes one space of several spaces or tabs, because loggers pad their columns.
  static func withoutPadding(_ line: ArraySlice<UInt8>) -> [UInt8] {
    var plain: [UInt8] = []
    plain.reserveCapacity(line.count)
    for byte in line {
      let spaced = byte == 0x09 ? 0x20 : byte
      if spaced != 0x20 || plain.last != 0x20 { plain.append(spaced) }
    }
    return plain
  }

  /// Returns the first match in a line without padding.
  func match(in line: [UInt8], at node: NodeID) -> Match? {
    for index in line.indices where line[index] == start[0] && line[index...].starts(with: start) {
      if let match = match(in: line, from: index + start.count, at: node) { return match }
    }
    return nil
  }

  private func match(in line: [UInt8], from first: Int, at node: NodeID) -> Match? {
    var position = first
    var values = fact.fields.map { _ in JSON(Int(node.index)) }
    var isFinal = true
    var isCut = false
    for (field, next) in gaps {
      guard let value = LogValue(in: line, at: position, before: next) else { return nil }
      values[field] = value.json
      isFinal = isFinal && value.isFinal
      isCut = isCut || value.isCut
      position = value.end + next.count
    }
    let effect = JSON(list: [JSON("fact"), JSON(fact.name)] + values)
    return Match(effect: effect, isFinal: isFinal, isCut: isCut)
  }
}
