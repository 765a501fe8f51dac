import CPlatform

/// CPU time of this process per item.
package final class ItemClock {
  private let items: UInt64
  private var began: UInt64 = 0

  /// Measures the time of so many items.
  package init(items: UInt64) { self.items = items }

  /// Begins.
  package func start() { began = nocturne_cpu_time_us() }

  /// Thousandths of a nanosecond an item since ``start()``.
  package func stop() -> UInt64 { (nocturne_cpu_time_us() - began) * 1_000_000 / items }
}
