import NocturneDiagnostics

/// A table of a report.
package struct Table {
  /// The content of one row in one column.
  package struct Cell {
    package var text: String
    package var emphasis: Emphasis
    /// The place of the same number in the JSON report. A test compares the two.
    package var jsonPath: String?
    /// The length of a bar that a page draws in place of the text, from 0 to 1.
    package var bar: Double?
    /// A remark after the text, such as its bound. Only a page shows it.
    package var note: String?

    package init(
      text: String, emphasis: Emphasis = .none, jsonPath: String? = nil, bar: Double? = nil,
      note: String? = nil
    ) {
      self.text = text
      self.emphasis = emphasis
      self.jsonPath = jsonPath
      self.bar = bar
      self.note = note
    }

    /// A number of thousandths, such as microseconds shown as milliseconds.
    package static func milli(_ value: UInt64, prefix: String = "", key: String? = nil) -> Cell {
      Cell(text: prefix + NumberFormat.milliTo3Decimals(value), jsonPath: key)
    }
  }

  /// A column's title and alignment, and its cell for each row. A nil cell is shown as a dash.
  package struct Column<Row> {
    package var title: String
    package var isRightAligned: Bool
    package var cell: (Row) -> Cell?

    package init(title: String, isRightAligned: Bool = true, cell: @escaping (Row) -> Cell?) {
      self.title = title
      self.isRightAligned = isRightAligned
      self.cell = cell
    }

    package static func left(_ title: String, _ text: @escaping (Row) -> String?) -> Self {
      Self(title: title, isRightAligned: false) { text($0).map { Cell(text: $0) } }
    }

    package static func right(_ title: String, _ text: @escaping (Row) -> String?) -> Self {
      Self(title: title) { text($0).map { Cell(text: $0) } }
    }

    /// A column of counts. Their key in JSON is `key`, or else the title.
    package static func count(
      _ title: String, key: String? = nil, _ value: @escaping (Row) -> some BinaryInteger
    ) -> Self {
      Self(title: title) { Cell(text: "\(commas: value($0))", jsonPath: key ?? title) }
    }
  }

  /// The ways in which text handles a table that is too wide.
  package enum Overflow {
    case keep, transpose
    /// The last columns are left out. The first stays whole, because commands need its names.
    case dropColumns
    /// The last columns follow in a further table, which repeats the first.
    case split
  }

  package var header: [(title: String, isRightAligned: Bool)]
  package var rows: [[Cell]]
  package var overflow = Overflow.keep

  package init(header: [(title: String, isRightAligned: Bool)], rows: [[Cell]]) {
    self.header = header
    self.rows = rows
  }
}

extension Table {
  /// Creates a table with a row for each item. `path` gives each row's place in the JSON report.
  package init<Row>(
    _ items: some Sequence<Row>, path: ((Int, Row) -> String)? = nil, _ columns: [Column<Row>]
  ) {
    header = columns.map { ($0.title, $0.isRightAligned) }
    rows = items.enumerated().map { index, item in
      columns.map { column in
        var cell = column.cell(item) ?? Cell(text: "-")
        cell.jsonPath = cell.jsonPath.flatMap { key in path.map { "\($0(index, item))/\(key)" } }
        return cell
      }
    }
  }

  package func whenTooWide(_ overflow: Overflow) -> Table {
    var table = self
    table.overflow = overflow
    return table
  }

  /// Whether any column has a title.
  package var hasHeader: Bool { header.contains { !$0.title.isEmpty } }

  /// The table as aligned lines. Each column is as wide as its widest cell.
  package func renderLines(indent: Int, width: Int = .max) -> [String] {
    if rows.isEmpty { return [] }
    let cells = rows.map { $0.map { $0.text.printable() } }
    let all = (hasHeader ? [header.map { $0.title.printable() }] : []) + cells
    var isRight = header.map(\.isRightAligned)
    func layOut(_ rows: [[String]], _ isRight: [Bool]) -> (lines: [String], width: Int) {
      let widths = isRight.indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
      let lines = rows.map { row in
        var line = Text.spaces(indent)
        for (column, width) in widths.enumerated() {
          let padding = Text.spaces(width - row[column].count)
          line += (isRight[column] ? padding + row[column] : row[column] + padding) + "  "
        }
        while line.hasSuffix(" ") { line.removeLast() }
        return line
      }
      return (lines, indent + widths.reduce(0, +) + 2 * (widths.count - 1))
    }
    var result = layOut(all, isRight)
    while result.width > width, [.dropColumns, .split].contains(overflow), isRight.count > 2 {
      isRight.removeLast()
      result = layOut(all, isRight)
    }
    if overflow == .split, isRight.count < header.count {
      var rest = self
      rest.header.removeSubrange(1..<isRight.count)
      for row in rows.indices { rest.rows[row].removeSubrange(1..<isRight.count) }
      return result.lines + [""] + rest.renderLines(indent: indent, width: width)
    }
    guard result.width > width, overflow == .transpose else { return result.lines }
    let turned = layOut(
      header.indices.map { column in all.map { $0[column] } }, all.indices.map { $0 > 0 })
    return turned.width < result.width ? turned.lines : result.lines
  }
}
