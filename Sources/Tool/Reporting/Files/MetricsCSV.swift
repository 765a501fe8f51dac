import NocturneOutcomes

/// Renders `figures.csv`, which has one row for each metric of each case.
enum MetricsCSV {
  /// Returns the table with its header and a final newline.
  ///
  /// Values are integers, or empty if not measured. The last four columns are empty if the figure
  /// has no expectation.
  static func render(_ cases: [CaseReport]) -> String {
    var text = line(["case", "figure", "unit", "value", "bound", "expected", "tolerance", "met"])
    for item in cases {
      let names = item.figureNames
      for name in names + item.figures.map(\.name).filter({ !names.contains($0) }) {
        text += line(csvRowForMetric(name, item))
      }
    }
    return text
  }

  private static func csvRowForMetric(_ name: String, _ item: CaseReport) -> [String] {
    let expected = item.figures.first { $0.name == name }
    let figure = item.metricValue(name, against: expected?.limit)
    let unit = figure?.unit.rawValue ?? expected?.unit ?? MetricUnit.microseconds.rawValue
    let row = [item.name, name, unit, figure.map { String($0.value) } ?? ""]
    guard let expected else { return row + ["", "", "", ""] }
    return row + [
      expected.limit.relationName, String(expected.limit.expected),
      String(expected.limit.tolerance), String(expected.isMet),
    ]
  }

  /// The row of a result that has not passed. Its figure is the exit code, which should be 0.
  static func line(ofExit exit: Int32, name: String) -> String {
    line([name, "exit", "count", String(exit), "equal", "0", "0", "false"])
  }

  /// Formats a row as in RFC 4180, but with an LF line ending.
  static func line(_ fields: [String]) -> String {
    fields.map(escapeField).joined(separator: ",") + "\n"
  }

  private static func escapeField(_ value: String) -> String {
    // Prevents CSV injection: spreadsheets evaluate fields that begin with =, +, - or @.
    let isFormula = value.utf8.first { $0 > 32 }.map { "=+-@".utf8.contains($0) } ?? false
    let value = isFormula ? "'" + value : value
    let special = ",\"\n\r".utf8
    guard value.utf8.contains(where: special.contains) else { return value }
    return "\"" + value.unicodeScalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined() + "\""
  }
}
