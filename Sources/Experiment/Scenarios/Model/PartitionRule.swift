import NocturneDeterminism
import NocturneFaults

/// An entry of `partitions:`.
struct PartitionRule: Equatable, Sendable {
  enum Kind: String, CaseIterable, Sendable {
    case symmetric
    case oneWay = "one-way"
    case flapping, permanent
  }

  /// The times for which a flapping partition blocks (`closed`) and passes (`open`) messages.
  struct Period: Equatable, Sendable {
    var closed = Ticks(1)
    var open = Ticks(1)
  }

  var kind = Kind.symmetric
  var sides: [NodeSet] = []
  var from = Ticks.zero
  var until = Ticks.never
  var period: Period?

  init() {}

  init(_ fault: Fault) {
    sides = fault.sides
    from = fault.from
    until = fault.until
    if fault.separation?.shape == .oneWay { kind = .oneWay }
    guard case .flapping(let closed, let open) = fault.separation?.shape else { return }
    kind = .flapping
    period = Period(closed: closed, open: open)
  }

  /// `permanent` is only another way to write a symmetric partition without an end.
  var fault: Fault {
    let flapping = period.map { Partition.Shape.flapping(closed: $0.closed, open: $0.open) }
    let separation = Fault.Separation(
      from: Array(sides.dropFirst()), flapping ?? (kind == .oneWay ? .oneWay : .symmetric))
    return Fault(.partition(separation), of: sides.first ?? [], from: from, until: until)
  }

  static let type = FieldType.mapping("a partition", Self()) {
    Field("kind", \.kind, .enumKeyword("partition"))
      .about(
        "`symmetric`; `one-way`: nothing passes from an earlier side to a later one;",
        "`flapping`: closed and open in turn; `permanent`: never healed.")
    Field("from", \.from, .duration).about("The start time.")
    Field("until", \.until, .durationOrNever).about("The time at which the partition heals.")
    Field("period", \.period, periodType, ifNil: "needed for flapping")
      .about(
        "For `flapping`: the length of a cycle, half closed and half open; or `closed` and",
        "`open` separately.")
    Field("sides", \.sides, .sides, .required)
      .about(
        "The groups of nodes that cannot reach each other; other nodes are not affected. One",
        "side can be `others`: all nodes that no side names. `twin 0`",
        "is the second copy of `replica 0`; if it is not named, it is on the side of the first.")
  } check: { rule, section in
    section.checkInterval(\.from, \.until)
    if let items = section.locations(ofItems: \.sides, count: rule.sides.count) {
      section.context.checkSides(rule.sides, at: section.location(of: \.sides), items)
    }
    if rule.kind == .permanent, rule.until != .never {
      section.report(
        .conflictingFields, at: \.until, "a permanent partition has no 'until'",
        hint: "leave out 'until', or take kind: symmetric")
    }
    let flaps = rule.kind == .flapping
    guard flaps != section.has(\.period) else { return }
    section.report(
      flaps ? .missingField : .conflictingFields, at: \.period,
      flaps ? "a flapping partition needs a 'period'" : "only a flapping partition has a 'period'",
      hint: "write 'kind: flapping' with 'period: 2 s'")
  }

  private static let periodType = FieldType.mapping("a period", Period()) {
    Field("closed", \.closed, .positiveDuration, .required).about("How long no message passes.")
    Field("open", \.open, .positiveDuration, .required).about("How long messages pass.")
  }.orShort(.positiveDuration, halves, shortening: cycle)

  private static func halves(of cycle: Ticks) -> Period {
    let half = Ticks(cycle.microseconds / 2)
    return Period(closed: cycle - half, open: max(half, Ticks(1)))
  }

  private static func cycle(of period: Period) -> Ticks? {
    period.closed == period.open ? period.closed + period.open : nil
  }
}

extension ParseContext {
  /// Checks that a partition has several sides, each with nodes of its own.
  func checkSides(_ sides: [NodeSet], at location: SourceRange, _ items: [SourceRange]) {
    if system.isUnknown { return }
    if sides.count < 2 {
      report(
        .outOfRange, location, "a partition has at least two sides, not \(sides.count)",
        hint: "write 'sides: [replicas 0..1, replicas 2..3]', or 'sides: [replica 0, others]'")
    }
    var seen = NodeSet()
    for (side, item) in zip(sides, items) {
      if side.isEmpty { report(.outOfRange, item, "this side has no nodes") }
      let twice = seen.intersection(side)
      if !twice.isEmpty {
        let names = names.describe([twice], areSides: false)[0]
        report(
          .overlappingSides, item, "\(names) already on another side",
          hint: "a node is on one side of a partition at most")
      }
      seen = seen.union(side)
    }
  }
}
