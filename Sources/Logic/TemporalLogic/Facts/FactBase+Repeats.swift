import NocturneDeterminism

/// The latched facts that a `sum` reads. It counts equal facts once, so a repeat would be lost.
struct SummedFacts: Sendable {
  let propositions: [Int]
  /// Those of a ledger's events. A replica that recovers applies the same events again.
  let replayed: [Int]
  /// The nodes that have emitted each fact.
  private var emitters: OrderedMap<HeldFact, NodeSet> = OrderedMap()
  /// The propositions of which one node has emitted a fact twice.
  private(set) var repeated: [Int] = []

  /// Returns nil if there is nothing to watch.
  init?(_ properties: [ParsedProperty], _ schema: FactSchema, ofEvents: Range<Int>) {
    propositions = properties.flatMap(\.summedPropositions).filter {
      schema.propositions[$0].lifetime == .latched
    }
    replayed = propositions.filter(ofEvents.contains)
    if propositions.isEmpty { return nil }
  }

  @inline(never)
  mutating func note(_ fact: HeldFact, by node: NodeID) {
    guard propositions.contains(fact.proposition),
      !emitters[fact, default: []].insert(node), !repeated.contains(fact.proposition)
    else { return }
    repeated.append(fact.proposition)
  }

  mutating func forgetEvents(of node: NodeID) {
    for fact in emitters.keys where replayed.contains(fact.proposition) {
      emitters[fact]?.remove(node)
    }
  }

  /// The tables have the facts themselves.
  func encodeState(into writer: inout CanonicalWriter) {
    for fact in emitters.elements { writer.encode(fact.value) }
    writer.encode(repeated.sorted())
  }
}

/// A fact that a pattern has read from a line of a log.
struct LoggedFact: Sendable {
  let proposition: Int
  let values: FactValues
  /// Whether it is the first fact of its line.
  let beginsLine: Bool
  /// Whether its pattern says that one line makes it true for good.
  let isSaidToLast: Bool
}

extension FactBase {
  /// Records a fact from a log. The monitors insert it, after they have ended the line before.
  package mutating func insertLogged(
    _ proposition: Int, _ data: [FactDatum], beginsLine: Bool, isSaidToLast: Bool
  ) {
    guard log == nil else { return insert(proposition, data) }
    loggedFact = LoggedFact(
      proposition: proposition, values: intern(data), beginsLine: beginsLine,
      isSaidToLast: isSaidToLast)
  }

  /// The proposition of the first fact that a `sum` of the property has lost.
  func lostFact(of property: ParsedProperty) -> Int? {
    summed?.repeated.first { property.summedPropositions.contains($0) }
  }
}

extension ParsedProperty {
  /// The propositions whose fields the formula adds up.
  var summedPropositions: [Int] { atoms.flatMap(\.summedPatterns).map(\.proposition) }
}
