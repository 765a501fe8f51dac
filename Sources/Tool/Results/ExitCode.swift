import NocturneCPlatform
import NocturneOutcomes

/// The exit status of a command, from the least to the most severe. Values above 2 are from BSD's
/// `sysexits.h`.
public enum ExitCode: Int32, CaseIterable, Sendable {
  /// Every expectation was met.
  case met = 0
  /// A limit was reached first: neither met nor unmet.
  case inconclusive = 2
  /// Some expectation was not met.
  case unmet = 1
  /// A file that the user gave was wrong.
  case badInput = 65
  /// A file could not be read or written.
  case inputOutput = 74
  /// An internal error, or a run that is not deterministic.
  case internalFault = 70
  /// The command line was wrong.
  case usage = 64

  /// Returns the more severe of two codes.
  package func combined(with other: ExitCode) -> ExitCode {
    Self.allCases.last { $0 == self || $0 == other } ?? self
  }

  /// Ends the process with this code.
  public func exit() -> Never { nocturne_exit(rawValue) }

  package init(_ outcome: OverallResult) {
    switch outcome {
    case .met: self = .met
    case .unmet: self = .unmet
    case .inconclusive: self = .inconclusive
    }
  }

  package init(_ failure: ChildFailure) {
    switch failure.kind {
    case .exited: self = .unmet
    case .timedOut: self = .inconclusive
    case .invalid, .undescribed: self = .badInput
    case .nondeterministic: self = .internalFault
    }
  }

  /// The status of a report. Runs that are not deterministic are an internal fault.
  package init(_ report: RunReport) {
    self = report.mismatches > 0 ? .internalFault : ExitCode(report.outcome)
    if let child = report.childFailure?.child { self = combined(with: ExitCode(child)) }
  }
}
