import NocturneKit

/// Offers formulas the facts of the nodes, the fact `healed` and the deadline `within`.
private struct HealingProjection<Fact: Facts>: FactProjection {
  private var direct = DirectProjection<Fact>()

  static var keepsNames: Bool { true }
  static var isStateless: Bool { true }
  static var schema: FactSchema {
    let healed = Proposition("healed", [], "The liveness phase has begun.")
    return FactSchema(Array(DirectProjection<Fact>.schema.own) + [healed], parameters: ["within"])
  }

  func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition, _ base: inout FactBase
  ) {
    base.set(parameter: 0, to: bound)
    base.insert(Fact.labels.count, FactValues())
  }

  mutating func project(
    _ fact: Fact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) { direct.project(fact, change, at: moment, &base) }

  func isRelevant(_ fact: Fact, _ base: FactBase) -> Bool { direct.isRelevant(fact, base) }
  func encodeState(into writer: inout CanonicalWriter) -> Bool { true }
}

extension SystemEntry {
  /// Like `toy`, but its formulas can name `healed` and `within`, and its node can depend on the
  /// scenario.
  static func healingToy<N: Forging>(
    faultModel: FaultModel = .byzantine, properties: String = "",
    node: @escaping @Sendable (Scenario) -> N,
    schema extend: (inout SystemSchema) -> Void = { _ in }
  ) -> Self where N.S.Fact: Facts {
    var schema = SystemSchema(name: "toy", about: "A small node")
    schema.groups = [.init("replica", "replicas", count: .replicas)]
    schema.stores = [.init("disk")]
    schema.faultModel = faultModel
    extend(&schema)
    let file = PropertyFile<HealingProjection<N.S.Fact>>(SourceText(name: "toy", text: properties))
    let blueprint = Blueprint<N>(
      properties: file.all, behaviours: [.equivocate] + BehaviourDefinition.common
    ) { scenario, cryptographer in
      Cluster(
        (0..<scenario.cluster.replicas).map {
          let key = cryptographer.makeKey(role: "replica", index: UInt32($0))
          return .init(
            group: "replica", index: $0, node: node(scenario), key: key, stores: ["disk"])
        })
    }
    return SystemEntry(schema, blueprint.withProjection(HealingProjection<N.S.Fact>.self))
  }
}
