extension WordExplanation {
  /// A range of positions with identical truth values; nil for an ellipsis.
  private typealias Column = ClosedRange<Int>?

  /// Renders the verdict, a truth table of subformulas by position, and the cause of a failure.
  ///
  /// Adjacent identical columns are merged. The cycle is between `|:` and `:|`. The root cause is
  /// in parentheses, and is never elided.
  ///
  /// - Parameters:
  ///   - width: The maximum width of a subformula, in characters.
  ///   - maxColumns: The number of columns beyond which columns are elided.
  public func renderTruthTable(width: Int = 48, maxColumns: Int = 24) -> [String] {
    var lines = [String(holds)]
    let columns = columnsToDisplay(maxColumns: max(maxColumns, 8))
    let names = rows.map { row in
      Self.truncated(String(repeating: "  ", count: min(row.depth, 8)) + row.text, width)
    }
    let longest = names.map(\.count).max() ?? 0
    let headers = columns.map(columnHeader)
    lines.append(formatRow("", longest, headers, headers, columns))
    for (number, row) in rows.enumerated() {
      let cells = columns.map { column in column.map { cellText(number, row, $0) } ?? "…" }
      lines.append(formatRow(names[number], longest, cells, headers, columns))
    }
    if omittedRowCount > 0 { lines.append("and \(omittedRowCount) parts more") }
    if let loop {
      lines.append(
        loop == positions - 1
          ? "position \(loop) repeats for ever"
          : "positions \(loop) to \(positions - 1) repeat for ever")
    }
    return lines + (failure.map { [$0.sentence] } ?? [])
  }

  private func columnHeader(_ column: Column) -> String {
    guard let column else { return "…" }
    return column.count == 1 ? "\(column.lowerBound)" : "\(column.lowerBound)-\(column.upperBound)"
  }

  private func cellText(_ number: Int, _ row: TruthTableRow, _ column: ClosedRange<Int>) -> String {
    let mark = row.values[column.lowerBound] ? "1" : "."
    let isToBlame =
      failure?.causes.last.map { $0.row == number && column == $0.position...$0.position } ?? false
    return isToBlame ? "(\(mark))" : mark
  }

  private func formatRow(
    _ name: String, _ width: Int, _ cells: [String], _ headers: [String], _ columns: [Column]
  ) -> String {
    var line = name + String(repeating: " ", count: width - name.count)
    // A closing parenthesis extends into the next gap, so that the values stay aligned.
    var hanging = 0
    for (index, cell) in cells.enumerated() {
      if let loop, columns[index]?.lowerBound == loop { line += "  |:" }
      let isMarked = cell.hasSuffix(")")
      let gap = max(headers[index].count + 1, 4) - cell.count + (isMarked ? 1 : 0) - hanging
      line += String(repeating: " ", count: gap) + cell
      hanging = isMarked ? 1 : 0
    }
    return loop == nil ? line : line + String(repeating: " ", count: 2 - hanging) + ":|"
  }

  /// Merges adjacent identical positions into columns, and elides columns beyond the limit.
  private func columnsToDisplay(maxColumns: Int) -> [Column] {
    let faulty = (failure?.causes ?? []).map(\.position)
    var ranges: [ClosedRange<Int>] = []
    for position in 0..<positions {
      if let last = ranges.last, position != loop, !faulty.contains(position),
        !faulty.contains(last.upperBound),
        rows.allSatisfy({ $0.values[position] == $0.values[last.upperBound] })
      {
        ranges[ranges.count - 1] = last.lowerBound...position
      } else {
        ranges.append(position...position)
      }
    }
    if ranges.count <= maxColumns { return ranges }
    // Choose the columns to show. Those that explain the failure have the highest priority.
    var isShown = ranges.map { _ in false }
    var count = 0
    func showColumn(_ index: Int) {
      guard isShown.indices.contains(index), !isShown[index], count < maxColumns else { return }
      isShown[index] = true
      count += 1
    }
    let blamed = faulty.suffix(2).compactMap { position in
      ranges.firstIndex { $0.contains(position) }
    }
    for index in blamed.reversed() { showColumn(index) }
    showColumn(0)
    showColumn(ranges.count - 1)
    if let loop, let index = ranges.firstIndex(where: { $0.contains(loop) }) { showColumn(index) }
    for index in blamed { for near in [index - 1, index + 1] { showColumn(near) } }
    for index in ranges.indices { showColumn(index) }
    var columns: [Column] = []
    for index in ranges.indices {
      if isShown[index] {
        columns.append(ranges[index])
      } else if index > 0, isShown[index - 1] {
        columns.append(nil)
      }
    }
    return columns
  }

  static func truncated(_ text: String, _ width: Int) -> String {
    text.count <= width ? text : String(text.prefix(width - 1)) + "…"
  }
}

extension WordExplanation.Failure {
  /// The chain of causes as a sentence. The middle of a long chain is elided.
  public var sentence: String {
    var clauses: [String] = []
    for (index, cause) in causes.enumerated() {
      if causes.count > 4, index == 1 { clauses.append("…") }
      if causes.count > 4, index > 0, index < causes.count - 2 { continue }
      let text = WordExplanation.truncated(cause.text, 60)
      clauses.append("\(text) \(cause.expectedValue ? "fails" : "holds") at \(cause.position)")
    }
    return clauses.joined(separator: ", as ") + (reason.isEmpty ? "" : ": " + reason)
  }
}
