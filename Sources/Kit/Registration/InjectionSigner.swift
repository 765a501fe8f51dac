import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneScenarios

/// Decides which message a Byzantine node sends for a `say` step.
///
/// It is `Sendable` because it belongs to one run, and so to one thread.
final class InjectionSigner<N: Forging>: @unchecked Sendable {
  private let cluster: Cluster<N>
  private let makeAdversary: () -> Adversary<N>?
  private lazy var adversary = makeAdversary()

  /// Makes a signer that also accepts the messages of the scenario's `check.byzantine`.
  init(_ cluster: Cluster<N>, _ scenario: Scenario, _ cryptographer: CryptoProvider) {
    self.cluster = cluster
    makeAdversary = {
      // The adversary must not get the key of a node that is correct in this run.
      guard let bounds = scenario.check?.bounds, bounds.adversary.isActive,
        bounds.adversary.nodes.subtracting(scenario.faultPlan.byzantine).isEmpty
      else { return nil }
      return Adversary(cluster, cryptographer, bounds)
    }
  }

  /// Returns the wanted message, perhaps with new signatures; nil if its sender cannot make it.
  @_semantics("optimize.sil.specialize.generic.never")
  func message(
    for wanted: Envelope<N.S>, given overheard: [Envelope<N.S>], _ context: inout Context<N.S>
  ) -> N.S.Message? {
    if adversary?.canSend(wanted, given: overheard, at: context.now) == true {
      return wanted.message
    }
    let observed = overheard.filter { $0.sender != wanted.sender }.map(\.message).distinct()
    return cluster.members[Int(wanted.sender.index)].node.signedForInjection(
      wanted.message, given: observed, &context)
  }
}
