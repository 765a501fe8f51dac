import NocturneFormatting
import NocturneOutcomes

/// The short names of the hashes of one run, such as `A3` for the first hash of view or slot 3.
package final class ShortNames {
  package var known = KnownNames()
  private var used: Set<String> = []
  /// The hashes that are decimal numbers. They look like times, so only a field's name shows them.
  private var numbers: Set<String> = []

  private static let fieldNames = ["hash", "digest", "block", "parent", "root", "batch"]

  /// Takes over the names that the engine has given, so that all traces of a run agree on those.
  package init(_ events: [TraceEntry]) {
    for digest in events.compactMap(\.namedDigest)
    where digest.symbol.count < 12 && known.name(of: digest.hex) == nil {
      add(digest.hex, as: digest.symbol)
      // Values show a digest of 64 bits as a number.
      if let number = UInt64(digest.hex, radix: 16) { add(String(number), as: digest.symbol) }
    }
    for event in events {
      for part in (event.sends.map(\.message) + [event.message]).joined()
      where part.text.utf8.count >= 8 && UInt64(part.text) != nil && Self.namesHash(part.key) {
        if !Self.extremes.contains(part.text) { numbers.insert(part.text) }
      }
    }
  }

  /// Whether a field of this name is likely to hold a hash.
  static func namesHash(_ key: String) -> Bool {
    // A search for a substring builds a table first, which takes much longer.
    let bytes = Array(key.lowercased().utf8)
    return key.unquoted == "id"
      || bytes.indices.contains { start in
        fieldNames.contains { bytes[start...].starts(with: $0.utf8) }
      }
  }

  func isHash(_ word: some StringProtocol) -> Bool {
    Self.looksRandom(word) || numbers.contains(String(word))
  }

  package var isEmpty: Bool { used.isEmpty }

  /// Whether a word looks random: hexadecimal, or in base 64.
  static func looksRandom(_ word: some StringProtocol) -> Bool {
    guard word.utf8.count >= 8 else { return false }
    var counts = (digits: 0, hex: 0, lower: 0, upper: 0)
    for byte in word.utf8.dropFirst(word.hasPrefix("0x") ? 2 : 0) {
      switch byte {
      case 0x30...0x39: counts.digits += 1
      case 0x61...0x66: counts.hex += 1
      case 0x67...0x7A: counts.lower += 1
      case 0x41...0x5A: counts.upper += 1
      case 0x2B, 0x2F, 0x3D: counts.lower += 1
      default: return false
      }
    }
    if counts.upper > 0 { return word.utf8.count >= 22 && counts.lower > 0 && counts.digits > 1 }
    guard counts.lower == 0, counts.digits > 0, counts.hex > 0 else { return false }
    // Else it is a number with padding.
    return word.utf8.count >= 40 || word.utf8.count { $0 == 0x30 } < 8 || !word.contains("00000000")
  }

  /// A forger likes these numbers.
  private static let extremes = [String(UInt64.max), String(Int64.max), String(1 << 53 - 1)]

  /// Replaces the hashes that have a name. With a `number`, the others get one in that view or
  /// slot.
  func shortening(_ text: String, naming number: UInt64? = nil) -> String {
    func short(_ word: String) -> String? {
      if let name = known.name(of: word) { return name }
      if word.utf8.count >= 24, word.utf8.allSatisfy({ $0 == 0x30 }) { return "zero" }
      guard let number, isHash(word) else { return nil }
      let symbols = (0..<26).lazy.compactMap { NamedDigest.symbol(letter: $0, number: number) }
      let name = symbols.first { !used.contains($0) } ?? String(word.prefix(8))
      add(word, as: name)
      return name
    }
    if text.utf8.count < 8 { return text }
    return isHash(text) ? short(text) ?? text : text.replacingLongWords(with: short)
  }

  private func add(_ hash: String, as name: String) {
    known.add(hash, as: name)
    used.insert(name)
  }
}

extension [TraceEntry] {
  /// Replaces the digests in facts, logs and state changes with their short names.
  package func replacingDigestsWithNames() -> Self {
    let names = ShortNames(self)
    if names.isEmpty { return self }
    func short(_ text: String) -> String { names.shortening(text) }
    return map { event in
      var event = event
      event.facts = event.facts.map(short)
      event.log = event.log.map(short)
      event.changes = event.changes.map {
        StateChange(short($0.path), before: $0.before.map(short), after: $0.after.map(short))
      }
      return event
    }
  }
}
