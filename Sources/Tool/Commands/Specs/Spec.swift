import Diagnostics
import Host
import ModelChecking
import Outcomes
import Reporting
import Runner
import TLAModel
import TLAPlus

extension Subcommand {
  static let specification = Subcommand(
    summary: "Model check a TLA+ module, or find its syntax errors",
    details: """
      'check MODULE.tla' checks the assumptions, invariants and properties that MODULE.cfg names, \
      and ends at the first violation. It reads TLC's configuration format, and counts states as \
      TLC does. 'check FILE.cfg' finds the module by the file's name: M_a.cfg belongs to M_a.tla, \
      or else to M.tla. If the configuration has a line such as '\\* expect: verdict=violated \
      violated=Agreement', the exit code is 0 when the result is that one. Otherwise, and with \
      --no-expect, it is 1 for a violation, a deadlock or an expression without a value. It is 2 if \
      a limit or Ctrl-C came first, and 65 if the module is invalid or uses something unsupported. \
      'parse MODULE.tla' checks only the syntax and the names, also of the imported modules. \
      'xref' joins the papers' claims with properties, operators, actions and scenarios. It exits \
      with 1 if a reference dangles.
      """,
    operands: Operands(
      "check|parse MODULE.tla | xref", count: 1...2, kind: .verb(["check", "parse", "xref"])),
    action: runSpecCommand)
}

private func runSpecCommand(
  _ arguments: ParsedArguments, _ console: any Console, _ program: Program
) -> ExitCode {
  let (verb, count) = (arguments.operands[0], arguments.operands.count)
  guard count == (verb == "xref" ? 1 : 2) else {
    let diagnostic = CommandLineText(["spec"] + arguments.operands).diagnostic(
      count == 1 ? UsageDiagnostic.missingOperand : .extraOperand, at: 2,
      "'spec \(verb)' takes \(count == 1 ? "a module" : "no further word")",
      hint: "usage: nocturne spec \(Subcommand.specification.operands.usage)")
    return Command.failWithDiagnostics([diagnostic], .usage, arguments, console)
  }
  if verb == "xref" { return CrossReference.run(arguments, console, program) }
  do throws(RunFailure) {
    let files = try SpecFiles(arguments)
    return arguments.operands[0] == "parse"
      ? parse(files, arguments, console) : try check(files, arguments, console)
  } catch {
    return error.printError(arguments, console)
  }
}

private func parse(_ files: SpecFiles, _ arguments: ParsedArguments, _ console: any Console)
  -> ExitCode
{
  let modules: ModuleSet
  do {
    if let text = files.configuration { _ = try Configuration(parsing: text) }
    modules = try files.loadModules()
  } catch {
    return Command.failWithDiagnostics(error.diagnostics, .badInput, arguments, console)
  }
  console.writeError(modules.warnings.rendered)
  let report = SpecParseReport(modules)
  console.writeLine(arguments.has(.json) ? report.json : report.text)
  return .met
}

private func check(_ files: SpecFiles, _ arguments: ParsedArguments, _ console: any Console)
  throws(RunFailure) -> ExitCode
{
  let text = try files.requireConfiguration()
  var report = SpecCheckReport(modulePath: files.module.name, configurationPath: text.name)
  let start = ProcessClock.cpuMicroseconds
  do throws(SpecError) {
    if !arguments.has(.noExpect) { report.expectation = try SpecExpectation(in: text) }
    let (modules, configuration) = (try files.loadModules(), try Configuration(parsing: text))
    (report.diagnostics, report.configuration) = (modules.warnings, configuration)
    let specification = try Specification(modules, configuration)
    let progress = ProgressBar(on: console, total: 0, unit: "states")
    defer { progress.finish() }
    Interrupt.installHandlers()
    let result = try SpecCheck(specification, searchOptions(arguments, progress))
    report.result = result
    report.diagnostics += result.diagnostics
  } catch {
    report.diagnostics += error.diagnostics
  }
  report.isInterrupted = Interrupt.isRequested
  (report.cpuUs, report.peakBytes) = (ProcessClock.cpuMicroseconds - start, ProcessClock.peakBytes)
  let exit = report.isRefused ? .badInput : ExitCode(report.outcome)
  if arguments.has(.json) {
    console.writeLine(report.json(exit: Int(exit.rawValue)))
  } else if exit != .badInput {
    console.write(report.text(isBrief: !arguments.has(.verbose)))
  }
  console.writeError(report.diagnostics.rendered)
  return exit
}

private func searchOptions(_ arguments: ParsedArguments, _ progress: ProgressBar) -> SearchOptions {
  var options = SearchOptions()
  options.workers = ThreadPool(count: arguments.intValue(.workers) ?? processorCount)
  let (start, milliseconds) = (ProcessClock.elapsedMicroseconds, arguments.uint64Value(.time))
  options.limits = SearchLimits(
    states: arguments.intValue(.states) ?? .max, bytes: arguments.intValue(.memory) ?? 4 << 30,
    depth: arguments.intValue(.depth) ?? .max
  ) {
    Interrupt.isRequested
      || (ProcessClock.elapsedMicroseconds - start) / 1_000 >= milliseconds ?? .max
  }
  options.limits.onProgress = { progress.setProgress(UInt64($0)) }
  return options
}
