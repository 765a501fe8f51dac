import FoundationEssentials
import Testing

@testable import NocturneReporting

@Suite("JSON objects")
struct JSONObjectTests {
  @Test("Keys keep their order, and values keep their types")
  func orderAndKinds() {
    let json: JSONObject = [
      "schema": 1, "command": "run", "met": true, "obligation": String?.none, "p99": Int?.none,
      "parameters": JSONObject(), "each": [["seed": 7 as UInt64] as JSONObject],
      "lists": [[-3, nil], [1]] as [[Int?]], "names": ["a", "b"],
    ]
    #expect(
      json.jsonText() == #"{"schema":1,"command":"run","met":true,"obligation":null,"p99":null,"#
        + #""parameters":{},"each":[{"seed":7}],"lists":[[-3,null],[1]],"names":["a","b"]}"#)
  }

  @Test("A key is left out only on request")
  func omissions() {
    let json: JSONObject = [
      "a": Int?.none.unlessNil, "b": Int?.some(1).unlessNil, "c": [Int]().unlessEmpty,
      "d": [2].unlessEmpty, "e": 3.only(if: false), "f": 4.only(if: true), "g": [Int](),
    ]
    #expect(json.jsonText() == #"{"b":1,"d":[2],"f":4,"g":[]}"#)
  }

  @Test("A record's keys are its stored properties")
  func derived() {
    struct Row: JSONRecord {
      var name = "x"
      var limit = Int?.none
      var counts = [1, 2]
      var isMet = Bool?.some(true)
    }
    #expect(Row().jsonText() == #"{"name":"x","limit":null,"counts":[1,2],"met":true}"#)
  }

  @Test("Integers keep every digit at both ends of their range")
  func extremes() {
    let json: JSONObject = ["max": UInt64.max, "min": Int64.min]
    #expect(json.jsonText() == #"{"max":18446744073709551615,"min":-9223372036854775808}"#)
  }

  @Test("Pretty output has one key per line, and keeps empty objects on one line")
  func pretty() {
    let json: JSONObject = ["a": [1], "b": JSONObject()]
    #expect(json.jsonText(isPretty: true) == "{\n  \"a\": [\n    1\n  ],\n  \"b\": {}\n}")
  }

  /// Covers every scalar below U+0100, the boundaries of each UTF-8 length, and JavaScript's line
  /// separators.
  @Test("Any string round-trips through Foundation's decoder", arguments: [false, true])
  func roundTrip(isPretty: Bool) throws {
    let scalars =
      (0..<0x100).compactMap(Unicode.Scalar.init)
      + [0x7FF, 0x800, 0x2028, 0x2029, 0xD7FF, 0xE000, 0xFFFF, 0x10000, 0x10FFFF]
      .compactMap { Unicode.Scalar($0 as UInt32) }
    let values = scalars.map { "a\($0)b" } + ["e\u{301}", "👩‍👩‍👧", "\\u0041", "\"\\\"", ""]
    let text = (["values": values] as JSONObject).jsonText(isPretty: isPretty)
    let read = try JSONDecoder().decode([String: [String]].self, from: Data(text.utf8))
    let back = try #require(read["values"])
    #expect(back.map { Array($0.utf8) } == values.map { Array($0.utf8) })
  }

  @Test("A scalar may be the whole document")
  func scalarDocument() {
    #expect("x".jsonText(isPretty: true) == "\"x\"")
  }
}
