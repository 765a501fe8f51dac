import NocturneReporting
import NocturneRunner

/// The options of `run` that decide how a scenario is run, explained and saved.
struct RunChoices {
  let sweep: RunOptions
  let isVerified: Bool
  /// The format of `--trace`; nil if only failing seeds get a trace, and a short one.
  let trace: TraceFormat?
  let drawsPage: Bool
  let writesReport: Bool
  /// Whether a failure that the scenario expects is explained too.
  let explainsExpected: Bool
  let isVerbose: Bool

  init(_ arguments: ParsedArguments) {
    var options: RunOptions = RunOptions(
      jobs: arguments.intValue(.jobs), failFast: arguments.uint64Value(.failFast))
    options.keepsEverySeed = arguments.has(.each)
    sweep = options
    isVerified = arguments.has(.verify)
    trace = arguments.stringValue(.trace).flatMap(TraceFormat.init)
    drawsPage = !arguments.has(.quiet) && !arguments.has(.json)
    writesReport = arguments.has(.report)
    explainsExpected = arguments.has(.explain)
    isVerbose = arguments.has(.verbose)
  }
}
