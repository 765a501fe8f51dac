public import Determinism
public import Machine

/// One way in which a Byzantine node misbehaves, during a window of time.
///
/// Most cases of ``Attack`` work for every system. A ``Forger`` adds attacks on one protocol.
@Canonical
public struct Behaviour<N: Forging>: Canonical {
  /// A kind of Byzantine misbehaviour.
  @Canonical
  public enum Attack: Canonical {
    /// Sends nothing to these nodes.
    case silent(to: NodeSet)
    /// Delays messages to these nodes.
    case delay(to: NodeSet, by: Ticks)
    /// Resends a message that the node recently sent or received.
    case replay(ReplayBuffer<N.S>)
    /// Breaks the signature of each message, and also sends copies that impersonate these nodes.
    case badSignature(as: NodeSet)
    /// Discards the node's durable records when it restarts.
    case amnesia
    /// Ignores the requests of these nodes.
    case censor(NodeSet)
    /// Runs a protocol-specific attack.
    case forge(N.Forgery)
    /// Sends each receiver a random version of a message, or all versions. The versions are the
    /// node's signable messages with the same type, view and slot.
    case equivocate
  }

  /// Identifies the behaviour in fault counts and traces.
  public let number: BehaviourSet
  public var attack: Attack
  /// The time at which the behaviour starts, on the node's clock.
  public let from: Ticks
  /// The time at which the behaviour ends, on the node's clock.
  public let until: Ticks

  public init(_ act: Attack, number: BehaviourSet, from: Ticks = .zero, until: Ticks = .never) {
    self.attack = act
    self.number = number
    self.from = from
    self.until = until
  }

  func isActive(at now: Ticks) -> Bool { from <= now && now < until }

  /// Filters or changes an input before the honest node gets it. Returns false to drop the input.
  mutating func allowsInput(
    _ input: inout Input<N.S>, at node: N, _ output: inout InterceptedEffects<N.S>,
    _ context: inout Context<N.S>
  ) -> Bool {
    output.behaviour = number
    switch attack {
    case .amnesia:
      if case .start(let durable) = input, !durable.isEmpty {
        input = .start(durable: [])
        output.recordTampering()
      }
    case .censor(let nodes):
      if case .received(let message, let sender) = input,
        nodes.contains(sender) || node.carriesRequest(message, of: nodes)
      {
        output.recordWithheld(from: nodes.contains(sender) ? [sender] : nodes)
        return false
      }
    case .replay(var replay):
      if case .received(let message, _) = input { replay.remember(message) }
      attack = .replay(replay)
    case .forge(var forgery):
      let isAdmitted = forgery.allowsInput(input, at: node, &context)
      attack = .forge(forgery)
      if !isAdmitted, case .received(_, let sender) = input {
        output.recordWithheld(from: [sender])
      }
      return isAdmitted
    case .silent, .delay, .badSignature, .equivocate: break  // These change only the output.
    }
    return true
  }

  /// Rewrites the effects of the honest node's step.
  mutating func rewrite(
    _ output: inout InterceptedEffects<N.S>, after input: Input<N.S>, at node: N,
    among colluders: NodeSet,
    _ context: inout Context<N.S>
  ) {
    output.behaviour = number
    switch attack {
    case .silent(let nodes):
      let me = context.me
      output.rewrite { departure, output in
        var lost = departure.receivers.intersection(nodes)
        lost.remove(me)
        output.recordWithheld(from: lost)
        return [departure.withReceivers(departure.receivers.subtracting(lost))]
      }
    case .delay(let nodes, let delay):
      let number = number
      output.rewrite { departure, _ in
        let late = departure.receivers.intersection(nodes)
        return [
          departure.withReceivers(departure.receivers.subtracting(late)),
          departure.withReceivers(late).delayed(by: delay, number),
        ]
      }
    case .replay(var replay):
      replay.rewrite(&output, &context)
      attack = .replay(replay)
    case .badSignature(let others):
      output.rewrite { departure, output in
        var forged = others.flatMap { other in
          node.impersonations(of: departure.message, as: other).map { output.forge(departure, $0) }
        }
        if let broken = N.withBrokenSignature(departure.message) {
          if others.isEmpty { return [output.forge(departure, broken)] }
        } else if forged.isEmpty {
          output.recordNoEffect()
        }
        forged.insert(departure, at: 0)
        return forged
      }
    case .censor(let nodes):
      output.rewrite { departure, output in
        guard node.carriesRequest(departure.message, of: nodes) else { return [departure] }
        output.recordWithheld(from: departure.receivers)
        return []
      }
    case .forge(var forgery):
      forgery.rewrite(&output, after: input, at: node, among: colluders, &context)
      attack = .forge(forgery)
    case .equivocate: equivocate(&output, at: node, &context)
    case .amnesia: break  // Amnesia changes only the `start` input.
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private func equivocate(
    _ output: inout InterceptedEffects<N.S>, at node: N, _ context: inout Context<N.S>
  ) {
    output.rewrite { departure, output in
      let honest = departure.message
      let versions = node.signableMessages(given: [], &context).filter {
        ($0.label, $0.view, $0.slot) == (honest.label, honest.view, honest.slot)
          && $0.conflictKey == honest.conflictKey
      }
      guard versions.count > 1 else {
        output.recordNoEffect()
        return [departure]
      }
      return departure.receivers.flatMap { receiver in
        let pick = context.choose(versions.count + 1)
        return (pick < versions.count ? [versions[pick]] : versions).map {
          $0 == honest
            ? departure.withReceivers([receiver])
            : output.forge(departure.withReceivers([receiver]), $0)
        }
      }
    }
  }
}
