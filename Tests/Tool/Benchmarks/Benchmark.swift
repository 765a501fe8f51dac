import NocturneHost

/// One row of `nocturne-bench bench`: a workload that is compared with a baseline.
struct Benchmark: Sendable {
  /// The measured quantity.
  enum MeasuredQuantity: Sendable {
    /// CPU time per item.
    case nanoseconds
    /// Peak memory.
    case bytes
  }

  /// The source of the figure that a benchmark is compared with.
  enum Baseline: Sendable {
    /// SPIN's verifier of the same state space.
    case spin(SpinBaseline)
    /// One of TLC's figures for the same models.
    case tlc(@Sendable (SpecBenchmarks.Figures) -> UInt64)
  }

  let name: String
  /// The name of one item of work, such as "message".
  let unit: String
  var measure = MeasuredQuantity.nanoseconds
  /// The minimum acceptable ratio, in thousandths; nil if there is no requirement.
  var gateMilli: UInt64?
  var baseline: Baseline?
  /// Runs the workload once. Returns picoseconds per item, or bytes.
  let run: @Sendable () -> UInt64
}

/// Measures the process's CPU time since the stopwatch was created.
struct CPUStopwatch {
  private let start = ProcessClock.cpuMicroseconds

  /// The elapsed CPU time, at least 1.
  var microseconds: UInt64 { max(ProcessClock.cpuMicroseconds - start, 1) }

  func picoseconds(per items: UInt64) -> UInt64 { microseconds * 1_000_000 / max(items, 1) }
}

/// Returns a value that a benchmark cannot do without, and traps on an error.
func valueOrTrap<Value>(_ make: () throws -> Value) -> Value {
  do { return try make() } catch { preconditionFailure("a benchmark cannot run: \(error)") }
}
