import Determinism
import Diagnostics
import Linearizability
import TemporalLogic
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
        .invoke(id: 3, .init(key: "", .read)), .complete(id: 3, .value(3)),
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
    ("", "1:1 history-syntax"), ("some text", "1:1 history-syntax"),
    ("{:process 0", "1:1 history-syntax"), ("{:process}", "1:10 history-syntax"),
    ("[] x", "1:4 history-syntax"), ("[1]", "1:2 history-syntax"),
    ("{:a \"\\q\"}", "1:6 history-syntax"), ("0 :invoke :read", "1:16 history-syntax"),
    (String(repeating: "[", count: 10_000), "1:102 history-syntax"),
    ("{:process 0, :f :read}", "1:1 history-entry"),
    ("{:process \"a\", :type :ok, :f :read}", "1:11 history-entry"),
    ("0 :invoke :add 1", "1:11 history-entry"), ("0 :invoke :cas 1", "1:16 history-entry"),
    ("0 :invoke :read [1 nil]", "1:17 history-entry"),
    ("0 :invoke :write 99999999999999999999", "1:18 history-entry"),
    ("0 :ok :read 1", "1:3 history-order"),
    ("0 :invoke :read nil\n0 :invoke :read nil", "2:3 history-order"),
    ("0 :invoke :read nil\n0 :ok :write 1", "2:3 history-order"),
  ])
  func aBadFileGetsAPositionAndNoVerdict(text: String, expected: String) {
    let file = read(text)
    #expect(file.error.map { "\($0.line):\($0.column) \($0.code)" } == expected)
    #expect(file.check() == nil)
  }

  @Test func damagedFilesNeverTrap() {
    var (random, errors) = (SplitMix64(state: 1), 0)
    for round in 0..<3_000 {
      var bytes = Array(Self.formats[round % 3].utf8)
      func index() -> Int { Int(random.next() % UInt64(bytes.count)) }
      let (target, source, end) = (index(), index(), index())
      bytes[target] = round % 7 == 0 ? 0xFF : bytes[source]
      if round % 5 == 0 { bytes.removeLast(end) }
      if HistoryFile(name: "h", bytes: bytes, hasKeys: false).check() == nil { errors += 1 }
    }
    #expect((500..<2_900).contains(errors))
  }
}
