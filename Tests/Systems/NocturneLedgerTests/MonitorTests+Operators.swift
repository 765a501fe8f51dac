import NocturneCryptography
import NocturneDeterminism
import NocturneTemporalLogic

@testable import NocturneLedger

// Replicas 0 to 3 are correct. In a cluster of six, replicas 4 and 5 are faulty.
extension MonitorTests {
  static let sixReplicas = member(0, epoch: 0, removed: 0)

  static func halted(
    _ replica: UInt16, epoch: UInt32 = 0, conflict: UInt64 = 5, final: UInt64 = 4, accused: Int = 2
  ) -> LedgerFact {
    .operators(
      .halted(
        replica: replica, epoch: epoch, conflict: conflict, final: final, accused: accused,
        faults: 1))
  }

  static func entered(_ mode: ReplicaMode, at replica: UInt16 = 0, onTick: Bool = true)
    -> LedgerFact
  {
    .operators(.entered(replica: replica, mode: mode, onTick: onTick))
  }

  private static func resuming(cut: UInt64, _ execution: UInt8, conflict: UInt64 = 5) -> LedgerFact
  {
    .operators(.resuming(replica: 0, cut: cut, execution: digest(execution), conflict: conflict))
  }

  private static func executed(_ replica: UInt16, _ slot: UInt64, _ execution: UInt8) -> LedgerFact
  {
    .executed(replica: replica, slot: slot, execution: digest(execution))
  }

  static func member(_ replica: UInt16, epoch: UInt32 = 1, replicas: Int = 6, removed: Int = 2)
    -> LedgerFact
  {
    .operators(
      .member(replica: replica, epoch: epoch, replicas: replicas, faults: 1, removed: removed))
  }

  private static func domain(_ index: Int, at replica: UInt16, _ state: UInt8) -> LedgerFact {
    .operators(.domainState(replica: replica, slot: 1, domain: index, digest: digest(state)))
  }

  private static func served(_ service: ReplicaService, in mode: ReplicaMode) -> LedgerFact {
    .operators(.served(replica: 0, mode: mode, service: service))
  }

  private static let tick = LedgerFact.operators(.tick(replica: 0, hold: 2))

  static let operatorHistories = coherenceHistories + modeHistories + haltHistories

  private static let coherenceHistories: [History] = [
    History(
      "I2", "two digests of one domain", breaksAt: 3,
      [domain(0, at: 0, 1), domain(1, at: 0, 2), domain(1, at: 1, 1)]),
    History(
      "NoFalseQuarantine", "a faulty peer, then a correct one", breaksAt: 3,
      [
        sixReplicas, .operators(.quarantined(replica: 0, peer: 4)),
        .operators(.quarantined(replica: 0, peer: 3)),
      ]),
    History(
      "I5", "an observer's message has an effect", breaksAt: 2,
      [
        .operators(.addressed(replica: 0, disturbed: false)),
        .operators(.addressed(replica: 0, disturbed: true)),
      ]),
    History(
      "ObservedDurable", "an old slot, a faulty replica's slot, then an unstored slot", breaksAt: 5,
      [
        .height(replica: 0, slot: 1, lag: 1), .height(replica: 0, slot: 2, lag: 1),
        .operators(.observed(replica: 0, height: 1)), .operators(.observed(replica: 4, height: 9)),
        .operators(.observed(replica: 0, height: 3)),
      ]),
  ]

  private static let modeHistories: [History] = [
    History(
      "ModeAuthority", "SYNC_FV shows an outcome that is not final", breaksAt: 4,
      [
        served(.committedOutcome, in: .normal), served(.vote, in: .verifying),
        served(.finalOutcome, in: .verifying), served(.committedOutcome, in: .verifying),
      ]),
    History(
      "ModeAuthority", "a degraded replica votes", breaksAt: 1, [served(.vote, in: .degraded)]),
    History(
      "ModeAuthority", "a halted replica shows an outcome", breaksAt: 1,
      [served(.finalOutcome, in: .halted)]),
    History(
      "NoFlap", "the second change comes after one tick", breaksAt: 5,
      [tick, tick, entered(.degraded), tick, entered(.verifying)]),
    History(
      "NoFlap", "a halt need not wait", breaksAt: nil,
      [tick, tick, entered(.degraded), entered(.halted, onTick: false)]),
  ]

  private static let haltHistories: [History] = [
    History(
      "NoFalseHalt", "nobody is faulty", breaksAt: 2,
      [member(0, epoch: 0, replicas: 4, removed: 0), halted(0)]),
    History(
      "NoFalseHalt", "a second halt after the faulty replicas were removed", breaksAt: 4,
      [sixReplicas, halted(0), member(0), halted(0, epoch: 1)]),
    History(
      "Accountable", "only f replicas are named", breaksAt: 3,
      [sixReplicas, .operators(.accused(replica: 4)), halted(0, accused: 1)]),
    History(
      "Accountable", "a correct replica is named", breaksAt: 4,
      [sixReplicas, .operators(.accused(replica: 4)), halted(0), .operators(.accused(replica: 3))]),
    History(
      "I4", "a final slot below the conflict is cut", breaksAt: 4,
      [executed(0, 3, 3), executed(0, 4, 4), halted(1), resuming(cut: 3, 3)]),
    History(
      "I4", "no replica has reached the state", breaksAt: 3,
      [executed(0, 4, 4), halted(0), resuming(cut: 4, 9)]),
    History(
      "I4", "final slots from the conflict on are cut", breaksAt: nil,
      [executed(0, 4, 4), halted(0, final: 8), resuming(cut: 4, 4)]),
    History(
      "CutReceipts", "a cut command has no receipt", breaksAt: 2,
      [0, 1].map { .operators(.began(replica: 0, asAgreed: true, unanswered: $0)) }),
    History(
      "CutReceipts", "the replica recovers another state", breaksAt: 1,
      [.operators(.began(replica: 0, asAgreed: false, unanswered: 0))]),
    History(
      "EpochUnique", "two resume slots", breaksAt: 6,
      [
        executed(0, 5, 1), executed(1, 5, 2), member(0), member(1), executed(0, 5, 3),
        executed(1, 5, 4),
      ]),
  ]
}

extension ProgressMonitorTests {
  private typealias Facts = MonitorTests

  private static let started: [(at: UInt64, fact: LedgerFact)] = (0..<4).map {
    (1 + UInt64($0), Facts.member($0, epoch: 0, removed: 0))
  }

  static let allEndings =
    endings + [
      Ending(
        property: "HaltEnds", description: "stays halted", verdict: .presumablyViolated,
        facts: [(10, Facts.entered(.halted, onTick: false))]),
      Ending(
        property: "ModeReturn", description: "stays in SYNC_FV", verdict: .presumablyViolated,
        facts: [(10, Facts.entered(.degraded)), (20, Facts.entered(.verifying))]),
      Ending(
        property: "ModeReturn", description: "only the core must return", verdict: .holds,
        healed: (100, 50),
        facts: [
          (10, Facts.entered(.degraded, at: 3)), (20, Facts.entered(.degraded)),
          (200, Facts.entered(.normal)),
        ]),
      Ending(
        property: "HaltSpreads", description: "one correct replica goes on",
        verdict: .presumablyViolated,
        facts: started + (0..<3).map { (10 + UInt64($0), Facts.halted($0)) }),
      Ending(
        property: "HaltSpreads", description: "all correct replicas halt", verdict: .holds,
        facts: started + (0..<4).map { (10 + UInt64($0), Facts.halted($0)) }),
    ]
}
