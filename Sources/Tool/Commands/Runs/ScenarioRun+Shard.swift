import NocturneExternalNodes
import NocturneKit
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Shard.Part {
  /// Parses the value of `--shard`, such as `3/16`.
  init(parsing text: String, _ arguments: ParsedArguments) throws(RunFailure) {
    let numbers = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) ?? 0 }
    self.init(number: numbers[0], count: numbers.last ?? 0)
    guard numbers.count == 2, isInRange else {
      throw .optionError(
        .shard, arguments, RunDiagnostic.unknownForm, "'\(text)' is not a shard",
        hint: "write 3/16 for the third of 16; the first is 1")
    }
  }
}

/// This program, the code that its children run, and the user's edits of shipped modules.
struct CodeIdentity {
  private var nodes: [UInt8]

  /// Computed once for all scenarios, because the executable is large.
  private static let programDigest = Result { () throws(FileError) in
    let file = try FileReader(Subprocess.ownExecutable())
    var digest: [UInt8] = []
    while case let piece = try file.read(1 << 16), !piece.isEmpty {
      digest = Hashing.blake2b(digest + piece).bytes
    }
    return digest
  }

  /// Reads the children's code at once, because the user may edit it while they run.
  init(_ input: LoadedScenario) throws(RunFailure) {
    do { nodes = try input.host?.identifyCode() ?? [] } catch { throw .childFailed(error) }
    do { nodes += try SpecCopies().editedFiles().flatMap(\.bytes) } catch { throw .file(error) }
  }

  func digest() throws(RunFailure) -> String {
    Hashing.blake2b(try Self.programDigest.mapError(RunFailure.file).get() + nodes).hex
  }
}

extension FileDigests {
  private static var currentFolder: String { (try? FileSystem.currentFolder()) ?? "" }

  /// Those of this command so far.
  static func current(after earlier: FileDigests = FileDigests()) -> FileDigests {
    FileDigests(LoadedFiles.all, in: currentFolder, after: earlier)
  }

  /// Names a file that has changed since; nil if none has.
  var change: String? {
    firstChange(in: Self.currentFolder, digest: LoadedFiles.currentDigest).map {
      "the file '\($0)'"
    }
  }
}

extension CaseReport {
  /// Whether a seed has stalled. That is no failure yet if another seed is expected to violate.
  fileprivate var hasUnexpectedStall: Bool {
    properties.contains { property in
      property.verdict == .presumablyViolated
        && !property.expectation.verdicts.contains { $0 == .presumablyViolated || $0 == .violated }
    }
  }
}

extension ScenarioRun {
  private func hasWholeShard(at path: String, code: String) -> Bool {
    guard let record = try? StoredResult(arguments.resultPath(path)).record,
      case .shard(let shard) = record.content
    else { return false }
    return !shard.isStopped && shard.code == code && record.plan == plan
      && shard.loaded.change == nil
  }

  /// Runs one shard, such as `3/16`, of every case, and saves the result for `merge`.
  func runAndSave(shard text: String) throws(RunFailure) -> ExitCode {
    var shard = Shard(part: try Shard.Part(parsing: text, arguments))
    shard.code = try CodeIdentity(input).digest()
    let path =
      "\(FileName.percentEncoded(plan.outline.scenario))/shards/\(plan.name)/\(shard.part.name)"
    // Its other shards could not be merged without it.
    try (try? StoredResult(arguments.resultPath(path)))?.requireOwnVersion(
      to: "continue this sweep", otherwise: "start all shards again with another --out")
    // Mark the run as unfinished until `merge`, so that an older result is not taken as current.
    if FileSystem.kind(of: Path.join(arguments.resultsFolder, planName)) != nil {
      try writePlan(results: nil)
    }
    let parts = input.cases.indices.map { shard.assignedSeeds(of: seeds, case: $0) }
    let runs = parts.reduce(UInt64(0)) { $0 &+ UInt64($1?.count ?? 0) }
    let progress = ProgressBar(on: console, total: runs, unit: "runs", parts: 1_000)
    var sweep = sweep
    sweep.onProgress = { progress.advance(by: $0) }
    if repeatsRuns { sweep.sample = RunSample(of: input, usesSecondProcess: true) }
    for (scenarioCase, part) in zip(input.cases, parts) {
      var totals = if let part { try sweep.runSeeds(part, of: scenarioCase) } else { CaseTotals() }
      // A scheduler's signal reaches the user's program too, and that end is no bug.
      if Interrupt.isRequested { totals.traps.removeAll { $0.child != nil } }
      shard.sums.append(totals)
    }
    progress.finish()
    shard.loaded = .current()
    try sweep.sample?.repeatRuns()
    if let failure = sweep.sample?.failure(arguments, console) { throw failure }
    let reports = zip(input.cases, shard.sums).map { sweep.makeCaseReport(of: $0, $1) }
    let failed = reports.first { $0.hasDefinitelyFailed || $0.hasUnexpectedStall }
    if let failed {
      let line = RunSummary.progressLine(for: failed)
      shard.failure = line
      console.writeLine(line)
      console.writeLine("replay: \(failed.replay)")
    }
    if let reason = Interrupt.isRequested ? "it was interrupted" : input.endChildren().first?.reason
    {
      console.writeErrorLine("this run of the shard cannot be merged, because \(reason)")
      shard.isStopped = true
      shard.replay = failed?.replay
    }
    if !shard.isStopped || !hasWholeShard(at: path, code: shard.code) {
      try write(
        ResultFolder(
          record: ResultRecord(content: .shard(shard), plan: plan).bytes, at: path,
          settings: RunSettings(command: plan.command + ["--shard", text], settings: [])))
    }
    if let failure = RunReport(input, seeds, reports).childFailure { throw .trap(failure) }
    if shard.isStopped { return failed == nil ? .inconclusive : .unmet }
    if !arguments.has(.quiet) {
      console.writeLine(
        "shard \(text): \(runs) runs in \(Path.join(arguments.resultsFolder, path)); 'nocturne merge' gives the verdicts"
      )
    }
    return failed == nil ? .met : .unmet
  }
}
