import NocturneDiagnostics
import NocturneOutcomes
import NocturneKit

/// A compiled model or one case of a scenario, validated and ready for the model checker.
package protocol CheckTarget {
  /// The arguments after `nocturne check` that select the target. The first is its name or path.
  var arguments: [String] { get }
  var properties: [String] { get }
  var reductions: [CheckSettings.Reduction] { get }
  var warnings: [Diagnostic] { get }

  /// Sets the target's variant, bounds and default limits.
  func configure(_ request: inout ModelCheckRequest)
  func search(_ request: ModelCheckRequest) throws(ModelCheckError) -> CheckOutcome
  func startWalk() throws(ModelCheckError) -> any SteppableModel
  func addNameAndSettings(_ record: inout ModelCheckResult)
  func addExpectations(to record: inout ModelCheckResult)
}

extension [Diagnostic] {
  /// An error that points to the last of the arguments after `nocturne check`.
  package static func checkArgumentError(
    _ arguments: [String], _ code: some DiagnosticCode, _ message: String, hint: String?
  ) -> Self {
    let line = CommandLineText(["check"] + arguments)
    return [line.diagnostic(code, at: arguments.count, message, hint: hint)]
  }

  /// A warning that the last of the arguments after `nocturne check` is ignored, or partly so.
  static func noEffect(_ arguments: [String], _ message: String, hint: String? = nil) -> Self {
    var warnings = checkArgumentError(arguments, ScenarioDiagnostic.noEffect, message, hint: hint)
    warnings[0].severity = .warning
    return warnings
  }

  static func wholeFileError(
    _ path: String, _ code: some DiagnosticCode, _ message: String, hint: String
  ) -> Self {
    let start = SourcePosition(line: 1, column: 1)
    return [Diagnostic(file: path, position: start, code: code, message: message, hint: hint)]
  }
}

extension RunFailure {
  /// An error in the input that points to the last of the arguments after `nocturne check`.
  static func checkInputError(
    _ arguments: [String], _ code: some DiagnosticCode, _ message: String, hint: String?
  ) -> Self {
    .diagnostics(.checkArgumentError(arguments, code, message, hint: hint))
  }

  /// A usage error that points to the last of the arguments after `nocturne check`.
  package static func checkCommandError(
    _ arguments: [String], _ code: some DiagnosticCode, _ message: String, hint: String?
  ) -> Self {
    .usage(.checkArgumentError(arguments, code, message, hint: hint))
  }
}
