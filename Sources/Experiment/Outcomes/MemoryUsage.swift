import NocturneDeterminism

/// The memory use of a run, in a measure that is the same in every build and on every machine.
///
/// It counts the simulator's tables and the encoded size of messages in flight, stored records and
/// node states. The real process uses more.
@Canonical
package struct MemoryUsage: Canonical {
  /// The peak in bytes, without ``history``. Sampled every few thousand events and at the end.
  package var peak: UInt64 = 0
  /// The peak in bytes during each quarter of the scenario's duration.
  package var quarters: [UInt64] = [0, 0, 0, 0]
  /// The bytes that property monitors and intermediate trace digests use at the end of the run.
  package var history: UInt64 = 0
  /// For each store name, the most bytes that one node's store holds at the end of the run.
  package var stores = OrderedMap<String, UInt64>()

  package init() {}

  /// Records a sample of memory use. `quarter` is in `0..<4`.
  package mutating func recordSample(_ bytes: UInt64, quarter: Int) {
    peak = max(peak, bytes)
    quarters[quarter] = max(quarters[quarter], bytes)
  }

  /// Keeps the maximum of each field.
  mutating func merge(_ other: Self) {
    peak = max(peak, other.peak)
    for (index, bytes) in other.quarters.enumerated() {
      quarters[index] = max(quarters[index], bytes)
    }
    history = max(history, other.history)
    for store in other.stores { stores[store.key] = max(stores[store.key] ?? 0, store.value) }
  }
}
