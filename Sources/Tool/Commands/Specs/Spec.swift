import NocturneHost
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner
import NocturneTLAModel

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
      --simulate checks safety on random walks of --depth states (default: 100); without a \
      violation its exit code is 2. \
      'parse MODULE.tla' checks only the syntax and the names, also of the imported modules. \
      'xref' joins the papers' claims with properties, operators, actions and scenarios. It exits \
      with 1 if a reference dangles.
      """,
    operands: Operands(
      "check|parse MODULE.tla | xref", count: 1...2, kind: .verb(["check", "parse", "xref"]))
  ) { call throws(RunFailure) in try call.runSpecCommand() }
}

extension Invocation {
  fileprivate func runSpecCommand() throws(RunFailure) -> ExitCode {
    let verb = arguments.operands[0]
    let count = arguments.operands.count
    guard count == (verb == "xref" ? 1 : 2) else {
      throw line.usageError(
        count == 1 ? UsageDiagnostic.missingOperand : .extraOperand, at: 2,
        "'spec \(verb)' takes \(count == 1 ? "a module" : "no further word")",
        hint: "usage: nocturne spec \(Subcommand.specification.operands.usage)")
    }
    if verb == "xref" { return try crossReference() }
    let files = try SpecFiles(arguments)
    return try verb == "parse" ? parse(files) : check(files)
  }

  private func parse(_ files: SpecFiles) throws(RunFailure) -> ExitCode {
    let modules: ModuleSet
    do {
      if let text = files.configuration { _ = try Configuration(parsing: text) }
      modules = try files.loadModules()
    } catch {
      throw .diagnostics(error.diagnostics)
    }
    console.writeError(modules.warnings.rendered)
    let report = SpecParseReport(modules)
    console.write((arguments.has(.json) ? report.json : report.text) + "\n")
    return .met
  }

  private func check(_ files: SpecFiles) throws(RunFailure) -> ExitCode {
    let text = try files.requireConfiguration()
    var report = SpecCheckReport(modulePath: files.module.name, configurationPath: text.name)
    let start = ProcessClock.cpuMicroseconds
    var specification: Specification?
    do throws(SpecError) {
      if !arguments.has(.noExpect) { report.expectation = try SpecExpectation(in: text) }
      let modules = try files.loadModules()
      var configuration = try Configuration(parsing: text)
      report.diagnostics = modules.warnings
      if arguments.has(.noDeadlock) { configuration.checksDeadlock = false }
      specification = try Specification(modules, configuration)
    } catch {
      report.diagnostics += error.diagnostics
    }
    if let specification { try search(specification, &report) }
    report.isInterrupted = Interrupt.isRequested
    report.cpuUs = ProcessClock.cpuMicroseconds - start
    report.peakBytes = ProcessClock.peakBytes
    let exit = report.isRefused ? .badInput : ExitCode(report.outcome)
    if arguments.has(.json) {
      console.writeLine(report.json(exit: Int(exit.rawValue)))
    } else if exit != .badInput {
      let options = [
        Option.config, .library, .noDeadlock, .simulate, .walks, .depth, .seed, .states,
      ]
      let words = ["spec"] + arguments.operands + options.flatMap(arguments.words)
      let command = CommandLineText.shellLine(words)
      console.write(report.text(command: command, isBrief: !arguments.has(.verbose)))
      report.searchReport(command: command).flatMap(FailurePage.init)?
        .save(
          subject: Path.name(of: text.name),
          details: arguments.stringValue(.config).map { [Path.name(of: $0)] } ?? [], arguments,
          console)
    }
    console.writeError(report.diagnostics.rendered)
    return exit
  }

  private func search(_ model: Specification, _ report: inout SpecCheckReport) throws(RunFailure) {
    Interrupt.installHandlers()
    let progress = ProgressBar(on: console, total: 0, unit: "states")
    defer { progress.finish() }
    var given = CheckOptions(arguments)
    if arguments.has(.simulate) {
      given.search = .random
      given.walks.steps = (given.maxDepth ?? 100) - 1
      given.maxDepth = nil
    }
    given.maxBytes = given.maxBytes ?? 4 << 30
    var request = given.makeRequest(properties: [])
    given.applyLimits(to: &request)
    request.options.usesSymmetry = true
    request.options.limits.onProgress = { progress.setProgress(UInt64($0)) }
    let folder = given.spillFolder.map { SpillFolder(path: $0, subject: arguments.operands[1]) }
    let scratch = try folder?.openStore(for: request)
    defer { scratch?.close() }
    request.options.spill = scratch.map { SpillOptions($0) { _ in } }
    do {
      let result = try SpecCheck(model, request.options, walks: request.randomWalks)
      report.result = result
      report.diagnostics = result.diagnostics
    } catch {
      switch error {
      case .refused(let diagnostics): report.diagnostics += diagnostics
      case .spill(let error): throw folder?.runFailure(for: error) ?? .internalFault([])
      }
    }
  }
}
