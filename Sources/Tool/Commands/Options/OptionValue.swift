public import Determinism
import Diagnostics
import Linearizability
public import Runner

/// The value of an option, checked against the format that the option requires.
public enum OptionValue: Hashable, Sendable {
  case text(String)
  case number(UInt64)
  case seeds(SeedRange)
  case setting(Setting)
}

extension Option.ValueFormat {
  func parseValue(_ text: String) -> Result<OptionValue, ValueError> {
    switch self {
    case .letters: .success(.text(text))
    case .datum:
      RegisterModel.Value(edn: text) == nil
        ? .failure(
          ValueError("it is not one value of EDN or JSON", hint: "write 0, :red or '[1 2]'"))
        : .success(.text(text))
    case .text, .path:
      text.isEmpty
        ? .failure(
          ValueError(
            "it is empty",
            hint: self == .path ? "write a path, such as 'results'" : "write a word or a name"))
        : .success(.text(text))
    case .integer(let range): Self.parseInteger(text, in: range).map { .number($0) }
    case .seed: Self.parseInteger(text, in: 0...(SeedRange.limit - 1)).map { .number($0) }
    case .seeds: Self.parseSeeds(text)
    case .setting: Self.parseSetting(text)
    case .word(let words):
      words.contains(text) ? .success(.text(text)) : .failure(ValueError(oneOf: words, not: text))
    case .words(let words): Self.parseKeywordList(text, words)
    case .amount(let amount): amount.parse(text).map { .number($0) }
    }
  }

  /// The reason why a value is invalid, and a hint.
  struct ValueError: Error {
    let reason: String
    let hint: String?

    init(_ reason: String, hint: String? = nil) {
      self.reason = reason
      self.hint = hint
    }

    init(oneOf words: [String], not word: String) {
      self.init(
        "there is no such word here", hint: DidYouMean.hint(for: word, among: words, kind: "words"))
    }
  }

  private static func parseInteger(
    _ text: String, in range: ClosedRange<UInt64>
  ) -> Result<UInt64, ValueError> {
    let allowed = "allowed: \(range.lowerBound) to \(range.upperBound)"
    let isNumber = !text.isEmpty && text.utf8.allSatisfy { (0x30...0x39).contains($0) }
    guard isNumber else { return .failure(ValueError("it is not a whole number", hint: allowed)) }
    guard let number = UInt64(text), range.contains(number) else {
      return .failure(ValueError("it is out of range", hint: allowed))
    }
    return .success(number)
  }

  private static func parseKeywordList(_ text: String, _ words: [String]) -> Result<
    OptionValue, ValueError
  > {
    let parts = text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    guard let wrong = parts.first(where: { !words.contains($0) }) else {
      return .success(.text(text))
    }
    return .failure(ValueError(oneOf: words, not: wrong))
  }

  private static func parseSeeds(_ text: String) -> Result<OptionValue, ValueError> {
    let ends = text.split(separator: "..", omittingEmptySubsequences: false)
    guard ends.count == 2 else {
      return .failure(ValueError("it is not a range", hint: "write it as 1..200; both ends count"))
    }
    func parseSeed(_ end: Substring) -> Result<UInt64, ValueError> {
      parseInteger(String(end), in: 0...(SeedRange.limit - 1))
        .mapError { ValueError("of '\(end)', \($0.reason)", hint: $0.hint) }
    }
    switch (parseSeed(ends[0]), parseSeed(ends[1])) {
    case (.failure(let error), _), (_, .failure(let error)): return .failure(error)
    case (.success(let first), .success(let last)):
      if first <= last { return .success(.seeds(SeedRange(first, last))) }
      return .failure(ValueError("it is empty", hint: "did you mean '\(last)..\(first)'?"))
    }
  }

  private static func parseSetting(_ text: String) -> Result<OptionValue, ValueError> {
    guard let equals = text.firstIndex(of: "=") else {
      return .failure(ValueError("it has no '='", hint: "write it as 'links.default.loss=0.5 %'"))
    }
    let key = String(text[..<equals])
    let isKey =
      !key.isEmpty
      && key.unicodeScalars.allSatisfy {
        $0.properties.isAlphabetic || ("0"..."9").contains($0)
          || "._-/[]".unicodeScalars.contains($0)
      }
    guard isKey else {
      return .failure(
        ValueError(
          "'\(key)' is not the name of a field",
          hint: "names are joined by dots, as in links.default.loss"))
    }
    return .success(
      .setting(Setting(key: key, value: String(text[text.index(after: equals)...]))))
  }
}
