import NocturneDeterminism
import Testing

@Suite("Strings of JSON")
struct JSONStringTests {
  @Test("A random text is read as it was written, in each form")
  func roundTrip() {
    var random = SplitMix64(state: 1)
    let scalars = Array("a\"\\/u0\n\r\t\0\u{1F}é\u{2028}🙂".unicodeScalars)
    for _ in 0..<300 {
      let chosen = (0..<6).map { _ in scalars[Int(random.next() % UInt64(scalars.count))] }
      let text = chosen.map { String($0) }.joined()
      let forms = [
        JSONString.quoted(text), JSONString.quoted(text, usesLetters: false),
        "\"" + chosen.map(JSONString.escape).joined() + "\"",
      ]
      for form in forms {
        #expect(form.utf8.allSatisfy { $0 >= 0x20 })
        #expect(JSONString.unescaped(Array(form.utf8).dropFirst().dropLast()) == text)
      }
    }
  }

  @Test("The spellings that digests depend on stay")
  func spellings() {
    #expect(JSONString.quoted("\n\u{1B}\"") == #""\n\u001b\"""#)
    #expect(JSONString.quoted("\n\u{1B}\"", usesLetters: false) == #""\u000a\u001b\"""#)
    #expect(JSONString.escape("🙂") == #"\uD83D\uDE42"#)
  }

  @Test("An invalid escape is not read", arguments: ["", "x", "u12", "u+123", "ud83d", "ude42"])
  func invalid(text: String) {
    var rest = ArraySlice(text.utf8)
    #expect(JSONString.readEscape(&rest) == nil)
    #expect(rest.count == text.utf8.count)
  }
}
