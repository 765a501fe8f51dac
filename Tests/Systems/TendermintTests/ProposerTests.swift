import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneTendermint

@Suite("Tendermint's proposers")
struct ProposerTests {
  private func proposers(stake: [Int], count: Int, turns: Range<UInt64>) -> [Int] {
    let crypto = CryptoProvider(mode: .ideal, seed: 1)
    let keys: [PublicKey] = (0..<count).map {
      crypto.publicKey(of: crypto.makeKey(role: "replica", index: UInt32($0)))
    }
    let validators = ValidatorSet(keys: keys, quorum: 1, faults: 0, stake: stake)
    return turns.map { Int(validators.proposer(inTurn: $0).index) }
  }

  @Test(
    "In as many turns as there is stake, each replica proposes as often as its stake says",
    arguments: 1...TestScale.count(50, quick: 5))
  func shares(seed: Int) {
    var random = RandomStream(seed: UInt64(seed), name: "stake", index: 0)
    let stake: [Int] = [1] + (0..<random.randomBelow(7)).map { _ in Int(random.randomBelow(20)) }
    let first: UInt64 = random.randomBelow(1 << 62)
    let chosen: [Int] = proposers(
      stake: stake.map { $0 * 1_000_000_007 }, count: stake.count,
      turns: first..<first + UInt64(stake.reduce(0, +)))
    #expect(stake.indices.map { replica in chosen.count { $0 == replica } } == stake)
  }

  @Test("Equal replicas take turns", arguments: [[], [5, 5, 5]])
  func equalStake(stake: [Int]) {
    #expect(proposers(stake: stake, count: 3, turns: 0..<7) == [0, 1, 2, 0, 1, 2, 0])
  }

  @Test("The turns of a large holder are spread out, also if the weights have no common divisor")
  func spread() {
    let stake: [Int] = [1_000_000_000_000, 333_333_333_333]
    #expect(proposers(stake: stake, count: 2, turns: 0..<8) == [0, 0, 1, 0, 0, 0, 1, 0])
  }
}
