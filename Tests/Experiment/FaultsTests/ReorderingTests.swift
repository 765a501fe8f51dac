import NocturneDeterminism
import NocturneFaults
import Testing

@Suite("Long tails and priorities")
struct ReorderingTests {
  private var reordering = Reordering(chance: .always, by: Ticks(1_000))

  @Test("Each doubling of the delay is equally likely")
  mutating func tail() {
    reordering.upTo = Ticks(16_000)
    var stream = RandomStream(seed: 1, name: "test", index: 0)
    let delays = (0..<4_000).compactMap { _ in reordering.drawDelay(from: &stream)?.microseconds }
    #expect(delays.allSatisfy { $0 >= 1_000 && $0 <= 16_000 })
    for low: UInt64 in [1_000, 2_000, 4_000, 8_000] {
      #expect((900...1_100).contains(delays.count { $0 / low == 1 }))
    }
  }

  @Test("Messages share a delay if they agree in the keys and in the period")
  mutating func priorities() {
    reordering.upTo = .seconds(9)
    reordering.keys = [.type]
    reordering.period = Ticks(10)
    func delay(type: UInt64, others: UInt64, at time: UInt64) -> Ticks? {
      var stream = reordering.sharedStream(seed: 1, at: Ticks(time)) { $0 == .type ? type : others }
      return reordering.drawDelay(from: &stream)
    }
    let first = delay(type: 1, others: 0, at: 0)
    #expect(first == delay(type: 1, others: 7, at: 9))
    #expect(first != delay(type: 2, others: 0, at: 0) && first != delay(type: 1, others: 0, at: 10))
  }
}
