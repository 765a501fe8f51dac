/// A word over sets of propositions: a finite one, or, with a cycle, one that goes on for ever.
public struct Word: Hashable, Sendable {
  /// What holds at each position of the prefix: the propositions' names.
  public var prefix: [[String]]
  /// What holds at each position of the part that is repeated for ever; empty if the word is finite.
  public var cycle: [[String]]

  /// A word, finite if nothing is repeated.
  public init(prefix: [[String]], cycle: [[String]] = []) {
    (self.prefix, self.cycle) = (prefix, cycle)
  }

  /// How many letters it is written with.
  public var count: Int { prefix.count + cycle.count }

  /// Reads letters, joined by `.`. A letter is propositions, joined by `+`, or `-` where none holds. A name that is no
  /// identifier stands in quotes, so that other notations such as `a&!b` are refused and not taken for names.
  ///
  /// - Parameters:
  ///   - text: The letters.
  ///   - names: The propositions of a formula. One such as `proc.cs` is refused without quotes, and not split.
  /// - Returns: The letters, or nil if the text is not of that form.
  public static func letters(_ text: String, among names: [String] = []) -> [[String]]? {
    if text.isEmpty { return [] }
    let (dot, plus) = (UInt8(ascii: "."), UInt8(ascii: "+"))
    // With one more dot, a separator follows every name.
    let bytes = Array(text.utf8) + [dot]
    let split = names.filter { $0.contains(".") || $0.contains("+") }.flatMap {
      [$0 + ".", $0 + "+"]
    }
    var (letters, letter, place) = ([[String]](), [String](), 0)
    while place < bytes.count {
      if let name = Lexer.quoted(in: bytes, at: &place) {
        letter.append(name)
      } else if letter.isEmpty, bytes[place...].starts(with: "-.".utf8) {
        place += 1
      } else {
        let rest = bytes[place...]
        let name = String(decoding: rest.prefix { $0 != dot && $0 != plus }, as: UTF8.self)
        guard isPlain(name), !split.contains(where: { rest.starts(with: $0.utf8) }) else {
          return nil
        }
        letter.append(name)
        place += name.utf8.count
      }
      if bytes[place] == dot {
        letters.append(letter)
        letter = []
      } else if bytes[place] != plus {
        return nil
      }
      place += 1
    }
    return letters
  }

  /// Whether a name needs no quotes: an identifier that is no constant.
  private static func isPlain(_ name: String) -> Bool {
    name.utf8.first.map(Lexer.isLetter) == true && Bool(name.lowercased()) == nil
      && name.utf8.allSatisfy { Lexer.isLetter($0) || Lexer.isDigit($0) }
  }

  /// Letters as ``letters(_:among:)`` reads them.
  public static func text(_ letters: [[String]]) -> String {
    letters.map { $0.isEmpty ? "-" : $0.map(shown).joined(separator: "+") }.joined(separator: ".")
  }

  private static func shown(_ name: String) -> String {
    isPlain(name) ? name : Automaton.quoted(name)
  }
}
