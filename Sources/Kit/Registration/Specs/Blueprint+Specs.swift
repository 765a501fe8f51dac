import ClusterModel
import Cryptography
import Determinism
import Faults
import Machine
import ModelChecking
import Outcomes
import Scenarios
import TLAPlus

extension MappedCluster {
  /// - Parameter adversary: The Byzantine nodes that only a model check has.
  init(_ scenario: Scenario, _ cluster: Cluster<N>, adversary: NodeSet = NodeSet()) {
    self.init(
      scenario: scenario, members: cluster.members,
      byzantine: scenario.faultPlan.byzantine.union(adversary))
  }
}

extension Blueprint {
  /// Compiles a binding's module for a scenario.
  ///
  /// - Returns: The reason why the mapping refuses the scenario; nil if the mapping accepts it.
  @_semantics("optimize.sil.specialize.generic.never")
  func refusal(of binding: SpecBinding, _ scenario: Scenario, adversary: NodeSet)
    throws(SpecError) -> String?
  {
    let nodes = cluster(scenario, CryptoProvider(mode: .ideal, seed: CheckOutcome.seed))
    let model: SpecModel
    do {
      model = try binding.factory(for: N.self).model(
        MappedCluster(scenario, nodes, adversary: adversary))
    } catch {
      return error.reason
    }
    _ = try binding.compiler.lease(for: model)
    return nil
  }

  /// Model checks a scenario's properties, then the steps against each requested module.
  ///
  /// Each module gets a search of its own, without any reduction: a mapping sees every step and
  /// every field, and so can distinguish the runs that a reduction treats as one.
  @_semantics("optimize.sil.specialize.generic.never")
  func modelCheck(
    _ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest,
    specs: [SpecBinding]
  ) throws(ModelCheckError) -> CheckOutcome {
    let specs = specs.filter { request.properties.contains($0.property) }
    if specs.isEmpty { return try modelCheck(scenario, check, request) }
    var own = request
    own.properties.removeAll(where: specs.map(\.property).contains)
    var outcomes = own.properties.isEmpty ? [] : [try modelCheck(scenario, check, own)]
    (own.options.usesPartialOrderReduction, own.options.usesSymmetry) = (false, false)
    own.properties = []
    for spec in specs {
      outcomes.append(try runSingleSearch(scenario, check, own, .init(), spec: spec))
    }
    let all = outcomes.dropFirst().reduce(outcomes[0]) {
      $0.merged(with: $1, inOrder: request.properties)
    }
    // Only the first counterexample is saved, so the modules keep their place in the request.
    let leading = request.properties.prefix(while: specs.map(\.property).contains)
    return CheckOutcome(
      record: all.record,
      scripts: all.scripts.filter { leading.contains($0.property) }
        + all.scripts.filter { !leading.contains($0.property) })
  }
}
