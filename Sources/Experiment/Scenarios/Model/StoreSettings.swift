public import Faults

/// An entry of `stores:`: a store's write latency and faults.
public struct StoreSettings: Hashable, Sendable {
  /// The time from the write to its acknowledgement.
  public internal(set) var delay: Delay
  /// The store's faults. Store IDs follow the order of the system's schema.
  public internal(set) var faults: [StoreFault]
  public internal(set) var hasChecksums: Bool
}
