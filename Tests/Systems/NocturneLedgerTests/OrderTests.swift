import TemporalLogic
import Testing

@testable import NocturneLedger

@Suite("Properties to which the order does not matter")
struct OrderTests {
  /// What is counted, or has to come in the end, is the same whatever was told first; what has to be there by the time that
  /// something is told is not.
  @Test("They are known by their formulas")
  func known() {
    let ignoring = Ledger.properties.filter {
      if case .formula(let formula) = $0.judge { formula.ignoresOrder } else { false }
    }
    #expect(
      ignoring.map(\.name) == [
        "S1", "L2", "L2c", "Agreement", "Integrity", "OutcomeUnique", "S4", "L1",
        "ReceiptComplete", "QuorumIntersection", "MonotoneFinality", "ViewMonotone", "S1_pub",
        "L1_pub_latched", "L2_pub",
      ])
  }

  /// What a client is shown has to be stored by then, and of others it makes no difference.
  @Test("What can only be harder to keep the sooner a client is shown an outcome")
  func strictest() {
    func strict(_ pulse: LedgerProjection.PropositionID) -> [String] {
      Ledger.properties.filter {
        guard case .formula(let formula) = $0.judge, !formula.ignoresOrder else { return false }
        return formula.isStrictest(withPulseFirst: pulse.rawValue)
      }.map(\.name)
    }
    #expect(strict(.shown) == ["S2", "Validity", "S3"])
    #expect(strict(.shownFinal) == ["S2f", "Validity", "S3", "Durability"])
  }
}
