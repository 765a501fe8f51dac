import NocturneDiagnostics
import FoundationEssentials
import NocturneTemporalLogic

/// Reference results from Spot 2.12.1, SPIN 6.5.2, ltl3ba and ltl2ba.
enum Vectors {
  /// The rows of a table, each field by the name of its column.
  static func rows(_ name: String) throws -> [[String: String]] {
    let folder = #filePath.split(separator: "/", omittingEmptySubsequences: false).dropLast(3)
    let path = folder.joined(separator: "/") + "/Fixtures/Vectors/ltl-\(name).csv"
    let bytes = FileManager.default.contents(atPath: path) ?? Data()
    let lines = String(decoding: bytes, as: UTF8.self).split(separator: "\n").map {
      $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    }
    if lines.isEmpty { throw InvalidVector(diagnostics: "cannot read \(path)") }
    return lines.dropFirst().map { Dictionary(uniqueKeysWithValues: zip(lines[0], $0)) }
  }

  /// Parses a formula, and throws on a syntax error.
  static func formula(
    _ text: String, _ dialect: Dialect = .nocturne, into store: inout FormulaStore
  ) throws -> FormulaID {
    let source = SourceText(name: "formula", text: text)
    let (formula, diagnostics) = FormulaParser.read(
      source, dialect: dialect, isLenient: true, into: &store)
    guard let formula else { throw InvalidVector(diagnostics: diagnostics.rendered) }
    return formula
  }

  struct InvalidVector: Error { let diagnostics: String }
}
