import Determinism
import Testing

@testable import TemporalLogic

@Suite("Monitor instances")
struct MonitorInstanceTableTests {
  private static func moment(_ step: Int) -> RunPosition {
    RunPosition(step: UInt64(step), microseconds: UInt64(step), node: 0)
  }

  @Test("Fulfilled obligations free their memory, even if the oldest is never queried")
  func closed() {
    var table = MonitorInstanceTable()
    var peakBytes = 0
    for number in 0..<20_000 {
      let values = FactValues(UInt64(number))
      table.insertOrUpdate(values, at: -1, state: 1, isPending: true, Self.moment(number))
      // Ten obligations are pending at any time.
      let old = number - 10
      if old >= 0 {
        table.remove(table.indexOfInstance(FactValues(UInt64(old))), Self.moment(number))
      }
      peakBytes = max(peakBytes, table.bytes)
    }
    #expect(peakBytes < 16_384)
    #expect(table.count == 10)
    #expect(table.oldestPendingInstance()?.values == FactValues(19_990))
  }

  @Test(
    "The trend of the backlog agrees with the list of all its counts", arguments: UInt64(0)..<20)
  func backlog(seed: UInt64) {
    var random = RandomStream(seed: seed, name: "backlog", index: 0)
    var (table, counts, lows) = (MonitorInstanceTable(), [0], 0)
    for time in 1...300 {
      let (values, before) = (FactValues(random.randomBelow(6)), table.backlog)
      let (index, action) = (table.indexOfInstance(values), random.randomBelow(4))
      let opened = index < 0 ? nil : table.instances[Int(index)].openSince
      if action == 0, index >= 0 {
        table.remove(index, Self.moment(time))
      } else {
        table.insertOrUpdate(values, at: index, state: 1, isPending: action > 1, Self.moment(time))
      }
      let count = table.instances.count { $0.openSince != nil }
      let busy = counts[(counts.lastIndex(of: 0) ?? 0)...]
      let peak = busy.firstIndex(of: busy.max() ?? 0) ?? 0
      let isLow = counts[peak...].allSatisfy { count < $0 }
      let isMet = count < counts[time - 1]
      #expect(table.backlog.isServed(since: before) == isMet)
      let isDraining = table.backlog.isDraining(since: before, runLength: 7)
      let wait = time - Int(opened?.microseconds ?? 0)
      #expect(isDraining == (isMet && time - wait <= 7 || isLow && time - peak > 7 && wait > 7))
      counts.append(count)
      if isLow { lows += 1 }
    }
    #expect(lows > 0)
  }

  @Test("The oldest pending obligation survives removals and compaction")
  func oldest() {
    var table = MonitorInstanceTable()
    for number in 0..<1_000 {
      let values = FactValues(UInt64(number))
      table.insertOrUpdate(values, at: -1, state: 1, isPending: true, Self.moment(number))
    }
    for number in 0..<999 where number != 500 {
      table.remove(table.indexOfInstance(FactValues(UInt64(number))), Self.moment(number))
    }
    for number in 1_000..<3_000 {
      let values = FactValues(UInt64(number))
      table.insertOrUpdate(values, at: -1, state: 1, isPending: true, Self.moment(number))
      table.insertOrUpdate(
        values, at: table.indexOfInstance(values), state: 2, isPending: false, Self.moment(number))
    }
    #expect(table.oldestPendingInstance()?.values == FactValues(500))
  }
}
