import Diagnostics
import TemporalLogic
import Testing

@testable import NocturneLedger

@Suite("Order-independent properties")
struct OrderTests {
  @Test("Every formula compiles")
  func formulas() { #expect(Ledger.propertyFiles.flatMap(\.diagnostics).map(\.message) == []) }

  /// Counts and eventualities do not depend on the order of facts. Precedence does.
  @Test("They are recognised from their formulas")
  func known() {
    let ignoring = Ledger.properties.filter {
      if case .formula(let formula) = $0.implementation { formula.ignoresOrder } else { false }
    }
    #expect(
      ignoring.map(\.name) == [
        "S1", "L2", "L2c", "Agreement", "Integrity", "OutcomeUnique", "S4", "I3", "L1",
        "ReceiptComplete", "QuorumIntersection", "MonotoneFinality", "ViewMonotone", "S1_pub",
        "L1_pub_latched", "L2_pub", "I2", "NoFalseHalt", "EpochUnique", "NoDoubleTeleport",
        "Delivery", "ReadsComplete",
      ])
  }

  /// An outcome must be stored before a client accepts it.
  @Test("Some properties are strictest when a client accepts an outcome early")
  func strictest() {
    func strict(_ pulse: LedgerProjection.PropositionID) -> [String] {
      Ledger.basic.filter {
        guard case .formula(let formula) = $0.implementation, !formula.ignoresOrder else {
          return false
        }
        return formula.preservesViolations(whenEmittedEarlier: pulse.rawValue)
      }.map(\.name)
    }
    #expect(strict(.shown) == ["S2", "Validity", "S3"])
    #expect(strict(.shownFinal) == ["S2f", "Validity", "S3", "Durability"])
  }
}
