import NocturneDeterminism
import NocturneOutcomes
import Testing

@Suite("Time series")
struct TimeSeriesTests {
  @Test(
    "Merging series of any lengths, in either order, equals direct counting", arguments: 1...20)
  func merging(seed: Int) {
    var stream = RandomStream(seed: UInt64(seed), name: "series", index: 0)
    var times: [UInt64] = []
    let parts = (0..<4).map { _ in
      var part = TimeSeries()
      let end = UInt64(1) << (10 + stream.randomBelow(25))
      for _ in 0..<50 {
        times.append(stream.randomBelow(end))
        part[at: times[times.count - 1]].latency.record(stream.randomBelow(9_000))
      }
      return part
    }
    let sum = parts.reduce(into: TimeSeries()) { $0.merge($1) }
    let reversed = parts.reversed().reduce(into: TimeSeries()) { $0.merge($1) }
    #expect(sum == reversed)
    var counts = [UInt64](repeating: 0, count: sum.windows.count)
    for time in times { counts[Int(time / sum.widthUs)] += 1 }
    #expect(sum.windows.map(\.completed) == counts)
  }

  @Test("The number of windows is bounded even at the maximum time")
  func bounded() {
    var series = TimeSeries()
    series[at: .max].offered = 1
    #expect(series.windows.count <= TimeSeries.maxWindows)
  }
}
