import NocturneScenarios
import Testing

@testable import NocturneExternalNodes

@Suite("Starting a child")
struct HelloTests {
  @Test(arguments: [
    (#""name":"Big""#, "lower-case"), (#""about":"x""#, "name must be a string"),
    (#""name":"a","mesages":[]"#, "no field \"mesages\""),
    (#""name":"a","messages":["A","A"]"#, "stands twice"),
    (#""name":"a","timers":["a b"]"#, "begins with a letter"),
    (#""name":"a","facts":[{"name":"panicked"}]"#, "uses the name"),
    (#""name":"a","facts":[{"name":"f","lifetime":"long"}]"#, "is unknown"),
    (
      #""name":"a","facts":[{"name":"f","fields":["a","b","c","d","e","f","g","h","i"]}]"#,
      "at most 8"
    ),
    (#""name":"a","messages":["REPLY"],"clients":{"model":"kv"}"#, "uses the name"),
    (#""name":"a","clients":{"model":"own"}"#, "needs \"operations\""),
    (#""name":"a","parameters":[{"name":"p","type":"boolean","default":1}]"#, "true or false"),
    (#""name":"a","parameters":[{"name":"p","type":[],"default":"x"}]"#, "is unknown"),
    (#""name":"a","parameters":[{"name":"p","type":"integer"}]"#, "needs"),
  ])
  func refusesHello(fields: String, message: String) {
    let error = #expect(throws: WireError.self) {
      try Hello(Array("{\"nocturne\":1,\(fields)}".utf8))
    }
    #expect(error?.message.contains(message) == true, "\(error?.message ?? "")")
  }

  @Test("Another version is refused before its fields are read")
  func version() {
    let error = #expect(throws: WireError.self) {
      try Hello(Array(#"{"new":1,"nocturne":2}"#.utf8))
    }
    #expect(error?.message.contains("only version 1") == true)
  }

  @Test(
    "A command is split like a shell's, and nothing is expanded",
    arguments: [
      ("  a  b ", ["a", "b"]), (#"a 'b c'"d e"f ''"#, ["a", "b cd ef", ""]),
      (#"a\ b "\"\x" '\'"#, ["a b", #""\x"#, #"\"#]), ("a $HOME; *", ["a", "$HOME;", "*"]),
      ("", nil), ("''", nil), ("a 'b", nil),
    ] as [(String, [String]?)])
  func words(text: String, words: [String]?) {
    #expect(NodeCommand(text, timeoutMilliseconds: 1)?.words == words)
  }

  @Test("A second process repeats all of the first runs, and about a fortieth of the later ones")
  func verification() {
    var policy = VerificationPolicy()
    let choices = (1...10_000).map {
      policy.verifier(forRunOfLength: 100, hasViolation: $0 == 5_000)
    }
    var thorough = VerificationPolicy(verifiesEveryRun: true)
    #expect(
      (1...1_000).allSatisfy { _ in
        thorough.verifier(forRunOfLength: 100, hasViolation: false) != nil
      })
    #expect(!choices.prefix(100).contains(nil))
    #expect(
      choices.indices.filter { choices[$0] == .new } == [0, 3, 15, 63, 255, 1_023, 4_095, 4_999])
    #expect((90...110).contains(choices.suffix(5_000).count { $0 != nil }))
  }
}
