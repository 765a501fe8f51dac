import NocturneHost
import NocturneKit

/// A text to look for in log lines, such as `became leader at term {term}`.
///
/// A field of the fact in braces takes one word, without its quotes or brackets. The fact's other
/// fields get the node's index.
struct LogPattern: Sendable {
  private let fact: Proposition
  /// The text before the first field.
  private let start: [UInt8]
  /// The index of each field, and the text after it.
  private var gaps: [(field: Int, text: [UInt8])] = []

  /// Returns nil if the pattern names a field that the fact lacks, or does not begin with text.
  init?(_ text: String, for name: String, among facts: [Proposition]) {
    guard let fact = facts.first(where: { $0.name == name }) else { return nil }
    self.fact = fact
    let text = String(decoding: Self.withoutPadding(Array(text.utf8)[...]), as: UTF8.self)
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
    let spaced = line.map { $0 == 0x09 ? 0x20 : $0 }
    return zip(spaced, [0] + spaced).filter { $0 != 0x20 || $1 != 0x20 }.map(\.0)
  }

  /// Returns the effect that emits the fact, as an adapter would write it; nil without a match.
  func effect(of line: [UInt8], at node: NodeID) -> JSON? {
    for index in line.indices where line[index] == start[0] && line[index...].starts(with: start) {
      guard let values = values(in: line[(index + start.count)...], at: node) else { continue }
      return JSON(list: [JSON("fact"), JSON(fact.name)] + values)
    }
    return nil
  }

  private func values(in text: ArraySlice<UInt8>, at node: NodeID) -> [JSON]? {
    var rest = text
    var values = fact.fields.map { _ in JSON(Int(node.index)) }
    for (field, next) in gaps {
      rest = rest.drop { " \t\"'([".utf8.contains($0) }
      let word = rest.prefix { $0 > 0x20 && !"\"',;()[]{}".utf8.contains($0) }
      let ends = word.indices.filter { !".:!".utf8.contains(word[$0]) }.map { $0 + 1 }
      func following(_ end: Int) -> ArraySlice<UInt8>? {
        [rest[end...], rest[end...].drop { "\"')]".utf8.contains($0) }].first {
          $0.starts(with: next)
        }
      }
      guard let end = ends.last(where: { following($0) != nil }), let after = following(end) else {
        return nil
      }
      let text = String(decoding: word[..<end], as: UTF8.self)
      values[field] =
        Int(text).flatMap { $0.magnitude <= JSON.maxInteger ? JSON($0) : nil } ?? JSON(text)
      rest = after.dropFirst(next.count)
    }
    return values
  }
}

/// Turns the log lines of a run into facts, and notices the facts for which a role waits.
struct LogWatcher {
  private let patterns: [[LogPattern]]
  private(set) var awaited: [String]
  /// The last line of each node, until it is complete.
  private var unfinished = OrderedMap<NodeID, [UInt8]>()
  /// Says why a fact may be missing.
  private(set) var doubt: String?

  init(_ roles: [NodeRole]) {
    patterns = roles.map(\.patterns)
    awaited = roles.compactMap(\.settings.awaitedFact)
  }

  /// - Parameter others: The effects that the program has had itself.
  mutating func effects(of log: [UInt8], at node: NodeID, beside others: JSON?) -> [JSON] {
    guard node.index < patterns.count else { return [] }
    let found = patterns[Int(node.index)].isEmpty || log.isEmpty ? [] : match(log, at: node)
    if awaited.isEmpty { return found }
    for parts in (found + (others?.parts ?? [])).map(\.parts)
    where parts.count > 1 && parts[0].isString("fact") {
      awaited.removeAll { $0 == parts[1].stringValue }
    }
    return found
  }

  private mutating func match(_ log: [UInt8], at node: NodeID) -> [JSON] {
    var lines = ((unfinished[node] ?? []) + log).split(
      separator: 0x0A, omittingEmptySubsequences: false)
    unfinished[node] = Array(lines.removeLast().suffix(1 << 16))
    if let gap = lines.firstIndex(where: { $0.starts(with: LineProcess.gapMark.utf8) }) {
      doubt = "a program has logged over 32 KiB at once, so a fact may be missing"
      lines.removeSubrange(max(gap - 1, 0)...gap)
    }
    return lines.flatMap { line in
      let plain = LogPattern.withoutPadding(line)
      return patterns[Int(node.index)].compactMap { $0.effect(of: plain, at: node) }
    }
  }

  /// Removes the sequences that set a colour or a style, such as `ESC [ 3 1 m` (ECMA-48, 8.3.117).
  static func withoutColours(_ log: [UInt8]) -> [UInt8] {
    guard log.contains(0x1B) else { return log }
    let pieces = log.split(separator: 0x1B, omittingEmptySubsequences: false)
    return pieces[0]
      + pieces.dropFirst().flatMap { piece in
        let rest = piece.dropFirst().drop { (0x30...0x3B).contains($0) }
        let isColour = piece.first == UInt8(ascii: "[") && rest.first == UInt8(ascii: "m")
        return isColour ? rest.dropFirst() : [0x1B] + piece
      }
  }
}
