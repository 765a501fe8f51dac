import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneOutcomes
import NocturneScenarios
import NocturneTLAPlus

extension MappedCluster {
  /// - Parameter adversary: The Byzantine nodes that only a model check has.
  init(_ scenario: Scenario, _ cluster: Cluster<N>, adversary: NodeSet = NodeSet()) {
    self.init(
      scenario: scenario, members: cluster.members,
      byzantine: scenario.faultPlan.byzantine.union(adversary))
  }
}

extension SpecBinding {
  /// Compiles the module for a scenario.
  ///
  /// - Returns: The reason why the mapping refuses the scenario; nil if the mapping accepts it.
  /// - Throws: If the module has an error, or an `ASSUME` is false.
  @_semantics("optimize.sil.specialize.generic.never")
  func refusal<N>(_ blueprint: Blueprint<N>, _ scenario: Scenario, adversary: NodeSet)
    throws(SpecError) -> String?
  {
    let nodes = blueprint.cluster(scenario, CryptoProvider(mode: .ideal, seed: CheckOutcome.seed))
    let model: SpecModel
    do {
      model = try factory(for: N.self).model(
        MappedCluster(scenario, nodes, adversary: adversary))
    } catch {
      return error.reason
    }
    if let error = try compiler.lease(for: model).falseAssumption { throw SpecError([error]) }
    return nil
  }
}
