/// A plain-text table. Each column is as wide as its widest cell.
package struct TextTable {
  package struct Column {
    var title: String
    var isRightAligned: Bool

    package static func left(_ title: String) -> Column {
      Column(title: title, isRightAligned: false)
    }
    static func right(_ title: String) -> Column { Column(title: title, isRightAligned: true) }
  }

  var columns: [Column]
  /// Each row has one cell per column.
  package var rows: [[String]] = []

  package init(_ columns: [Column]) { self.columns = columns }

  /// Spaces between two columns.
  static let gap = 2

  private var widths: [Int] {
    columns.indices.map { index in
      rows.reduce(Text.displayWidth(columns[index].title)) { max($0, Text.displayWidth($1[index])) }
    }
  }

  /// The width of the table in characters.
  var width: Int { widths.reduce(0, +) + Self.gap * max(columns.count - 1, 0) }

  /// The table with rows and columns swapped. The first column becomes the titles.
  var transposed: TextTable {
    var table = TextTable(
      [.left(columns[0].title)] + rows.map { .right($0[0]) })
    table.rows = columns.indices.dropFirst().map { index in
      [columns[index].title] + rows.map { $0[index] }
    }
    return table
  }

  /// The table without the last columns that do not fit the terminal.
  /// The first column stays whole, because commands need its names.
  var fitted: TextTable {
    var table = self
    while table.width + 2 > Text.width, table.columns.count > 2 {
      table.columns.removeLast()
      for index in rows.indices { table.rows[index].removeLast() }
    }
    return table
  }

  /// Renders the table. The header is omitted if all titles are empty.
  package func renderLines(indent: Int = 2) -> [String] {
    let widths = widths
    let titles = columns.map(\.title)
    let all = titles.allSatisfy(\.isEmpty) ? rows : [titles] + rows
    return all.map { cells in
      var line = Text.spaces(indent)
      for (index, cell) in cells.enumerated() {
        let padding = Text.spaces(widths[index] - Text.displayWidth(cell))
        line += (index > 0 ? Text.spaces(Self.gap) : "")
        line += columns[index].isRightAligned ? padding + cell : cell + padding
      }
      while line.hasSuffix(" ") { line.removeLast() }
      return line
    }
  }
}
