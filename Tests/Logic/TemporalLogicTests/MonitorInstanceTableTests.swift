import NocturneDeterminism
import Testing

@testable import NocturneTemporalLogic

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
        table.remove(table.indexOfInstance(FactValues(UInt64(old))))
      }
      peakBytes = max(peakBytes, table.bytes)
    }
    #expect(peakBytes < 16_384)
    #expect(table.count == 10)
    #expect(table.oldestPendingInstance()?.values == FactValues(19_990))
  }

  @Test("The oldest pending obligation survives removals and compaction")
  func oldest() {
    var table = MonitorInstanceTable()
    for number in 0..<1_000 {
      let values = FactValues(UInt64(number))
      table.insertOrUpdate(values, at: -1, state: 1, isPending: true, Self.moment(number))
    }
    for number in 0..<999 where number != 500 {
      table.remove(table.indexOfInstance(FactValues(UInt64(number))))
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
