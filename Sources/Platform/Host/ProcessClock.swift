import NocturneCPlatform

/// Real time and memory use, for progress, time limits and benchmarks.
package enum ProcessClock {
  /// The CPU time of all threads of this process.
  package static var cpuMicroseconds: UInt64 { nocturne_cpu_time_us() }

  /// The CPU time of all child processes that have been waited for.
  package static var childrenMicroseconds: UInt64 { nocturne_children_cpu_time_us() }

  /// The peak resident memory of this process.
  package static var peakBytes: UInt64 { nocturne_peak_bytes() }

  /// A monotonic clock with an arbitrary origin.
  package static var elapsedMicroseconds: UInt64 { nocturne_monotonic_us() }
}
