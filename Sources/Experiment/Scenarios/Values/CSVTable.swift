/// The rows of a CSV file, as spreadsheets and programs write it.
///
/// Tabs, semicolons or commas separate the cells; the first row decides which. A row is one line.
/// Empty rows, lines that begin with `#`, and a first line such as `sep=;` are left out.
package struct CSVTable: Sendable {
  /// The trimmed and unquoted cells of a line, with the line's index from 0.
  package typealias Row = (line: Int, cells: [String])

  private static let quote: UInt8 = UInt8(ascii: "\"")

  package let rows: [Row]
  let hasSemicolons: Bool

  /// Splits a file at any kind of line end, and drops its byte order mark.
  package static func lines(of text: String) -> [String] {
    text.trimmingPrefix("\u{FEFF}")
      .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map(String.init)
  }

  package init(_ lines: [String]) {
    var used = lines.enumerated().filter { _, line in
      !line.hasPrefix("#") && !line.allSatisfy { $0.isWhitespace || ",;\"".contains($0) }
    }
    let first = used.first?.element ?? ""
    if first.hasPrefix("sep=") { used.removeFirst() }
    let separator = "\t;".utf8.first(where: first.utf8.contains) ?? UInt8(ascii: ",")
    hasSemicolons = separator == UInt8(ascii: ";")
    rows = used.map { ($0.offset, Self.cells(of: $0.element, separator)) }
  }

  /// Quotes around a whole cell are those of RFC 4180. Other quotes belong to the cell's text.
  private static func cells(of line: String, _ separator: UInt8) -> [String] {
    var cells: [[UInt8]] = []
    var cell: [UInt8] = []
    var rest = Array(line.utf8)[...]
    var isQuoted = false
    while let byte = rest.popFirst() {
      switch byte {
      case quote where isQuoted && rest.first == quote: cell.append(rest.removeFirst())
      case quote where isQuoted:
        isQuoted = false
        if let next = rest.first(where: { $0 > 32 || $0 == separator }), next != separator {
          cell = [quote] + cell + [quote]
        }
      case quote where cell.isEmpty: isQuoted = true
      case separator where !isQuoted:
        cells.append(cell)
        cell = []
      case ...32 where cell.isEmpty: break
      default: cell.append(byte)
      }
    }
    return (cells + [cell]).map { cell in
      String(decoding: cell.dropLast(cell.reversed().prefix { $0 <= 32 }.count), as: UTF8.self)
    }
  }
}
