import FoundationEssentials
import Testing

@testable import Reporting

@Suite("JSON writer")
struct JSONWriterTests {
  private func document(isPretty: Bool = false, _ body: (inout JSONWriter) -> Void) -> String {
    var json = JSONWriter(isPretty: isPretty)
    json.writeObject(body)
    return json.text
  }

  @Test("Keys keep their order, and values keep their types")
  func orderAndKinds() {
    let text = document { json in
      json.writeField("schema", 1)
      json.writeField("command", "run")
      json.writeField("met", true)
      json.writeField("obligation", nil as String?)
      json.writeField("p99", nil as Int?)
      json.writeObject("parameters") { _ in }
      json.writeArray("each") { json in
        json.writeObject { $0.writeField("seed", 7 as UInt64) }
        json.writeElement("x")
        json.writeElement(false)
        json.writeElement(-3)
        json.writeNull()
        json.writeArray { $0.writeElement(1) }
      }
      json.writeArray("names", of: ["a", "b"])
    }
    #expect(
      text == #"{"schema":1,"command":"run","met":true,"obligation":null,"p99":null,"#
        + #""parameters":{},"each":[{"seed":7},"x",false,-3,null,[1]],"names":["a","b"]}"#)
  }

  @Test("Integers keep every digit at both ends of their range")
  func extremes() {
    let text = document { json in
      json.writeField("max", UInt64.max)
      json.writeField("min", Int64.min)
    }
    #expect(text == #"{"max":18446744073709551615,"min":-9223372036854775808}"#)
  }

  @Test("Pretty output has one key per line, and keeps empty objects on one line")
  func pretty() {
    let text = document(isPretty: true) { json in
      json.writeArray("a") { $0.writeElement(1) }
      json.writeObject("b") { _ in }
    }
    #expect(text == "{\n  \"a\": [\n    1\n  ],\n  \"b\": {}\n}")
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
    let text = document(isPretty: isPretty) { $0.writeArray("values", of: values) }
    let read = try JSONDecoder().decode([String: [String]].self, from: Data(text.utf8))
    let back = try #require(read["values"])
    #expect(back.map { Array($0.utf8) } == values.map { Array($0.utf8) })
  }

  @Test("A scalar may be the whole document")
  func scalarDocument() {
    var json = JSONWriter(isPretty: true)
    json.writeElement("x")
    #expect(json.text == "\"x\"")
  }
}
