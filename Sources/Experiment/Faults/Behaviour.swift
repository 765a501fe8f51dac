public import Determinism
public import Machine

/// One way in which a Byzantine node misbehaves, during a window of time.
///
/// Most cases of ``Act`` work for every system. A ``Forger`` adds attacks on one protocol.
@Canonical
public struct Behaviour<N: Forging>: Canonical {
  /// A kind of Byzantine misbehaviour.
  @Canonical
  public enum Act: Canonical {
    /// Sends nothing to these nodes.
    case silent(to: NodeSet)
    /// Delays messages to these nodes.
    case delay(to: NodeSet, by: Ticks)
    /// Resends a message that the node recently sent or received.
    case replay(Replay<N.S>)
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
  public var act: Act
  /// The time at which the behaviour starts, on the node's clock.
  public let from: Ticks
  /// The time at which the behaviour ends, on the node's clock.
  public let until: Ticks

  public init(_ act: Act, number: BehaviourSet, from: Ticks = .zero, until: Ticks = .never) {
    self.act = act
    self.number = number
    self.from = from
    self.until = until
  }

  func isActive(at now: Ticks) -> Bool { from <= now && now < until }

  /// Filters or changes an input before the honest node gets it. Returns false to drop the input.
  mutating func admits(
    _ input: inout Input<N.S>, at node: N, _ output: inout InterceptedEffects<N.S>,
    _ context: inout Context<N.S>
  ) -> Bool {
    output.behaviour = number
    switch act {
    case .amnesia:
      if case .start(let durable) = input, !durable.isEmpty {
        input = .start(durable: [])
        output.recordTampering()
      }
    case .censor(let nodes):
      if case .received(let message, let sender) = input,
        nodes.contains(sender) || node.speaks(message, for: nodes)
      {
        output.withhold(from: nodes.contains(sender) ? [sender] : nodes)
        return false
      }
    case .replay(var replay):
      if case .received(let message, _) = input { replay.remember(message) }
      act = .replay(replay)
    case .forge(var forgery):
      let isAdmitted = forgery.admits(input, at: node, &context)
      act = .forge(forgery)
      if !isAdmitted, case .received(_, let sender) = input { output.withhold(from: [sender]) }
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
    switch act {
    case .silent(let nodes):
      let me = context.me
      output.rewrite { departure, output in
        var lost = departure.receivers.intersection(nodes)
        lost.remove(me)
        output.withhold(from: lost)
        return [departure.to(departure.receivers.subtracting(lost))]
      }
    case .delay(let nodes, let delay):
      let number = number
      output.rewrite { departure, _ in
        let late = departure.receivers.intersection(nodes)
        return [
          departure.to(departure.receivers.subtracting(late)),
          departure.to(late).delayed(by: delay, number),
        ]
      }
    case .replay(var replay):
      replay.rewrite(&output, &context)
      act = .replay(replay)
    case .badSignature(let others):
      output.rewrite { departure, output in
        var forged = others.flatMap { other in
          node.counterfeits(of: departure.message, as: other).map { output.forge(departure, $0) }
        }
        if let broken = N.withBrokenSignature(departure.message) {
          if others.isEmpty { return [output.forge(departure, broken)] }
        } else if forged.isEmpty {
          output.miss()
        }
        forged.insert(departure, at: 0)
        return forged
      }
    case .censor(let nodes):
      output.rewrite { departure, output in
        guard node.speaks(departure.message, for: nodes) else { return [departure] }
        output.withhold(from: departure.receivers)
        return []
      }
    case .forge(var forgery):
      forgery.rewrite(&output, after: input, at: node, among: colluders, &context)
      act = .forge(forgery)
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
      let versions = node.constructions(hearing: [], &context).filter {
        ($0.label, $0.view, $0.slot) == (honest.label, honest.view, honest.slot)
          && $0.conflictKey == honest.conflictKey
      }
      guard versions.count > 1 else {
        output.miss()
        return [departure]
      }
      return departure.receivers.flatMap { receiver in
        let pick = context.choose(versions.count + 1)
        return (pick < versions.count ? [versions[pick]] : versions).map {
          $0 == honest ? departure.to([receiver]) : output.forge(departure.to([receiver]), $0)
        }
      }
    }
  }
}
