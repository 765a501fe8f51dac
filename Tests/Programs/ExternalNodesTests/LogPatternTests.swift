import NocturneKit
import Testing

@testable import NocturneExternalNodes
@testable import NocturneScenarios

@Suite("A pattern reads whole values from a line")
struct LogPatternTests {
  private func match(_ pattern: String, _ line: String) -> LogPattern.Match? {
    let fields = LogPattern.fieldNames(in: pattern).map { Proposition.Field($0, .value) }
    return LogPattern(LinePattern(text: pattern), for: Proposition("f", fields, ""))?
      .match(in: LogPattern.withoutPadding(ArraySlice(line.utf8)), at: NodeID(0))
  }

  private func values(_ pattern: String, _ line: String) -> [String]? {
    match(pattern, line)?.effect.parts.dropFirst(2).map { $0.stringValue ?? "#" + $0.text }
  }

  @Test("Lines as loggers write them")
  func table() {
    let rows: [(pattern: String, line: String, values: [String]?)] = [
      ("term {t}", "became leader at term 2.", ["#2"]),
      ("term {t}", #"{"msg":"leader at term 2","id":"a"}"#, ["#2"]),
      ("term {t}", "leader at term 2\t{\"id\": \"a\"}", ["#2"]),
      ("term {t}", "leader (term   2)", ["#2"]),
      ("term {t}", "leader at term [2]", ["#2"]),
      ("term {t}", "leader at term", nil),
      ("block {b}", "block Digest(a0f3) is final", ["Digest(a0f3)"]),
      (
        "block {b}", "block Block { height: 1, id: Id(7) } is final",
        ["Block { height: 1, id: Id(7) }"]
      ),
      ("block Digest({b})", "block Digest(a0 f3)", ["a0 f3"]),
      ("block {b}", "block types::Block {id: a0} is final", ["types::Block {id: a0}"]),
      ("block {b}", "block <Block a0> is final", ["Block a0"]),
      ("block {b}", "block <<1,2>>", ["1,2"]),
      ("block {b}", "block `a b`", ["a b"]),
      ("block {b}", "block a<b", ["a<b"]),
      ("block {b}", "block [7, 1]", ["7, 1"]),
      ("block {b}", "block [7, 1", ["[7, 1"]),
      ("block {b}", "block b'a b'", ["b'a b'"]),
      ("ran {c}", #"ran "pay bob 1" today"#, ["pay bob 1"]),
      ("ran {c}", #"{"msg":"ran \"pay bob\" today"}"#, ["pay bob"]),
      (#""id": "{n}", "on"#, #""id": "The \"sum\", again", "on": 1"#, [#"The \"sum\", again"#]),
      (#""id": "{n}"#, #""id": "two words", "on": 1"#, ["two words"]),
      (#"failed {n}""#, #""msg": "failed to start", "on": 1"#, ["to start"]),
      ("votes {a}, {b}", "votes [1, 2]", ["#1", "#2"]),
      ("at {h}:{p} now", "at 10.0.0.1:80 now", ["10.0.0.1", "#80"]),
      ("call {f}({x})", "call add(3)", ["add", "#3"]),
      ("block {b}", "block 1,000, so far", ["1,000"]),
      ("block {b}", "block 7;aa", ["7;aa"]),
      ("block={b}", "block=7,term=2", ["#7"]),
      ("commit,{h}", "commit,7,aa", ["#7"]),
      ("commit {h},{b}", "commit 7,aa,ok", ["#7", "aa"]),
      ("block {b}", "block Block [id=a0, n=1] ends", ["Block [id=a0, n=1]"]),
      ("leader {l}", "leader Ada [term 3]", ["Ada"]),
      ("block {b}", #"block tx:"pay a0""#, [#"tx:"pay a0""#]),
      ("block {b}", "block B(tx='ok :)', id='a0') ends", ["B(tx='ok :)', id='a0')"]),
      ("leader={l}", "leader= term=3", [""]),
      ("peer {p} left", "peer two words left", nil),
    ]
    for row in rows { #expect(values(row.pattern, row.line) == row.values, "\(row)") }
  }

  @Test("Only a value at the end of a line can still grow")
  func openLines() {
    #expect(match("is corrupt", "data is corrupt")?.isFinal == true)
    #expect(match("page {p}", "page 7 is")?.isFinal == true)
    #expect(match("page {p}", "page 7")?.isFinal == false)
    #expect(match("page {p}", "page Id(7 ")?.isFinal == false)
    #expect(match("page {p}", "page Page {")?.isCut == true)
    #expect(match("page {p}", #"page "{""#)?.isCut == false)
  }

  @Test("A random nested value comes back whole, wherever it stands")
  func randomValues() {
    var random = RandomStream(seed: 1, name: "values", index: 0)
    func pick(_ texts: [String]) -> String { texts[Int(random.randomBelow(UInt64(texts.count)))] }
    func word() -> String { pick(["a", "x0", "f3"]) + pick(["", "-7", ".b", ":c"]) }
    func value(depth: Int) -> String {
      switch random.randomBelow(depth == 0 ? 2 : 5) {
      case 0: return word()
      case 1: return "Name(\"\(word())\(pick([" ", ") ", ", [", "; '"]))\(word())\")"
      default:
        let (open, close) = [("Some(", ")"), ("v[", "]"), ("Set { ", " }")][
          Int(random.randomBelow(3))]
        return open
          + (0...random.randomBelow(2)).map { _ in value(depth: depth - 1) }
          .joined(separator: ", ") + close
      }
    }
    for _ in 0..<300 {
      let (first, second) = (value(depth: 2), value(depth: 2))
      let line = "INFO has \(first) and \(second)" + pick(["", ".", ", so far", " at 3", ")"])
      #expect(values("has {a} and {b}", line) == [first, second], "\(line)")
    }
  }
}
