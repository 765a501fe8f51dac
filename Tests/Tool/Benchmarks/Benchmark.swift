import NocturneHost

/// One row of `nocturne-bench bench`: a workload that is compared with a baseline.
struct Benchmark: Sendable {
  /// The measured quantity.
  enum MeasuredQuantity: Sendable {
    /// CPU time per item.
    case nanoseconds
    /// Items per CPU second.
    case perSecond
    /// Peak memory.
    case bytes
  }

  /// The source of the figure that a benchmark is compared with.
  enum Baseline: Sendable {
    /// A fixed target.
    case limit(UInt64)
    /// An external program that does the same work.
    case program(ProgramBaseline)
    /// A named variant of our own workload.
    case kernel(String, @Sendable () -> UInt64)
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
  /// Runs the workload once. Returns picoseconds per item, items per second or bytes.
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

/// An external baseline program in the folder of `--peers`.
///
/// Its last line of output is CSV, with nanoseconds per item in the first column.
struct ProgramBaseline: Sendable {
  let program: String
  let arguments: [String]
  /// The label in the report.
  let name: String

  /// Returns picoseconds per item; nil if the program is missing or fails.
  func measurePicosecondsPerItem(in folder: String) -> UInt64? {
    let executable = Path.join(folder, program)
    guard FileSystem.kind(of: executable) == .file,
      let outcome = try? Subprocess(executable: executable, arguments: arguments).run(),
      outcome.exitCode == 0,
      let line = outcome.outputText.split(separator: "\n").last
    else { return nil }
    let columns = line.split(separator: ",", omittingEmptySubsequences: false)
    guard let value = Double(columns[0]), value > 0, value < 1e12 else { return nil }
    return UInt64(value * 1_000)
  }
}
