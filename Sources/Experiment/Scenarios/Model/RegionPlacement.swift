import NocturneDeterminism
import NocturneDiagnostics

/// The section `regions:`: the assignment of nodes to geographic regions.
package struct RegionPlacement: Equatable, Sendable {
  /// The regions of each group of nodes.
  private var lists: [[String]?] = []
  private var table: YAMLNode?
  private var hasJitter = true
  /// The bandwidth between regions.
  package var bandwidth: UInt64?
  private(set) var regions: [Named<NodeSet>] = []
  /// The link rule for each pair of regions.
  private(set) var rules: [Named<LinkRule>] = []

  static let type = FieldType<Self>(
    shape: .map(key: "groups and options", value: .anything("regions, or the value of an option")),
    read: { node, context in
      guard !context.system.isUnknown, let trips = parseLatencyTable(node["table"], context) else {
        return nil
      }
      let region = regionName(in: trips, isBuiltIn: node["table"] == nil)
      var placement = mapping(region, context.groups).read(node, context)
      placement?.addRules(trips, at: node.location, context)
      return placement
    },
    write: { mapping(.name, $1.groups).write($0, $1) })

  private static func mapping(_ region: FieldType<String>, _ groups: [NodeGroup]) -> Mapping<Self> {
    let names = FieldType<[String]>.list(of: region, maxCount: 64, allowsSingle: true).optional
    let lists: [Field<Self>] = groups.enumerated().map { index, group in
      Field(group.plural, \.lists[index], names, .described(""))
    }
    return Mapping(
      name: "regions", blank: Self(lists: groups.map { _ in nil }),
      fields: lists + [
        Field("table", \.table, .unparsedYAML("a table"), ifNil: "AWS"),
        Field("jitter", \.hasJitter, .boolean),
        Field("bandwidth", \.bandwidth, .bandwidth, ifNil: "unlimited"),
      ]
    ) { placement, section in
      for (index, group) in groups.enumerated() where group.count > 0 && !section.has(lists[index])
      {
        section.report(
          .missingField, "the \(group.plural) have no region",
          hint:
            "add '\(group.plural): [REGION]', or '\(group.plural): []' to leave them to 'links:'")
      }
      if placement.nodesByRegion(groups).count < 2 {
        section.reject([\.bandwidth], "within one region", severity: .warning)
      }
    }
  }

  private func nodesByRegion(_ groups: [NodeGroup]) -> [Named<NodeSet>] {
    var regions = OrderedMap<String, NodeSet>()
    for case (let group, let list?) in zip(groups, lists) where !list.isEmpty {
      for index in 0..<group.count {
        regions[list[index % list.count], default: []].insert(group.node(index))
      }
    }
    return regions.map { Named($0.key, $0.value) }
  }

  private mutating func addRules(
    _ trips: LatencyTable, at location: SourceRange, _ context: ParseContext
  ) {
    regions = nodesByRegion(context.groups)
    for from in regions {
      for to in regions {
        let name = "\(from.name) to \(to.name)"
        let trip = trips[from.name, to.name]
        if from.name < to.name, LatencyTable.key(from.name) == LatencyTable.key(to.name) {
          context.report(
            .badValue, location, "\(from.name) and \(to.name) are the same region",
            hint: "write it in one way, or give the two regions other names")
        } else if trip == nil, from.name < to.name {
          context.report(
            .missingField, location,
            "the table has no round trip between \(from.name) and \(to.name)",
            hint: "add a row; one serves both directions")
        }
        var rule = LinkRule(
          from: from.value, to: to.value, delay: trip.map { oneWayDelay(name, $0) })
        if from.name != to.name { rule.bytesPerSecond = bandwidth }
        rules.append(Named(name, rule))
      }
    }
    let missing = trips.missingDirections(among: regions.map(\.name))
    if missing.isEmpty { return }
    context.report(
      .missingField, location, severity: .warning,
      "the table has both directions for most pairs, but no time "
        + missing.map { "from \($0) to \($1)" }.joined(separator: ", "),
      hint: "the opposite direction is used instead; look for a misspelt name or an empty cell")
  }

  /// Returns a lognormal one-way delay, fitted to the median and 90th percentile of the round trip.
  private func oneWayDelay(_ name: String, _ trip: LatencyTable.RoundTrip) -> Delay {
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
      return context.refuse(
        .wrongShape, node.location, "expected the lines of a table, found \(node.noun)",
        hint: "a file can be named only in 'regions:' at the top of the scenario, or by --set")
    }
    do throws(LatencyTable.ParseError) {
      let table = try LatencyTable(lines.compactMap(\.text))
      for column in table.unusedColumns {
        context.report(
          .noEffect, node.location, severity: .warning,
          "the table's column \(column + 1) is not used",
          hint: "delays follow from the median and the 90th percentile")
      }
      return table
    } catch {
      return context.refuse(
        .badValue, lines[error.line].location, error.message, hint: LatencyTable.ParseError.hint)
    }
  }

  private static func regionName(in table: LatencyTable, isBuiltIn: Bool) -> FieldType<String> {
    .scalar(
      "a region", example: "eu-west-1",
      parse: { (text, _) throws(ScalarParseError) -> String in
        let name = LatencyTable.normalisedName(text)
        if table.regions.contains(LatencyTable.key(name)) { return name }
        // A private file may happen to pass for a table, so do not list its regions.
        throw ScalarParseError(
          .unknownWord, "unknown region '\(text.prefix(60))'",
          hint: isBuiltIn
            ? DidYouMean.hint(for: name, among: table.regions, kind: "regions")
            : "add a row for it to the table")
      }, write: { $0 })
  }
}
