import NocturneScenarios
import NocturneDeterminism
import NocturneDiagnostics
import NocturneLinearizability
import NocturneRunner

/// The value of an option, checked against the format that the option requires.
package enum OptionValue: Hashable, Sendable {
  case text(String)
  case number(UInt64)
  case seeds(SeedRange)
  case setting(Setting)
}

extension Option.ValueFormat {
  func parseValue(_ text: String) throws(ValueError) -> OptionValue {
    switch self {
    case .integer(let range): return .number(try Self.parseInteger(text, in: range))
    case .seed: return .number(try Self.parseInteger(text, in: Self.validSeeds))
    case .amount(let amount): return .number(try amount.parse(text))
    case .seeds: return .seeds(try Self.parseSeeds(text))
    case .setting: return .setting(try Self.parseSetting(text))
    case .letters: break
    case .datum:
      if RegisterModel.Value(edn: text) == nil {
        throw ValueError("it is not one value of EDN or JSON", hint: "write 0, :red or '[1 2]'")
      }
    case .text, .path:
      let hint = self == .path ? "write a path, such as 'results'" : "write a word or a name"
      if text.isEmpty { throw ValueError("it is empty", hint: hint) }
    case .word(let words): try Self.check(text, isAmong: words)
    case .words(let words):
      for part in text.split(separator: ",", omittingEmptySubsequences: false) {
        try Self.check(String(part), isAmong: words)
      }
    }
    return .text(text)
  }

  /// The reason why a value is invalid, and a hint.
  struct ValueError: Error {
    let reason: String
    let hint: String

    init(_ reason: String, hint: String) {
      self.reason = reason
      self.hint = hint
    }
  }

  private static let validSeeds = 0...(SeedRange.limit - 1)

  private static func check(_ word: String, isAmong words: [String]) throws(ValueError) {
    if words.contains(word) { return }
    throw ValueError(
      "there is no such word here", hint: DidYouMean.hint(for: word, among: words, kind: "words"))
  }

  private static func parseInteger(
    _ text: String, in range: ClosedRange<UInt64>
  ) throws(ValueError) -> UInt64 {
    let allowed = "allowed: \(range.lowerBound) to \(range.upperBound)"
    let isNumber = !text.isEmpty && text.utf8.allSatisfy { (0x30...0x39).contains($0) }
    guard isNumber else { throw ValueError("it is not a whole number", hint: allowed) }
    guard let number = UInt64(text), range.contains(number) else {
      throw ValueError("it is out of range", hint: allowed)
    }
    return number
  }

  private static func parseSeeds(_ text: String) throws(ValueError) -> SeedRange {
    let ends = text.split(separator: "..", omittingEmptySubsequences: false)
    guard ends.count == 2 else {
      throw ValueError("it is not a range", hint: "write it as 1..200; both ends count")
    }
    func parseSeed(_ end: Substring) throws(ValueError) -> UInt64 {
      do { return try parseInteger(String(end), in: validSeeds) } catch {
        throw ValueError("of '\(end)', \(error.reason)", hint: error.hint)
      }
    }
    let first = try parseSeed(ends[0])
    let last = try parseSeed(ends[1])
    if first > last { throw ValueError("it is empty", hint: "did you mean '\(last)..\(first)'?") }
    return SeedRange(first, last)
  }

  private static func parseSetting(_ text: String) throws(ValueError) -> Setting {
    guard let equals = text.firstIndex(of: "=") else {
      throw ValueError("it has no '='", hint: "write it as 'links.default.loss=0.5 %'")
    }
    let key = String(text[..<equals])
    let isKey =
      !key.isEmpty
      && key.unicodeScalars.allSatisfy {
        $0.isPartOfWord || "._-/[]".unicodeScalars.contains($0)
      }
    guard isKey else {
      throw ValueError(
        "'\(key)' is not the name of a field",
        hint: "names are joined by dots, as in links.default.loss")
    }
    return Setting(key: key, value: String(text[text.index(after: equals)...]))
  }
}
