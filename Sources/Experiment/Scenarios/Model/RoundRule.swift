import NocturneDeterminism
import NocturneFaults

/// The leader that a scenario chooses for some rounds.
package struct ChosenLeader: Equatable, Sendable {
  package let rounds: ClosedRange<UInt64>
  package let node: NodeID
  /// Its index under `rounds:`. The partition of the same rule has that as its name.
  package let item: Int
}

/// An entry of `rounds:`: a leader, a partition or both, for some rounds.
struct RoundRule: Equatable, Sendable {
  enum Direction: String, CaseIterable, Sendable {
    case symmetric
    case oneWay = "one-way"
  }

  var rounds: ClosedRange<UInt64>
  var leader: NodeID?
  /// Empty if the rule only chooses a leader. `twin K` has the ID of node K plus the node count.
  var sides: [NodeSet] = []
  var direction = Direction.symmetric
  var slots: ClosedRange<UInt64>?
  var messages: [UInt8] = []

  /// - Parameter sides: Its sides, with the IDs that the engine gives to second copies.
  func partition(sides: [NodeSet]) -> RoundPartition {
    var partition = RoundPartition(rounds: rounds.asViews, sides: sides)
    partition.isOneWay = direction == .oneWay
    partition.messages = messages
    partition.slots = slots ?? partition.slots
    return partition
  }

  /// Accepts the list of rules. Refuses two leaders for one round.
  static let list = FieldType<[Self]>.list(of: type).checked { rules, node, context in
    let terms = rules.filter { $0.leader != nil }.map(\.rounds).sorted {
      $0.lowerBound < $1.lowerBound
    }
    if let (_, second) = zip(terms, terms.dropFirst()).first(where: { $0.overlaps($1) }) {
      context.report(
        .conflictingFields, node.location, "round \(second.lowerBound) has two leaders",
        hint: "keep 'leader' in one of its rules")
    }
  }

  private static let type = FieldType.mapping("a rule for rounds", Self(rounds: 0...0)) {
    Field("round", \.rounds, .numbers(in: 0...UInt64(UInt32.max)), .required)
      .about("The rounds. The round of a message is its view.")
    Field("leader", \.leader, .node, ifNil: "the protocol's")
      .about("The leader of these rounds. Both copies of a Twins node lead.")
    Field("sides", \.sides, .sides)
      .about(
        "The groups of nodes that get no message of these rounds from each other. `twin 0`",
        "is the second copy of `replica 0`; if it is not named, it is on the side of the first.")
    Field("kind", \.direction, .enumKeyword("partition"))
      .about("`symmetric`, or `one-way`: nothing passes from an earlier side to a later one.")
    Field("slot", \.slots, .numbers(in: 0...UInt64.max), ifNil: "all")
      .about("Limits the partition to the messages of these slots or heights.")
    Field("messages", \.messages, .list(of: .message, allowsSingle: true))
      .about("Limits the partition to these types of message.")
  } check: {
    $0.check($1)
  }

  private func check(_ section: Section<Self>) {
    let context = section.context
    if !section.has(\.sides) {
      section.rejectAndHide([\.direction, \.slots, \.messages], "without 'sides'")
      if !section.has(\.leader) {
        section.report(
          .missingField, "this rule has neither 'leader' nor 'sides'",
          hint: "write '{round: 1, sides: [replicas 0..1, replicas 2..3]}'")
      }
    } else if let items = section.locations(ofItems: \.sides, count: sides.count) {
      context.checkSides(sides, at: section.location(of: \.sides), items)
    }
    section.reject([\.leader], unless: .leaders)
    if let leader, let replicas = context.groups.first(where: { $0.role == .replicas }),
      !replicas.nodes.contains(leader)
    {
      section.report(
        .unknownNode, at: \.leader, "\(context.groups.name(of: leader)) cannot lead",
        hint: "choose one of the \(replicas.plural)")
    }
  }
}

extension RoundRule {
  init(_ fault: Fault) {
    guard let rounds = fault.rounds, let separation = fault.separation else {
      preconditionFailure("no rule for rounds has \(fault)")
    }
    self.init(
      rounds: rounds, sides: fault.sides,
      direction: separation.shape == .oneWay ? .oneWay : .symmetric, slots: separation.slots,
      messages: separation.messages)
  }

  fileprivate func fault(named name: String) -> Fault? {
    guard let first = sides.first else { return nil }
    var separation = Fault.Separation(
      from: Array(sides.dropFirst()), direction == .oneWay ? .oneWay : .symmetric)
    separation.messages = messages
    separation.slots = slots
    var fault = Fault(.partition(separation), of: first, named: name)
    fault.rounds = rounds
    return fault
  }
}

extension ClosedRange<UInt64> {
  fileprivate var asViews: ClosedRange<UInt32> { UInt32(lowerBound)...UInt32(upperBound) }
}

extension Scenario {
  /// The field `rounds:`. A new partition has no name yet, and comes last.
  var roundEntries: [RoundRule] {
    get {
      var rules = OrderedMap<Int, RoundRule>()
      for fault in self[field: "rounds"] {
        rules[Int(fault.name) ?? .max / 2 + rules.count] = RoundRule(fault)
      }
      for leader in chosenLeaders {
        rules[leader.item, default: RoundRule(rounds: leader.rounds)].leader = leader.node
      }
      return rules.values
    }
    set {
      self[field: "rounds"] = newValue.enumerated().compactMap { $1.fault(named: "\($0)") }
      chosenLeaders = newValue.enumerated().compactMap { index, rule in
        rule.leader.map { ChosenLeader(rounds: rule.rounds, node: $0, item: index) }
      }
    }
  }

  /// Replaces all rules of `rounds:` by one for each leader.
  package mutating func setRounds(_ leaders: [(rounds: ClosedRange<UInt64>, node: NodeID)]) {
    roundEntries = leaders.map { RoundRule(rounds: $0.rounds, leader: $0.node) }
  }

  /// The number of items under `rounds:`.
  package var roundRuleCount: Int { roundEntries.count }

  /// Removes items of `rounds:`, each with its leader and its partition.
  package mutating func removeRoundRules(_ items: Range<Int>) { roundEntries.removeSubrange(items) }

  /// The leaders that `rounds:` chooses. A system that uses them declares `implements: [.leaders]`.
  public var leaders: LeaderSchedule {
    chosenLeaders.reduce(into: LeaderSchedule()) { $0.add($1.node, for: $1.rounds.asViews) }
  }
}
