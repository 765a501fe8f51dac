import NocturneScenarios
import NocturneDeterminism
import Testing

@testable import NocturneExternalNodes

func parse(_ text: String) throws -> JSON { try JSON(parsing: Array(text.utf8)) }

@Suite("JSON lines")
struct JSONTests {
  @Test(arguments: [
    "0", "-0.5e+3", "true", "null", #""a\"\\\u00e9é""#, "[]", "{}",
    #" {"a" : [1, {"b":null}] , "c":""}"# + "\r",
  ])
  func accepts(text: String) throws {
    #expect(text.contains(try parse(text).text))
  }

  @Test(arguments: [
    ("", 0), ("01", 1), ("1.", 2), ("-", 1), ("tru", 0), ("NaN", 0), ("[1,]", 3), ("[1 2]", 3),
    ("{1:2}", 1),
    (#"{"a" 1}"#, 5), (#"{"a":1,}"#, 7), (#""a"#, 2), (#""\x""#, 2), (#""\u12g4""#, 2),
    ("\"\t\"", 1), ("1 1", 2),
    (String(repeating: "[", count: 100_000), 201),
  ])
  func refuses(text: String, position: Int) {
    let error = #expect(throws: WireError.self) { try parse(text) }
    #expect(error?.range.lowerBound == position)
  }

  @Test func refusesBrokenUTF8() {
    #expect(throws: WireError.self) { try JSON(parsing: [0x22, 0xC3, 0x22]) }
  }

  @Test func readsValues() throws {
    let parts = try parse(
      #"["a\n\u00e9\ud83d\ude00\/", 9007199254740991, 9007199254740992, 1.0, -1, false]"#
    ).parts
    #expect(try parts[0].string("it") == "a\né😀/")
    #expect(parts.map(\.number) == [nil, JSON.maxInteger, nil, nil, nil, nil])
    #expect(parts.map(\.boolean) == [nil, nil, nil, nil, nil, false])
  }

  @Test func refusesUnknownAndRepeatedFields() throws {
    enum Key: String, CaseIterable { case a, b }
    let field = try parse(#"{"b":1}"#).fields("it", Key.self)
    #expect(field[.a] == nil && field[.b]?.number == 1)
    for text in [#"{"c":1}"#, #"{"a":1,"a":2}"#, "[]"] {
      #expect(throws: WireError.self) { try parse(text).fields("it", Key.self) }
    }
  }
}

@Suite("Payloads")
struct PayloadTests {
  private let text = #"{"round":12,"votes":[3,4],"ok":true,"name":"ab","by":"sig:00ff"}"#

  @Test("A flipped bit changes a value or makes the bytes invalid, but never changes the shape")
  func corruption() throws {
    let bytes = Payload(try parse(text)).canonicalBytes
    var decoded = 0
    for bit in 0..<bytes.count * 8 {
      var flipped = bytes
      flipped[bit / 8] ^= 1 << UInt8(bit % 8)
      guard let payload = try? Payload(canonicalBytes: flipped) else { continue }
      decoded += 1
      #expect(payload.leaves.map(\.name) == ["round", "votes", "votes", "ok", "name", "by"])
      #expect(
        payload.leaves.map { $0.value.number != nil } == [true, true, true, false, false, false])
    }
    #expect(decoded > 20)
  }

  @Test("A mutation makes exactly one small change")
  func mutations() throws {
    let payload = Payload(try parse(text))
    let earlier = Payload(
      try parse(#"{"round":12,"votes":[3],"ok":true,"name":"xy","by":"sig:11"}"#))
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let found = Set(
      (0..<2_000).compactMap { _ in
        payload.mutated(using: [earlier], alike: [earlier], &random)?.payload.json.text
      })
    let changes = [
      ("12", "11"), ("12", "13"), ("[3", "[2"), ("[3", "[4"), ("4]", "3]"), ("4]", "5]"),
      ("3,4", "3"),
      ("3,4", "4"), ("true", "false"), ("\"ab", "\"xy"), ("3,4", ""), ("3,4", "3,3"),
      ("3,4", "3,4,4"), ("3,4", "4,3"), ("12", "0"), ("12", "65535"),
    ]
    #expect(found.isSuperset(of: changes.map { text.replacing($0, with: $1) }))
    for changed in found {
      let fields = zip(try parse(changed).members, payload.json.members)
      #expect(fields.count { $0.value.bytes != $1.value.bytes } == 1)
    }
  }

  @Test func tracesOmitSignatures() throws {
    #expect(Payload(try parse(text)).fieldsText == #"round 12 votes [3,4] ok true name "ab""#)
  }
}
