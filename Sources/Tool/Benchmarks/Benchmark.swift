import Host

/// One row of `nocturne-bench bench`: a workload that is compared with a baseline or a limit.
struct Benchmark: Sendable {
  /// The measured quantity, and its conversion to a speed ratio in which larger is better.
  enum MeasuredQuantity: Sendable {
    /// CPU time per item. The ratio is the baseline's time divided by ours.
    case nanoseconds
    /// Items per CPU second. The ratio is our rate divided by the limit.
    case perSecond(limit: UInt64)
    /// CPU time per round. The ratio is the limit divided by our time.
    case microseconds(limit: UInt64)
    /// Peak memory. The ratio is the limit divided by ours.
    case bytes(limit: UInt64)
    /// Peak memory. The ratio is the baseline's divided by ours.
    case peakBytes
  }

  /// The workload that a benchmark is compared with.
  enum Baseline: Sendable {
    /// An external program that does the same work.
    case program(ProgramBaseline)
    /// A named variant of our own workload.
    case kernel(String, @Sendable () -> UInt64)
    /// SPIN's verifier of the same state space.
    case spin(SpinBaseline)
    /// One of TLC's figures for the same models.
    case tlc(@Sendable (SpecBenchmarks.Figures) -> UInt64)

    var name: String {
      switch self {
      case .program(let peer): peer.name
      case .kernel(let name, _): name
      case .spin: SpinBaseline.name
      case .tlc: "TLC"
      }
    }
  }

  let name: String
  /// The name of one item of work, such as "message".
  let unit: String
  let measure: MeasuredQuantity
  /// The minimum acceptable ratio, in thousandths; nil if there is no requirement.
  let gateMilli: UInt64?
  var baseline: Baseline?
  /// Runs the workload once. The result is in picoseconds per item, items per second,
  /// microseconds or bytes, depending on `measure`.
  let run: @Sendable () -> UInt64
}

/// The medians over all rounds of a benchmark.
struct BenchmarkResult: Sendable {
  let benchmark: Benchmark
  /// Our median, in the unit of `Benchmark.run`.
  let ours: UInt64
  /// The baseline's median; nil if it did not run.
  let peer: UInt64?

  /// The speed ratio in thousandths; nil if the baseline did not run.
  var ratioMilli: UInt64? {
    switch benchmark.measure {
    case .nanoseconds, .peakBytes: peer.map { $0 * 1_000 / max(ours, 1) }
    case .perSecond(let limit): ours * 1_000 / limit
    case .microseconds(let limit), .bytes(let limit): limit * 1_000 / max(ours, 1)
    }
  }

  /// Whether the ratio reaches its minimum; nil if either is missing.
  var isMet: Bool? {
    guard let ratioMilli, let gate = benchmark.gateMilli else { return nil }
    return ratioMilli >= gate
  }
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
    guard let value = Double(columns[0]), value > 0, value < 1e12
    else { return nil }
    return UInt64(value * 1_000)
  }
}
