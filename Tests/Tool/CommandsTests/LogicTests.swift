import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Temporal formulas on the command line")
struct LogicTests {
  private func run(_ words: [String]) -> (exit: ExitCode, output: String, errors: String) {
    let console = CapturedConsole()
    let exit = Command.main(["ltl"] + words, console: console)
    return (exit, console.output, console.errors)
  }

  /// Tables whose answers are known.
  private static let tables: String = {
    let folder = #filePath.split(separator: "/", omittingEmptySubsequences: false).dropLast(3)
    return folder.joined(separator: "/") + "/Fixtures/Vectors"
  }()

  /// The rows of a table, without its header.
  private func rows(_ table: String) throws -> [[Substring]] {
    let bytes = try FileSystem.content(of: Path.join(Self.tables, table))
    return String(decoding: bytes, as: UTF8.self).split(separator: "\n").dropFirst().map {
      $0.split(separator: ",", omittingEmptySubsequences: false)
    }
  }

  private func batch(_ table: String, _ task: String) -> [Substring] {
    let ran = run(["batch", Path.join(Self.tables, table), "--task", task])
    #expect(ran.exit == .met && ran.errors.isEmpty)
    return ran.output.split(separator: "\n")
  }

  @Test("A table of words has the verdicts that are known")
  func words() throws {
    let rows = try rows("ltl-lasso.csv")
    let lines = batch("ltl-lasso.csv", "eval")
    #expect(rows.count == 1338 && lines.count == rows.count)
    for (number, (row, line)) in zip(rows, lines).enumerated() {
      #expect(line == "{\"row\":\(number + 1),\"verdict\":\(row[4])}")
    }
  }

  @Test("Whether a formula holds on a word is the exit code, too")
  func evaluation() {
    let yes = run(["eval", "G F p", "--prefix", "", "--cycle", "-.p"])
    #expect(yes.exit == .met && yes.output == "true\n")
    let no = run(["eval", "F G p", "--cycle", "-.p", "--json"])
    #expect(no.exit == .unmet && no.output.contains("\"exit\":1,\"verdict\":false"))
    let open = run(["eval", "G (p -> F q)", "--finite", "p", "--json"])
    #expect(
      open.output.contains(
        #""ltlf":false,"ltlfWeakNext":false,"ltl3":"inconclusive","rvltl":"presumably_false""#))
  }

  @Test("'check' classifies a formula and warns of likely mistakes")
  func check() {
    let plain = run(["check", "G (a -> F b)"])
    #expect(plain.exit == .met && plain.errors.isEmpty)
    #expect(plain.output.contains("class: recurrence\n"), "\(plain.output)")
    let never = run(["check", "G a & F !a", "--json"])
    #expect(never.exit == .unmet)
    #expect(
      never.output.contains(
        #""satisfiable":false,"valid":false,"class":"safety","stutterInvariant":true,"lint":["unsatisfiable-formula"]"#
      ), "\(never.output)")
    let suspect = run(["check", "G F (a -> b)"])
    #expect(suspect.exit == .met)
    #expect(suspect.errors.hasPrefix("formula:1:1: warning: G F (a -> b) holds whenever"))
    #expect(suspect.errors.contains("perhaps 'G (a -> F b)'"))
    // Each code stands once, however often it is found.
    let twice = run(["check", "F (a -> b) & F (b -> a)", "--json"])
    #expect(twice.output.contains(#""lint":["eventual-implication"]"#), "\(twice.output)")
  }

  @Test("A table of formulas is checked in one go")
  func checks() throws {
    let console = CapturedConsole()
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "few.csv")
    try AtomicFile.write("id,spot\n1,G p\n2,X p\n3,p U\n", to: file)
    let exit = Command.main(["ltl", "batch", file, "--task", "check"], console: console)
    let lines = console.output.split(separator: "\n")
    #expect(exit == .badInput && lines.count == 3)
    #expect(
      lines.first
        == #"{"row":1,"satisfiable":true,"valid":false,"class":"safety","stutterInvariant":true,"lint":[]}"#
    )
    #expect(lines.last?.contains("bad-formula") == true)
  }

  @Test("Tables as other programs write them")
  func foreignTables() throws {
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "few.csv")
    func batch(_ text: String, _ task: String) throws -> (exit: ExitCode, lines: [Substring]) {
      try AtomicFile.write(text, to: file)
      let ran = run(["batch", file, "--task", task])
      return (ran.exit, ran.output.split(separator: "\n"))
    }
    let marked = try batch("\u{FEFF}formula,prefix,cycle\r\nF p,-,p\r\n", "eval")
    #expect(marked.exit == .met && marked.lines == [#"{"row":1,"verdict":true}"#])
    let pairs = try batch("formula,other\nF p,true U p\nG p,F p\nG p,F (\n", "equivalent")
    #expect(pairs.exit == .badInput && pairs.lines.count == 3)
    #expect(pairs.lines[0] == #"{"row":1,"equivalent":true,"word":null}"#)
    #expect(
      pairs.lines[1].contains(#""equivalent":false"#) && pairs.lines[1].contains(#""holdsFor":"B""#)
    )
    #expect(pairs.lines[2].contains("findings"))
    let quoted = try batch(#"formula,other\#n"""a,b"" U c","a,b" U "c"\#n"#, "equivalent")
    #expect(quoted.lines == [#"{"row":1,"equivalent":true,"word":null}"#])
    // Extra fields are reported.
    let wide = try batch("formula,prefix,cycle\nG p,p,p,q\nG p,,p\n", "eval")
    #expect(wide.exit == .badInput && wide.lines.count == 2)
    #expect(wide.lines[0].contains(#""line":2,"column":1,"code":"bad-table""#), "\(wide.lines)")
    #expect(wide.lines[1] == #"{"row":2,"verdict":true}"#)
    let large = (1...1_001).map { "p\($0)" }.joined(separator: " & ")
    let limited = try batch("formula\n\(large)\nG p\n", "check")
    #expect(limited.exit == .inconclusive && limited.lines.count == 2)
  }

  @Test("A printed word is valid input")
  func shownWord() {
    let result = run(["equivalent", "p.q", "r"])
    #expect(result.output.contains(#"--prefix '"p.q"'"#), "\(result.output)")
    #expect(run(["eval", "p.q", "--prefix", "\"p.q\"", "--cycle", "-"]).exit == .met)
  }

  @Test("On a finite word, too, the exit code says whether a formula holds")
  func finite() {
    #expect(run(["eval", "G p", "--finite", "p.p"]).exit == .met)
    #expect(run(["eval", "G p", "--finite", "p.-"]).exit == .unmet)
  }

  @Test("Two formulas are equivalent, or differ on a word that is shown")
  func equivalence() {
    #expect(run(["equivalent", "G F p", "!F G !p"]).exit == .met)
    let other = run(["equivalent", "G p", "p", "--json"])
    #expect(other.exit == .unmet)
    #expect(other.output.contains(#""equivalent":false,"word":{"prefix":"#))
    #expect(other.output.contains(#""holdsFor":"B""#))
  }

  @Test("An oversized evaluation is inconclusive")
  func huge() {
    let formula = (1...4_000).map { "p\($0)" }.joined(separator: " & ")
    let word = Array(repeating: "-", count: 50_000).joined(separator: ".")
    #expect(run(["eval", formula, "--finite", word]).exit == .inconclusive)
    #expect(run(["eval", formula, "--cycle", word]).exit == .inconclusive)
  }

  @Test(
    "Errors are reported with their position",
    arguments: [
      (
        ["check", "G (a || b && c)"], 65, "formula:1:4: error: SPIN and Spot read this differently"
      ),
      (["check", "G (p -> F[<=5ms] q)"], 65, "'formulas:' in a scenario"),
      (["check", "forall m: G p"], 65, "'formulas:' in a scenario"),
      (["check", "G done(command: m)"], 65, "'formulas:' in a scenario"),
      (["check", "p", "--task", "eval"], 64, "'--task' has no effect here"),
      (["check", "p", "--finite", "p"], 64, "it belongs to 'ltl eval'"),
      (["check", "p U"], 65, "formula:1:4: error: expected a proposition"),
      (["eval", "p"], 64, "needs a word"), (["eval", "p", "--cycle", "p..q"], 64, "is no word"),
      (["equivalent", "p"], 64, "two formulas"), (["check", "p", "q"], 64, "one word"),
      (["batch", "/nowhere.csv"], 74, "cannot read"), (["chek", "p"], 64, "unknown-operand"),
      (["check", "p", "--dialect", "promela"], 64, "bad-option-value"),
    ])
  func mistakes(words: [String], exit: Int32, text: String) {
    let ran = run(words)
    #expect(ran.exit.rawValue == exit && ran.errors.contains(text), "\(ran.errors)")
  }

  private static let notations: [([String], Int32, String)] = [
    (["equivalent", "GFa", "G Fa"], 0, "equivalent"),
    (["check", "Fa & G !a"], 1, "satisfiable: no"),
    (["check", "G Final"], 0, "warning: 'Final' is read as 'F inal'"),
    (["check", "--dialect", "spot", "G TRUE"], 0, "valid: yes"),
    (["eval", "a U b", "--cycle", "a&b"], 64, "is no word"),
    (["eval", "G proc.cs", "--cycle", "proc.cs"], 64, "is no word"),
    (["eval", #""x+y""#, "--finite", "a.x+y+b"], 64, "is no word"),
    (["eval", "G proc.cs", "--cycle", #""proc.cs""#], 0, "true"),
    (["eval", #"G "a\"b""#, "--cycle", #""a\"b""#], 0, "true"),
    (["check", "--dialect", "spot", #"F ("a b" -> "c.d")"#], 0, #"F ("a b" -> c.d)"#),
    (["equivalent", "F[1..2] p", "X (p | X p)"], 0, "equivalent"),
    (["eval", "F q", "--finite", "p"], 1, "presumably_false"),
    (["eval", "G p", "--finite", "p"], 0, "presumably_true"),
  ]

  @Test("Other tools' notations are read right or refused, never misread", arguments: notations)
  func notation(words: [String], exit: Int32, text: String) {
    let ran = run(words)
    let answer = ran.output + ran.errors
    #expect(ran.exit.rawValue == exit)
    #expect(answer.contains(text))
  }
}
