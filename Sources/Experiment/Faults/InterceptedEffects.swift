import NocturneDeterminism
import NocturneMachine

/// The effects of one step of a Byzantine node, before the engine sees them.
///
/// They start as the effects of the honest node inside. Each behaviour then adds, changes or
/// removes messages. Changes are marked with the behaviour, so reports can count and attribute
/// them.
public struct InterceptedEffects<S: System> {
  public private(set) var effects: [Effect<S>]
  /// The Byzantine behaviour that is running. Reports attribute the changes to this behaviour.
  var behaviour = BehaviourSet()

  init(_ effects: [Effect<S>]) { self.effects = effects }

  /// Sends a message. It counts as forged, unless the caller states that it is genuine.
  public mutating func send(_ message: S.Message, to receivers: NodeSet, isForged: Bool = true) {
    if receivers.isEmpty { return }
    guard isForged else { return effects.append(.broadcast(message, to: receivers)) }
    effects.append(.byzantine([.message(message, to: receivers, after: .zero, by: behaviour)]))
  }

  /// Records that a message to or from these nodes was dropped.
  public mutating func recordDroppedMessage(from nodes: NodeSet) {
    if nodes.isEmpty { return }
    effects.append(.byzantine([.withheld(from: nodes, by: behaviour)]))
  }

  /// Lets the effects from this position on come before all others.
  mutating func moveToFront(from position: Int) {
    effects = Array(effects[position...] + effects[..<position])
  }

  /// Records that the node tampered with its own state.
  mutating func recordTampering() { effects.append(.byzantine([.tampered(by: behaviour)])) }

  /// Records that the Byzantine behaviour was triggered, but changed nothing.
  package mutating func recordIneffectiveAttack() {
    effects.append(.byzantine([.noEffect(by: behaviour)]))
  }

  /// Whether the step sends a message. An attack that only rewrites messages can stop here.
  package var sendsMessages: Bool {
    effects.contains {
      switch $0 {
      case .send, .broadcast, .byzantine: true
      default: false
      }
    }
  }

  public var outgoingMessages: [OutgoingMessage<S>] { effects.compactMap(OutgoingMessage.init) }

  /// Replaces each outgoing message with the messages that `edit` returns.
  ///
  /// The closure must mark its changes: use ``forge(_:_:)`` for a changed message, and
  /// ``recordDroppedMessage(from:)`` for removed receivers.
  public mutating func rewriteMessages(
    _ edit: (_ outgoing: OutgoingMessage<S>, _ output: inout InterceptedEffects<S>) ->
      [OutgoingMessage<S>]
  ) {
    guard sendsMessages else { return }
    var rewritten = InterceptedEffects([])
    rewritten.effects.reserveCapacity(effects.count)
    rewritten.behaviour = behaviour
    for effect in effects {
      if let outgoing = OutgoingMessage(effect) {
        for changed in edit(outgoing, &rewritten) where !changed.receivers.isEmpty {
          rewritten.effects.append(changed.effect)
        }
      } else {
        rewritten.effects.append(effect)
      }
    }
    self = rewritten
  }
}

/// An outgoing message of a Byzantine node, genuine or forged.
public struct OutgoingMessage<S: System> {
  public var message: S.Message
  public var receivers: NodeSet
  /// The extra delay, on top of the network delay.
  public var delay = Ticks.zero
  /// The behaviours that changed the message; empty if it is genuine.
  public var behaviours = BehaviourSet()
  private var isUnicast = false

  /// Extracts the message that an effect sends; nil for other effects.
  package init?(_ effect: Effect<S>) {
    switch effect {
    case .send(let message, let receiver):
      self.init(message, to: [receiver])
      isUnicast = true
    case .broadcast(let message, let receivers): self.init(message, to: receivers)
    case .byzantine(let effects):
      // Behaviours put exactly one element into this array.
      guard case .message(let message, let receivers, let delay, let behaviours) = effects.first
      else { return nil }
      self.init(message, to: receivers)
      self.delay = delay
      self.behaviours = behaviours
    case .setTimer, .cancelTimer, .write, .deleteRecords, .observe, .measure: return nil
    }
  }

  private init(_ message: S.Message, to receivers: NodeSet) {
    self.message = message
    self.receivers = receivers
  }

  /// Returns a copy that is addressed to `receivers`.
  package func withReceivers(_ receivers: NodeSet) -> Self {
    var other = self
    other.receivers = receivers
    other.isUnicast = false
    return other
  }

  var effect: Effect<S> {
    if behaviours.isEmpty {
      if isUnicast, let receiver = receivers.first(where: { _ in true }) {
        return .send(message, to: receiver)
      }
      return .broadcast(message, to: receivers)
    }
    return .byzantine([.message(message, to: receivers, after: delay, by: behaviours)])
  }
}

extension InterceptedEffects {
  /// Returns a forged replacement for an outgoing message, attributed to the current behaviour.
  public func forge(_ outgoing: OutgoingMessage<S>, _ message: S.Message) -> OutgoingMessage<S> {
    var forged = outgoing
    forged.message = message
    forged.behaviours.formUnion(behaviour)
    return forged
  }

  /// Returns an outgoing message with an extra delay, attributed to the current behaviour.
  public func delayedMessage(_ outgoing: OutgoingMessage<S>, by delay: Ticks) -> OutgoingMessage<S>
  {
    var delayed = outgoing
    delayed.delay = outgoing.delay + delay
    delayed.behaviours.formUnion(behaviour)
    return delayed
  }
}
