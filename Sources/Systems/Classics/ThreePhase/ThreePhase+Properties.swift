import NocturneKit

extension ThreePhase {
  /// The properties for simulation. The monitor is written by hand because this system is a
  /// benchmark: ``formulas`` costs 60 ns more per event at n = 4.
  package static let properties: [Property<ThreePhaseFact>] = [
    Property("Agreement", "No two correct replicas decide one slot for different payloads.") {
      AgreementMonitor()
    }
  ]

  /// The same properties as temporal formulas, for the model checker.
  package static let formulas = PropertyFile<ThreePhaseProjection>(
    SourceText(
      name: "ThreePhase.properties",
      text: """
        /// No two correct replicas decide one slot for different payloads.
        property Agreement = forall k: G (count p: decided(slot: k, payload: p) <= 1)
        """)
  ).all
}

/// Checks that no two correct replicas decide different payloads for the same slot.
struct AgreementMonitor: Monitor {
  private var decided = OrderedMap<UInt64, Decision>()

  /// The first decision of a slot.
  private struct Decision: Hashable, Sendable {
    let replica: NodeID
    let payload: UInt64
    let step: UInt64
  }

  mutating func observe(
    _ fact: ThreePhaseFact, _ change: FactChange, at moment: RunPosition
  ) -> Violation? {
    guard case .decided(let replica, let slot, let payload) = fact else { return nil }
    guard let first = decided[slot] else {
      decided[slot] = Decision(replica: replica, payload: payload, step: moment.step)
      return nil
    }
    if first.payload == payload { return nil }
    var violation = Violation(
      at: moment,
      "slot \(slot): replica \(first.replica) decided payload \(first.payload), replica \(replica) "
        + "payload \(payload)", against: first.step)
    violation.headline =
      "node \(first.replica) and node \(replica) decided different payloads for slot \(slot)"
    return violation
  }

  func finalResult(end moment: RunPosition) -> MonitorResult {
    MonitorResult(decided.isEmpty ? .vacuous : .holds)
  }
}

/// Maps each ``ThreePhaseFact`` to the proposition of the same name.
package struct ThreePhaseProjection: FactProjection {
  package static let schema = FactSchema([
    Proposition("proposed", [.init("slot", .number)], "The leader has proposed a slot."),
    Proposition(
      "decided",
      [.init("replica", .number), .init("slot", .number), .init("payload", .digest)],
      "A replica has decided a slot for a payload."),
  ])

  package static let isStateless = true

  package init() {}

  package mutating func project(
    _ fact: ThreePhaseFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    switch fact {
    case .proposed(let slot): base.insert(0, FactValues(slot))
    case .decided(let replica, let slot, let payload):
      base.insert(1, FactValues(UInt64(replica.index), slot, payload))
    }
  }

  package func isRelevant(_ fact: ThreePhaseFact, _ base: FactBase) -> Bool {
    base.isUsedByFormula(Int(fact.label))
  }

  package func encodeState(into writer: inout CanonicalWriter) -> Bool { true }
}
