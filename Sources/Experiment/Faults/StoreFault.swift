public import Determinism
public import Machine

/// Something that goes wrong with one store of some nodes, for a time and by chance.
///
/// A node reads its stores only when it starts, so that all but ``Kind/delay``, ``Kind/unavailable``
/// and ``Kind/ackBeforeDurable`` come to light after a crash.
///
/// - Source: The repaired protocol, roles and constants: the faults of a store.
public struct StoreFault: Hashable, Sendable {
  /// What can go wrong.
  public enum Kind: String, CaseIterable, Sendable {
    /// A write takes longer, by ``StoreFault/by``.
    case delay
    /// A write fails and is not kept. The node learns of it when the write would have been durable.
    case unavailable
    /// A write is acknowledged at once, but is durable only after its usual delay plus
    /// ``StoreFault/by``. A crash before then loses it. Acknowledgements keep their order.
    case ackBeforeDurable
    /// A crash tears the last pending write in half. Earlier pending writes survive,
    /// unacknowledged. Without this fault a crash loses them all.
    case torn
    /// A crash loses the records of the last ``StoreFault/by``, and the last one at least.
    case truncateTail
    /// A crash leaves the store as it was ``StoreFault/by`` before: what was forgotten since is back.
    case rollback
    /// A bit of a written record flips at rest.
    case bitRot

    /// Whether the store may lose or alter an acknowledged write.
    ///
    /// A node with such a store counts as Byzantine, and its facts are not checked. Slow, failed
    /// and torn writes do not count.
    public var isLie: Bool {
      switch self {
      case .delay, .unavailable, .torn: false
      case .ackBeforeDurable, .truncateTail, .rollback, .bitRot: true
      }
    }

    /// Whether it happens to crashes, and not to writes.
    public var isOfCrashes: Bool {
      switch self {
      case .torn, .truncateTail, .rollback: true
      case .delay, .unavailable, .ackBeforeDurable, .bitRot: false
      }
    }

    /// The kind under which runs count it.
    public var counted: FaultKind {
      switch self {
      case .delay: .storeDelay
      case .unavailable: .storeUnavailable
      case .ackBeforeDurable: .ackBeforeDurable
      case .torn: .torn
      case .truncateTail: .truncateTail
      case .rollback: .rollback
      case .bitRot: .bitRot
      }
    }
  }

  /// What goes wrong.
  public var kind: Kind
  /// Which of a node's stores.
  public var store: StoreID
  /// The affected nodes. Those without that store are ignored.
  public var nodes: NodeSet
  /// From when writes, or crashes, are at risk.
  public var from: Ticks
  /// Until when.
  public var until: Ticks
  /// The chance for each write, or for each crash.
  public var chance: Probability
  /// By how much, as the kind says.
  public var by: Ticks

  /// A fault of a store; for ever and for certain unless said otherwise.
  public init(
    _ kind: Kind, of store: StoreID, at nodes: NodeSet, from: Ticks = .zero, until: Ticks = .never,
    chance: Probability = .always, by: Ticks = .zero
  ) {
    self.kind = kind
    self.store = store
    self.nodes = nodes
    self.from = from
    self.until = until
    self.chance = chance
    self.by = by
  }

  /// Whether writes and crashes at an instant are at risk.
  public func isInForce(at time: Ticks) -> Bool { from <= time && time < until }

  /// Whether it makes its nodes Byzantine.
  public var isLie: Bool { kind.isLie && chance != .never && from < until }
}
