import NocturneDeterminism
import NocturneMachine

/// A random disk fault of one store of some nodes, during an interval of time.
///
/// A node reads its stores only when it starts, so lost or corrupted records show only after a
/// crash.
///
/// - Source: The repaired protocol, roles and constants: the faults of a store.
public struct StoreFault: Hashable, Sendable {
  /// A disk's failure mode.
  public enum Kind: String, CaseIterable, Sendable {
    /// A write takes longer, by ``StoreFault/by``.
    case delay
    /// A write fails. The node is notified when the write would have become durable.
    case unavailable
    /// A write is reported as failed, but is durable all the same, as after a failed `fsync`.
    case falseFailure
    /// A write is acknowledged at once, but is durable only after its normal delay plus
    /// ``StoreFault/by``. A crash before then loses it. Acknowledgements keep their order.
    case ackBeforeDurable
    /// A crash comes between a write and its acknowledgement: the first few of the pending writes
    /// survive. Their number is random. With `torn`, the next one is torn.
    case lostAck
    /// A crash tears the last pending write in half. Earlier pending writes survive,
    /// unacknowledged. Without this fault or `lostAck`, a crash loses them all.
    case torn
    /// A crash loses the records written within ``StoreFault/by`` before it, and at least one.
    case truncateTail
    /// A crash rolls the store back by the time ``StoreFault/by``. Deleted records reappear.
    case rollback
    /// A bit of a written record flips at rest.
    case bitRot
    /// The disk of a node's files has no free space. A write can overwrite, but it adds only a part
    /// of its bytes, or none.
    case full
    /// A read of a node's files fails.
    case unreadable

    /// Whether only a node's files can have it.
    package var needsFiles: Bool { self == .full || self == .unreadable }

    /// Whether the store may lose or alter an acknowledged write.
    ///
    /// Slow, failed and torn writes do not.
    package var losesData: Bool {
      switch self {
      case .delay, .unavailable, .falseFailure, .lostAck, .torn, .full, .unreadable: false
      case .ackBeforeDurable, .truncateTail, .rollback, .bitRot: true
      }
    }

    /// Whether a crash triggers the fault. Otherwise a write triggers it.
    package var isTriggeredByCrash: Bool {
      switch self {
      case .lostAck, .torn, .truncateTail, .rollback: true
      case .delay, .unavailable, .falseFailure, .ackBeforeDurable, .bitRot, .full, .unreadable:
        false
      }
    }

    /// The category of the fault in a run's fault counts.
    package var faultKind: FaultKind {
      switch self {
      case .delay: .storeDelay
      case .unavailable: .storeUnavailable
      case .falseFailure: .falseFailure
      case .ackBeforeDurable: .ackBeforeDurable
      case .lostAck: .lostAck
      case .torn: .torn
      case .truncateTail: .truncateTail
      case .rollback: .rollback
      case .bitRot: .bitRot
      case .full: .fullDisk
      case .unreadable: .readError
      }
    }
  }

  public var kind: Kind
  public var store: StoreID
  /// The affected nodes. A node that lacks the store is ignored.
  public var nodes: NodeSet
  public var from: Ticks
  public var until: Ticks
  /// The probability of the fault per write, or per crash.
  public var chance: Probability
  /// The extra delay of a write, or the length of history that a crash loses; see ``Kind``.
  public var by: Ticks
  /// Whether the system tolerates Byzantine nodes. If not, the nodes' facts are checked anyway.
  public var isInByzantineSystem = true

  /// Creates a store fault. By default it is permanent and has probability 1.
  package init(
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

  package func isActive(at time: Ticks) -> Bool { from <= time && time < until }

  /// Whether an acknowledged write can get lost or altered.
  package var losesData: Bool { kind.losesData && chance != .never && from < until }

  /// Whether the affected nodes count as Byzantine, so that their facts are not checked.
  public var isByzantine: Bool { losesData && isInByzantineSystem }
}
