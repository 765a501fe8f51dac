import CPlatform

/// Measures CPU time per item of work.
package final class CPUStopwatch {
  private let items: UInt64
  private var began: UInt64 = 0

  package init(items: UInt64) { self.items = items }

  package func start() { began = nocturne_cpu_time_us() }

  /// Returns picoseconds per item since `start()`.
  package func stop() -> UInt64 { (nocturne_cpu_time_us() - began) * 1_000_000 / items }
}
