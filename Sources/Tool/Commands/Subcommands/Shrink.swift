import NocturneDiagnostics
import NocturneHost
import NocturneRegistration
import NocturneReporting
import NocturneRunner
import NocturneScenarios

extension Subcommand {
  static let shrink = Subcommand(
    summary: "Shrink a failing run to a small scenario that you can read and edit",
    details: """
      This command turns a run that violates a property into a scripted scenario that violates the \
      same property with fewer nodes, faults, requests and steps. The scenario is printed, or \
      written to --out, and you can pass it to 'run' and 'replay'.
      By default, it takes the scenario's first seed that violates a property, and the first \
      violated property, preferring one that was not expected to fail. If another seed fails \
      earlier, shrinking starts from that seed, and the file says so. After Ctrl-C, the result is \
      the smallest run so far, and the exit code is 2.
      """,
    operands: Operands("SCENARIO", count: 1...1, kind: .scenario)
  ) { call throws(RunFailure) in
    Interrupt.installHandlers()
    let arguments = call.arguments
    let systems = call.program.systems
    let input = try LoadedScenario(arguments.operands[0], arguments, systems)
    call.console.writeError(input.warnings.rendered)
    return try ShrinkCommand(
      input: input, arguments: arguments, console: call.console, systems: systems
    )
    .shrinkAndReport()
  }
}

/// Shrinks a run for the `shrink` command, and prints or saves the result.
struct ShrinkCommand {
  let input: LoadedScenario
  let arguments: ParsedArguments
  let console: any Console
  let systems: Registry<SystemEntry>
  /// The clock of the progress lines, in microseconds.
  var clock: @Sendable () -> UInt64 = { ProcessClock.elapsedMicroseconds }

  func shrinkAndReport() throws(RunFailure) -> ExitCode {
    try rejectMultipleProperties()
    try checkOutputWritable()
    var options = ShrinkOptions(property: arguments.stringValue(.property))
    options.budget = arguments.intValue(.budget) ?? options.budget
    // Shrinking nearly always ends long before its budget, so the time left is unknown.
    let progress = ProgressBar(
      on: console, total: 0, unit: "candidates",
      clock: clock)
    options.onSmaller = { progress.setSuffix("  smallest: " + $0.text) }
    var runner = ScenarioRunner(systems: systems)
    runner.progress = { done, _ in progress.setProgress(done) }
    let result = try runner.shrink(input, options: options)
    progress.finish()
    return saveOrPrintResult(result)
  }

  /// Throws if `--out` is not writable, or names a file of the user.
  private func checkOutputWritable() throws(RunFailure) {
    guard let path = arguments.stringValue(.out) else { return }
    switch FileSystem.kind(of: path) {
    case .folder: throw .file(FileError("write", path, reason: "it is a folder"))
    case .other: throw .file(FileError("write", path, reason: "it is a device"))
    case nil: break
    case .file:
      try ChecksummedFile.checkReplaceable(path, of: .out, arguments)
    }
    do { try AtomicFile.checkWritable(folder: Path.parent(of: path)) } catch { throw .file(error) }
  }

  /// Rejects a repeated `--property`, which the parser allows because of `check`.
  private func rejectMultipleProperties() throws(RunFailure) {
    let names = arguments.stringValues(.property)
    if names.count < 2 { return }
    let words = ["shrink"] + arguments.operands + names.flatMap { ["--property", $0] }
    throw CommandLineText(words).usageError(
      OptionDiagnostic.repeated, at: 4, "'--property' stands twice",
      hint: "it takes one value: leave one of the two out")
  }

  private func saveOrPrintResult(_ result: ShrinkResult) -> ExitCode {
    var path = arguments.stringValue(.out)
    var unwritten = nil as FileError?
    if let file = path {
      do throws(FileError) {
        try ChecksummedFile.write(result.scenario, to: file)
      } catch {
        // Fall back to printing the scenario.
        path = nil
        unwritten = error
        _ = Command.printFileError(error, console)
      }
    }
    var document = result.summary
    document.out = path
    var exit = document.ending == .stopped ? ExitCode.inconclusive : .met
    if let reason = document.replayFailure {
      console.writeErrorLine(
        "error: the shrunk file does not repeat the failure; please report this: \(reason)")
      exit = .internalFault
    }
    if unwritten != nil { exit = exit.combined(with: .inputOutput) }
    if arguments.has(.json) {
      let diagnostics = unwritten.map { [$0.diagnostic] } ?? []
      console.writeLine(
        document.json(exit: Int(exit.rawValue), text: result.scenario, diagnostics: diagnostics))
    } else if let path {
      var triage = Triage(of: input)
      triage.checksSpecs = arguments.has(.spec)
      let page = triage.page(of: result.scenario, at: path)
      let command = CommandLineText.shellLine(["run", path])
      console.write(document.text(whiteboard: page?.whiteboard, next: command))
      page?.save(beside: path, console)
    } else {
      console.write(result.scenario)
      if document.ending != .finished { console.writeErrorLine(document.ending.sentence) }
    }
    return exit
  }
}
