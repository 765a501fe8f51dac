import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneScenarios
import NocturneSimulation

/// The support for Byzantine nodes in both engines. It hides that the node type is `Forging`.
protocol ByzantineSupport<N>: Sendable {
  associatedtype N: Node

  /// The behaviours that scenarios can give to the nodes.
  var behaviours: [SystemSchema.Behaviour] { get }

  func simulate(_ setup: SimulationSetup<N>) throws(ScheduleError) -> RunOutcome
  func makeTransitionSystem(_ setup: SearchSetup<N>) -> ClusterSystem
  /// Signs a Byzantine node's message again; nil if the node cannot sign it.
  func signAgain(_ message: N.S.Message, by node: N, _ context: inout Context<N.S>) -> N.S.Message?
}

struct ForgingSupport<N: Forging>: ByzantineSupport {
  let definitions: [BehaviourDefinition<N>]
  /// Describes the protocol's view numbers, so that `check.views` can bound them.
  let makeViews: (@Sendable (Cluster<N>) -> ViewStructure<N>)?
  /// Correct nodes are wrapped too, so that one driver serves all.
  let driver: NodeDriver<ByzantineWrapper<N>>

  var behaviours: [SystemSchema.Behaviour] { definitions.map { $0.behaviour } }

  func simulate(_ setup: SimulationSetup<N>) throws(ScheduleError) -> RunOutcome {
    let scenario = setup.scenario
    let faults = setup.scenario.faultPlan
    let wrapped = setup.cluster.withByzantineBehaviours(
      of: scenario, definitions, epoch: faults.clockEpoch)
    let signer = InjectionSigner(setup.cluster, scenario, setup.cryptographer)
    var driver = driver
    driver.messageInjector = { signer.message(for: $0, given: $1, &$2) }
    if faults.coalitions.isEmpty { driver.digestState = { $0.node.encode(into: &$1) } }
    return try setup.simulate(
      wrapped, driver, behaviours: faults.coalitions.isEmpty ? [] : behaviours.map(\.name)
    ) { $0.node }
  }

  func makeTransitionSystem(_ setup: SearchSetup<N>) -> ClusterSystem {
    let views = makeViews?(setup.cluster)
    guard setup.scenario.faultPlan.coalitions.isEmpty else {
      let wrapped = setup.cluster.withByzantineBehaviours(of: setup.scenario, definitions)
      let views = views?.adaptedToWrapper { (wrapper: ByzantineWrapper<N>) in wrapper.node }
      return ClusterSystem(setup.makeSetting(of: wrapped, views: views) { $0.node })
    }
    var setting = setup.makeSetting(of: setup.cluster, views: views) { $0 }
    if setup.check.byzantine.isActive {
      setting.addAdversary(Adversary(setting.cluster, setting.cryptographer, setting.bounds))
    }
    return ClusterSystem(setting)
  }

  func signAgain(_ message: N.S.Message, by node: N, _ context: inout Context<N.S>) -> N.S.Message?
  {
    node.signedForInjection(message, given: [], &context)
  }
}
