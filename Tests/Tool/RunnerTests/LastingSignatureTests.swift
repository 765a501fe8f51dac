import Testing

@testable import Runner

@Suite("The lasting signature of a panic")
struct LastingSignatureTests {
  @Test(
    "It has Python's statement or Go's function, and else keeps the line",
    arguments: [
      ("KeyError (a.py:4)", "KeyError (a.py: v[0])"),
      ("boom (a.go:4)", "boom (a.go: main.(*node).vote)"), ("boom (a.rs:4)", "boom (a.rs:4)"),
    ])
  func code(signature: String, expected: String) {
    let log = [
      #"  File "/src/a.py", line 41, in step"#, "    self.vote()",
      #"  File "/src/a.py", line 4, in vote"#, "    v[0]",
      "main.step(...)", "\t/src/a.go:41", "main.(*node).vote(0xc01, {0x2})", "\t/src/a.go:4 +0x1d",
    ]
    #expect(LastingSignature.of(signature) { log } == expected)
  }
}
