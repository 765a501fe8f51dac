import NocturneKit
import Testing

@testable import NocturneExternalNodes

@Suite("Mutating one field of a JSON body")
struct FieldMutationTests {
  @Test("Only that field changes, and it reaches both ends of the declared integers")
  func range() {
    let body = Payload(trusting: Array(#"{"a":5,"b":127}"#.utf8))
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let bodies = (0..<400).compactMap { _ in
      body.mutated(field: 3, integers: -128...127, using: [], alike: [], &random)?.payload
        .description
    }
    #expect(Set(bodies) == Set([-128, -1, 0, 124, 125, 126].map { #"{"a":5,"b":\#($0)}"# }))
  }

  @Test(
    "A spoilt signature is found with the values beside it",
    arguments: [
      (#"{"a":{"b":[1,"x"],"s":S},"c":2}"#, [["1", "x"]]), (#"{"c":2,"s":[S]}"#, [["2"]]),
      (#"{"c":2,"s":{"3":S,"4":"sig:a"}}"#, [["3"]]), (#"[[3,S],[4,S]]"#, [["3"], ["4"]]),
      ("S", [[]]), (#"["a baadf00d",1]"#, []),
    ] as [(String, [[String]])])
  func neighbours(body: String, wanted: [[String]]) {
    let text = body.replacing("S", with: #""sig:baadf00d89abcdef""#)
    #expect(Payload(trusting: Array(text.utf8)).spoiltSignatures.map(\.neighbours) == wanted)
  }

  @Test("A forgery of the same form takes the place of a signed object")
  func nestedForgery() {
    let forgeries = [#"{"v":9,"s":"sig:b"}"#, #"{"w":9,"s":"sig:b"}"#].map {
      Payload(trusting: Array($0.utf8))
    }
    let body = Payload(trusting: Array(#"{"proof":{"v":1,"s":"sig:a"}}"#.utf8))
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let changed = (0..<200).compactMap { _ in
      body.mutated(using: [], alike: [], forgeries: { forgeries }, &random)?.payload.description
    }
    #expect(Set(changed.filter { $0.contains("sig:b") }) == [#"{"proof":{"v":9,"s":"sig:b"}}"#])
  }

  @Test(
    "Each type gets its hostile values, and the body stays JSON",
    arguments: [
      (#"{"a":"bob"}"#, [#"{"a":""}"#, #"{"a":"deadbeef"}"#]),
      (
        #"{"a":[[2,"x"]]}"#, [#"{"a":[]}"#, #"{"a":[[2,"x"],[1000,"x"]]}"#, #"{"a":[[1000,"x"]]}"#]
      ),
      (#"{"a":0.5}"#, [#"{"a":0.0}"#, #"{"a":1e-300}"#, #"{"a":1073741824.0}"#]),
      (#"["0123456789abcdef"]"#, ["[]"]), (#"{"signers":[0,1,2]}"#, [#"{"signers":[0,1]}"#]),
      (#"[5,[{"v":1},{"v":2},{"v":3}]]"#, ["[5,[]]"]),
      (
        #"{"a":{"2":"sig:0123456789abcdef"}}"#,
        [#"{"a":{"2":"sig:baadf00d89abcdef"}}"#, #"{"a":{"1000":"sig:baadf00d89abcdef"}}"#]
      ),
      (#"{"a":{"2":true}}"#, [#"{"a":{}}"#, #"{"a":{"2":true,"1000":true}}"#]),
      (#"{"a":"{\"b\":7}"}"#, [#"{"a":"{\"b\":8}"}"#]),
    ])
  func hostile(body: String, wanted: [String]) throws {
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let changed = (0..<2_000).compactMap { _ in
      Payload(trusting: Array(body.utf8)).mutated(using: [], alike: [], &random)?.payload.bytes
    }
    for bytes in changed { _ = try JSON(parsing: bytes) }
    #expect(Set(changed).isSuperset(of: wanted.map { Array($0.utf8) }))
  }

  /// The lengths of a body's arrays.
  private func lengths(_ body: Payload) -> [Int] {
    Payload.descendants(of: body.json).filter(\.value.isList).map(\.value.parts.count)
  }

  @Test(
    "A tuple keeps its length, even beside messages with longer ones",
    arguments: [
      #"{"ref":[1,2]}"#, #"{"bounds":[1,2]}"#, #"{"ballot":[0,1,2]}"#, #"{"op":["put","k","v"]}"#,
      "[1,2]", "[7]", #"["x"]"#, #"[{"a":1}]"#, #"{"pair":[{"a":1},{"b":2}]}"#,
      #"[{"a":1},{"b":2},{"c":3}]"#, #"[5,"x",[1,2]]"#, #"{"status":[1,2,3]}"#,
      #"{"evidence":[{"a":1},{"a":2}]}"#, #"["x",[1,2],[1,2,3]]"#, #"{"op":["stop"]}"#,
    ])
  func tuple(text: String) {
    let body = Payload(trusting: Array(text.utf8))
    let others = ["[1,2,3,4]", #"[1,"x"]"#].map { Payload(trusting: Array($0.utf8)) }
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let changed = (0..<500).compactMap { _ in
      body.mutated(using: others + [body], alike: [body], &random)?.payload
    }
    #expect(Set(changed.map(lengths)) == [lengths(body)])
  }

  @Test(
    "A value comes only from a place that has the same form",
    arguments: [
      (#"{"a":{"op":"read"}}"#, #"{"a":{"op":"write","value":1}}"#, #"{"a":{"op":"write"}}"#),
      (#"{"a":["get","x"]}"#, #"{"a":["put","x",1]}"#, #"{"a":["put","x"]}"#),
      (#"{"type":"ask","a":{"b":1}}"#, #"{"type":"tell","a":{}}"#, #"{"type":"tell","a":{"b":1}}"#),
      (#"{"a":{"b":{"c":1}}}"#, #"{"a":{"b":{"d":1}}}"#, #"{"a":{"b":{"d":1}}}"#),
      (#"{"a":"{\"b\":1}"}"#, #"{"a":"{\"c\":1}"}"#, #"{"a":"{\"c\":1}"}"#),
      (#"{"rows":[[1,2]]}"#, #"{"rows":[[1,2,3]]}"#, #"{"rows":[[1,2,3]]}"#),
    ])
  func earlierValue(own: String, other: String, malformed: String) {
    let bodies = [own, other].map { Payload(trusting: Array($0.utf8)) }
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let changed = (0..<500).compactMap { _ in
      bodies[0].mutated(using: bodies, alike: [bodies[0]], &random)?.payload.bytes
    }
    #expect(!changed.isEmpty && !changed.contains(Array(malformed.utf8)))
  }

  @Test("A forgery with too few signatures repeats them")
  func padding() {
    let bodies = [#"{"v":0,"s":["sig:0123456789abcdef"]}"#, #"{"v":1,"s":[A,A,A]}"#].map {
      Payload(trusting: Array($0.replacing("A", with: #""sig:fedcba9876543210""#).utf8))
    }
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let changed = (0..<200).compactMap { _ in
      bodies[1].mutated(using: [], alike: [], forgeries: { [bodies[0]] }, &random)?.payload
    }
    let forged = changed.filter { $0.bytes.contains("sig:0123".utf8) }
    #expect(Set(forged.flatMap(lengths)) == [3, 24])
  }

  @Test(
    "A spoilt signature is in a certificate only beside a genuine one",
    arguments: [
      (#"{"c":2,"s":{"3":S,"4":G}}"#, ["3"]), ("[[3,S],[4,G]]", ["3"]), ("[S,G]", []),
      (#"[{"v":{"a":7},"by":[3,S]},{"v":{"a":8},"by":[4,G]}]"#, ["7", "3"]),
      (#"{"bad":S,"own":G}"#, nil), ("[[3,S],[4,S]]", nil), (#"["bad",S,G]"#, nil),
    ] as [(String, [String]?)])
  func certificate(body: String, wanted: [String]?) {
    let text = body.replacing("S", with: #""sig:baadf00d89abcdef""#)
      .replacing("G", with: #""sig:0123456789abcdef""#)
    let found = Payload(trusting: Array(text.utf8)).spoiltSignatures
    #expect(!found.isEmpty && found.allSatisfy { $0.itemOfCertificate == wanted })
  }

  @Test("An array that has had another length is a list")
  func varyingLength() {
    let bodies = [#"{"batch":[1,2]}"#, #"{"batch":[3]}"#].map { Payload(trusting: Array($0.utf8)) }
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let changed = (0..<500).compactMap { _ in
      bodies[0].mutated(using: bodies, alike: bodies, &random)?.payload
    }
    #expect(Set(changed.flatMap(lengths)).isSuperset(of: [0, 1, 2, 3]))
  }
}
