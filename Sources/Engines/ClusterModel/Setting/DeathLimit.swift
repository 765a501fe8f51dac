import NocturneDeterminism

/// A bound on the stake of the nodes that stay down.
package struct DeathLimit: Hashable, Sendable {
  private let amount: Int
  private let stake: [Int]

  /// - Parameters:
  ///   - amount: The most stake that may stay down.
  ///   - stake: The weights of the first nodes. The others have none.
  package init(_ amount: Int, of stake: [Int]) {
    self.amount = amount
    self.stake = stake
  }

  /// The stake above the bound that stays down, even if the heaviest of these nodes restart.
  func excess(of down: NodeSet, restarts: Int) -> Int {
    let weights: [Int] = stake.indices.filter { down.contains(NodeID($0)) }.map { stake[$0] }
    return max(0, weights.sorted().dropLast(restarts).reduce(0, +) - amount)
  }
}
