import Classics
import TemporalLogic
import Testing

@testable import ModelChecking

/// A system that breaks one requirement of `TransitionSystem`.
struct DefectiveSystem: TransitionSystem {
  enum Defect: CaseIterable {
    case none, steps, pulse, letter, stepPulse, action, enabled, symmetry
  }
  let defect: Defect
  var asked = 0

  var width: Int { 2 }
  var actions: [String] { ["left", "right"] }
  var propositions: [String] { ["equal", "pulse"] }
  var pulses: UInt64 { 2 }
  var hasSymmetry: Bool { true }
  var fairness: [ActionFairness] { [ActionFairness(.weak("WF left"), actions: [0])] }

  init(_ defect: Defect) { self.defect = defect }

  func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0, 0]) }

  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    asked += 1
    if row[0] < 2 { buffer.emit(0, copying: row) { $0[0] += 1 } }
    if row[1] < (defect == .symmetry ? 1 : 2), defect != .steps || asked % 2 == 0 {
      buffer.emit(defect == .action ? 2 : 1, copying: row, pulses: defect == .stepPulse ? 1 : 0) {
        $0[1] += 1
      }
    }
  }

  func truePropositions(in row: Span<UInt32>) -> UInt64 {
    (row[0] == row[1] ? 1 : 0) | (defect == .pulse ? 2 : 0) | (defect == .letter ? 4 : 0)
  }

  func canonicalise(_ row: inout MutableSpan<UInt32>) {
    if row[0] > row[1] { row.swapAt(0, 1) }
  }

  func fairActions(enabledIn row: Span<UInt32>, taken: UInt64) -> UInt64 {
    defect == .enabled ? 0 : taken
  }
}

@Suite("Audits of systems")
struct AuditTests {
  @Test("The audit finds every kind of defect", arguments: DefectiveSystem.Defect.allCases)
  func defects(defect: DefectiveSystem.Defect) {
    let audit = SystemAudit(DefectiveSystem(defect))
    #expect(audit.violations.isEmpty == (defect == .none), "\(audit.violations)")
    #expect(audit.states > 0)
  }

  @Test("The test models pass the audit")
  func models() {
    #expect(SystemAudit(TwoPhaseCommit(managers: 3)).violations == [])
    #expect(SystemAudit(TwoPhaseCommitBag(managers: 3)).violations == [])
    #expect(SystemAudit(Peterson()).violations == [])
    #expect(SystemAudit(Philosophers(seats: 4).withFairness(.strong)).violations == [])
    #expect(SystemAudit(Paxos(), limit: 500).violations == [])
    for seed in UInt64(1)...20 {
      #expect(SystemAudit(RandomSystem(seed: seed)).violations == [])
    }
  }
}
