import NocturneKit
import Testing

@testable import NocturneComputeMarket

@Suite("Prices")
struct PricingTests {
  /// Removes the best bid and the best ask, one pair at a time.
  private func clearSlowly(bids: [CallMarket.Order], asks: [Tokens]) -> (Tokens, [UInt64])? {
    guard var price = asks.min() else { return nil }
    var bids = bids
    var asks = asks
    var winners = [UInt64]()
    while let high = bids.map(\.limit).max(), let low = asks.min(), high >= low,
      let winner = bids.filter({ $0.limit == high }).map(\.id).min(),
      let seller = asks.firstIndex(of: low)
    {
      bids.removeAll { $0.id == winner }
      asks.remove(at: seller)
      winners.append(winner)
      price = low + (high - low) / 2
    }
    return (price, winners)
  }

  @Test("The call market agrees with a naive one, and respects every limit")
  func callMarket() {
    var random = SplitMix64(state: 1)
    var trades = 0
    for _ in 0..<2_000 {
      let bids = (0..<random.next() % 8).map {
        CallMarket.Order(limit: Tokens(random.next() % 12), id: $0 * 5 % 8)
      }
      let asks = (0..<random.next() % 8).map { _ in Tokens(random.next() % 12) }
      let fast = CallMarket.clear(bids: bids, asks: asks)
      let slow = clearSlowly(bids: bids, asks: asks)
      #expect(fast?.price == slow?.0 && fast?.winners.map(\.id) == slow?.1)
      guard let (price, winners) = fast else { continue }
      #expect(winners.allSatisfy { $0.limit >= price })
      #expect(asks.count { $0 <= price } >= winners.count)
      trades += winners.count
    }
    #expect(trades > 2_000)
  }

  @Test("The posted price follows the excess demand, and has no value without supply")
  func postedPrice() {
    #expect(PostedPrice.adjust(100_000, gainPercent: 50, demand: 120, supply: 100) == 110_000)
    #expect(PostedPrice.adjust(100_000, gainPercent: 50, demand: 0, supply: 100) == 50_000)
    #expect(PostedPrice.adjust(100_000, gainPercent: 50, demand: 1, supply: 0) == nil)
    #expect(PostedPrice.adjust(.max, gainPercent: 1_000, demand: 1 << 30, supply: 1) == .max)
  }

  @Test("Deadlines leave the heap in the order of a sorted list")
  func deadlines() {
    var random = SplitMix64(state: 2)
    var queue = DeadlineQueue()
    var sorted = [DeadlineQueue.Entry]()
    for _ in 0..<2_000 {
      if sorted.isEmpty || random.next() % 2 == 0 {
        let entry = DeadlineQueue.Entry(
          time: Ticks(random.next() % 50), event: .task(lane: Int(random.next() % 4)))
        queue.insert(entry.event, at: entry.time)
        sorted = (sorted + [entry]).sorted { $0.precedes($1) }
      } else {
        queue.removeFirst()
        sorted.removeFirst()
      }
      #expect(queue.first == sorted.first)
    }
  }
}
