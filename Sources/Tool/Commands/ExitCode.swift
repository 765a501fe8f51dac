import CPlatform
import Outcomes

/// How a command ended, as the shell sees it. Numbers above 2 are those of BSD's `sysexits.h`.
public enum ExitCode: Int32, CaseIterable, Sendable {
  /// Every expectation was met.
  case met = 0
  /// Some expectation was not met.
  case unmet = 1
  /// A limit was reached first: neither met nor unmet.
  case inconclusive = 2
  /// The command line was wrong.
  case usage = 64
  /// A file that the user gave was wrong.
  case badInput = 65
  /// We made a mistake.
  case internalFault = 70
  /// The system would not read or write.
  case inputOutput = 74

  /// The code of two pieces of work in one command: the graver one.
  public func combined(with other: ExitCode) -> ExitCode {
    gravity >= other.gravity ? self : other
  }

  /// 70 > 74 > 65 > 1 > 2 > 0. A wrong command line does no work, so it never meets another.
  private var gravity: Int {
    switch self {
    case .met: 0
    case .inconclusive: 1
    case .unmet: 2
    case .badInput: 3
    case .inputOutput: 4
    case .internalFault: 5
    case .usage: 6
    }
  }
}

extension ExitCode {
  /// Ends the process; for the last line of a program.
  public func exit() -> Never { nocturne_exit(rawValue) }
}

extension ExitCode {
  /// How a scenario ended.
  init(_ outcome: Conclusion) {
    switch outcome {
    case .met: self = .met
    case .unmet: self = .unmet
    case .inconclusive: self = .inconclusive
    }
  }

  /// The status of a report. Runs that are not deterministic are an internal fault.
  init(_ report: RunReport) {
    self = report.mismatches > 0 ? .internalFault : ExitCode(report.outcome)
  }
}
