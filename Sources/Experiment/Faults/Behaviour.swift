public import Determinism
public import Machine

/// One way in which a Byzantine node misbehaves, during a window of time.
///
/// Most cases of ``Act`` work for every system. A ``Forger`` adds attacks on one protocol.
@Canonical
public struct Behaviour<N: Forging>: Canonical {
  /// What the Byzantine node does.
  @Canonical
  public enum Act: Canonical {
    /// Sends nothing to these nodes.
    case silent(to: NodeSet)
    /// Delays its messages to these nodes.
    case delay(to: NodeSet, by: Ticks)
    /// Resends a message that it recently sent or received.
    case replay(Replay<N.S>)
    /// Breaks the signature of each message, and also sends copies that impersonate these nodes.
    case badSignature(as: NodeSet)
    /// Loses the contents of its stores when it restarts.
    case amnesia
    /// Ignores the requests of these nodes.
    case censor(NodeSet)
    /// Runs one of the system's own attacks.
    case forge(N.Forgery)
    /// Sends each receiver another version of a message, or all versions: those of
    /// `Forging.constructions` with the same type, view and slot.
    case equivocate
  }

  /// The behaviour's number in the run. Its faults are counted under it.
  public let number: BehaviourSet
  /// What the Byzantine node does.
  public var act: Act
  /// The start of the window, by the node's own clock.
  public let from: Ticks
  /// The end of the window, by the node's own clock.
  public let until: Ticks

  /// Describes a behaviour.
  public init(_ act: Act, number: BehaviourSet, from: Ticks = .zero, until: Ticks = .never) {
    self.act = act
    self.number = number
    self.from = from
    self.until = until
  }

  /// Whether the behaviour is active at a time.
  func isOn(at now: Ticks) -> Bool { from <= now && now < until }

  /// Whether the honest node gets an input. May change the input, and records what it did.
  mutating func admits(
    _ input: inout Input<N.S>, at node: N, _ deeds: inout InterceptedEffects<N.S>,
    _ context: inout Context<N.S>
  ) -> Bool {
    deeds.behaviour = number
    switch act {
    case .amnesia:
      if case .start(let durable) = input, !durable.isEmpty {
        input = .start(durable: [])
        deeds.alter()
      }
    case .censor(let nodes):
      if case .received(let message, let sender) = input,
        nodes.contains(sender) || node.speaks(message, for: nodes)
      {
        deeds.withhold(from: nodes.contains(sender) ? [sender] : nodes)
        return false
      }
    case .replay(var replay):
      if case .received(let message, _) = input { replay.remember(message) }
      act = .replay(replay)
    case .forge(var forgery):
      let isAdmitted = forgery.admits(input, at: node, &context)
      act = .forge(forgery)
      if !isAdmitted, case .received(_, let sender) = input { deeds.withhold(from: [sender]) }
      return isAdmitted
    case .silent, .delay, .badSignature, .equivocate: break  // They wait for what the node says.
    }
    return true
  }

  /// Rewrites what the node did.
  mutating func rewrite(
    _ deeds: inout InterceptedEffects<N.S>, after input: Input<N.S>, at node: N,
    among colluders: NodeSet,
    _ context: inout Context<N.S>
  ) {
    deeds.behaviour = number
    switch act {
    case .silent(let nodes):
      let me = context.me
      deeds.rewrite { departure, deeds in
        var lost = departure.receivers.intersection(nodes)
        lost.remove(me)
        deeds.withhold(from: lost)
        return [departure.to(departure.receivers.subtracting(lost))]
      }
    case .delay(let nodes, let delay):
      let number = number
      deeds.rewrite { departure, _ in
        let late = departure.receivers.intersection(nodes)
        return [
          departure.to(departure.receivers.subtracting(late)),
          departure.to(late).delayed(by: delay, number),
        ]
      }
    case .replay(var replay):
      replay.rewrite(&deeds, &context)
      act = .replay(replay)
    case .badSignature(let others):
      deeds.rewrite { departure, deeds in
        var forged = others.flatMap { other in
          node.counterfeits(of: departure.message, as: other).map { deeds.forge(departure, $0) }
        }
        if let broken = N.withBrokenSignature(departure.message) {
          if others.isEmpty { return [deeds.forge(departure, broken)] }
        } else if forged.isEmpty {
          deeds.miss()
        }
        forged.insert(departure, at: 0)
        return forged
      }
    case .censor(let nodes):
      deeds.rewrite { departure, deeds in
        guard node.speaks(departure.message, for: nodes) else { return [departure] }
        deeds.withhold(from: departure.receivers)
        return []
      }
    case .forge(var forgery):
      forgery.rewrite(&deeds, after: input, at: node, among: colluders, &context)
      act = .forge(forgery)
    case .equivocate: equivocate(&deeds, at: node, &context)
    case .amnesia: break  // It has done its work at the boot.
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private func equivocate(
    _ deeds: inout InterceptedEffects<N.S>, at node: N, _ context: inout Context<N.S>
  ) {
    deeds.rewrite { departure, deeds in
      let honest = departure.message
      let versions = node.constructions(hearing: [], &context).filter {
        ($0.label, $0.view, $0.slot) == (honest.label, honest.view, honest.slot)
          && $0.conflictKey == honest.conflictKey
      }
      guard versions.count > 1 else {
        deeds.miss()
        return [departure]
      }
      return departure.receivers.flatMap { receiver in
        let pick = context.choose(versions.count + 1)
        return (pick < versions.count ? [versions[pick]] : versions).map {
          $0 == honest ? departure.to([receiver]) : deeds.forge(departure.to([receiver]), $0)
        }
      }
    }
  }
}
