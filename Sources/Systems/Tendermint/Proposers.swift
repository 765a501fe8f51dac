import NocturneKit

extension ValidatorSet {
  /// The order begins again after at most so many turns, so that any turn is quick to compute.
  private static var maxPeriod: Int { 10_000 }

  /// The proposer of a turn, counted from 0. Each height and each round is one turn further.
  ///
  /// In each turn, every priority grows by its replica's stake. The first replica with the highest
  /// priority proposes, and pays the total stake for it. So equal replicas take turns.
  func proposer(inTurn turn: UInt64) -> NodeID {
    if stake.isEmpty { return NodeID(Int(turn % UInt64(count))) }
    let total: Int = stake.reduce(0, +)
    let period: Int = min(total / stake.reduce(0, greatestCommonDivisor), Self.maxPeriod)
    var priorities: [Int] = stake.map { _ in 0 }
    var chosen: Int = 0
    for _ in 0...turn % UInt64(period) {
      chosen = 0
      for replica in stake.indices {
        priorities[replica] += stake[replica]
        if priorities[replica] > priorities[chosen] { chosen = replica }
      }
      priorities[chosen] -= total
    }
    return NodeID(chosen)
  }
}

private func greatestCommonDivisor(_ one: Int, _ other: Int) -> Int {
  other == 0 ? one : greatestCommonDivisor(other, one % other)
}
