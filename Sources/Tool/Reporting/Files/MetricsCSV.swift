public import Outcomes

/// Renders `figures.csv`, which has one row for each metric of each case.
public enum MetricsCSV {
  public static let columns = [
    "case", "figure", "unit", "value", "bound", "expected", "tolerance", "met",
  ]

  /// Returns the table with its header and a final newline.
  ///
  /// Values are integers, or empty if not measured. The last four columns are empty if the figure
  /// has no expectation.
  public static func render(_ report: RunReport) -> String {
    var csv = CSV()
    csv.appendRow(columns)
    for item in report.cases {
      let names = item.figureNames
      for name in names + item.figures.map(\.name).filter({ !names.contains($0) }) {
        csv.appendRow(csvRowForMetric(name, item))
      }
    }
    return csv.text
  }

  private static func csvRowForMetric(_ name: String, _ item: CaseReport) -> [String] {
    let expected = item.figures.first { $0.name == name }
    let figure = item.metricValue(name, against: expected?.limit)
    let unit = figure?.unit.rawValue ?? expected?.unit ?? MetricUnit.microseconds.rawValue
    let row = [item.name, name, unit, figure.map { String($0.value) } ?? ""]
    guard let expected else { return row + ["", "", "", ""] }
    return row + [
      expected.limit.relationName, String(expected.limit.expected),
      String(expected.limit.tolerance),
      expected.isMet ? "true" : "false",
    ]
  }
}
