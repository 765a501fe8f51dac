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
    for text in [
      "formula,prefix,cycle\rF p,-,p\r", "Formula;PREFIX; cycle\nF p;-;p\n;;\n",
      "sep=\t\nformula\tprefix\tcycle\nF p\t-\tp",
    ] {
      #expect(try batch(text, "eval") == marked, "\(text)")
    }
    #expect(try batch("formula,prefix,cycle\n", "eval").exit == .badInput)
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

  @Test("An oversized evaluation is inconclusive")
  func huge() {
    let formula = (1...4_000).map { "p\($0)" }.joined(separator: " & ")
    let word = Array(repeating: "-", count: 50_000).joined(separator: ".")
    #expect(run(["eval", formula, "--finite", word]).exit == .inconclusive)
    #expect(run(["eval", formula, "--cycle", word]).exit == .inconclusive)
  }

}
