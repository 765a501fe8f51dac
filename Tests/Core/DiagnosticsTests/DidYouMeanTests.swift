import NocturneDiagnostics
import Testing

@Suite("Suggestions")
struct DidYouMeanTests {
  @Test(
    "Edit distances match known values",
    arguments: [
      ("kitten", "sitting", 3), ("ca", "ac", 1), ("ca", "abc", 3), ("", "abc", 3), ("a", "a", 0),
      ("equivocates", "equivocate", 1), ("delya", "delay", 1),
    ])
  func distances(left: String, right: String, expected: Int) {
    let left = Array(left.unicodeScalars)
    let right = Array(right.unicodeScalars)
    #expect(DidYouMean.editDistance(left, right) == expected)
    #expect(DidYouMean.editDistance(right, left) == expected)
  }

  @Test("Suggests only close names")
  func nearest() {
    let names = ["clients", "clocks", "cores", "costs", "crashes"]
    #expect(DidYouMean.closestSpelling(to: "client", among: names) == "clients")
    #expect(DidYouMean.closestSpelling(to: "Clocks", among: names) == "clocks")
    #expect(DidYouMean.closestSpelling(to: "carshes", among: names) == "crashes")
    #expect(DidYouMean.closestSpelling(to: "weather", among: names) == nil)
    #expect(DidYouMean.closestSpelling(to: "", among: names) == nil)
    #expect(
      DidYouMean.closestSpelling(to: "x", among: ["n", "f"]) == nil, "one letter is no likeness")
    #expect(
      DidYouMean.closestSpelling(to: String(repeating: "a", count: 9_999), among: names) == nil)
  }

  @Test("Ties are broken by case, then by order")
  func ties() {
    #expect(DidYouMean.closestSpelling(to: "cores", among: ["coreS", "cores"]) == "cores")
    #expect(
      DidYouMean.closestSpelling(to: "cosed", among: ["cores", "costs", "closed"]) == "closed")
    #expect(DidYouMean.closestSpelling(to: "abcx", among: ["abcd", "abce"]) == "abcd")
  }

  @Test("A long list is truncated, with a count of the rest")
  func longList() {
    let names = (1...45).map { "name\($0)" }
    #expect(DidYouMean.formatKnownNames(names, kind: "names").hasSuffix("name40 and 5 more"))
    #expect(DidYouMean.hint(for: "x", among: [], kind: "mutants") == "there are no mutants here")
  }
}
