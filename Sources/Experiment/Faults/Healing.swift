public import Determinism

/// The second phase of a run, which requires progress as well as safety.
///
/// At ``at`` the core stabilises. Its crashed nodes restart, its pauses end, and its stores and
/// clocks work. Links among the core and its ``company`` deliver within ``bound``. No planned fault
/// touches these nodes again. All other crashes, pauses and partitions last for ever.
public struct Healing: Equatable, Sendable {
  /// The nodes that must make progress: a quorum of correct ones.
  public var core: NodeSet
  /// The other nodes that stabilise: the correct clients.
  public var company: NodeSet
  /// When they stabilise, unless a schedule has a step for it.
  public var at: Ticks
  /// How soon after that every request must complete.
  public var within: Ticks
  /// The longest delay of a stable link.
  public var bound: Ticks

  /// A second phase.
  public init(core: NodeSet, company: NodeSet, at time: Ticks, within: Ticks, bound: Ticks) {
    self.core = core
    self.company = company
    self.at = time
    self.within = within
    self.bound = bound
  }

  /// All nodes that stabilise.
  public var nodes: NodeSet { core.union(company) }
  /// The guarantee of their links once they are stable.
  public func synchrony(from time: Ticks) -> Synchrony {
    Synchrony(from: time, bound: bound, among: nodes)
  }
}
