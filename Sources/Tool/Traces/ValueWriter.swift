import NocturneFormatting
import NocturneOutcomes

/// Writes plain values in few characters, with short names for their hashes.
package struct ValueWriter {
  package let names: ShortNames
  /// The view or the slot in which new hashes get their names.
  package var number: UInt64

  package init(names: ShortNames, number: UInt64 = 0) {
    self.names = names
    self.number = number
  }

  /// Stands for a field that a value does not have. `none` is a value of its own.
  package static let absent: String = "absent"

  private static let maxItems = 16

  package func short(_ text: String) -> String { names.shortening(text, naming: number) }

  /// The value with as many levels as fit in `room` characters.
  package func text(of value: TraceValue, room: Int) -> String {
    if value.isScalar { return Text.truncated(text(of: value, levels: 0), to: room) }
    // Each part takes some characters, so there is no need to try.
    for levels in [5, 2, 1] where levels < 5 || value.partCount < 2 * room {
      if levels == 1, let end = end(of: value, room: room) { return end }
      let text = text(of: value, levels: levels)
      if text.count <= room { return text }
    }
    let least = text(of: value, levels: 0)
    return Text.truncated(least == "…" ? text(of: value, levels: 1) : least, to: room)
  }

  /// The last items of a collection that fit, because a log differs at its end.
  private func end(of value: TraceValue, room: Int) -> String? {
    guard value.shape != .record, value.parts.count > 1, hashes(in: value) == nil else {
      return nil
    }
    var part = value
    for count in (1...min(value.parts.count - 1, Self.maxItems)).reversed() {
      part.parts = value.parts.suffix(count)
      guard part.partCount < room else { continue }
      let items = text(of: part, levels: 5)
      let text = "\(items.prefix(1))… \(value.parts.count - count) more, \(items.dropFirst())"
      if text.count <= room { return text }
    }
    return nil
  }

  /// Such as `view 3`. A field without a name has only its value.
  package func text(ofField field: TraceValue, room: Int) -> String {
    labelled(text(of: field, room: room), by: field.key)
  }

  /// The first hash in a value, or all those of a list; nil if it has none.
  package func hashes(in value: TraceValue) -> String? {
    if value.isScalar { return names.isHash(value.text) ? short(value.text) : nil }
    if value.shape == .record {
      // Without its name, a client's key would pass for the hash of its command.
      for part in value.parts.failedFirst(isMet: { !ShortNames.namesHash($0.key) }) {
        guard let hash = hashes(in: part) else { continue }
        return part.isScalar && !ShortNames.namesHash(part.key)
          ? labelled(hash, by: part.key) : hash
      }
      return nil
    }
    let found = value.parts.suffix(8).compactMap {
      names.isHash($0.key) ? short($0.key) : hashes(in: $0)
    }
    let more = value.parts.count > 8 ? "…, " : ""
    return found.isEmpty ? nil : "[\(more)\(found.joined(separator: ", "))]"
  }

  /// The fields in which two values differ, such as `justify.view 1 (honest: 4)`.
  package func differences(
    of value: TraceValue?, from other: TraceValue?, called noun: String, room: Int
  ) -> [String] {
    func compare(_ one: TraceValue?, _ other: TraceValue?, at path: [String]) -> [String] {
      if one == other { return [] }
      if let one, let other, one.shape == other.shape, !one.isScalar, path.count < 4 {
        let keys = (one.parts + other.parts).map(\.key).withoutDuplicates
        let changed = keys.filter { one[$0] != other[$0] }
        let isLong = [one, other].contains { text(of: $0, levels: 4).count > 24 }
        let isAligned = one.shape != .set && keys.count == min(one.parts.count, other.parts.count)
        // Records without a common field are different things, such as a value and a reference.
        let isAlike: Bool = keys.count < one.parts.count + other.parts.count
        if one.shape == .record
          ? isLong && isAlike || path.isEmpty : isLong && isAligned && changed.count < 3
        {
          return changed.flatMap { compare(one[$0], other[$0], at: path + [short($0)]) }
        }
      }
      let texts = [one, other].map { $0.map { text(of: $0, room: room) } ?? Self.absent }
      let second = texts[0] == texts[1] ? "another" : texts[1]
      return [labelled("\(texts[0]) (\(noun): \(second))", by: path.joined(separator: "."))]
    }
    return compare(value, other, at: [])
  }

  private func labelled(_ text: String, by key: String) -> String {
    if key == "client", let name = names.known.clients[text] { return "client " + name }
    return key.allSatisfy(\.isNumber) ? text : text.isEmpty ? short(key) : "\(short(key)) \(text)"
  }

  private func text(of value: TraceValue, levels: Int) -> String {
    if value.isScalar {
      if value.text.hasSuffix(" bytes"), let cut = value.text.firstRange(of: "…, ") {
        return String(value.text[cut.upperBound...])
      }
      return ["nil", "null", "None"].contains(value.text) ? "none" : short(value.text)
    }
    if value.parts.isEmpty { return "empty" }
    let isOpaque =
      levels == 1 && value.shape == .list && value.parts.allSatisfy { $0.shape == .record }
    if levels == 0 || value.parts.count > Self.maxItems || isOpaque {
      if levels > 1, let end = end(of: value, room: 60) { return end }
      if let hashes = hashes(in: value) { return hashes }
      return value.shape == .record ? "…" : "[\(value.parts.count, of: "item")]"
    }
    let parts = value.parts.filter { value.shape != .record || !$0.isScalar || !$0.text.isEmpty }
      .map { part in
        let text = value.shape == .set ? short(part.key) : text(of: part, levels: levels - 1)
        return switch value.shape {
        case .record: labelled(text, by: part.key)
        case .map: "\(short(part.key)): \(text)"
        case .list, .set, .scalar: text
        }
      }.joined(separator: ", ")
    return value.shape == .record
      ? "(\(parts))" : value.shape == .list ? "[\(parts)]" : "{\(parts)}"
  }
}
