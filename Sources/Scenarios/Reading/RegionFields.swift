import CData
import Determinism
import Diagnostics

/// Where nodes stand, and the links that follow from it.
struct Placement: Sendable {
  var regions: [Named<NodeSet>] = []
  var rules: [LinkRule] = []
}

/// The measured round trips from one region to another.
struct RoundTrip: Sendable {
  var from: String
  var to: String
  /// The median and the 90th percentile, in microseconds.
  var p50: UInt64
  var p90: UInt64

  /// Reads `from,to,rtt_p50_ms,rtt_p90_ms`.
  init(_ line: String) throws(Malformed) {
    let cells = line.utf8.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false)
      .map { String(decoding: $0.filter { $0 > 32 && $0 != UInt8(ascii: "\"") }, as: UTF8.self) }
    let hint = "a row is from, to, median and 90th percentile in ms: paris,tokyo,215.2,221"
    guard cells.count == 4, cells[..<2].allSatisfy(FieldPath.isName) else {
      throw Malformed(
        .badValue, "expected two names and two numbers, found '\(line.prefix(60))'", hint: hint)
    }
    (from, to) = (cells[0], cells[1])
    p50 = UInt64(clamping: try Dimension.duration.parse(cells[2] + " ms"))
    p90 = UInt64(clamping: try Dimension.duration.parse(cells[3] + " ms"))
    guard p50 <= p90, p90 <= 3_600_000_000 else {
      throw Malformed(
        .outOfRange, "the 90th percentile must lie between the median and an hour", hint: hint)
    }
  }

  /// One way: lognormal with half the median, and so spread that two ways have about the 90th percentile.
  func delay(hasJitter: Bool) -> Delay {
    // σ = √2 · ln(p90 / p50) / 1.2816, where ln x is close to 2 (x − 1) / (x + 1).
    let sigma = 2_207_000 * (p90 - p50) / max(p90 + p50, 1)
    guard hasJitter, sigma > 0,
      let sampler = try? Sampler.lognormal(median: p50 / 2, sigmaMillionths: .init(sigma))
    else { return Delay(constant: Ticks(p50 / 2)) }
    return Delay("\(from) to \(to)", sampler)
  }

  /// The rows of a CSV file as a list, each with its place in the file.
  static func rows(of file: SourceText, textIndex: Int) -> YAMLNode {
    let lines = file.bytes.split { $0 == 10 || $0 == 13 }.drop { $0.contains("p50".utf8) }
    let rows = lines.map {
      YAMLNode(
        content: .scalar(String(decoding: $0, as: UTF8.self), isPlain: false),
        place: Place(text: textIndex, range: $0.indices))
    }
    return YAMLNode(content: .sequence(rows), place: Place(text: textIndex, range: 0..<0))
  }

  /// The table that ships with the program.
  static let aws: [RoundTrip] = {
    // The text is static, and ends in a zero.
    let text = unsafe String(cString: nocturne_aws_round_trips())
    return text.split(separator: "\n").dropFirst().compactMap { try? RoundTrip(String($0)) }
  }()
}

/// The fields of `regions:`.
enum RegionFields {
  private static let row = Kind<RoundTrip>.scalar(
    "a row of round trips", example: "paris,tokyo,215.2,221",
    parse: { (text, _) throws(Malformed) in try RoundTrip(text) },
    write: { "\($0.from) to \($0.to)" })
  private static let table = Field.optional(
    "table", Kind<[RoundTrip]>.list(of: row), saying: "AWS", "")
  private static let jitter = Field("jitter", Kind<Bool>.boolean, "true", "")
  private static let bandwidth = Field.optional(
    "bandwidth", Kind<UInt64>.bandwidth, saying: "unlimited", "")

  static let kind = Kind<Placement>(
    shape: .map(key: "groups and options", value: .anything("regions, or the value of an option")),
    read: read, write: { _ in nil })

  private static func read(_ node: YAMLNode, _ reading: Reading) -> Placement? {
    if reading.system.isStandIn { return nil }
    // A broken table would make every region unknown.
    if let rows = node[table.name],
      reading.quietly({ reading.read(table.kind, rows) })??.count ?? 0 < max(rows.size - 1, 1)
    {
      if reading.read(table.kind, rows) != nil, rows.size == 1 {
        reading.report(.missingValue, node.place, "the table has no rows")
      }
      return nil
    }
    let trips =
      reading.quietly { node[table.name].flatMap { reading.read(table.kind, $0) } ?? nil }
      ?? RoundTrip.aws
    let known = Set(trips.flatMap { [$0.from, $0.to] }).sorted()
    let names = Kind<[String]>.list(
      of: Kind<String>.known("region", .unknownWord) { _ in known }, most: 64, allowsSingle: true)
    let groups = reading.groups.map { Field($0.plural, names, "[]", "") }
    guard
      let reader = ObjectReader(
        node, name: "regions", fields: groups + [table, jitter, bandwidth], reading: reading)
    else { return nil }
    var regions = OrderedMap<String, NodeSet>()
    for (group, field) in zip(reading.groups, groups) {
      let list = reader[field]
      if !reader.has(field), group.count > 0 {
        reading.report(
          .missingField, node.place, "the \(group.plural) have no region",
          hint:
            "add '\(group.plural): [\(known.first ?? "")]', or '\(group.plural): []' to leave them to 'links:'"
        )
      }
      for index in 0..<group.count where !list.isEmpty {
        regions[list[index % list.count], default: []].insert(group.node(index))
      }
    }
    let (_, hasJitter, rate) = (reader[table], reader[jitter], reader[bandwidth])
    reader.finish()
    var placement = Placement(regions: regions.map { Named($0.key, $0.value) })
    let used = trips.filter { regions[$0.from] != nil && regions[$0.to] != nil }
    for from in placement.regions {
      for to in placement.regions {
        let isLocal = from.name == to.name
        let trip =
          used.last { $0.from == from.name && $0.to == to.name }
          ?? used.last { $0.from == to.name && $0.to == from.name }
        if trip == nil, from.name < to.name {
          reading.report(
            .missingField, node.place,
            "the table has no round trip between \(from.name) and \(to.name)",
            hint: "add a row; one serves both directions")
        }
        placement.rules.append(
          LinkRule(
            name: "\(from.name) to \(to.name)", from: from.value, to: to.value,
            delay: trip?.delay(hasJitter: hasJitter), bytesPerSecond: isLocal ? nil : rate))
      }
    }
    return placement
  }
}
