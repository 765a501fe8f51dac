import NocturneRunner
import NocturneDiagnostics
import NocturneHost
import NocturneReporting
import NocturneScenarios
import NocturneTemporalLogic

/// `nocturne ltl batch`: answers each row of a CSV file with one JSON document.
struct LTLBatchCommand {
  enum RowOperation: String, CaseIterable {
    case check, eval, finite, equivalent

    /// The columns that the task reads, each with its accepted names in order of preference.
    var columns: [[String]] {
      switch self {
      case .eval: [["formula"], ["prefix"], ["cycle"]]
      case .finite: [["formula"], ["trace"]]
      case .check: [["formula", "spot"]]
      case .equivalent: [["formula"], ["other"]]
      }
    }
  }

  private let task: RowOperation
  private let text: SourceText
  private let dialect: Dialect?
  /// The names of the columns, in lower case.
  private let header: [String]
  private let headerLine: Int
  private let rows: ArraySlice<CSVTable.Row>
  /// The index of each column that the task reads.
  private var columnIndices: [Int] = []

  /// Reads the file, and finds the task's columns in its header.
  init(_ arguments: ParsedArguments) throws(RunFailure) {
    task = arguments.stringValue(.task).flatMap(RowOperation.init) ?? .eval
    dialect = arguments.stringValue(.dialect).flatMap(Dialect.init)
    let path = arguments.operands[1]
    let file: InputFile
    do { file = try InputFile(path, as: .formulas) } catch { throw .file(error) }
    if let error = Diagnostic(wideEncodingOf: file.bytes, in: path, code: LogicDiagnostic.badTable)
    {
      throw .diagnostics([error])
    }
    let lines = CSVTable.lines(of: file.text.text)
    let table = CSVTable(lines) { [task] cells, _ in
      cells.contains { task.columns[0].contains($0.lowercased()) }
    }
    text = SourceText(
      name: path, bytes: Array(lines.joined(separator: "\n").utf8), isQuotable: file.isQuotable)
    header = table.rows.first?.cells.map { $0.lowercased() } ?? []
    headerLine = table.rows.first?.line ?? 0
    rows = table.rows.dropFirst()
    let hint =
      "'--task \(task.rawValue)' reads the columns "
      + task.columns.map { $0[0] }.joined(separator: ", ")
    for wanted in task.columns {
      guard let index = wanted.compactMap(header.firstIndex(of:)).first else {
        let names = wanted.map { "'\($0)'" }.joined(separator: " or ")
        throw .diagnostics([tableError(headerLine, "the table has no column " + names, hint: hint)])
      }
      columnIndices.append(index)
    }
    if rows.isEmpty {
      throw .diagnostics([tableError(headerLine, "no row follows the header", hint: hint)])
    }
  }

  func printAnswerForEachRow(_ console: any Console) -> ExitCode {
    var exit = ExitCode.met
    for (line, fields) in rows {
      func fieldInColumn(_ index: Int) -> String { index < fields.count ? fields[index] : "" }
      let (answer, diagnostics) =
        fields.count > header.count
        ? (nil, [tooManyFieldsError(line, fields.count)])
        : answer(columnIndices.map(fieldInColumn))
      let row: JSONObject = ["row": line - headerLine]
      let json = row + (answer?.json ?? [:]) + ["findings": diagnostics.unlessEmpty]
      if answer == nil { exit = .badInput }
      if answer?.exit == .inconclusive { exit = exit.combined(with: .inconclusive) }
      console.writeLine(json.jsonText())
    }
    return exit
  }

  private func tooManyFieldsError(_ line: Int, _ count: Int) -> Diagnostic {
    tableError(
      line, "the row has \(count) fields, the header \(header.count)",
      hint: "a field with a comma in it stands between quotes")
  }

  /// - Parameter line: The index of the line, from 0.
  private func tableError(_ line: Int, _ message: String, hint: String) -> Diagnostic {
    Diagnostic(
      in: text, at: text.lineBytes(line + 1).indices, code: LogicDiagnostic.badTable,
      message: message, hint: hint)
  }

  private func cell(_ name: String, _ value: String) -> SourceText {
    SourceText(name: name, bytes: Array(value.utf8), isQuotable: text.isQuotable)
  }

  private func answer(_ values: [String]) -> (LTLAnswer?, [Diagnostic]) {
    var store = FormulaStore()
    let chosen = dialect ?? (header[columnIndices[0]] == "spot" ? .spot : .nocturne)
    // Lenient parsing accepts mixed operators without parentheses, as the Spot LTL library does.
    let text = cell("formula", values[0])
    let (formula, diagnostics) = FormulaParser.read(
      text, dialect: chosen, isLenient: true, into: &store)
    guard let formula else { return (nil, diagnostics) }
    switch task {
    case .check: return (.check(formula, text, in: store), diagnostics)
    case .equivalent:
      let (other, more) = FormulaParser.read(
        cell("other", values[1]), dialect: chosen, isLenient: true, into: &store)
      guard let other else { return (nil, more) }
      return (.compare(formula, other, in: store), diagnostics + more)
    case .eval, .finite:
      let letters = values.dropFirst().map { Word.parseLetters($0, among: store.atoms) }
      guard letters.allSatisfy({ $0 != nil }), letters[letters.count - 1]?.isEmpty == false else {
        let diagnostic = Diagnostic(
          in: cell("word", values.dropFirst().joined(separator: ",")), at: 0..<1,
          code: LogicDiagnostic.badTable, message: "this is not a word", hint: LTLAnswer.wordHint)
        return (nil, [diagnostic])
      }
      let word = Word(prefix: letters[0] ?? [], cycle: task == .finite ? [] : letters[1] ?? [])
      return (.evaluate(formula, on: word, in: store), diagnostics)
    }
  }
}
