/// A finite or lasso-shaped sequence of letters. A letter lists the propositions true at one step.
package struct Word: Hashable, Sendable {
  /// The letters before the cycle.
  package var prefix: [[String]]
  /// The letters that repeat forever; empty for a finite word.
  package var cycle: [[String]]

  package init(prefix: [[String]], cycle: [[String]] = []) {
    self.prefix = prefix
    self.cycle = cycle
  }

  package var count: Int { prefix.count + cycle.count }

  /// Parses letters such as `p+q.-.r`: `.` separates letters, `+` joins propositions, and `-` is
  /// the empty letter. A name that is not an identifier needs quotes.
  ///
  /// - Parameters:
  ///   - text: The text to parse.
  ///   - names: The formula's atoms. An unquoted atom such as `proc.cs` is rejected, not split.
  /// - Returns: Nil if the text is malformed.
  package static func parseLetters(_ text: String, among names: [String] = []) -> [[String]]? {
    if text.isEmpty { return [] }
    let dot = UInt8(ascii: ".")
    let plus = UInt8(ascii: "+")
    // Append a dot, so that a separator follows every name.
    let bytes = Array(text.utf8) + [dot]
    let split = names.filter { $0.contains(".") || $0.contains("+") }.flatMap {
      [$0 + ".", $0 + "+"]
    }
    var letters = [[String]]()
    var letter = [String]()
    var cursor = 0
    while cursor < bytes.count {
      if let name = Lexer.scanQuotedName(in: bytes, at: &cursor) {
        letter.append(name)
      } else if letter.isEmpty, bytes[cursor...].starts(with: "-.".utf8) {
        cursor += 1
      } else {
        let rest = bytes[cursor...]
        let name = String(decoding: rest.prefix { $0 != dot && $0 != plus }, as: UTF8.self)
        guard isIdentifier(name), !split.contains(where: { rest.starts(with: $0.utf8) }) else {
          return nil
        }
        letter.append(name)
        cursor += name.utf8.count
      }
      if bytes[cursor] == dot {
        letters.append(letter)
        letter = []
      } else if bytes[cursor] != plus {
        return nil
      }
      cursor += 1
    }
    return letters
  }

  /// Whether a name needs no quotes: any identifier except `true` and `false`.
  private static func isIdentifier(_ name: String) -> Bool {
    name.utf8.first.map(Lexer.isLetter) == true && Bool(name.lowercased()) == nil
      && name.utf8.allSatisfy { Lexer.isLetter($0) || Lexer.isDigit($0) }
  }

  /// Formats letters in the syntax of ``parseLetters(_:among:)``.
  package static func formatLetters(_ letters: [[String]]) -> String {
    letters.map { $0.isEmpty ? "-" : $0.map(quotedIfNeeded).joined(separator: "+") }.joined(
      separator: ".")
  }

  private static func quotedIfNeeded(_ name: String) -> String {
    isIdentifier(name) ? name : Lexer.quoted(name)
  }
}
