import Testing

@testable import NocturneReporting

@Suite("A violation in words")
struct ViolationWordsTests {
  @Test(
    "The facts stay, and the formula's variables go",
    arguments: [
      (
        "v = 7: chose(v) holds, by chose(value: 7) at replica 1; exists n: proposed(n, v) fails",
        "replica 1 emitted chose(value: 7), while there is no proposed(n, 7)"
      ),
      (
        #"s = "a, b: c": count t: sold(s, t) <= 1 fails, by sold(room: "x and y", to: 1) at "#
          + #"replica 0 and sold(room: "x and y", to: 2) at replica 3"#,
        #"replica 0 emitted sold(room: "x and y", to: 1) and replica 3 emitted "#
          + #"sold(room: "x and y", to: 2), so count t: sold("a, b: c", t) <= 1 fails"#
      ),
      (
        #"v = 7: exists n: (asked(v: v) & served(n, "v")) fails, by asked(v: 7) at replica 0"#,
        #"there is no (asked(v: 7) & served(n, "v"))"#
      ),
      (
        "replicas 0 and 1 leads different nodes for term 1",
        "replicas 0 and 1 emitted 'leads' with different nodes for term 1"
      ),
    ])
  func words(sentence: String, expected: String) {
    #expect(ViolationWords.text(of: sentence) == expected)
  }

  @Test(
    "Any other sentence stays as it is",
    arguments: [
      "replicas 0 and 1 decided different values", "replicas 0 and 1 chose different values",
      "replica 2 panicked: x = 1: oh; no", "", "; ",
    ])
  func others(sentence: String) {
    #expect(ViolationWords.text(of: sentence) == sentence)
  }
}
