import NocturneRunner
import NocturneDiagnostics
import NocturneHost
import NocturneReporting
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
  private let header: [String]
  /// The index of each column that the task reads.
  private var columnIndices: [Int] = []

  /// Reads the file, and finds the task's columns in its header.
  init(_ arguments: ParsedArguments) throws(RunFailure) {
    task = arguments.stringValue(.task).flatMap(RowOperation.init) ?? .eval
    dialect = arguments.stringValue(.dialect).flatMap(Dialect.init)
    let path = arguments.operands[1]
    do {
      text = try InputFile(path, as: .formulas).text
    } catch {
      throw .file(error)
    }
    var first = text.lineBytes(1)
    // Some programs begin a table with a byte order mark.
    if first.starts(with: [0xEF, 0xBB, 0xBF]) { first = first.dropFirst(3) }
    header = Self.splitCSVLine(first)
    for wanted in task.columns {
      guard let index = wanted.compactMap(header.firstIndex(of:)).first else {
        let diagnostic = Diagnostic(
          in: text, at: 0..<text.lineBytes(1).count, code: LogicDiagnostic.badTable,
          message: "the table has no column " + wanted.map { "'\($0)'" }.joined(separator: " or "),
          hint: "'--task \(task.rawValue)' reads the columns "
            + task.columns.map { $0[0] }.joined(separator: ", "))
        throw .diagnostics([diagnostic])
      }
      columnIndices.append(index)
    }
  }

  func printAnswerForEachRow(_ console: any Console) -> ExitCode {
    var exit = ExitCode.met
    for line in 2...max(2, text.lineCount) {
      let bytes = line <= text.lineCount ? text.lineBytes(line) : []
      if bytes.isEmpty { continue }
      let fields = Self.splitCSVLine(bytes)
      func fieldInColumn(_ index: Int) -> String { index < fields.count ? fields[index] : "" }
      let (answer, diagnostics) =
        fields.count > header.count
        ? (nil, [tooManyFieldsError(line, fields.count)])
        : answer(columnIndices.map(fieldInColumn))
      let json = ["row": line - 1] + (answer?.json ?? [:]) + ["findings": diagnostics.unlessEmpty]
      if answer == nil { exit = .badInput }
      if answer?.exit == .inconclusive { exit = exit.combined(with: .inconclusive) }
      console.writeLine(json.jsonText())
    }
    return exit
  }

  private func tooManyFieldsError(_ line: Int, _ count: Int) -> Diagnostic {
    Diagnostic(
      in: text, at: text.offset(of: SourcePosition(line: line, column: 1))..<text.bytes.count,
      code: LogicDiagnostic.badTable,
      message: "the row has \(count) fields, the header \(header.count)",
      hint: "a field with a comma in it stands between quotes")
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
          code: LogicDiagnostic.badTable, message: "this is no word", hint: LTLAnswer.wordHint)
        return (nil, [diagnostic])
      }
      let word = Word(prefix: letters[0] ?? [], cycle: task == .finite ? [] : letters[1] ?? [])
      return (.evaluate(formula, on: word, in: store), diagnostics)
    }
  }

  /// Splits a CSV line. A quoted field may contain commas and escaped quotes (RFC 4180).
  private static func splitCSVLine(_ line: ArraySlice<UInt8>) -> [String] {
    var fields: [[UInt8]] = [[]]
    let quote = UInt8(ascii: "\"")
    var rest = line.filter { $0 != UInt8(ascii: "\r") }[...]
    var isQuoted = false
    while let byte = rest.popFirst() {
      switch byte {
      case quote where isQuoted && rest.first == quote:
        fields[fields.count - 1].append(rest.removeFirst())
      case quote where isQuoted:
        isQuoted = false
        // Text follows the closing quote, so the quotes are part of the formula and not CSV syntax.
        if let next = rest.first, next != UInt8(ascii: ",") {
          fields[fields.count - 1] = [quote] + fields[fields.count - 1] + [quote]
        }
      case quote where fields[fields.count - 1].isEmpty: isQuoted = true
      case UInt8(ascii: ",") where !isQuoted: fields.append([])
      default: fields[fields.count - 1].append(byte)
      }
    }
    return fields.map { String(decoding: $0, as: UTF8.self) }
  }
}
