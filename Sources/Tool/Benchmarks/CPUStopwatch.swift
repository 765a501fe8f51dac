import Host

/// Measures the process's CPU time since the stopwatch was created.
struct CPUStopwatch {
  private let start = ProcessClock.cpuMicroseconds

  /// The elapsed CPU time, at least 1.
  var microseconds: UInt64 { max(ProcessClock.cpuMicroseconds - start, 1) }

  func picoseconds(per items: UInt64) -> UInt64 { microseconds * 1_000_000 / max(items, 1) }
  func ratePerSecond(of items: UInt64) -> UInt64 { items * 1_000_000 / microseconds }
}
