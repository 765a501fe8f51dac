import NocturneKit

// Leaders and partitions by round, as in Twins. A fork needs one side to finish several rounds in a
// row. Uniform choices almost never allow that, so each run first draws its own probabilities.
extension FaultGenerator {
  /// The names of the nodes on two sides. A side may be empty.
  private typealias Sides = [[String]]

  /// The rounds that get rules: those of the profile, but at least 4 and at most 14.
  private var rounds: Range<UInt64> {
    let first = profile.rounds.lowerBound
    return first..<first + UInt64(min(max(profile.rounds.count, 4), 14))
  }

  mutating func addRounds() {
    guard scenario.rounds.isEmpty || isDrawn("rounds") else { return }
    let rules = drawLeaders() + (chance(50) ? drawIndependentPartitions() : drawMovingPartitions())
    document.setField("rounds", Self.list(rules))
  }

  private mutating func drawLeaders() -> [String] {
    guard schema.implements.contains(.leaders) else { return [] }
    let byzantinePercent = byzantine.isEmpty ? 0 : pick([30, 70, 100])
    return rounds.map { round in
      let leader = pick(chance(byzantinePercent) ? byzantine : Array(scenario.serverNodes))
      return "{round: \(round), leader: \(scenario.name(of: leader))}"
    }
  }

  /// Each round, or each type of message in it, keeps the previous partition or gets a new one.
  private mutating func drawIndependentPartitions() -> [String] {
    let (keepPercent, healPercent) = (pick([0, 50, 75]), pick([0, 0, 30, 60]))
    let (byTypePercent, oneWayPercent) = (pick([0, 0, 50, 100]), pick([0, 0, 50, 100]))
    var (rules, sides) = ([String](), drawSides())
    for round in rounds {
      for filter in chance(byTypePercent) ? drawFilters() : [""] where !chance(healPercent) {
        if !chance(keepPercent) { sides = drawSides() }
        rules += rule(round, filter + (chance(oneWayPercent) ? "kind: one-way, " : ""), sides)
      }
    }
    return rules
  }

  /// Draws one partition for all rounds. Sometimes a node changes sides in the middle of a round.
  ///
  /// The node's votes then help its old side to finish the round, but the node misses the result.
  private mutating func drawMovingPartitions() -> [String] {
    let (movePercent, phases) = (pick([25, 50, 75]), profile.messageTypes)
    var (rules, sides) = ([String](), drawSides())
    for round in rounds {
      // A side without a quorum has nothing to finish, so nodes mostly leave the larger side.
      if (sides[0].count < sides[1].count) == chance(80) { sides.reverse() }
      let correct = sides[0].filter { name in
        !name.hasPrefix("twin") && !twins.contains { scenario.name(of: $0) == name }
      }
      guard !correct.isEmpty, !phases.isEmpty, chance(movePercent) else {
        rules += rule(round, "", sides)
        continue
      }
      let (node, phase) = (pick(correct), chance(50) ? phases.count - 1 : below(phases.count))
      let later = Array(phases[phase...])
      rules += rule(
        round, "messages: \(Self.list(schema.messages.filter { !later.contains($0) })), ", sides)
      sides = [sides[0].filter { $0 != node }, sides[1] + [node]]
      // In the phase of the move, the node's messages may still reach its old side.
      let (moving, rest) = ("messages: \(later[0]), ", Array(later.dropFirst()))
      if chance(70) {
        rules += rule(round, moving, [sides[0], sides[1].dropLast()])
        rules += rule(round, moving + "kind: one-way, ", [sides[0], [node]])
      } else {
        rules += rule(round, moving, sides)
      }
      if !rest.isEmpty { rules += rule(round, "messages: \(Self.list(rest)), ", sides) }
    }
    return rules
  }

  /// Returns one rule, or none if a side is empty. `fields` ends with a comma, or is empty.
  private func rule(_ round: UInt64, _ fields: String, _ sides: Sides) -> [String] {
    if sides.contains(where: \.isEmpty) || fields.contains("[]") { return [] }
    return ["{round: \(round), \(fields)sides: \(Self.list(sides.map(Self.list)))}"]
  }

  /// Returns the fields that limit each of a round's partitions to one type of message.
  private mutating func drawFilters() -> [String] {
    let (isBySlot, known) = (profile.lastSlot > 2 && chance(50), profile.messageTypes)
    let types = known.count > 4 ? (0..<4).compactMap { _ in messageType() } : known
    return (types + [messageType()].compactMap(\.self)).map { type in
      guard isBySlot else { return "messages: \(type), " }
      let first = 1 + random.randomBelow(profile.lastSlot)
      return "messages: \(type), slot: \(first)..\(first + random.randomBelow(profile.lastSlot)), "
    }
  }

  /// Puts each server on a random side. The two copies of a node mostly get different sides.
  private mutating func drawSides() -> Sides {
    var sides: Sides = [[], []]
    for node in scenario.serverNodes {
      let side = below(2)
      sides[side].append(scenario.name(of: node))
      if twins.contains(node) { sides[chance(90) ? 1 - side : side].append("twin \(node.index)") }
    }
    return sides
  }
}
