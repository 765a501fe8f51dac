import Determinism
import Diagnostics

/// The assignment of nodes to geographic regions, and the resulting link rules.
struct RegionPlacement: Sendable {
  var regions: [Named<NodeSet>] = []
  var rules: [LinkRule] = []
}

/// Declares and parses the fields of `regions:`.
enum RegionFields {
  private static let table = Field.optional(
    "table", FieldType<YAMLNode>.unparsedYAML("a table"), description: "AWS", "")
  private static let jitter = Field("jitter", FieldType<Bool>.boolean, "true", "")
  private static let bandwidth = Field.optional(
    "bandwidth", FieldType<UInt64>.bandwidth, description: "unlimited", "")

  static let kind = FieldType<RegionPlacement>(
    shape: .map(key: "groups and options", value: .anything("regions, or the value of an option")),
    read: parsePlacement, write: { _ in nil })

  /// Returns a lognormal one-way delay, fitted to the median and 90th percentile of the round trip.
  private static func oneWayDelay(_ name: String, _ trip: LatencyTable.RoundTrip, hasJitter: Bool)
    -> Delay
  {
    // σ = √2 · ln(p90 / p50) / 1.2816, where ln x is close to 2 (x − 1) / (x + 1).
    let sigma = 2_207_000 * (trip.p90 - trip.p50) / max(trip.p90 + trip.p50, 1)
    guard hasJitter, sigma > 0,
      let sampler = try? Sampler.lognormal(median: trip.p50 / 2, sigmaMillionths: .init(sigma))
    else { return Delay(constant: Ticks(trip.p50 / 2)) }
    return Delay(name, sampler)
  }

  /// Parses a latency table from a list of CSV lines. The loader has already inlined the file.
  private static func parseLatencyTable(_ written: YAMLNode?, _ context: ParseContext)
    -> LatencyTable?
  {
    guard let written else { return LatencyTable.aws }
    guard let node = context.resolveReference(written) else { return nil }
    guard case .sequence(let lines) = node.content, !lines.isEmpty,
      lines.allSatisfy({ $0.text != nil })
    else {
      context.report(
        .wrongShape, node.location, "expected the lines of a table, found \(node.noun)",
        hint: "a file can be named only in 'regions:' at the top of the scenario, or by --set")
      return nil
    }
    do throws(LatencyTable.ParseError) {
      let table = try LatencyTable(lines.compactMap(\.text))
      for column in table.unusedColumns where !column.isEmpty {
        context.report(
          .noEffect, node.location, severity: .warning,
          "the table's column '\(column.prefix(60))' is not used",
          hint: "delays follow from the median and the 90th percentile")
      }
      return table
    } catch {
      context.report(
        .badValue, lines[error.line].location, error.message, hint: LatencyTable.ParseError.hint)
      return nil
    }
  }

  private static func regionNameFieldType(in table: LatencyTable) -> FieldType<String> {
    .scalar(
      "a region", example: "eu-west-1",
      parse: { (text, _) throws(ScalarParseError) -> String in
        let name = LatencyTable.normalisedName(text)
        if table.regions.contains(name) { return name }
        // A file without a header may be unrelated and private, so do not quote its contents.
        throw ScalarParseError(
          .unknownWord, "unknown region '\(text.prefix(60))'",
          hint: table.hasHeader
            ? DidYouMean.hint(for: name, among: table.regions, kind: "regions")
            : "add a row for it to the table")
      }, write: { $0 })
  }

  private static func parsePlacement(_ node: YAMLNode, _ context: ParseContext) -> RegionPlacement?
  {
    guard !context.system.isUnknown, let trips = parseLatencyTable(node[table.name], context) else {
      return nil
    }
    let names = FieldType<[String]>.list(
      of: regionNameFieldType(in: trips), maxCount: 64, allowsSingle: true)
    let groups = context.groups.map { Field($0.plural, names, "[]", "") }
    guard
      let reader = MappingReader(
        node, name: "regions", fields: groups + [table, jitter, bandwidth], context: context)
    else { return nil }
    var regions = OrderedMap<String, NodeSet>()
    for (group, field) in zip(context.groups, groups) {
      let list = reader[field]
      if !reader.hasField(field), group.count > 0 {
        context.report(
          .missingField, node.location, "the \(group.plural) have no region",
          hint:
            "add '\(group.plural): [REGION]', or '\(group.plural): []' to leave them to 'links:'"
        )
      }
      for index in 0..<group.count where !list.isEmpty {
        regions[list[index % list.count], default: []].insert(group.node(index))
      }
    }
    let (_, hasJitter, rate) = (reader[table], reader[jitter], reader[bandwidth])
    reader.finishAndRecordSettings()
    var placement = RegionPlacement(regions: regions.map { Named($0.key, $0.value) })
    if regions.count < 2 {
      reader.rejectIfSet([bandwidth], "within one region", severity: .warning)
    }
    for from in placement.regions {
      for to in placement.regions {
        let isLocal = from.name == to.name
        let (name, trip) = ("\(from.name) to \(to.name)", trips[from.name, to.name])
        if trip == nil, from.name < to.name {
          context.report(
            .missingField, node.location,
            "the table has no round trip between \(from.name) and \(to.name)",
            hint: "add a row; one serves both directions")
        }
        placement.rules.append(
          LinkRule(
            name: name, from: from.value, to: to.value,
            delay: trip.map { oneWayDelay(name, $0, hasJitter: hasJitter) },
            bytesPerSecond: isLocal ? nil : rate))
      }
    }
    return placement
  }
}
