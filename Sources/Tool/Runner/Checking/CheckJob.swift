import NocturneKit
import NocturneDiagnostics
import NocturneHost
import NocturneModelChecking
import NocturneOutcomes
import NocturneReporting
import Synchronization

/// The search of one model or one case of a scenario.
package struct CheckJob {
  /// The microseconds after which a search is long. A small plain search may precede the set
  /// search, so that twice this time can pass.
  private static let longSearch: UInt64 = 4_000_000

  package let subject: any CheckTarget
  package let options: CheckOptions

  init(_ subject: some CheckTarget, _ options: CheckOptions) throws(RunFailure) {
    self.subject = subject
    self.options = options
    if usesPartialOrderReduction, options.search != .bfs {
      throw .checkCommandError(
        [name, "--reduce", subject.reductions.argument], CheckDiagnostic.unsupportedReduction,
        "a search '\(options.search.rawValue)' cannot use partial-order reduction",
        hint: "use '--reduce none', or leave '--search' out")
    }
  }

  private var name: String { subject.arguments[0] }
  private var usesPartialOrderReduction: Bool { subject.reductions.contains(.por) }

  /// The arguments after `nocturne check` that repeat the search.
  package var arguments: [String] { subject.arguments + options.searchArguments }

  /// Runs the search, and compares its verdicts with the expectations.
  ///
  /// - Parameter onStates: Called periodically with the number of states found.
  /// - Parameter onSpill: Called with the number of bytes on disk.
  /// - Parameter onGrowth: Called for a long search of nodes, and again if the cause changes.
  package func search(
    onStates: @escaping @Sendable (Int) -> Void = { _ in },
    onSpill: @escaping @Sendable (Int) -> Void = { _ in },
    onGrowth: (@Sendable (StateGrowth) -> Void)? = nil
  ) throws(RunFailure) -> (document: ModelCheckReport, counterexamples: [ScriptedCounterexample]) {
    var request = makeRequest()
    request.options.limits.onProgress = onStates
    if let onGrowth { request.makeGrowthWatcher = Self.watchers(calling: onGrowth) }
    let lock = try options.checkpoint?.lockAndAttach(to: &request, subject: name)
    defer { lock?.unlock() }
    let scratch = try spillFolder?.openStore(for: request)
    defer { scratch?.close() }
    request.options.spill = scratch.map { SpillOptions($0) { onSpill($0) } }

    let start = ProcessClock.cpuMicroseconds + ProcessClock.childrenMicroseconds
    let outcome: CheckOutcome
    do { outcome = try subject.search(request) } catch { throw runFailure(for: error) }
    var document = makeDocument(outcome.record)
    if Interrupt.isRequested, document.record.limit == "time" {
      document.record.limit = "interrupt"
    }
    if !options.ignoresExpectations { subject.addExpectations(to: &document.record) }
    document.cpuUs = max(
      ProcessClock.cpuMicroseconds + ProcessClock.childrenMicroseconds - start, 1)
    document.peakBytes = ProcessClock.peakBytes
    return (document, outcome.scripts)
  }

  /// Makes a watcher for each search of a job. Together they do not repeat a cause.
  private static func watchers(calling onGrowth: @escaping @Sendable (StateGrowth) -> Void)
    -> @Sendable () -> GrowthWatcher
  {
    let lastCause = Mutex<StateGrowth.Kind?>(nil)
    return {
      let start = ProcessClock.elapsedMicroseconds
      let dueAge = Atomic(longSearch)
      return { measure in
        let age = ProcessClock.elapsedMicroseconds - start
        guard age >= dueAge.load(ordering: .relaxed) else { return }
        dueAge.store(2 * age, ordering: .relaxed)
        guard let cause = measure(false)?.kind,
          lastCause.withLock({ exchange(&$0, with: cause) }) != cause,
          let growth = measure(true)
        else { return }
        onGrowth(growth)
      }
    }
  }

  /// Calls `body`, or throws if it trapped in an earlier worker process.
  package func reportingTraps<Value>(_ body: () throws(RunFailure) -> Value) throws(RunFailure)
    -> Value
  {
    let replay = command(with: subject.arguments)
    if let result = Traps.runUnlessKnownToTrap(replay, { Result(catching: body) }) {
      return try result.get()
    }
    let diagnostic = CommandLineText(["check"] + subject.arguments).diagnostic(
      RunDiagnostic.trapped, at: 1, "a node or a model trapped, so the search has no verdict",
      hint: "the backtrace shows where; if 'run' finds a seed that traps, it names the step too")
    throw .searchTrap(diagnostic, replay: replay)
  }

  package func startWalk() throws(RunFailure) -> any SteppableModel {
    do { return try subject.startWalk() } catch { throw runFailure(for: error) }
  }

  /// The result of a search that has not finished: every property is undecided.
  package var unfinishedDocument: ModelCheckReport {
    var record = ModelCheckResult(
      model: name, variant: "", search: options.search.rawValue, workers: 1, isComplete: false,
      limit: "interrupt", counts: .init(), collisionProbability: "0")
    record.isSkipped = true
    if subject is ScenarioCheckTarget { record.engine = .cluster }
    record.properties = subject.properties.map {
      .init(name: $0, about: "", verdict: .inconclusive, expected: nil, example: nil)
    }
    return makeDocument(record)
  }

  private func makeDocument(_ record: ModelCheckResult) -> ModelCheckReport {
    var document = ModelCheckReport(
      record, command: ShellQuoting.commandLine(CommandLineText.command(["check"] + arguments)))
    document.chosenProperties = options.properties
    document.largerCommand = (subject as? ModelCheckTarget)?.arguments(beyond: record).map {
      command(with: $0)
    }
    subject.addNameAndSettings(&document.record)
    return document
  }

  private func command(with target: [String]) -> String {
    let properties = options.properties.flatMap { ["--property", $0] }
    return CommandLineText.shellLine(["check"] + target + options.searchArguments + properties)
  }

  private func makeRequest() -> ModelCheckRequest {
    var request = options.makeRequest(properties: subject.properties)
    request.options.usesPartialOrderReduction = usesPartialOrderReduction
    request.options.usesSymmetry = subject.reductions.contains(.symmetry)
    // This text identifies the search in a checkpoint. It omits NoDeadlock, which may be added on
    // resuming, because deadlocks are always recorded.
    let properties = subject.properties.filter { $0 != ModelProperty.noDeadlock.name }
    request.options.subject = ShellQuoting.commandLine(
      ["nocturne", ProductVersion.text, "check"] + subject.arguments
        + properties.flatMap { ["--property", $0] })
    subject.configure(&request)
    options.applyLimits(to: &request)
    return request
  }

  private var spillFolder: SpillFolder? {
    options.spillFolder.map { SpillFolder(path: $0, subject: name) }
  }

  private func runFailure(for error: ModelCheckError) -> RunFailure {
    func engineError(_ reason: String, hint: String? = nil) -> [Diagnostic] {
      .checkArgumentError(
        [name], CheckDiagnostic.engineFailure, "'\(name)' cannot be checked: \(reason)", hint: hint)
    }
    return switch error {
    case .unsupported(let field, let reason, let hint): refusal(of: field, reason, hint: hint)
    case .child(let failure): .childFailed(failure)
    case .engine(.checkpoint(let error)):
      options.checkpoint?.runFailure(for: error, subject: name)
        ?? .internalFault(engineError("the search cannot be saved"))
    case .engine(.spill(let error)):
      spillFolder?.runFailure(for: error) ?? .internalFault(engineError("the search cannot spill"))
    case .engine(.tooMany(let kind, let count)):
      .diagnostics(
        engineError(
          "it has \(count) \(kind), and the maximum is 64",
          hint: "make it smaller, or check fewer properties with '--property'"))
    case .engine(.notRepeatable):
      .internalFault(engineError("it gives different steps for the same state"))
    case .engine(.failed): .internalFault(engineError("it reported an error in some state"))
    case .engine(.unsound(let reason)): .internalFault(engineError(reason))
    case .engine(.graph(let reason)):
      .internalFault(engineError("a formula cannot be checked: \(reason)"))
    }
  }

  private func refusal(of field: String, _ reason: String, hint: String?) -> RunFailure {
    var diagnostics = [Diagnostic].checkArgumentError(
      [name], CheckDiagnostic.unsupportedField, "'\(name)' cannot be explored: \(reason)",
      hint: hint ?? "see the field '\(field)'")
    let path = field.split(separator: ".").map(String.init)
    if let source = (subject as? ScenarioCheckTarget)?.input.cases[0].location(of: path) {
      diagnostics[0].setSourceRange(to: source.range, in: source.text)
    }
    return .diagnostics(diagnostics)
  }
}

extension [CheckJob] {
  /// The warnings of all cases, without repetitions.
  package var warnings: [Diagnostic] { flatMap(\.subject.warnings).withoutDuplicates }
}
