public import Determinism
public import Machine

/// The effects of one step of a Byzantine node, before the engine sees them.
///
/// They start as the effects of the honest node inside. Each behaviour then adds, changes or
/// removes messages. Changes are marked with the behaviour, so reports can count and attribute
/// them.
public struct InterceptedEffects<S: System> {
  public private(set) var effects: [Effect<S>]
  /// The current behaviour. Changes are attributed to it.
  var behaviour = BehaviourSet()

  init(_ effects: [Effect<S>]) { self.effects = effects }

  /// Sends a message. It counts as forged, unless the caller states that it is genuine.
  public mutating func send(_ message: S.Message, to receivers: NodeSet, isLie: Bool = true) {
    if receivers.isEmpty { return }
    guard isLie else { return effects.append(.broadcast(message, to: receivers)) }
    effects.append(.lies([.message(message, to: receivers, after: .zero, by: behaviour)]))
  }

  /// Records that a message to or from these nodes was dropped.
  public mutating func withhold(from nodes: NodeSet) {
    if nodes.isEmpty { return }
    effects.append(.lies([.withheld(from: nodes, by: behaviour)]))
  }

  /// Records that the node tampered with its own state.
  mutating func recordTampering() { effects.append(.lies([.altered(by: behaviour)])) }

  /// Records that the behaviour tried to act, without effect.
  public mutating func miss() { effects.append(.lies([.missed(by: behaviour)])) }

  public var departures: [Departure<S>] { effects.compactMap(Departure.init) }

  /// Replaces each outgoing message with what a closure returns.
  ///
  /// The closure must mark its changes: use ``forge(_:_:)`` for a changed message, and
  /// ``withhold(from:)`` for removed receivers.
  public mutating func rewrite(
    _ edit: (_ departure: Departure<S>, _ output: inout InterceptedEffects<S>) -> [Departure<S>]
  ) {
    var rewritten = InterceptedEffects([])
    rewritten.behaviour = behaviour
    for effect in effects {
      if let departure = Departure(effect) {
        for changed in edit(departure, &rewritten) where !changed.receivers.isEmpty {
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
public struct Departure<S: System> {
  public var message: S.Message
  public var receivers: NodeSet
  /// The delay added to the link's own.
  public var delay: Ticks
  /// The behaviours that changed the message; empty if it is genuine.
  public var behaviours: BehaviourSet
  private var isUnicast = false

  /// Extracts the message that an effect sends; nil for other effects.
  init?(_ effect: Effect<S>) {
    switch effect {
    case .send(let message, let receiver):
      self.init(message, to: [receiver])
      isUnicast = true
    case .broadcast(let message, let receivers): self.init(message, to: receivers)
    case .lies(let effects):
      // Behaviours put exactly one element into this array.
      guard case .message(let message, let receivers, let delay, let behaviours) = effects.first
      else { return nil }
      self.init(message, to: receivers)
      self.delay = delay
      self.behaviours = behaviours
    case .setTimer, .cancelTimer, .write, .forget, .observe, .measure: return nil
    }
  }

  private init(_ message: S.Message, to receivers: NodeSet) {
    self.message = message
    self.receivers = receivers
    delay = .zero
    behaviours = BehaviourSet()
  }

  /// Returns a copy that is addressed to `receivers`.
  public func to(_ receivers: NodeSet) -> Self {
    var other = self
    other.receivers = receivers
    other.isUnicast = false
    return other
  }

  /// Returns a copy that carries `message` instead, attributed to `behaviour`.
  func forged(_ message: S.Message, by behaviour: BehaviourSet) -> Self {
    var other = self
    other.message = message
    other.behaviours.formUnion(behaviour)
    return other
  }

  /// Returns a copy with an extra delay, attributed to `behaviour`.
  func delayed(by delay: Ticks, _ behaviour: BehaviourSet) -> Self {
    var other = self
    other.delay = self.delay + delay
    other.behaviours.formUnion(behaviour)
    return other
  }

  var effect: Effect<S> {
    if behaviours.isEmpty {
      if isUnicast, let receiver = receivers.first(where: { _ in true }) {
        return .send(message, to: receiver)
      }
      return .broadcast(message, to: receivers)
    }
    return .lies([.message(message, to: receivers, after: delay, by: behaviours)])
  }
}

extension InterceptedEffects {
  /// Returns a forged replacement for an outgoing message, attributed to the current behaviour.
  public func forge(_ departure: Departure<S>, _ message: S.Message) -> Departure<S> {
    departure.forged(message, by: behaviour)
  }

  /// Returns an outgoing message with an extra delay, attributed to the current behaviour.
  public func delay(_ departure: Departure<S>, by delay: Ticks) -> Departure<S> {
    departure.delayed(by: delay, behaviour)
  }
}
