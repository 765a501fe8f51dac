/// The rows of a CSV file, as spreadsheets and programs write it.
///
/// A first line such as `sep=;` names the separator. Otherwise the header decides between tabs,
/// semicolons and commas. A row is one line. Empty rows and lines that begin with `#` are left out.
package struct CSVTable: Sendable {
  /// The trimmed and unquoted cells of a line, with the line's index from 0.
  package typealias Row = (line: Int, cells: [String])

  private static let quote: UInt8 = UInt8(ascii: "\"")
  private static let maxTitles: Int = 20

  /// The header, if there is one, and the rows below it.
  package let rows: [Row]
  /// The lines above the table, such as its title and its date.
  let titles: [Row]
  let hasSemicolons: Bool

  /// Splits a file at any kind of line end, and drops its byte order mark.
  package static func lines(of text: String) -> [String] {
    text.trimmingPrefix("\u{FEFF}")
      .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map(String.init)
  }

  /// - Parameter isHeader: Recognises the header by its cells and those of the next row. Without a
  ///   header, only lines with a single cell are titles.
  package init(_ lines: [String], isHeader: ([String], [String]) -> Bool = { _, _ in false }) {
    var used = lines.enumerated().filter { _, line in
      !line.hasPrefix("#") && !line.allSatisfy { $0.isWhitespace || ",;\"".contains($0) }
    }
    let declared = used.first.flatMap { Self.separator(declaredIn: $0.element) }
    if declared != nil { used.removeFirst() }
    func separator(at index: Int) -> UInt8 {
      declared ?? "\t;".utf8.first(where: used[index].element.utf8.contains) ?? UInt8(ascii: ",")
    }
    func cells(_ index: Int, like model: Int) -> [String] {
      index < used.count ? Self.cells(of: used[index].element, separator(at: model)) : []
    }
    let candidates = used.indices.prefix(Self.maxTitles + 1)
    let header = candidates.first { index in
      let names = cells(index, like: index)
      return isHeader(names, cells(index + 1, like: index))
        && (0..<index).allSatisfy { Self.isTitle(cells($0, like: index), columns: names.count) }
    }
    let start =
      header ?? candidates.first { !cells($0, like: $0).dropFirst().allSatisfy(\.isEmpty) } ?? 0
    let chosen = used.isEmpty ? UInt8(ascii: ",") : separator(at: start)
    let all: [Row] = used.map { ($0.offset, Self.cells(of: $0.element, chosen)) }
    hasSemicolons = chosen == UInt8(ascii: ";")
    titles = Array(all[..<start])
    rows = Array(all[start...])
  }

  /// The character after `sep=`. A spreadsheet may have quoted the line.
  private static func separator(declaredIn line: String) -> UInt8? {
    let bytes = line.lowercased().utf8.drop { $0 == quote }
    return bytes.starts(with: "sep=".utf8) ? bytes.dropFirst(4).first : nil
  }

  /// Whether a line above the header is too empty, or too odd in its width, to be a row of data.
  private static func isTitle(_ cells: [String], columns: Int) -> Bool {
    let filled = cells.count { !$0.isEmpty }
    return filled <= 1 || cells.count != columns || filled == 2 && cells.last == ""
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
