import NocturneClassics
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic

/// A finished simulation of `ThreePhase`.
struct ThreePhaseRun {
  var record: RunRecord
  var replicas: [ThreePhaseReplica]

  /// Runs a cluster on links of 1 to 9 ms, unless the plan is changed.
  init(
    _ configuration: ThreePhase.Configuration, seed: UInt64 = 1, mode: CryptoMode = .ideal,
    properties: [Property<ThreePhaseFact>] = ThreePhase.properties,
    _ change: (inout SimulationPlan) -> Void = { _ in }
  ) throws {
    let cryptographer = CryptoProvider(mode: mode, seed: seed)
    var plan = SimulationPlan(seed: seed)
    plan.profiles = [LinkProfile(delay: try .uniform(low: 1_000, high: 9_000))]
    change(&plan)
    let simulator = Simulator(
      ThreePhase.makeCluster(configuration, cryptographer), cryptographer: cryptographer,
      plan: plan,
      properties: properties)
    record = try simulator.runToCompletion()
    replicas = (0..<configuration.replicas).map { simulator.state(of: NodeID($0)) }
  }

  var agreement: Verdict? { record.properties.first?.result.verdict }
}

/// Checks the total number of decisions.
struct DecisionCount: Monitor {
  let expected: Int
  var count = 0

  static func property(_ expected: Int) -> Property<ThreePhaseFact> {
    Property("Decisions", "All replicas decide all slots.") { DecisionCount(expected: expected) }
  }

  init(expected: Int) { self.expected = expected }

  mutating func observe(
    _ fact: ThreePhaseFact, _ change: FactChange, at moment: RunPosition
  ) -> Violation? {
    if case .decided = fact { count += 1 }
    return nil
  }

  func finalResult(end moment: RunPosition) -> MonitorResult {
    MonitorResult(count == expected ? .holds : .presumablyViolated, obligation: "\(count)")
  }
}
