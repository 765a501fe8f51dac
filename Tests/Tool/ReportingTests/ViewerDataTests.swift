import NocturneOutcomes
import NocturneTraces
import Testing

@Suite("The data of a failure's page")
struct ViewerDataTests {
  /// In the last two texts, `<` is only a part of a `Character`.
  @Test(
    "A node's text cannot end the page's script",
    arguments: ["</script>", "\u{0600}</script>", "<\u{0301}/script>"])
  func escaping(line: String) {
    var event = TraceEntry(step: 1, microseconds: 0, action: "start", node: "replica 0")
    event.log = [line]
    let run = ExampleTrace(events: [event], violatingSteps: [1])
    let bytes = ViewerData(run, opening: nil, names: ShortNames([event]), examples: 2).scriptText
      .utf8
    #expect(!bytes.contains(UInt8(ascii: "<")))
    #expect(bytes.firstRange(of: #"\u003c"#.utf8) != nil)
  }
}
