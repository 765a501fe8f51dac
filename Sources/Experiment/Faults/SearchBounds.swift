import NocturneDeterminism

/// The clock of a model check in which time passes. All nodes read the same time.
package struct SteppedClock: Hashable, Sendable {
  /// The time between two readings. A timer's delay is rounded up to a multiple of it.
  package let step: Ticks
  /// The end of time.
  package let until: Ticks

  /// The most steps that a clock can have.
  package static let maxTicks: UInt64 = 10_000

  /// - Precondition: `step` is positive.
  package init(step: Ticks, until: Ticks) {
    precondition(step > .zero, "a clock with a step of 0")
    self.step = step
    self.until = until
  }

  /// The number of steps from 0 to the end.
  package var lastTick: UInt64 { until.microseconds / step.microseconds }
}

/// The Byzantine nodes of a model check, and the limits on what they send.
public struct AdversaryBounds: Hashable, Sendable {
  public var nodes = NodeSet()
  /// The most different messages with the same type, view and slot that one Byzantine node sends to
  /// one receiver; nil for no limit. With 0 the nodes are silent.
  public var perTypeViewSlot: Int?
  /// The labels of the message types that they send; nil for all types.
  public var types: [UInt8]?
  /// The last slot for which they send messages; nil for no limit.
  public var lastSlot: UInt64?
  /// How many values they try for a field that could have any, such as a time.
  public var values = 2
  /// The most steps that their honest code takes after its start.
  public var honestSteps = 24
  /// Whether they pass on the messages that they receive.
  public var relays = true
  /// Whether a node also gets the forgeries that it only keeps for later, without any effect.
  public var sendsEarly = true

  public init() {}

  /// Whether there is a Byzantine node that may send anything.
  public var isActive: Bool { !nodes.isEmpty && perTypeViewSlot != 0 }
}
