import NocturneDeterminism
import NocturneTemporalLogic

@testable import NocturneLedger

/// Histories for the properties of teleports, subscribers and reads.
extension MonitorTests {
  private static let item = ReadSideTests.counter
  private static let here = Name(known: "a")
  private static let there = Name(known: "b")

  private static func moved(to version: UInt64, events: Int, node: Name = there) -> LedgerFact {
    .reads(
      .moved(object: item, before: 1, after: version, events: events, node: node, target: there))
  }

  private static func teleported(_ version: UInt64, slot: UInt64) -> LedgerFact {
    .reads(.teleported(object: item, version: version, epoch: 0, slot: slot, index: 0))
  }

  private static func read(_ trust: TrustLevel, value: UInt64, token: UInt64 = 2) -> LedgerFact {
    .reads(.read(replica: 0, trust: trust, item: item, value: value, slot: 2, token: token))
  }

  private static func projected(items: UInt64, events: UInt64) -> LedgerFact {
    .reads(.projected(replica: 0, slot: 2, items: items, events: events))
  }

  private static let held = LedgerFact.reads(.held(slot: 2, item: item, value: 5))
  private static let contents = LedgerFact.reads(.contents(slot: 2, items: 5, events: 3))

  static let readHistories: [History] = [
    History("I1", "no event", breaksAt: 2, [moved(to: 3, events: 2), moved(to: 2, events: 0)]),
    History("I1", "no move", breaksAt: 1, [moved(to: 1, events: 1)]),
    History("I1", "another node", breaksAt: 1, [moved(to: 2, events: 1, node: here)]),
    History(
      "Conservation", "lost", breaksAt: 2, [1, 0].map { .reads(.owners(object: item, count: $0)) }),
    History(
      "NoDoubleTeleport", "a replay is no second teleport", breaksAt: 4,
      [(0, 1), (0, 1), (1, 2), (0, 3)].map(teleported)),
    History("RYFW", "too old", breaksAt: 2, [held, read(.local, value: 5, token: 3)]),
    History(
      "RYFW", "a stale value", breaksAt: 3, [held, read(.local, value: 5), read(.local, value: 4)]),
    History(
      "TrueAnswer", "only a local read may be false", breaksAt: 4,
      [held, read(.local, value: 4), read(.quorum, value: 5), read(.proof, value: 4)]),
    History(
      "NoSilentDrop", "an event is not counted", breaksAt: 3,
      [contents, projected(items: 5, events: 3), projected(items: 5, events: 2)]),
    History("NoSilentDrop", "other rows", breaksAt: 2, [contents, projected(items: 4, events: 3)]),
  ]

  static let readEndings: [ProgressMonitorTests.Ending] = [
    .init(
      property: "ReadsComplete", description: "one is left", verdict: .presumablyViolated,
      facts: [.asked(read: 1), .asked(read: 2), .answered(read: 2)].map { (10, .reads($0)) }),
    .init(
      property: "Delivery", description: "it never comes", verdict: .presumablyViolated,
      facts: [
        .subscribed(client: 0, session: here), .finalEvent(client: 0, session: here, sequence: 1),
      ].map { (10, .reads($0)) }),
  ]
}
