public import Determinism

/// An interval during which some nodes are crashed or paused.
public struct Outage: Hashable, Sendable {
  public internal(set) var nodes: NodeSet
  public internal(set) var from: Ticks
  public internal(set) var until: Ticks
  /// The period with which the outage repeats; `Ticks.never` for a single outage.
  public internal(set) var every = Ticks.never
}
