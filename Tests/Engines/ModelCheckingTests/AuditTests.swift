import Classics
import TemporalLogic
import Testing

@testable import ModelChecking

/// A system that breaks one requirement of `TransitionSystem`.
struct Liar: TransitionSystem {
  enum ByzantineEffect: CaseIterable {
    case none, steps, pulse, letter, stepPulse, action, enabled, symmetry
  }
  let lie: ByzantineEffect
  var asked = 0

  var width: Int { 2 }
  var actions: [String] { ["left", "right"] }
  var propositions: [String] { ["equal", "pulse"] }
  var pulses: UInt64 { 2 }
  var hasSymmetry: Bool { true }
  var fairness: [ActionFairness] { [ActionFairness(.weak("WF left"), actions: [0])] }

  init(_ lie: ByzantineEffect) { self.lie = lie }

  func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0, 0]) }

  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    asked += 1
    if row[0] < 2 { buffer.emit(0, copying: row) { $0[0] += 1 } }
    if row[1] < (lie == .symmetry ? 1 : 2), lie != .steps || asked % 2 == 0 {
      buffer.emit(lie == .action ? 2 : 1, copying: row, pulses: lie == .stepPulse ? 1 : 0) {
        $0[1] += 1
      }
    }
  }

  func letter(of row: Span<UInt32>) -> UInt64 {
    (row[0] == row[1] ? 1 : 0) | (lie == .pulse ? 2 : 0) | (lie == .letter ? 4 : 0)
  }

  func canonicalise(_ row: inout MutableSpan<UInt32>) {
    if row[0] > row[1] { row.swapAt(0, 1) }
  }

  func demands(enabledIn row: Span<UInt32>, taken: UInt64) -> UInt64 { lie == .enabled ? 0 : taken }
}

@Suite("Audits of systems")
struct AuditTests {
  @Test("The audit finds every kind of defect", arguments: Liar.ByzantineEffect.allCases)
  func lies(lie: Liar.ByzantineEffect) {
    let audit = SystemAudit(Liar(lie))
    #expect(audit.broken.isEmpty == (lie == .none), "\(audit.broken)")
    #expect(audit.states > 0)
  }

  @Test("The test models pass the audit")
  func models() {
    #expect(SystemAudit(TwoPhaseCommit(managers: 3)).broken == [])
    #expect(SystemAudit(TwoPhaseCommitBag(managers: 3)).broken == [])
    #expect(SystemAudit(Peterson()).broken == [])
    #expect(SystemAudit(Philosophers(seats: 4).fair(.strong)).broken == [])
    #expect(SystemAudit(Paxos(), limit: 500).broken == [])
    for seed in UInt64(1)...20 {
      #expect(SystemAudit(RandomSystem(seed: seed)).broken == [])
    }
  }
}
