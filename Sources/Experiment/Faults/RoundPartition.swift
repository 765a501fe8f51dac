import NocturneDeterminism

/// A partition that applies to the messages of some rounds, whenever they are sent.
///
/// The round of a message is its `view`. So the partition does not depend on timing.
///
/// - Source: Bano et al., *Twins: BFT Systems Made Robust* (OPODIS 2021), §4.
package struct RoundPartition: Equatable, Sendable {
  package var rounds: ClosedRange<UInt32>
  package var slots: ClosedRange<UInt64> = 0...UInt64.max
  /// The labels of the message types that it blocks; empty for all types.
  package var messages: [UInt8] = []
  /// The groups that cannot reach each other. A node in none of them is not affected.
  ///
  /// The second copies of Twins nodes have the IDs after the cluster's nodes, in the order of
  /// ``FaultPlan/twins``.
  package var sides: [NodeSet]
  /// Whether it blocks only the messages from each side to the sides listed after it.
  package var isOneWay = false

  package init(rounds: ClosedRange<UInt32>, sides: [NodeSet]) {
    self.rounds = rounds
    self.sides = sides
  }

  /// Whether the partition drops a message with this type, view and slot on a link.
  package func blocks(
    label: UInt8, view: UInt32, slot: UInt64, from sender: NodeID, to receiver: NodeID
  ) -> Bool {
    guard rounds.contains(view), slots.contains(slot), messages.isEmpty || messages.contains(label),
      let from = sides.firstIndex(where: { $0.contains(sender) }),
      let to = sides.firstIndex(where: { $0.contains(receiver) })
    else { return false }
    return isOneWay ? from < to : from != to
  }
}

/// The leaders that a scenario chooses for some rounds, in place of the protocol's own rotation.
///
/// - Source: Bano et al., *Twins: BFT Systems Made Robust* (OPODIS 2021), §4.
@Canonical
public struct LeaderSchedule: Canonical {
  @Canonical
  struct Term: Canonical {
    let first: UInt32
    let last: UInt32
    let leader: NodeID
  }

  private var terms: [Term] = []

  /// Creates a schedule that chooses no leader.
  package init() {}

  /// Chooses the leader of some rounds. An earlier choice for one of them stays.
  public mutating func add(_ leader: NodeID, for rounds: ClosedRange<UInt32>) {
    terms.append(Term(first: rounds.lowerBound, last: rounds.upperBound, leader: leader))
  }

  /// The leader of a round; nil if the protocol's own rotation applies.
  public subscript(round: UInt32) -> NodeID? {
    terms.first { $0.first <= round && round <= $0.last }?.leader
  }
}
