import NocturneCData
import NocturneDeterminism

/// Measured round-trip times between regions, parsed from CSV: one row per pair, or a matrix.
///
/// A scenario can name any file as its table, so errors never quote the file's contents.
struct LatencyTable: Sendable {
  /// A parse error, with its line index from 0.
  struct ParseError: Error {
    let line: Int
    let message: String

    static let hint =
      "a table has the columns from,to,rtt_p50_ms and optionally rtt_p90_ms; "
      + "or it is a matrix in ms, with the regions in its first row and first column"
  }

  /// The median and the 90th percentile of a round trip, in microseconds.
  typealias RoundTrip = (p50: UInt64, p90: UInt64)

  /// The round trips, by the keys of two regions.
  private var trips: [[String]: RoundTrip] = [:]
  /// The keys of the regions, sorted.
  private(set) var regions: [String] = []
  /// The symbols in each region's name, by its key, which leaves them out.
  private var symbols: [String: String] = [:]
  /// The indices of the named columns that are not read.
  private(set) var unusedColumns: [Int] = []

  /// The built-in measurements between AWS regions.
  static let aws: LatencyTable? = {
    // Safe: the C string is static and null-terminated.
    let text = unsafe String(cString: nocturne_aws_round_trips())
    return try? LatencyTable(text.split(separator: "\n").map(String.init))
  }()

  /// The round-trip time between two regions. Falls back to the opposite direction.
  subscript(from: String, to: String) -> RoundTrip? {
    let keys = [from, to].map(Self.key)
    return trips[keys] ?? trips[[keys[1], keys[0]]]
  }

  /// The missing directions between these regions, if most pairs have both: among these regions, or
  /// in the whole table. A row was then probably lost or misspelt.
  func missingDirections(among names: [String]) -> [(from: String, to: String)] {
    func isMostlyTwoWay(_ pairs: [[String]]) -> Bool {
      let rows: [[String]] = pairs.filter { $0[0] != $0[1] && trips[$0] != nil }
      let twoWay: Int = rows.count { trips[$0.reversed()] != nil }
      return twoWay / 2 > rows.count - twoWay
    }
    let pairs: [[String]] = names.flatMap { from in names.map { [from, $0] } }
    let keys: [[String]] = pairs.map { $0.map(Self.key) }
    let missing = zip(pairs, keys).filter { trips[$1] == nil && trips[$1.reversed()] != nil }
    guard !missing.isEmpty, isMostlyTwoWay(keys) || isMostlyTwoWay(Array(trips.keys)) else {
      return []
    }
    return missing.map { pair, _ in (pair[0], pair[1]) }
  }

  init(_ lines: [String]) throws(ParseError) {
    let table = CSVTable(lines, isHeader: Self.isHeader)
    var rows = table.rows
    // Where semicolons separate the cells, a comma is a decimal point.
    if table.hasSemicolons {
      try Self.refuseThousands(in: rows)
      rows = rows.map { row in (row.line, row.cells.map { $0.replacing(",", with: ".") }) }
    }
    let top = rows.first?.line ?? 0
    var header = rows.first?.cells ?? [""]
    if let row = rows.first(where: { $0.cells.count != header.count }) {
      throw ParseError(
        line: row.line,
        message: "this line has \(row.cells.count) cells, the first has \(header.count)")
    }
    if (3...4).contains(header.count), LatencyColumn("").parseMicroseconds(header[2]) != nil {
      header = Array(["from", "to", "p50", "p90"].prefix(header.count))
    } else {
      rows = Array(rows.dropFirst())
    }
    let columns = header.map(LatencyColumn.init)
    func findColumn(_ role: LatencyColumn.Role) throws(ParseError) -> Int? {
      let found = columns.indices.filter { columns[$0].role == role }
      if found.count > 1 {
        throw ParseError(
          line: top, message: "columns \(found[0] + 1) and \(found[1] + 1) mean the same")
      }
      return found.first
    }
    if let from = try findColumn(.from), let to = try findColumn(.to) {
      guard let p50 = try findColumn(columns.contains { $0.role == .p50 } ? .p50 : .typical) else {
        throw ParseError(line: top, message: "no column holds the median")
      }
      let p90 = try findColumn(.p90)
      if let p90, !columns[p50].hasCompatibleUnit(with: columns[p90]) {
        throw ParseError(
          line: top,
          message: "only one of columns \(p50 + 1) and \(p90 + 1) names a unit or 'one way'")
      }
      try columns[p50].check(against: table.titles)
      unusedColumns = header.indices.filter {
        ![from, to, p50, p90].contains($0) && !header[$0].isEmpty
      }
      for (line, cells) in rows {
        try addRoundTrip(
          cells[from], cells[to], [p50, p90 ?? p50].map { (cells[$0], columns[$0]) }, line)
      }
    } else if header[0].isEmpty
      || !Set(header.dropFirst().map(Self.key)).isDisjoint(with: rows.map { Self.key($0.cells[0]) })
    {
      try columns[0].check(against: table.titles)
      for (line, cells) in rows {
        for (to, cell) in zip(header, cells).dropFirst() {
          try addRoundTrip(cells[0], to, [(cell, columns[0])], line)
        }
      }
    }
    if trips.isEmpty { throw ParseError(line: top, message: "this is not a table of round trips") }
    regions = Set(trips.keys.joined()).sorted()
  }

  /// In microseconds, `215,200` is as likely to have a separator of thousands as a decimal point.
  private static func refuseThousands(in rows: [CSVTable.Row]) throws(ParseError) {
    let pattern = /[1-9]\d{0,2}[.,]\d{3}/
    guard rows.first?.cells.contains(where: { LatencyColumn($0).exponent ?? 3 < 3 }) == true,
      let row = rows.first(where: { $0.cells.contains { $0.wholeMatch(of: pattern) != nil } })
    else { return }
    throw ParseError(
      line: row.line,
      message: "a number of this line may have a separator of thousands; write whole microseconds")
  }

  /// Whether a row names the columns `from` and `to`, or the regions of a matrix.
  private static func isHeader(_ cells: [String], above next: [String]) -> Bool {
    let roles = cells.map { LatencyColumn($0).role }
    if roles.contains(.from), roles.contains(.to) { return true }
    let regions = cells.dropFirst().map(key)
    return cells.count == next.count && !regions.isEmpty && !regions.contains("")
      && (cells[0].isEmpty || regions.contains(key(next[0])))
  }

  /// Adds the round trip between two regions. `cells` holds the median and, optionally, the p90.
  private mutating func addRoundTrip(
    _ from: String, _ to: String, _ cells: [(String, LatencyColumn)], _ line: Int
  ) throws(ParseError) {
    var times: [UInt64] = []
    for (cell, column) in cells.prefix(while: {
      !["", "-", "—", "na", "n/a", "nan"].contains($0.0.lowercased())
    }) {
      guard let time = column.parseMicroseconds(cell) else {
        throw ParseError(line: line, message: "a cell of this line is not a time between 0 and 1 h")
      }
      times.append(time)
    }
    guard let p50 = times.first, let p90 = times.last else { return }
    if p90 < p50 {
      throw ParseError(line: line, message: "the 90th percentile is below the median")
    }
    if (from + to).unicodeScalars.contains("\u{FFFD}") {
      throw ParseError(line: line, message: "a region's name is not UTF-8; save the file as UTF-8")
    }
    let keys = [from, to].map(Self.key)
    if keys.contains("") { throw ParseError(line: line, message: "a region has no name") }
    for (key, name) in zip(keys, [from, to]) {
      let own = name.filter(Self.isSymbol)
      if let old = symbols.updateValue(own, forKey: key), old != own {
        throw ParseError(line: line, message: "two names differ only in symbols; rename one region")
      }
    }
    if let old = trips.updateValue((p50, p90), forKey: keys), old != (p50, p90) {
      throw ParseError(line: line, message: "a pair of regions comes again with another time")
    }
  }

  /// Joins the words of a region's name, in any script: "New York" becomes `New-York`.
  static func normalisedName(_ text: String) -> String {
    text.unicodeScalars.split(whereSeparator: separatesWords).map { String($0) }
      .joined(separator: "-")
  }

  /// The name under which the table knows a region. It is the same for `Paris` and `paris`.
  static func key(_ name: String) -> String { normalisedName(name).lowercased() }

  /// Whether a key drops this character, although it may be all that sets two names apart.
  private static func isSymbol(_ character: Character) -> Bool {
    character.isASCII && (character.isSymbol || "#*&@%!?".contains(character))
  }

  private static func separatesWords(_ scalar: Unicode.Scalar) -> Bool {
    if scalar.isASCII { return !UInt8(scalar.value).isAlphanumeric && scalar != "_" }
    return Character(scalar).isPunctuation || scalar.properties.isWhitespace
      || [.control, .format].contains(scalar.properties.generalCategory)
  }
}

/// The meaning and unit of a CSV column, inferred from its header.
private struct LatencyColumn {
  enum Role { case from, to, p50, p90, typical }

  private static let roles: [(role: Role, names: [String])] = [
    (.from, ["from", "src", "source", "origin"]),
    (.to, ["to", "dst", "dest", "destination", "target"]),
    (.p50, ["p50", "50", "50th", "median"]), (.p90, ["p90", "90", "90th"]),
    (.typical, ["mean", "avg", "average"]),
  ]
  /// Maps the name of a time unit to the exponent e such that the unit is 10^e microseconds.
  private static let units: [String: Int] = [
    "n": -3, "nano": -3, "u": 0, "µ": 0, "μ": 0, "micro": 0, "m": 3, "milli": 3, "": 6,
  ].reduce(into: ["nano": -3, "micro": 0, "milli": 3]) { units, prefix in
    for name in ["s", "sec", "secs", "second", "seconds"] {
      units[prefix.key + name] = prefix.value
    }
  }
  private static let measures = [
    "rtt", "latency", "ping", "trip", "roundtrip", "way", "oneway", "owd",
  ]
  private static let fillers = ["region", "city", "round", "one", "time", "in", "percentile"]

  let role: Role?
  let exponent: Int?
  private let isOneWay: Bool

  init(_ name: String) {
    let words = name.lowercased().split { !$0.isLetter && !$0.isNumber }.flatMap(
      Self.splitOffUnitSuffix)
    // Take the smallest unit: "micro seconds" matches both "micro" and "seconds".
    let unit = words.compactMap { Self.units[$0] }.min()
    let rest = words.filter {
      Self.units[$0] == nil && !(Self.measures + Self.fillers).contains($0)
    }.joined()
    let isTime = unit != nil || words.contains(where: Self.measures.contains)
    role = rest.isEmpty && isTime ? .typical : Self.roles.first { $0.names.contains(rest) }?.role
    exponent = unit
    isOneWay = words.contains("owd") || words.joined().contains("oneway")
  }

  /// Splits off a unit suffix, as in `rttus`. A lone final `s` is a plural, not seconds.
  private static func splitOffUnitSuffix(_ word: Substring) -> [String] {
    let stems = measures + fillers + roles.flatMap(\.names) + ["delay"]
    for length in 2...12 where units[String(word.suffix(length))] != nil {
      let stem = String(word.dropLast(length))
      if stems.contains(where: { stem.hasSuffix($0) }) {
        return [stem, String(word.suffix(length))]
      }
    }
    return [String(word)]
  }

  /// Whether both columns have unambiguous units. Next to `p50_us`, a plain `p90` is ambiguous.
  func hasCompatibleUnit(with other: LatencyColumn) -> Bool {
    let named = [exponent, other.exponent].compactMap(\.self)
    return isOneWay == other.isOneWay && (named.count != 1 || named == [3])
  }

  /// Refuses a title such as `Latency (us)` that gives the times another meaning than this column.
  func check(against titles: [CSVTable.Row]) throws(LatencyTable.ParseError) {
    for (line, cells) in titles {
      let title = cells.joined(separator: " ")
      // A region such as "us-east-1" names no unit.
      let words = title.replacing(/us-[a-z]/, with: "").split { !$0.isLetter }
      // Capitals set "US regions" apart from "us", and a lone "s" may be a possessive.
      let units = words.filter { $0 != "s" || !title.contains(/['’]s/) }.compactMap { word in
        Self.units[word.count > 2 ? word.lowercased() : String(word)]
      }
      if exponent == nil && units.contains(where: { $0 != 3 })
        || Self(title).isOneWay && !isOneWay
      {
        throw LatencyTable.ParseError(
          line: line,
          message: "only this title names a unit or 'one way'; put that into the column's name")
      }
    }
  }

  /// Parses a cell such as `1e2` or `0.1 s` as a round-trip time; nil if invalid or above one hour.
  func parseMicroseconds(_ cell: String) -> UInt64? {
    let text = cell.lowercased()
    let unit = String(text.reversed().prefix(while: \.isLetter).reversed())
    let spaces = text.dropLast(unit.count).reversed().prefix(while: \.isWhitespace).count
    let number = text.dropLast(unit.count + spaces)
    guard let scale = unit.isEmpty ? exponent ?? 3 : Self.units[unit],
      let time = Decimal.rounded(number, timesTenTo: scale), time <= 3_600_000_000
    else { return nil }
    return time * (isOneWay ? 2 : 1)
  }
}
