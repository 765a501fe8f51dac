import Determinism
import Diagnostics
import Host
import ModelChecking
import Outcomes
import Registration
import Reporting
import Runner
import TemporalLogic

/// Why something was not checked.
struct CheckRefusal: Error {
  let exit: ExitCode
  let diagnostics: [Diagnostic]
  /// Whether the user has been told already.
  var isTold = false
}

extension CheckRefusal {
  /// Something is wrong with a word of a command line.
  init(
    _ exit: ExitCode, _ words: [String], at place: Int, _ code: some DiagnosticCode,
    _ message: String, hint: String?
  ) {
    let line = CommandLineText(words)
    self.init(exit: exit, diagnostics: [line.diagnostic(code, at: place, message, hint: hint)])
  }

  /// A file could not be read or written, which the user is told at once.
  init(_ error: FileError, _ console: any Console) {
    self.init(exit: Command.report(error, console), diagnostics: [error.diagnostic], isTold: true)
  }

  /// Something is wrong with a block of a folder.
  init(
    _ exit: ExitCode, block: String, of folder: String, _ code: some DiagnosticCode,
    _ message: String, hint: String
  ) {
    let diagnostic = Diagnostic(
      file: Path.join(folder, block), position: SourcePosition(line: 1, column: 1), code: code,
      message: message, hint: hint)
    self.init(exit: exit, diagnostics: [diagnostic])
  }
}

/// One check of one model or scenario.
struct CheckWork {
  private let subject: CheckSubject
  private let arguments: ParsedArguments
  private let console: any Console
  private let request: ModelRequest

  /// The most memory unless the user says otherwise.
  static let usualBytes: UInt64 = 4 << 30

  init(_ subject: CheckSubject, _ arguments: ParsedArguments, _ console: any Console) {
    (self.subject, self.arguments, self.console) = (subject, arguments, console)
    var request = ModelRequest(
      variant: subject.variant, bounds: subject.bounds, properties: subject.properties,
      walks: RandomWalks(
        seed: arguments.number(.seed).flatMap { try? Seed($0) } ?? .standard,
        walks: arguments.count(.walks) ?? 1_000,
        steps: arguments.count(.steps) ?? 100))
    request.search = arguments.text(.search).flatMap(ModelRequest.Search.init) ?? .bfs
    request.usesHints = subject.reductions.contains("hints")
    request.options.usesPartialOrderReduction =
      request.usesHints || subject.reductions.contains("por")
    request.options.usesSymmetry = subject.reductions.contains("symmetry")
    request.isAround = arguments.has(.around)
    request.options.stopsAtViolation = subject.stopsAtViolation
    request.options.workers = ThreadPool(count: arguments.count(.workers) ?? processorCount)
    self.request = request
  }

  /// Refuses options that do not go together.
  private func refuseContradictions() throws(CheckRefusal) {
    if request.isAround && subject.save == nil {
      throw CheckRefusal(
        .usage, ["check"] + arguments.operands + ["--around"], at: 2, CheckDiagnostic.notAround,
        "a model has no schedule to look around",
        hint: "check a scenario with 'schedule:'")
    }
    if request.options.usesPartialOrderReduction && request.search != .bfs {
      throw CheckRefusal(
        .usage, ["check"] + arguments.operands + ["--reduce", subject.reductions[0]], at: 3,
        CheckDiagnostic.noReduction,
        "a search '\(request.search.rawValue)' cannot use partial-order reduction",
        hint: "leave '--reduce' or '--search' out")
    }
  }

  func perform() throws(CheckRefusal) -> ExitCode {
    try refuseContradictions()
    if arguments.has(.explore) {
      let command = ShellWord.line(["nocturne", "check"] + subject.words + ["--explore"])
      let save = subject.saveWalk.map { save in { save($0, $1, command) } }
      var explorer = CheckExplorer(try subject.walk(), save: save, console)
      return explorer.perform()
    }
    if let path = arguments.text(.graph) { return try draw(path) }
    return try search()
  }

  private func search() throws(CheckRefusal) -> ExitCode {
    let progress = ProgressBar(on: console, total: 0, unit: "states")
    var request = request
    request.options.limits = limits(progress)
    let start = ProcessClock.cpuMicroseconds
    let outcome: CheckOutcome
    // A killed search must not leave an earlier pass as the last word. If this write fails, so does the final one.
    let marker = Path.join(arguments.resultsFolder, unfinishedResult.path)
    let wasMarked = FileSystem.kind(of: marker) != nil
    if !wasMarked { try? unfinishedResult.write(below: arguments.resultsFolder) }
    do throws(CheckRefusal) {
      try checkOutput()
      let hold = try CheckCheckpoint(arguments)?.prepare(&request, subject, arguments, console)
      defer { hold?.letGo() }
      let scratch = try CheckSpill(arguments)?.prepare(&request, console, progress)
      defer { scratch?.close() }
      outcome = try subject.run(request)
    } catch {
      progress.finish()
      if !wasMarked { try? FileSystem.remove(marker) }
      throw error
    }
    progress.finish()
    var record = outcome.record
    (record.settings, record.unchecked) = (subject.settings, subject.unchecked)
    // What was found is told even where it cannot be saved.
    var (saved, unsaved) = (nil as (property: String, path: String)?, nil as CheckRefusal?)
    do throws(CheckRefusal) { saved = try save(outcome) } catch { unsaved = error }
    let spent = max(ProcessClock.cpuMicroseconds - start, 1)
    if Interrupt.isRequested, record.limit == "time" { record.limit = "interrupt" }
    if !arguments.has(.noExpect) { subject.expect(&record) }
    let document = CheckDocument(
      record, replay: replay, saved: saved, cpuUs: spent, peakBytes: ProcessClock.peakBytes)
    var exit = ExitCode(record.outcome)
    do throws(FileError) {
      try folder(document, exit).write(below: arguments.resultsFolder)
      if record.limit != "interrupt", (try? StandingResult.refuseForeign(marker)) != nil {
        try? FileSystem.remove(marker)
      }
    } catch {
      unsaved = CheckRefusal(error, console)
    }
    if let unsaved { exit = exit.combined(with: unsaved.exit) }
    if arguments.has(.json) {
      console.writeLine(
        document.json(exit: Int(exit.rawValue), diagnostics: unsaved?.diagnostics ?? []))
    } else {
      console.write(document.text)
    }
    if Interrupt.isRequested { console.writeErrorLine("interrupted before the end") }
    if console.isTerminal { tellCost(record, spent) }
    return exit
  }

  /// The undecided result that stands on disk while the search runs.
  private var unfinishedResult: ResultFolder {
    var record = CheckRecord(
      model: subject.name, variant: subject.variant, search: request.search.rawValue, workers: 1,
      isComplete: false, limit: "interrupt", counts: .init(), collisionProbability: "0")
    record.properties = subject.properties.map {
      .init(name: $0, about: "", verdict: .inconclusive, expected: nil, example: nil)
    }
    return folder(CheckDocument(record, replay: replay, cpuUs: 0, peakBytes: 0), .inconclusive)
  }

  /// The folder of results.
  private func folder(_ document: CheckDocument, _ exit: ExitCode) -> ResultFolder {
    var words = command + arguments.texts(.property).flatMap { ["--property", $0] }
    if let time = arguments.number(.time) { words += ["--time", "\(time) ms"] }
    if let bytes = arguments.number(.memory) { words += ["--memory", "\(bytes) B"] }
    if arguments.has(.noExpect) { words.append("--no-expect") }
    // `--case a --reduce por` stands under `a,reduce=por`, as `run` would name it.
    let changes = words.indices.dropFirst(3).compactMap { index -> String? in
      guard words[index].hasPrefix("--"), words[index] != "--variant" else { return nil }
      let name = String(words[index].dropFirst(2))
      guard index + 1 < words.count, !words[index + 1].hasPrefix("--") else { return name }
      return (["case", "set", "bounds"].contains(name) ? "" : name + "=") + words[index + 1]
    }
    let bounds = document.record.bounds.map { ($0.name, "\($0.value)") }
    return ResultFolder(
      document, exit: Int(exit.rawValue), changes: changes,
      settings: RunSettings(command: words, settings: bounds))
  }

  /// Writes the graph of states.
  private func draw(_ path: String) throws(CheckRefusal) -> ExitCode {
    if OwnFile.isForeign(path, comment: "//") {
      throw occupied(path, ["check"] + arguments.operands + ["--graph", path])
    }
    var graph = CheckGraph(
      try subject.walk(), limit: arguments.count(.states) ?? CheckGraph.usualStates)
    let text = graph.text(name: subject.words[0])
    do throws(FileError) {
      try OwnFile.write(text, to: path, comment: "//")
    } catch {
      throw CheckRefusal(error, console)
    }
    console.writeLine(
      "written: \(path), \(graph.count) states"
        + (graph.isWhole ? "" : ", and more are left out; '--states' says how many to draw"))
    return graph.isWhole ? .met : .inconclusive
  }

  /// Refuses to save what is no scenario, or over what somebody else has written.
  private func checkOutput() throws(CheckRefusal) {
    guard let path = arguments.text(.save) else { return }
    let words = ["check"] + arguments.operands + ["--save", path]
    if subject.save == nil {
      throw CheckRefusal(
        .usage, words, at: 2, CheckDiagnostic.notSaved,
        "a model's run cannot be saved as a scenario",
        hint: "check a scenario, or a model's counterexample with '--explore'")
    }
    if OwnFile.isForeign(path) { throw occupied(path, words) }
  }

  private func occupied(_ path: String, _ words: [String]) -> CheckRefusal {
    CheckRefusal(
      .usage, words, at: words.count - 1, UsageDiagnostic.occupied,
      "'\(path)' exists, and 'check' has not written it, or somebody has changed it since",
      hint: "name another file, or remove this one first")
  }

  /// Writes the first path of those that violate a property; its property, if there is one.
  private func save(_ outcome: CheckOutcome) throws(CheckRefusal) -> (
    property: String, path: String
  )? {
    guard let path = arguments.text(.save), let save = subject.save else { return nil }
    guard let script = outcome.scripts.first else {
      console.writeErrorLine("nothing was saved: no property is violated by a finite run")
      return nil
    }
    guard let text = save(script, replay(script.property), outcome.record.givesShortest) else {
      console.writeErrorLine(
        "nothing was saved: no simulation of \(CheckedScenario.maxSeeds) seeds repeats the path"
      )
      return nil
    }
    do throws(FileError) {
      try OwnFile.write(text, to: path)
    } catch {
      throw CheckRefusal(error, console)
    }
    return (script.property, path)
  }

  private func limits(_ progress: ProgressBar) -> SearchLimits {
    let start = ProcessClock.elapsedMicroseconds
    let most = arguments.number(.time).map { $0 * 1_000 }
    var limits = SearchLimits(
      states: arguments.count(.states) ?? subject.states ?? .max,
      bytes: Int(arguments.number(.memory) ?? subject.bytes ?? Self.usualBytes),
      depth: arguments.count(.depth) ?? .max
    ) {
      if Interrupt.isRequested { return true }
      return most.map { ProcessClock.elapsedMicroseconds - start >= $0 } ?? false
    }
    limits.tell = { progress.reach(UInt64($0)) }
    return limits
  }

  private func tellCost(_ record: CheckRecord, _ spent: UInt64) {
    let rate = UInt64(record.counts.distinct) * 1_000_000 / spent
    let bytes = UInt64(record.counts.tableBytes + record.counts.frontierBytes)
    let spilled = UInt64(record.counts.spilledBytes)
    console.writeErrorLine(
      "\(ProgressBar.grouped(rate)) distinct states a CPU second; \(ProgressBar.grouped(bytes)) bytes "
        + "of tables, \(ProgressBar.grouped(ProcessClock.peakBytes)) of the process at most"
        + (spilled == 0 ? "" : ", \(ProgressBar.grouped(spilled)) on disk"))
  }

  /// The words of a command that searches in the same way.
  private var command: [String] {
    var words = ["nocturne", "check"] + subject.words
    if request.search != .bfs { words += ["--search", request.search.rawValue] }
    if request.search == .random {
      let walks = request.walks
      words += [
        "--seed", "\(walks.seed.value)", "--walks", "\(walks.walks)", "--steps", "\(walks.steps)",
      ]
    }
    if let reduce = arguments.text(.reduce) { words += ["--reduce", reduce] }
    if let depth = arguments.count(.depth) { words += ["--depth", "\(depth)"] }
    if let states = arguments.count(.states) { words += ["--states", "\(states)"] }
    return words
  }

  /// The command that checks one property in the same way.
  private var replay: @Sendable (String) -> String {
    let line = ShellWord.line([Command.program] + command.dropFirst())
    return { "\(line) --property \(ShellWord.quoted($0))" }
  }
}
