import Determinism
public import Faults
import Machine
public import Scenarios

/// A Byzantine behaviour as scenario files see it: its name, its options and its action.
public struct BehaviourDefinition<N: Forging>: Sendable {
  /// Its name and options.
  public var behaviour: SystemSchema.Behaviour
  /// Makes the action from validated options.
  public var act: @Sendable (Parameters) -> Behaviour<N>.Act

  /// Describes a behaviour.
  public init(
    _ behaviour: SystemSchema.Behaviour, act: @escaping @Sendable (Parameters) -> Behaviour<N>.Act
  ) {
    self.behaviour = behaviour
    self.act = act
  }
}

extension BehaviourDefinition {
  /// The behaviours that work for every system.
  public static var common: [BehaviourDefinition] { [silent, delayTo, replay, amnesia] }

  /// The common behaviours, and those that need the system to describe its signatures and requests.
  public static var all: [BehaviourDefinition] {
    [silent, delayTo, replay, badSignature, amnesia, censor]
  }

  /// Equivocation, for a system that lists what its nodes can construct.
  public static var equivocate: BehaviourDefinition {
    BehaviourDefinition(.init("equivocate", about: "sends conflicting messages")) { _ in .equivocate
    }
  }

  private static var silent: BehaviourDefinition {
    BehaviourDefinition(
      .init(
        "silent", about: "sends nothing",
        options: [.init("to", .nodes, "[]", about: "to whom; to nobody when empty")])
    ) { .silent(to: $0.nodes("to") ?? NodeSet()) }
  }

  private static var delayTo: BehaviourDefinition {
    BehaviourDefinition(
      .init(
        "delayTo", about: "delays its messages",
        options: [
          .init("to", .nodes, "[]", about: "to whom; to all when empty"),
          .init("by", .duration, "100 ms", about: "the delay added to the link's"),
        ])
    ) { .delay(to: $0.nodes("to") ?? NodeSet(), by: $0.duration("by") ?? .zero) }
  }

  private static var replay: BehaviourDefinition {
    BehaviourDefinition(
      .init(
        "replay", about: "replays messages that it has sent or received",
        options: [
          .init("last", .count(1...4_096), "16", about: "how many messages it remembers")
        ])
    ) { .replay(Replay(last: $0.count("last") ?? 0)) }
  }

  private static var badSignature: BehaviourDefinition {
    BehaviourDefinition(
      .init(
        "badSignature", about: "sends invalid signatures",
        options: [
          .init(
            "as", .nodes, "[]",
            about: "the nodes that it also impersonates; only its own name when empty"
          )
        ])
    ) { .badSignature(as: $0.nodes("as") ?? NodeSet()) }
  }

  private static var amnesia: BehaviourDefinition {
    BehaviourDefinition(
      .init("amnesia", about: "loses the contents of its stores when it restarts")
    ) { _ in .amnesia }
  }

  private static var censor: BehaviourDefinition {
    BehaviourDefinition(
      .init(
        "censor", about: "ignores requests",
        options: [.init("of", .nodes, nil, about: "whose")])
    ) { .censor($0.nodes("of") ?? NodeSet()) }
  }
}

extension Cluster {
  /// The cluster with the Byzantine nodes of a scenario in it.
  ///
  /// - Parameters:
  ///   - scenario: A validated case.
  ///   - behaviours: What its names mean; a behaviour's number is its position here.
  func lying(_ scenario: Scenario, _ behaviours: [BehaviourDefinition<N>]) -> Cluster<
    Faults.Member<N>
  >
  where N: Forging {
    let faults = scenario.faultPlan
    let everyone = NodeSet(0..<members.count)
    return map { node, honest in
      var acts: [Behaviour<N>] = []
      for liars in scenario.byzantine where liars.nodes.contains(node) {
        for chosen in liars.behaviours {
          // Twins are the engine's.
          guard let number = behaviours.firstIndex(where: { $0.behaviour.name == chosen.kind })
          else { continue }
          acts.append(
            Behaviour(
              behaviours[number].act(chosen.options).addressing(everyone),
              number: BehaviourSet(number),
              from: liars.from, until: liars.until))
        }
      }
      if acts.isEmpty { return Faults.Member(honest) }
      return Faults.Member(honest, behaviours: acts, colluders: faults.colluders(of: node))
    }
  }
}

extension Behaviour.Act {
  /// The same act, on all nodes if it names none.
  fileprivate func addressing(_ everyone: NodeSet) -> Self {
    switch self {
    case .silent(let nodes) where nodes.isEmpty: .silent(to: everyone)
    case .delay(let nodes, let delay) where nodes.isEmpty: .delay(to: everyone, by: delay)
    default: self
    }
  }
}
