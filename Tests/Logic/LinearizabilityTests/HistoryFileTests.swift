import NocturneDeterminism
import NocturneDiagnostics
import NocturneLinearizability
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite struct HistoryFileTests {
  private func read(_ text: String, hasKeys: Bool = false) -> HistoryFile {
    HistoryFile(name: "h", bytes: Array(text.utf8), hasKeys: hasKeys)
  }

  private static let formats = [
    """
    ; A vector, with the fields that Jepsen adds.
    [#jepsen.history.Op{:index 0, :time 12, :type :invoke, :process 0, :f :cas, :value [nil 3]}
     {:process :nemesis, :type :info, :f :start, :value [:isolated {"n1" #{"n2" "n3"}}]}
     {:process 0, :type :info, :f :cas, :value [nil 3], :error [:timeout "a \\"b\\"" 1.5 \\)]}
     {:process 1, :type :invoke, :f :write, :value 4} {:process 1, :type :fail, :f :write}
     {:process 1, :type :invoke, :f :read} {:process 1, :type :ok, :f :read, :value 3}]
    """,
    """
    {"process":0,"type":"invoke","f":"cas","value":[null,3]}
    {"process" : 1, "type": "invoke", "f": "write", "value": 4, "error": {"a":true}}
    {"process":1,"type":"fail","f":"write"}
    {"process":1,"type":"invoke","f":"read","value":null}
    {"process":1,"type":"ok","f":"read","value":3}
    """,
    """
    INFO  jepsen.core - Worker 0 starting
    INFO  jepsen.util - 0\t:invoke\t:cas\t[nil 3]
    INFO  jepsen.util - :nemesis :info :start nil
    INFO [2020-01-01 10:00:00,000] jepsen worker 0 - jepsen.util 0 :info :cas :timed-out
    1 :invoke :write 4\r
    1 :fail :write 4
    1 :invoke :read nil
    1 :ok :read 3
    """,
  ]

  @Test(arguments: formats)
  func everyFormatGivesTheSameEvents(text: String) {
    let file = read(text)
    #expect(
      file.events.map(\.event) == [
        .invoke(id: 0, .init(key: "", .compareAndSet(.empty, 3))),
        .invoke(id: 1, .init(key: "", .write(4))), .fail(id: 1),
        .invoke(id: 2, .init(key: "", .read)), .complete(id: 2, .value(3)),
      ])
    #expect(file.events.last?.position == UInt64(text.utf8.count { $0 == 10 } + 1))
    #expect(file.check()?.verdict == .holds)
  }

  @Test func keysAreFieldsOrTuples() {
    let tuples = "0 :invoke :cas [7 [nil 1]]\n0 :ok :cas [7 [nil 1]]\n0 :invoke :read [K nil]\n"
    for (key, verdict) in [("7", Verdict.violated), ("8", .holds), ("\"7\"", .holds)] {
      let text = (tuples + "0 :ok :read [K nil]").replacing("K", with: key)
      #expect(read(text, hasKeys: true).check()?.verdict == verdict)
    }
    let fields = """
      {:process 0, :type :invoke, :f :get, :key "a"} {:process 0, :type :ok, :f :get, :key "a", :value ""}
      {:process 0, :type :invoke, :f :append, :key "a", :value "\\ud83d\\ude00\\n"}
      {:process 1, :type :invoke, :f :get, :key "a"} {:process 1, :type :ok, :f :get, :key "a", :value "V"}
      """
    for (value, verdict) in [("😀\\n", Verdict.holds), ("😀n", .violated)] {
      #expect(read(fields.replacing("V", with: value), hasKeys: true).check()?.verdict == verdict)
    }
  }

  @Test(arguments: [
    ("{:process 0", "1:1 history-syntax"), ("{:process}", "1:10 history-syntax"),
    ("[] x", "1:4 history-syntax"), ("[1]", "1:2 history-syntax"),
    ("{:a \"\\q\"}", "1:6 history-syntax"), ("0 :invoke :read", "1:16 history-syntax"),
    (String(repeating: "[", count: 10_000), "1:103 history-syntax"),
    ("{:process 0, :f :read}", "1:1 history-entry"),
    ("{:process \"a\", :type :ok, :f :read}", "1:11 history-entry"),
    ("0 :invoke :add 1", "1:11 history-entry"), ("0 :invoke :cas 1", "1:16 history-entry"),
    ("0 :invoke :read [1 nil]", "1:17 history-entry"),
    ("0 :invoke :write 7x", "1:18 history-syntax"),
    ("0 :invoke :write 1e99999999999", "1:18 history-syntax"),
    ("0 :invoke :write 1 2", "1:20 history-syntax"),
    ("0 :invoke :write #{1 1N}", "1:22 history-syntax"),
    ("0 :invoke :write {:a 1 :a 2}", "1:24 history-syntax"),
    ("0 :invoke :read nil\n\0\0", "2:1 history-syntax"),
    (String(repeating: "#_", count: 10_000), "1:203 history-syntax"),
    (String(repeating: "#a ", count: 10_000), "1:303 history-syntax"),
    ("{:process 0 :type :ok :f :read :value 1 :value 2}", "1:41 history-syntax"),
    (#"{"process":0,"type":"ok","type":"fail","f":"read"}"#, "1:26 history-syntax"),
    ("{:process 0 :type :invoke :f :write :valu 1}", "1:30 history-entry"),
    ("{:process 0 :type :invoke :f :read :time :late}", "1:42 history-clock"),
    ("0 :invoke :write 1\n0 :fail :write 2", "2:3 history-order"),
    ("0 :invoke :write :a\n0 :fail :write :b", "2:3 history-order"),
    ("0 :invoke :cas [1 2]\n0 :info :cas [1 3]", "2:3 history-order"),
    ("0 :ok :read 1", "1:3 history-order"),
    ("0 :invoke :read nil\n0 :invoke :read nil", "2:3 history-order"),
    ("0 :invoke :read nil\n0 :ok :write 1", "2:3 history-order"),
  ])
  func aBadFileGetsAPositionAndNoVerdict(text: String, expected: String) {
    let file = read(text)
    #expect(file.error.map { "\($0.line):\($0.column) \($0.code)" } == expected)
    #expect(file.check() == nil)
  }

  @Test(arguments: [
    "1 ok :read 7", "1 ok read 7", "1 OK READ 7", "1 :okk :read 7", "1 ;ok :read 7", "1 :ok :red 7",
    "x :ok :read 7", "-1 :ok :read 7", ":ok :read 7", "1:ok:read 7", "1 ko :raed 7", "1 :ok :read",
    "1 :o", "1", "INFO jepsen.util - ", "INFO jepsen.ut", "INFO jepsen.util - x :ko :raed 7",
    "INFO jepsen.util - ; :ok :read 7",
    "12:00:01 1 :ok :read 7", "1 ok :read :nemesis", ":nemesis :info :start nil1 :ok :read 7",
    "1 :ok :read 7 INFO jepsen.util - 2 :invoke :read nil", "1 :info :read nil 2 :invoke :read nil",
    "  {:f :read, :process 1, :type :ok, :value 7}", #"{"process":1,"ty"#,
  ])
  func aDamagedLineOfALogIsAnError(line: String) {
    #expect(read("INFO jepsen.util - 1 :invoke :read nil\n" + line).error?.line == 2)
  }

  @Test(arguments: [
    "INFO [jepsen test runner] jepsen.core: Running test:\n{:remote\n {1 :a,\n  2 :ok :read}}",
    "WARN jepsen.core - Cannot explain {:process 1, :type :ok, :f :read}",
    "2026-08-01 10:00:00,100{GMT}\tWARN\t[worker 0] jepsen.core: crashed\n"
      + "\tat jepsen.util$timeout.invoke(util.clj:1)\n\tat store.read.invoke(store.clj:2)",
    "INFO store.client - 1 read returned 7",
    "INFO jepsen.print: 2 :invoke :read nil\nINFO jepsen.print: 2 :info :read nil Timeout\n"
      + " at store.read.invoke(store.clj:2)",
  ])
  func onlyTwoLoggersPrintOperations(message: String) {
    let log = "INFO jepsen.print: 1 :invoke :read nil\n\(message)\nINFO jepsen.print: 1 :ok :read "
    #expect(read(log + "nil").check()?.verdict == .holds)
    #expect(read(log + "7").check()?.verdict == .violated)
  }

  @Test(arguments: ["j.util", "j.u", "jepsen.u", "j.print:", "j.p -"])
  func aShortenedLoggerPrintsOperations(logger: String) {
    let log = "INFO jepsen.util - 1 :invoke :read nil\nINFO [worker 1] \(logger) 1 :ok :read "
    #expect(read(log + "nil").check()?.verdict == .holds)
    #expect(read(log + "7").check()?.verdict == .violated)
  }

  @Test(arguments: [
    "INFO store.client - 1 :ok :read 7", "INFO util 1 ok read 7", "INFO my.log - 2 :invoke :add 7",
    "INFO [jepsen.util] 1 :ok :read 7", "INFO clj.util 1 :ok :read 7",
    "INFO jepsen.core {:process 1, :type :ok, :f :read, :value 7}",
    #"INFO client - {"process":1,"type":"ok","f":"read","value":7}"#,
  ])
  func anOperationOfAnotherLoggerIsAnError(line: String) {
    #expect(read("INFO jepsen.util - 1 :invoke :read nil\n" + line).error?.line == 2)
  }

  @Test func noMessageHidesAnOperation() {
    let start = "INFO jepsen.util - 1 :invoke :read nil\nINFO jepsen.core - waiting\n"
    #expect(read(start + "  1 :ok :read 7").check()?.verdict == .violated)
    #expect(read(start + "util - 1 :ok :read 7").error?.line == 3)
    let joined = "INFO jepsen.db - stopping :n1 INFO jepsen.util - 1 :ok :read 7"
    #expect(read(start + joined).error?.line == 3)
    let named = "INFO jepsen worker :reader - jepsen.print :reader :ok :read 7"
    #expect(read(start + named).error?.line == 3)
  }

  @Test func skippedLinesAreCounted() {
    let log = """
      # A comment, which is not counted: 0 :ok :read 7
      3 nodes are up
      INFO  jepsen.util - Relative time begins now
      INFO  jepsen.db - could not read the version

      INFO  jepsen.util - :nemesis :info :start "Cut off {:n1 #{:n2}}"
      ; INFO  jepsen.util - 0 :ok :read 7
      0 :invoke :write 1
      0 :info :write 1 indeterminate: Read timed out (
      INFO  jepsen.core {:valid? false,
       :op {:process 0, :type :ok, :f :read, :value 7}}
      """
    #expect(read(log).check()?.skippedLines == 6)
    #expect(read(Self.formats[0]).check()?.skippedLines == 1)
  }

  @Test(arguments: [
    "", "[]", "some text", "{:process :nemesis :type :info :f :start}", "0 :invoke :read nil",
    "\u{FEFF}0 :invoke :write 1\n0 :fail :write 1", "0 :invoke :write :a\n0 :info :write :timeout",
  ])
  func aHistoryWithoutResultsIsVacuous(text: String) {
    #expect(read(text).check()?.verdict == .vacuous)
  }

  @Test(arguments: [
    ("index", "2 3 0 1", 3), ("index", "0 1 1 2", 3), ("index", "0 5 7 9", nil),
    ("time", "30 40 10 20", 3), ("time", "2 1 3 4", 2), ("time", "1 3 2 4", 3),
    ("time", "1 1 1 1", nil), ("time", "-20 -3 0.5 1e1", nil),
    ("time", "1.5 1.75 1.7 2", 3), ("index", "-1 -1 null -1", nil),
    ("time", #""10:00:09" "10:00:10.5" "10:00:10.25" "10:00:11""#, 3),
  ])
  func indicesAndTimesAgreeWithTheOrder(field: String, values: String, line: Int?) {
    let entries = values.split(separator: " ").enumerated().map { index, value in
      let type = index % 2 == 0 ? "invoke" : "ok"
      return #"{"\#(field)":\#(value),"process":\#(index / 2),"type":"\#(type)","#
        + #""f":"get","value":""}"#
    }
    let file = read(entries.joined(separator: "\n"))
    #expect((file.error ?? file.disorder)?.line == line)
  }

  @Test(
    arguments: [
      ("1", [1, 3, 2, 4], "holds"), ("2", [1, 3, 2, 4], "violated"), ("nil", [1, 3, 2, 4], nil),
      ("1", [3, 4, 1, 2], nil), ("1", [2, 1, 3, 4], nil), ("1", [-1, 3, 2, 4], nil),
    ] as [(String, [Int], String?)])
  func timesOutOfOrderAreRefusedIfTheyCanChangeTheVerdict(
    value: String, times: [Int], verdict: String?
  ) {
    let entries = [
      "0 :type :invoke :f :write :value 1", "0 :type :ok :f :write :value 1",
      "1 :type :invoke :f :read", "1 :type :ok :f :read :value \(value)",
    ]
    let file = read(zip(entries, times).map { "{:process \($0) :time \($1)}" }.joined())
    #expect(file.disorder != nil && file.check()?.verdict.rawValue == verdict)
  }

  @Test func timesMayDisagreeIfTheSameOperationsOverlap() {
    let text = [(0, "invoke", 2), (1, "invoke", 1), (0, "ok", 4), (1, "ok", 3)].map {
      "{:process \($0) :type :\($1) :f :read :value nil :time \($2)}"
    }
    #expect(read(text.joined()).check()?.verdict == .holds)
    let log = """
      INFO [2020-01-01 10:00:05,500] jepsen.util 0 :invoke :read nil
      INFO [2020-01-01 10:00:0S,499] jepsen.util 0 :ok :read nil
      """
    #expect(read(log.replacing("S", with: "5")).disorder == nil)
    let backwards = read(log.replacing("S", with: "4"))
    #expect(backwards.disorder?.code == "history-clock" && backwards.check() == nil)
  }

  /// The spellings in one row are equal, and differ from all others.
  private static let values = [
    ["1", "+1", "1N"], [#""1""#, #""\u0031""#], [":1"], ["1.0", "1.00", "10e-1", "0.1E+1"],
    ["1M", "1.0M"], ["0.01", "1e-2"], ["100.0", "1e2"], ["-100.0"], ["0.0", "-0.0"], ["0", "0N"],
    ["1e400"], ["1/2"], ["99999999999999999990", "99999999999999999990N"],
    ["99999999999999999991"], [":red"], ["red"], [#""red""#], ["true"], ["false"], ["nil", "null"],
    [#"\a"#, #"\u0061"#], [#"\space"#, #"\u0020"#], ["[1 2]", "(1, 2)", "[1 #_3 2]"], ["[2 1]"],
    ["#{1 2}", "#{2 1}"], ["{1 2}"], ["[]"], ["{}"], [#"["1 2"]"#], [#"#uuid "1""#],
    [#"{"a" 1, "b" [nil]}"#, #"{"b":[null],"a" : 1}"#], [#"{"a" :b}"#], [#"{"a" b}"#],
    [#""\u00e9""#], [#""e\u0301""#],
  ]

  @Test(arguments: [
    ("1", "1.0", true), ("[100]", "[1e2]", true), ("1.50", "1.5", true), ("1", "1.5", false),
    ("1.0", #""1""#, false), ("1e30", "1000000000000000000000000000000", true),
  ])
  func jsonHasOneKindOfNumber(written: String, seen: String, isEqual: Bool) throws {
    func entries(_ function: String, _ value: String) -> String {
      ["invoke", "ok"].map {
        #"{"process":0,"type":"\#($0)","f":"\#(function)","value":\#(value)}"#
      }
      .joined()
    }
    let verdicts = [
      read(entries("write", written) + entries("read", seen)),
      HistoryFile(
        name: "h", bytes: Array(entries("read", written).utf8), hasKeys: false,
        initial: try #require(RegisterModel.Value(edn: seen))),
    ].map { $0.check()?.verdict }
    #expect(verdicts.allSatisfy { $0 == (isEqual ? .holds : .violated) }, "\(verdicts)")
  }

  @Test func valuesAndKeysAreEqualAsInEDN() {
    let all = Self.values.enumerated().flatMap { row, values in values.map { (row, $0) } }
    for (row, one) in all {
      for (otherRow, other) in all where TestScale.isFull || abs(row - otherRow) <= 2 {
        let write = "0 :invoke :write [K V]\n0 :ok :write nil\n"
        let ofValue = write.replacing("K V", with: "0 \(one)") + "0 :invoke :cas [0 [\(other) 1]]"
        let ofKey = write.replacing("K V", with: "\(one) 1") + "0 :invoke :cas [\(other) [1 1]]"
        for text in [ofValue, ofKey] {
          let verdict = read(text + "\n0 :ok :cas nil", hasKeys: true).check()?.verdict
          #expect(verdict == (row == otherRow ? .holds : .violated), "\(text)")
        }
      }
    }
  }

  @Test(arguments: [
    ("0", "read", "0", true), ("0", "read", "nil", false), ("a", "read", "a", true),
    ("a", "read", #""a""#, true), ("true", "read", #""true""#, false),
    (#""""#, "get", #""""#, true), (#""""#, "read", "nil", false),
    (#"[{"a":1}]"#, "get", #"[{"a" 1}]"#, true),
  ])
  func everyKeyStartsWithTheInitialValue(initial: String, f: String, result: String, holds: Bool)
    throws
  {
    let file = HistoryFile(
      name: "h", bytes: Array("0 :invoke :\(f) [7 nil]\n0 :ok :\(f) [7 \(result)]".utf8),
      hasKeys: true, initial: try #require(RegisterModel.Value(edn: initial)))
    #expect(file.check()?.verdict == (holds ? .holds : .violated))
  }

  @Test(arguments: ["\n", "\r\n", "\r"])
  func aCommentEndsWithItsLine(end: String) {
    let lines = [
      "{:process 0 :type :invoke :f :write :value 1}", "{:process 0 :type :ok :f :write :value 1}",
      "; a wrong read", "{:process 0 :type :invoke :f :read :value nil}",
      "{:process 0 :type :ok :f :read :value 2}",
    ]
    let bytes = Array(lines.joined(separator: end).utf8)
    #expect(HistoryFile(name: "h", bytes: bytes, hasKeys: false).check()?.verdict == .violated)
  }

  @Test(arguments: [":ok :write :key 2", ":fail :write :key 2", ":info :write :value [2 1]"])
  func anAnswerHasTheKeyOfItsInvocation(answer: String) {
    let fields = answer.replacing(":write", with: ":f :write")
    let text = "{:process 0 :type :invoke :f :write :key 1 :value 1} {:process 0 :type \(fields)}"
    #expect(read(text, hasKeys: true).error?.code == "history-order")
  }

  @Test func damagedFilesNeverTrap() {
    var random = SplitMix64(state: 1)
    var errors = 0
    let rounds = TestScale.count(3_000, quick: 600)
    for round in 0..<rounds {
      var bytes = Array(Self.formats[round % 3].utf8)
      func index() -> Int { Int(random.next() % UInt64(bytes.count)) }
      let target = index()
      let source = index()
      let end = index()
      bytes[target] = round % 7 == 0 ? 0xFF : bytes[source]
      if round % 5 == 0 { bytes.removeLast(end) }
      if HistoryFile(name: "h", bytes: bytes, hasKeys: false).check() == nil { errors += 1 }
    }
    #expect((rounds / 6..<rounds * 29 / 30).contains(errors))
  }
}
