import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneScenarios

/// A Byzantine behaviour that scenario files can name: its options and its attack.
public struct BehaviourDefinition<N: Forging>: Sendable {
  /// The name and options, as scenario files write them.
  public var behaviour: SystemSchema.Behaviour
  /// Builds the attack from the behaviour's validated options.
  public var act: @Sendable (Parameters) -> Behaviour<N>.Attack

  public init(
    _ behaviour: SystemSchema.Behaviour,
    act: @escaping @Sendable (Parameters) -> Behaviour<N>.Attack
  ) {
    self.behaviour = behaviour
    self.act = act
  }
}

extension BehaviourDefinition {
  /// The behaviours that work for every system.
  public static var common: [BehaviourDefinition] { [silent, delayTo, replay, amnesia] }

  /// The common behaviours, plus `badSignature` and `censor`, which need support from the system.
  public static var all: [BehaviourDefinition] {
    [silent, delayTo, replay, badSignature, amnesia, censor]
  }

  /// Equivocation. The system must list the messages that its nodes can sign.
  public static var equivocate: BehaviourDefinition {
    BehaviourDefinition(.init("equivocate", about: "sends conflicting messages")) { _ in
      .equivocate(OverheardMessages())
    }
  }

  /// The random behaviours that every system has if it can forge messages.
  static var randomised: [BehaviourDefinition] {
    [
      changing("mutate", "and signs them again", signs: true),
      changing("tamper", "and keeps their old signatures", signs: false), inject,
    ]
  }

  private static func typeOption(_ verb: String) -> SystemSchema.Parameter {
    .init(
      "type", .word(["any"] + N.S.Message.labels), "any",
      about: "the type of message that it \(verb)")
  }

  private static func label(_ options: Parameters) -> UInt8? {
    N.S.Message.labels.firstIndex { $0 == options.word("type") }.map { UInt8($0) }
  }

  private static func changing(_ name: String, _ how: String, signs: Bool) -> BehaviourDefinition {
    BehaviourDefinition(
      .init(
        name, about: "makes a small change to some messages, \(how)",
        options: [
          .init("chance", .probability, "20 %", about: "the share of its messages that it changes"),
          typeOption("changes"),
          .init(
            "field", .count(0...1_000_000), "0", about: "the only field that it changes, from 1"),
          .init("to", .nodes, "[]", about: "who gets the changed message; drawn when empty"),
          .init(
            "keep", .boolean, "false", about: "sends several changed versions, and the original"),
          .init("steady", .boolean, "false", about: "changes all messages of a type alike"),
          .init("relay", .boolean, "false", about: "changes and sends what it receives instead"),
        ])
    ) { options in
      var mutator = MessageMutator<N.S>(
        chance: options.probability("chance") ?? .never, label: label(options),
        to: options.nodes("to") ?? [], signs: signs)
      mutator.keepsOriginals = options.boolean("keep") == true
      mutator.field = options.count("field").flatMap { $0 > 0 ? $0 - 1 : nil }
      mutator.isSteady = options.boolean("steady") == true
      mutator.relayReceivers = options.boolean("relay") == true ? NodeSet() : nil
      return .mutate(mutator)
    }
  }

  private static var inject: BehaviourDefinition {
    BehaviourDefinition(
      .init(
        "inject", about: "sends forgeries out of turn",
        options: [
          .init(
            "chance", .probability, "20 %", about: "the share of its steps after which it sends"),
          typeOption("sends"), .init("to", .nodes, "[]", about: "who may get them; all when empty"),
          .init("times", .count(1...1_000_000), "32", about: "the most steps after which it sends"),
        ])
    ) { options in
      .inject(
        ForgeryInjector(
          chance: options.probability("chance") ?? .never, label: label(options),
          to: options.nodes("to") ?? [], times: options.count("times") ?? 0))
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
    ) { .replay(ReplayBuffer(last: $0.count("last") ?? 0)) }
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
  /// Wraps each node, and gives the scenario's Byzantine nodes their behaviours.
  ///
  /// - Parameter behaviours: The system's behaviours. Traces identify each by its index here.
  /// - Parameter epoch: The time that an exact clock shows when the run begins.
  func withByzantineBehaviours(
    of scenario: Scenario, _ behaviours: [BehaviourDefinition<N>], epoch: Ticks = .zero
  ) -> Cluster<ByzantineWrapper<N>> where N: Forging {
    let faults = scenario.faultPlan
    let everyone = NodeSet(0..<members.count)
    return map { node, honest in
      var attacks: [Behaviour<N>] = []
      for group in scenario.byzantine where group.nodes.contains(node) {
        for chosen in group.behaviours {
          // `twins` has no definition, because the engines implement it.
          guard let number = behaviours.firstIndex(where: { $0.behaviour.name == chosen.kind })
          else { continue }
          attacks.append(
            Behaviour(
              behaviours[number].act(chosen.options).defaultingReceivers(to: everyone),
              number: BehaviourSet(number), from: group.from == .zero ? .zero : group.from + epoch,
              until: group.until + epoch))
        }
      }
      if attacks.isEmpty { return ByzantineWrapper(honest) }
      return ByzantineWrapper(honest, behaviours: attacks, colluders: faults.colluders(of: node))
    }
  }
}

extension Behaviour.Attack {
  /// Replaces an empty set of receivers with `everyone`.
  fileprivate func defaultingReceivers(to everyone: NodeSet) -> Self {
    if case .mutate(var mutator) = self, mutator.relayReceivers != nil {
      mutator.relayReceivers = everyone
      return .mutate(mutator)
    }
    if case .inject(var injector) = self, injector.receivers.isEmpty {
      injector.receivers = everyone
      return .inject(injector)
    }
    return switch self {
    case .silent(let nodes) where nodes.isEmpty: .silent(to: everyone)
    case .delay(let nodes, let delay) where nodes.isEmpty: .delay(to: everyone, by: delay)
    default: self
    }
  }
}
