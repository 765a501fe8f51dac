import Determinism
import Diagnostics
import Testing

@testable import TemporalLogic

@Suite("Reading automata")
struct HOAReaderTests {
  /// `G F a` in each notation that HOA offers.
  private static let everyWay: [String] = [
    """
    HOA: v1
    /* a comment /* within a comment */ */
    States: 1 Start: 0 AP: 1 "a" acc-name: Buchi Acceptance: 1 Inf(0)
    properties: trans-acc --BODY--
    State: 0 [0] 0 {0} [!0] 0 --END--
    """,
    // State-based acceptance, and no `States:` header.
    """
    HOA: v1 name: "G F a" Start: 0 Acceptance: 1 Inf(0) AP: 1 "a" --BODY--
    State: 0 "waits" [!0] 0 [0] 1
    State: 1 "has it" {0} [!(0)] 0 [0 | f] 1 --END--
    """,
    // Labels of states.
    """
    HOA: v1 States: 2 Start: 0 Start: 1 Start: 0 AP: 1 "a" Acceptance: 1 Inf(0) --BODY--
    State: [0] 0 {0} 0 1 State: [!0] 1 0 1 --END--
    """,
    // Implicit labels: the first edge reads the empty letter.
    """
    HOA: v1 States: 1 Start: 0 AP: 1 "a" Acceptance: 1 Inf(0) --BODY--
    State: 0 0 0 {0} --END--
    """,
    // Aliases, parentheses, and a set that need not be visited.
    """
    HOA: v1 Alias: @yes 0 Alias: @no !@yes States: 1 Start: 0 AP: 1 "a"
    Acceptance: 3 (Inf(2) & t) --BODY--
    State: 0 [@no & (t | 0)] 0 {0} [@yes] 0 {2 0} --END--
    """,
    // Unknown headers that may be ignored.
    """
    HOA: v1 spot-highlight: 1 2 x-note: "text" word States: 1 Start: 0 AP: 1 "a"
    Acceptance: 1 Inf(0) --BODY-- State: 0 [0] 0 {0} [!0] 0 --END--
    """,
  ]

  @Test("All notations give the same language", arguments: everyWay)
  func ways(text: String) throws {
    let automaton = try AutomatonFormatTests.read(text)
    var random = RandomFormulas(seed: 1)
    let formula = try Vectors.formula("G F a", into: &random.store)
    for _ in 0..<40 {
      let word = random.word()
      #expect(
        automaton.accepts(word) == WordEvaluator(formula, in: random.store, on: word).holds,
        "\(word)")
    }
  }

  @Test("Handles two acceptance sets, and a missing initial state")
  func few() throws {
    let both = try AutomatonFormatTests.read(
      """
      HOA: v1 States: 1 Start: 0 AP: 2 "a" "b" Acceptance: 2 Inf(0)&Inf(1) --BODY--
      State: 0 [0&1] 0 {0 1} [0&!1] 0 {0} [!0&1] 0 {1} [!0&!1] 0 --END--
      """)
    #expect(both.accepts(Word(prefix: [], cycle: [["a"], ["b"]])))
    #expect(!both.accepts(Word(prefix: [["b"]], cycle: [["a"]])))
    for text in ["States: 1 --BODY-- State: 0", "States: 0 --BODY--", "--BODY--"] {
      let none = try AutomatonFormatTests.read("HOA: v1 Acceptance: 0 t \(text) --END--")
      #expect(none.isEmpty && none.stateCount >= 1)
    }
  }

  @Test(
    "Header errors have the right location",
    arguments: [
      ("", "1:1: bad-automaton: expected 'HOA: v1', found the end"),
      ("HOA: v2", "1:6: unsupported-automaton: only version 1"),
      ("HOA: v1\nStates: 1\nStates: 2", "3:1: bad-automaton: 'States:' appears twice"),
      ("HOA: v1 States: 4000000000", "1:17: bad-automaton: the number of states cannot be"),
      ("HOA: v1 AP: 2 \"a\"", "1:9: bad-automaton: there are 1 names for 2"),
      ("HOA: v1 AP: 2 \"a\" \"a\"", "1:19: bad-automaton: two propositions are called 'a'"),
      ("HOA: v1 AP: 1 \"a\" \"b\"", "1:19: bad-automaton: there are more than 1 names"),
      ("HOA: v1 AP: 1 \"a", "1:15: bad-automaton: expected a name in quotes"),
      ("HOA: v1 --BODY--", "1:9: bad-automaton: expected 'Acceptance:'"),
      ("HOA: v1 Acceptance: 1 Fin(0)", "1:23: unsupported-automaton: this acceptance"),
      ("HOA: v1 Acceptance: 2 Inf(0)|Inf(1)", "1:29: unsupported-automaton: this acceptance"),
      ("HOA: v1 Acceptance: 1 Inf(!0)", "1:27: unsupported-automaton: this acceptance"),
      ("HOA: v1 Acceptance: 1 Inf(1)", "1:27: bad-automaton: an acceptance set cannot be 1"),
      ("HOA: v1 Acceptance: 65 t", "1:21: bad-automaton: the number of acceptance sets"),
      ("HOA: v1 Weights: 1", "1:9: unsupported-automaton: 'Weights:' is not understood"),
      ("HOA: v1 Start: 0&1", "1:17: unsupported-automaton: alternating automata"),
      ("HOA: v1 /* open", "1:9: bad-automaton: expected a header"),
      ("HOA: v1 Alias: @a 3 Acceptance: 0 t AP: 1 \"a\" --BODY--", "1:19: bad-automaton"),
      ("HOA: v1 Start: 3 States: 1 Acceptance: 0 t --BODY-- --END--", "1:16: bad-automaton"),
      (
        "HOA: v1 Start: 0 Acceptance: 0 t --BODY-- State: 0 [0] 0",
        "1:53: bad-automaton: a proposition cannot be 0, as there is none"
      ),
      ("HOA: v1 Alias: @a @b", "1:19: bad-automaton: there is no alias '@b'"),
    ])
  func header(text: String, expected: String) { expect(text, expected) }

  @Test(
    "Body errors have the right location",
    arguments: [
      ("State: 0 State: 0", "3:17: bad-automaton: the state 0 appears twice"),
      ("State: 2", "3:8: bad-automaton: a state cannot be 2"),
      ("State: 0 [2] 0", "3:11: bad-automaton: a proposition cannot be 2"),
      ("State: 0 [0] 7", "3:14: bad-automaton: a state cannot be 7"),
      ("State: 0 [0] 0 {1}", "3:17: bad-automaton: an acceptance set cannot be 1"),
      ("State: 0 [0] 0&1", "3:15: unsupported-automaton: alternating automata"),
      ("State: 0 [0 0", "3:13: bad-automaton: expected ']', found '0'"),
      ("State: 0 [0] --END--", "3:14: bad-automaton: expected a state"),
      ("State: 0 0 1 0", "3:8: bad-automaton: the state 0 has 3 edges without labels"),
      ("State: 0 [0] 0 1", "3:8: bad-automaton: some edges of the state 0"),
      ("State: [t] 0 [0] 0", "3:14: bad-automaton: edges of a state with a label"),
      ("State: 0 --ABORT--", "3:10: unsupported-automaton: the automaton was not finished"),
      ("State: 0 --END-- HOA: v1", "3:18: unsupported-automaton: only one automaton"),
      ("State: 0", "3:9: bad-automaton: expected 'State:' or '--END--', found the end"),
    ])
  func body(text: String, expected: String) {
    let header = "HOA: v1 States: 2 Start: 0\nAP: 2 \"a\" \"b\" Acceptance: 1 Inf(0) --BODY--\n"
    expect(header + text, expected)
  }

  private static let contradictions: [[String]] = [
    ["States: 2", "State: 0 [0] 1", "state 1 has no definition"],
    ["States: 2", "State: 0 [0] 0", "state 1 has no definition"],
    ["", "State: 0 [0] 1", "state 1 has no definition"], ["", "", "state 0 has no definition"],
    ["Alias: @a 0 Alias: @a !0", "State: 0", "'@a' appears twice"],
    ["acc-name: Buchi acc-name: Buchi", "State: 0", "appears twice"],
    ["", "State: 0 [| 0] 0", "found '|'"], ["", "State: 0 [0 | & 0] 0", "found '&'"],
    ["acc-name: all", "State: 0", "'all'"], ["acc-name: co-Buchi", "State: 0", "'co-Buchi'"],
    ["acc-name: generalized-Buchi 2", "State: 0", "'generalized-Buchi'"],
    ["properties: deterministic", "State: 0 [0] 0 [t] 1 State: 1", "'deterministic'"],
    ["properties: deterministic Start: 1", "State: 0 State: 1", "'deterministic'"],
    ["properties: complete", "State: 0 [0] 0", "'complete'"],
    ["properties: state-acc", "State: 0 [0] 0 {0}", "'state-acc'"],
    ["properties: trans-acc", "State: 0 {0} [0] 0", "'trans-acc'"],
    ["properties: state-labels", "State: 0 [0] 0", "'state-labels'"],
    ["properties: trans-labels", "State: [0] 0 0", "'trans-labels'"],
    ["properties: implicit-labels", "State: 0 [0] 0", "'implicit-labels'"],
    ["properties: explicit-labels", "State: 0 0 0", "'explicit-labels'"],
  ]

  @Test("An automaton that contradicts itself is refused", arguments: contradictions)
  func inconsistent(row: [String]) {
    let text =
      "HOA: v1 Start: 0 AP: 1 \"a\" Acceptance: 1 Inf(0) \(row[0]) --BODY-- \(row[1]) --END--"
    let (automaton, diagnostics) = HOAReader.read(SourceText(name: "a.hoa", text: text))
    #expect(automaton == nil)
    #expect(diagnostics.map(\.message).joined().hasSuffix(row[2]))
  }

  @Test("Deep nesting is rejected without a stack overflow")
  func deep() {
    let parentheses = String(repeating: "(", count: 100_000)
    expect("HOA: v1 AP: 1 \"a\" Alias: @a " + parentheses, "1:285: automaton-too-large")
    expect("HOA: v1 Acceptance: 1 " + parentheses, "1:280: automaton-too-large")
    let negations = String(repeating: "!", count: 100_001)
    expect("HOA: v1 AP: 1 \"a\" Alias: @a " + negations, "1:100030: bad-automaton")
  }

  @Test(
    "Oversized BDDs are rejected in labels, aliases and merged edges")
  func labels() {
    let atoms =
      "HOA: v1 States: 1 Start: 0 Acceptance: 0 t AP: 80 "
      + (0..<80).map { "\"a\($0)\"" }.joined(separator: " ")
    let pairs = (0..<40).map { "\($0)&\($0 + 40)" }
    let sum = pairs.joined(separator: "|")
    expect("\(atoms) --BODY-- State: 0 [\(sum)] 0 --END--", "1:")
    let edges = pairs.map { "[\($0)] 0" }.joined(separator: " ")
    expect("\(atoms) --BODY-- State: 0 \(edges) --END--", "1:")
    // Each alias is within the limit, but their conjunction is not.
    let one = (0..<16).map { "\($0)&\($0 + 40)" }.joined(separator: "|")
    let other = (0..<16).map { "\($0 + 20)&\($0 + 60)" }.joined(separator: "|")
    let aliases = "Alias: @a \(one) Alias: @b \(other)"
    expect("\(atoms) \(aliases) --BODY-- State: 0 [@a & @b] 0 --END--", "1:")
    expect("HOA: v1 AP: 1 \"a\" Alias: @ 0", "1:26: bad-automaton: expected a name such as '@a'")
  }

  private func expect(_ text: String, _ expected: String) {
    let (automaton, diagnostics) = HOAReader.read(SourceText(name: "a.hoa", text: text))
    let reported = diagnostics.map { "\($0.position): \($0.code): \($0.message)" }.joined()
    #expect(automaton == nil && reported.hasPrefix(expected), "\(reported)")
  }

  @Test("Mutated input never traps, and accepted input round-trips")
  func mutations() throws {
    var random = RandomStream(seed: 1, name: "mutations", index: 0)
    func below(_ count: Int) -> Int { Int(random.randomBelow(UInt64(count))) }
    var store = FormulaStore()
    let formula = try Vectors.formula("G (a -> F b) & F G c", into: &store)
    let (general, buchi) = try #require(Automaton.translate(formula, in: store))
    let seeds = (Self.everyWay + [general.hoaText(), buchi.hoaText()]).map { Array($0.utf8) }
    let pieces = [
      "0", "1", "9", "[", "]", "{", "}", "(", ")", "!", "&", "|", "t", "f", "\"", "@a", "\\", "/*",
      "*/", "State:", "Start:", "AP:", "--BODY--", "--END--", "Inf(0)", "99999999999999999999",
      "\u{E9}", "\0", " ",
    ].map { Array($0.utf8) }
    var readable = 0
    for _ in 0..<3_000 {
      var bytes = seeds[below(seeds.count)]
      for _ in 0...below(3) {
        let offset = below(bytes.count)
        switch below(4) {
        case 0: bytes.remove(at: offset)
        case 1: bytes[offset] = UInt8(below(256))
        case 2: bytes.insert(contentsOf: pieces[below(pieces.count)], at: offset)
        default: bytes.removeSubrange(offset..<min(bytes.count, offset + below(30)))
        }
        if bytes.isEmpty { bytes = [0] }
      }
      let (automaton, diagnostics) = HOAReader.read(SourceText(name: "a.hoa", bytes: bytes))
      #expect((automaton == nil) == diagnostics.hasErrors)
      guard let automaton else { continue }
      readable += 1
      let written = automaton.hoaText()
      let again = try AutomatonFormatTests.read(written)
      #expect(again.hoaText() == written, "\(String(decoding: bytes, as: UTF8.self))")
    }
    #expect(readable > 100)
  }
}
