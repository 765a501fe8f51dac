import Determinism
import Machine
import ModelChecking
import Outcomes
import TemporalLogic

extension ClusterSystem {
  /// Restates a fact property in terms of its monitor's `violated` and `open` flags.
  ///
  /// Deadlines are dropped: "within a time" becomes "eventually".
  static func makeModelProperty<Fact>(_ property: Property<Fact>) -> ModelProperty {
    guard case .formula(let formula) = property.implementation else {
      preconditionFailure("\(property.name) has no formula")
    }
    let safe = "!\(property.name)_violated"
    if !formula.isLiveness {
      return ModelProperty(property.name, .always, safe, about: property.summary, tla: property.tla)
    }
    return ModelProperty(
      property.name, .temporal, "G \(safe) & G F !\(property.name)_open", about: property.summary,
      tla: property.tla)
  }

  /// States that a step monitor finds no mismatch.
  static func makeModelProperty(of spec: SpecResult) -> ModelProperty {
    ModelProperty(
      spec.property, .always, "!mismatch",
      about: "\(spec.name) allows every step, and not all steps are stutters")
  }

  // Rarely called, so left unspecialised to save compile time.
  @_semantics("optimize.sil.specialize.generic.never")
  static func makeFairnessConditions<N: Node>(
    _ setting: ClusterSetting<N>, _ actionTable: ActionTable
  ) -> [ActionFairness] {
    let correct = actionTable.nodeNames.indices.filter {
      !setting.byzantineIndices.contains(NodeID($0))
    }
    func weakFairness(_ kind: ActionTable.Kind, _ node: Int, from sender: Int = 0) -> ActionFairness
    {
      let action = Int(actionTable.actionIndex(kind, at: node, from: sender))
      let name = actionTable.names[action]
      return ActionFairness(Fairness("WF \(name)", .weak), actions: [action])
    }
    let isPossible = setting.isPossible
    func senders(to receiver: Int) -> [Int] {
      correct.filter { isPossible(.deliver, receiver, $0) }
    }
    var conditions: [ActionFairness] = []
    for kind in [ActionTable.Kind.timer, .request, .stored, .start] {
      conditions += correct.filter { isPossible(kind, $0, 0) }.map { weakFairness(kind, $0) }
    }
    let links = correct.flatMap { receiver in
      senders(to: receiver).map { weakFairness(.deliver, receiver, from: $0) }
    }
    if conditions.count + links.count <= maxFairnessConditions { return links + conditions }
    // There are too many links for a 64-bit set. Use one fairness condition per receiver instead.
    return correct.map { receiver in
      ActionFairness(
        Fairness("WF deliver to \(actionTable.nodeNames[receiver])", .weak),
        actions: senders(to: receiver).map {
          Int(actionTable.actionIndex(.deliver, at: receiver, from: $0))
        })
    } + conditions
  }

  /// Fairness conditions must fit in a 64-bit set.
  private static let maxFairnessConditions = 64
}
