@_exported public import Clients
@_exported public import Cryptography
@_exported public import Determinism
@_exported public import Faults
@_exported public import Machine
@_exported public import Registration
@_exported public import Scenarios
@_exported public import TemporalLogic

extension SystemEntry {
  /// Registers a system of `n` replicas, each with a signing key.
  ///
  /// Scenarios of it may use every fault, the Byzantine behaviours `equivocate`, `silent`, `delayTo`, `replay`, `amnesia`
  /// and `twins`, and formulas over its facts. For other roles, use a `SystemSchema` and a `Blueprint`.
  ///
  /// - Parameters:
  ///   - name: What `system:` calls it.
  ///   - about: One sentence.
  ///   - parameters: The fields of `parameters:`.
  ///   - stores: The names of a replica's stores, in the order of their `StoreID`s.
  ///   - implements: `[.quorum]` if the replicas use the scenario's quorum; otherwise a file cannot set it.
  ///   - replica: Makes the state in which every replica starts, given the public keys of all.
  @inlinable
  public init<N: Forging>(
    replicated name: String, about: String, parameters: [SystemSchema.Parameter] = [],
    stores: [String] = [], implements: [SystemSchema.NodeSetting] = [],
    replica: @escaping @Sendable (Scenario, _ keys: [PublicKey]) -> N
  ) where N.S.Fact: Facts {
    var schema = SystemSchema(name: name, about: about)
    schema.groups = [.init("replica", "replicas", count: .replicas)]
    schema.parameters = parameters
    schema.implements = implements
    schema.stores = stores.map { .init($0) }
    let blueprint = Blueprint<N>(
      properties: [], behaviours: [.equivocate] + BehaviourDefinition.common
    ) {
      scenario, cryptographer in
      let keys = (0..<scenario.cluster.replicas).map {
        cryptographer.makeKey(role: "replica", index: UInt32($0))
      }
      let node = replica(scenario, keys.map(cryptographer.publicKey))
      return Cluster(
        keys.enumerated().map {
          .init(group: "replica", index: $0, node: node, key: $1, stores: stores)
        })
    }
    self.init(schema, blueprint.telling(DirectProjection<N.S.Fact>.self))
  }
}
