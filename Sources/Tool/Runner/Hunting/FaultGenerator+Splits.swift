import NocturneKit

// Long partitions for Byzantine programs, whose packets have no rounds.
extension FaultGenerator {
  /// Puts the two copies of each Byzantine replica apart, each with half of the correct ones.
  mutating func addSplits() {
    addTwins()
    guard !twins.isEmpty, var sides = drawHalves() else { return }
    // A stream stays with its copy. So a split mostly begins before the servers connect.
    var start = chance(.dominant) ? .zero : drawTime()
    let changes = (0..<pick([0, 0, 0, 1, 1, 2])).map { _ in drawTime() }.sorted()
    for time in changes where time > start {
      split(sides, from: start, until: time)
      let old =
        sides[0].count == sides[1].count ? below(2) : sides[0].count > sides[1].count ? 0 : 1
      let node = sides[old].removeFirst()
      sides[1 - old].append(node)
      // A restart gives it streams to the other copy.
      if chance(.likely) { addRestart(of: [node], at: time, for: hop) }
      start = time
    }
    split(sides, from: start, until: edited.duration)
  }

  /// Leaves a round open, because neither half has a quorum. Then one server of each half restarts
  /// and hears the other half. If it has not saved its vote, it votes again.
  mutating func addSwap() {
    guard var sides = drawHalves() else { return }
    let start = drawTime()
    let length = Ticks(scenario.duration.microseconds / pick([2, 4, 8]))
    let middle = start + length
    end(at: middle + scenario.duration)
    split(sides, from: start, until: middle)
    addRestart(of: [sides[0][0], sides[1][0]], at: middle, for: hop)
    guard chance(.even) else { return }
    (sides[0][0], sides[1][0]) = (sides[1][0], sides[0][0])
    split(sides, from: middle, until: middle + length)
  }

  /// Returns nil if there are not two correct servers.
  private mutating func drawHalves() -> [[NodeID]]? {
    var correct = servers.filter { !edited.byzantineNodes.contains($0) }
    random.shuffle(&correct)
    let half = correct.count / 2
    return half == 0 ? nil : [Array(correct[..<half]), Array(correct[half...])]
  }

  private mutating func split(_ sides: [[NodeID]], from start: Ticks, until end: Ticks) {
    let first = NodeSet(sides[0] + edited.byzantineNodes)
    let second = NodeSet(sides[1] + twins.map(scenario.twin))
    add(Fault(.partition(.init(from: [second])), of: first, from: start, until: end))
  }
}
