import NocturneKit

/// A way to choose the faults of one run of a hunt.
public enum HuntStrategy: String, CaseIterable, Sendable {
  /// The scenario as it is written, with its own `draw:`.
  case seeds
  /// A random subset of all kinds of faults, at random times.
  ///
  /// - Source: Groce et al., *Swarm Testing* (ISSTA 2012).
  case swarm
  /// Messages get long-tailed delays or priorities, and timeouts overtake them.
  case delays
  /// Byzantine nodes run as two copies. Each round has its own leader and partition.
  case twins
  /// Byzantine nodes make small changes to their messages. Some rounds are partitioned.
  case mutations
  /// Byzantine nodes of every role send forgeries, also out of turn.
  case forgeries
  /// Whoever leads is crashed, paused or isolated, again and again.
  case leaders
  /// Faults hit the node that has just emitted a fact, sent a message or begun a write.
  case triggers
  /// Long outages, clock steps, store faults, bursts, and clients that reach only some servers.
  case operation
  /// Writes fail, and the same nodes restart several times, also in the middle of their writes.
  case storage
  /// Nodes crash and never return, often in the middle of a broadcast or beside other faults.
  case deaths
  /// Nothing is lost, delays are random, and nobody resends. Everything must complete all the same.
  case calm
  /// Random walks of the model checker, within the bounds under `check:`.
  case walks

  /// The strategies of a hunt that names none. Walks are costly, and have found no bug first.
  public static let standard = allCases.filter { $0 != .walks }

  /// The strategy's shares of a hunt's work: for runs of the whole scenario, and for reduced runs.
  func shares(of hunted: HuntedCase) -> (whole: UInt64, reduced: UInt64) {
    let hasTasks = hunted.schema.implements.contains(.tasks)
    let hasFiles = hunted.schema.stores.contains { $0.name == SystemSchema.fileStore }
    let hasLeader = !hunted.profile.leaderEvents.isEmpty
    return switch self {
    // A scenario with `draw:` holds its author's knowledge of the system.
    case .seeds: (hunted.scenarioCase.hasDraws ? 16 : 1, 0)
    case .calm, .walks: (2, 0)
    case .operation: (3, 1)
    case .storage: hasFiles ? (4, 2) : (2, 1)
    case .deaths: (5, 0)
    case .swarm: hasTasks ? (6, 6) : (3, 1)
    case .leaders where hasTasks && hasLeader: (12, 8)
    case .triggers, .leaders, .forgeries: (2, 2)
    case .delays, .twins, .mutations: (2, 4)
    }
  }

  /// The reason why the strategy does not apply to a scenario; nil if it applies.
  func reasonToSkip(in scenario: Scenario, _ schema: SystemSchema) -> String? {
    let hasNoOutages = scenario.outages(of: scenario.serverNodes).isEmpty
    return switch self {
    case .seeds, .swarm, .operation: nil
    case .delays: scenario.faultModel.timing == .synchronous ? "the timing is synchronous" : nil
    case .forgeries:
      scenario.allowances.contains { $0.byzantine > 0 } ? nil : "no node may be Byzantine"
    case .calm:
      schema.tuning.resendTimeouts.isEmpty ? "the system does not name its resend timeouts" : nil
    case .triggers, .leaders:
      hasNoOutages ? "the fault model allows no restart, pause or partition" : nil
    case .storage where scenario.stores.isEmpty: "the system has no store and no files"
    case .storage:
      scenario.recoveringNodes.isEmpty && !scenario.faultModel.storage.contains(.ioErrors)
        ? "the fault model allows no restart and no I/O error" : nil
    case .deaths:
      scenario.allowances.contains { scenario.roomForDeaths($0).count > 0 }
        ? nil : "the fault model allows no dead node beside the scenario's own faulty ones"
    case .walks:
      if scenario.check == nil {
        "the scenario has no 'check:' section"
      } else {
        scenario.faultModel.timing == .synchronous ? "a walk does not keep to synchrony" : nil
      }
    case .twins, .mutations:
      if scenario.replicaAllowance?.byzantine ?? 0 == 0 {
        "the scenario tolerates no Byzantine replica"
      } else if self == .mutations, !schema.behaviours.contains(where: { $0.name == "mutate" }) {
        "the system's nodes do not conform to 'Forging'"
      } else {
        nil
      }
    }
  }
}
