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
      and stops at the first violation. It reads TLC's configuration format, and counts states as \
      TLC does. --simulate tests safety on random walks of --depth states (default: 100), and \
      skips liveness. It draws each RandomSubset from --seed.
      'check FILE.cfg' finds the module from the file's name: M_a.cfg belongs to M_a.tla, or else \
      to M.tla.
      'check NAME' checks a shipped module in each of its configurations. Your own copy of a \
      shipped file replaces that file if the copy is in the current folder, in NAME/ or below \
      specs/.
      'parse MODULE.tla' checks only the syntax and the names, in the module and its imports.
      'xref' links the papers' claims to properties, operators, actions and scenarios. Name a \
      claim, a property or a module to see only its rows. It exits with 1 if a reference is \
      broken.
      'check' exits with 1 for a violation, a deadlock or an expression that cannot be evaluated. \
      If the configuration has a line such as '\\* expect: verdict=violated violated=Agreement', \
      that result exits with 0, unless you pass --no-expect. The exit code is 2 if a limit or \
      Ctrl-C stopped the search, or if --simulate found no violation. It is 65 if the module is \
      invalid or uses an unsupported feature.
      """,
    operands: Operands(
      "check|parse MODULE.tla|NAME | xref [WORD]", count: 1...2,
      kind: .verb(["check", "parse", "xref"]))
  ) { call throws(RunFailure) in try call.runSpecCommand() }
}

extension Invocation {
  fileprivate func runSpecCommand() throws(RunFailure) -> ExitCode {
    let verb = arguments.operands[0]
    if verb == "xref" { return try crossReference() }
    guard arguments.operands.count == 2 else {
      throw line.usageError(
        UsageDiagnostic.missingOperand, at: 2, "'spec \(verb)' takes a module",
        hint: "usage: nocturne spec \(Subcommand.specification.operands.usage)")
    }
    if verb == "parse" { return try parse(SpecFiles.all(arguments)[0]) }
    var writer = verdictWriter(of: [])
    do {
      let files = try SpecFiles.all(arguments)
      // A configuration that is missing is a mistake in the command line.
      if files[0].configuration == nil { _ = try files[0].requireConfiguration() }
      writer = verdictWriter(of: files)
      writer.begin()
      return try check(files, writer)
    } catch {
      let isMissing = error.diagnostics.contains { FileSystem.kind(of: $0.file) == nil }
      writer.fail(error, isNameMissing: isMissing)
      throw error
    }
  }

  /// The options that change which states a search visits.
  private static let searchOptions: [Option] = [
    .library, .noDeadlock, .simulate, .walks, .depth, .seed, .states,
  ]

  private func verdictWriter(of files: [SpecFiles]) -> VerdictWriter {
    // A search with a higher limit replaces the one that the limit has stopped.
    let options =
      [Option.config, .noExpect] + Self.searchOptions.filter { $0.name != Option.states.name }
    let operand = arguments.operands[1]
    // The names of shipped modules and configurations are no paths.
    let paths = ([operand] + arguments.stringValues(.config)).filter {
      $0.contains(".") || $0.contains("/")
    }
    return VerdictWriter(
      self, arguments.operands + options.flatMap(arguments.words),
      files: paths + arguments.stringValues(.library),
      streams: files.flatMap { $0.module.bytes + ($0.configuration?.bytes ?? []) })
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

  private func check(_ all: [SpecFiles], _ writer: VerdictWriter) throws(RunFailure) -> ExitCode {
    // An error in any file comes before the first search. A search keeps its values, so each
    // specification is loaded again, and freed after its search.
    let loaded = try all.dropFirst().map { files throws(RunFailure) in try load(files) }
    let refused = loaded.first { $0.specification == nil && $0.report.isRefused }?.report
    var reports = refused.map { [$0] } ?? []
    for files in all where refused == nil { reports.append(try search(load(files))) }
    if let refused = reports.first(where: \.isRefused) { reports = [refused] }
    let verdict = reports.reduce(ExitCode.met) {
      $0.combined(with: $1.isRefused ? .badInput : ExitCode($1.outcome))
    }
    let answer = verdict == .badInput ? "" : reports.text(isBrief: true)
    let exit = writer.finish(
      verdict, json: reports.withoutCosts.json, text: answer + reports.diagnostics.rendered)
    let shown = reports.mostNotable
    if arguments.has(.json) {
      console.writeLine(
        reports.json.output(of: "spec", exit: exit.rawValue, diagnostics: reports.diagnostics))
    } else if verdict != .badInput {
      console.write(arguments.has(.verbose) ? reports.text(isBrief: false) : answer)
      let name = shown?.caseName ?? arguments.stringValue(.config)
      shown?.searchReport.flatMap(FailurePage.init)?.save(
        subject: shown?.subject ?? "", details: name.map { [Path.name(of: $0)] } ?? [], arguments,
        console)
    }
    console.writeError(reports.diagnostics.rendered)
    return exit
  }

  /// The specification is nil if it was refused.
  private typealias LoadedSpec = (report: SpecCheckReport, specification: Specification?)

  private func load(_ files: SpecFiles) throws(RunFailure) -> LoadedSpec {
    let text = try files.requireConfiguration()
    func command(_ configuration: [String]) -> String {
      CommandLineText.shellLine(
        ["spec"] + arguments.operands + configuration + Self.searchOptions.flatMap(arguments.words))
    }
    var report = SpecCheckReport(
      modulePath: files.module.name, configurationPath: text.name,
      subject: files.caseName == nil ? Path.name(of: text.name) : arguments.operands[1],
      caseName: files.caseName,
      command: command(files.caseName.map { ["--config", $0] } ?? arguments.words(of: .config)))
    let start = ProcessClock.cpuMicroseconds
    var specification: Specification?
    do throws(SpecError) {
      if !arguments.has(.noExpect) { report.expectation = try SpecExpectation(in: text) }
      let modules = try files.loadModules()
      try files.refuseUnusedCopies(of: modules.givenTexts + [text])
      var configuration = try Configuration(parsing: text)
      report.diagnostics = modules.warnings
      report.texts = SpecLibrary.origins(of: modules.givenTexts + [text])
      if arguments.has(.noDeadlock) { configuration.checksDeadlock = false }
      let seed: UInt64? = arguments.has(.simulate) ? CheckOptions(arguments).walks.seed.value : nil
      specification = try Specification(modules, configuration, sampleSeed: seed)
    } catch {
      report.diagnostics += error.diagnostics
    }
    report.cpuUs = ProcessClock.cpuMicroseconds - start
    return (report, specification)
  }

  private func search(_ loaded: LoadedSpec) throws(RunFailure) -> SpecCheckReport {
    var report = loaded.report
    let start = ProcessClock.cpuMicroseconds
    if let specification = loaded.specification { try search(specification, &report) }
    report.isInterrupted = Interrupt.isRequested
    report.cpuUs += ProcessClock.cpuMicroseconds - start
    report.peakBytes = ProcessClock.peakBytes
    return report
  }

  private func search(_ model: Specification, _ report: inout SpecCheckReport) throws(RunFailure) {
    Interrupt.installHandlers()
    let progress = ProgressBar(on: console, total: 0, unit: "states")
    defer { progress.finish() }
    progress.setSuffix(report.caseName.map { "  case \($0)" } ?? "")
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
