import NocturneCryptography
import NocturneDeterminism
@testable import NocturneLedger
import NocturneTemporalLogic
import NocturneTestScale
import Testing

/// Hand-written checks of three properties, as an oracle for their formulas.
@Suite("Formulas against their definitions")
struct OracleTests {
  /// Whether a fact contradicts an earlier one.
  static func conflict(_ property: String, _ earlier: LedgerFact, _ later: LedgerFact) -> Bool {
    switch (property, earlier, later) {
    case ("Agreement", .ordered(_, let slot, let batch), .ordered(_, let same, let other)):
      slot == same && batch != other
    case ("ViewMonotone", .view(let replica, let view), .view(let same, let next)):
      replica == same && next < view
    case ("S1", .bound(let one), .bound(let other)):
      one.event.session == other.event.session && one.event.sequence == other.event.sequence
        && one.hash != other.hash
    default: false
    }
  }

  @Test(
    "They fail at the same fact of random histories",
    arguments: ["Agreement", "ViewMonotone", "S1"])
  func agree(name: String) throws {
    let property = try #require(Ledger.properties.first { $0.name == name })
    var stream = RandomStream(seed: 1, name: "histories", index: 0)
    var violations = 0
    let count = TestScale.count(200, quick: 50)
    for _ in 0..<count {
      let facts = (0..<12).map { _ -> LedgerFact in
        let replica = UInt16(stream.randomBelow(3))
        let number = stream.randomBelow(3)
        let hash = UInt8(stream.randomBelow(2))
        return switch stream.randomBelow(4) {
        case 0: .ordered(replica: replica, slot: number + 1, batch: MonitorTests.digest(hash))
        case 1: .view(replica: replica, view: UInt32(number))
        case let kind:
          MonitorTests.bound(replica, session: "s\(kind)", sequence: number + 1, hash: hash + 1)
        }
      }
      let expected = facts.indices.first { last in
        facts[..<last].contains { Self.conflict(name, $0, facts[last]) }
      }
      var monitor = property.makeMonitor()
      let found = facts.indices.first {
        monitor.observe(
          facts[$0], .latch, at: RunPosition(step: UInt64($0 + 1), microseconds: 0, node: 0)) != nil
      }
      #expect(found == expected)
      if found != nil { violations += 1 }
    }
    #expect((count / 10...count * 9 / 10).contains(violations))
  }
}
