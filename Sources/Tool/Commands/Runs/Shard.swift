import NocturneKit
import Host
import Outcomes
import Reporting
import Runner

/// One machine's share of a seed sweep.
@Canonical
struct Shard: Canonical {
  /// The shard's number, in `1...count`.
  var number: Int
  var count: Int
  /// The digest of the code that made the results.
  var code = ""
  /// The results, by case.
  var sums: [CaseTotals] = []

  var isInRange: Bool { 1 <= number && number <= count && count <= 1_000_000 }

  /// This shard's seeds for a case. The assignment rotates by case, to balance the load.
  func assignedSeeds(of seeds: SeedRange, case index: Int) -> SeedRange? {
    seeds.shard((number + index) % count, of: count)
  }

  /// Whether the shard has exactly its planned seeds. Only traps may end a case early.
  func matchesPlan(_ plan: RunPlan) -> Bool {
    isInRange && sums.count == plan.caseCount
      && sums.enumerated().allSatisfy { index, sum in
        let seeds = sum.coveredSeeds
        guard let part = assignedSeeds(of: plan.outline.seeds, case: index) else {
          return seeds.isEmpty
        }
        return (part.first...part.last).starts(with: seeds)
          && (seeds.count == part.count || !sum.traps.isEmpty)
      }
  }
}

extension Shard {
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

extension LoadedScenario {
  /// Computed once for all scenarios, because the executable is large.
  private static let programDigest = Result { () throws(FileError) in
    Hashing.blake2b(try FileSystem.content(of: Subprocess.ownExecutable(), limit: 1 << 31)).bytes
  }

  /// A digest of this program, and of the code that its children run.
  func codeDigest() throws(RunFailure) -> String {
    let program = try Self.programDigest.mapError(RunFailure.file).get()
    do {
      return Hashing.blake2b(program + (try host?.identifyCode() ?? [])).hex
    } catch {
      throw .childFailed(error)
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
  /// Runs one shard, such as `3/16`, of every case, and saves the result for `merge`.
  func runAndSave(shard text: String) throws(RunFailure) -> ExitCode {
    var shard = try Shard(parsing: text, arguments)
    shard.code = try input.codeDigest()
    // Mark the run as unfinished until `merge`, so that an older result is not taken as current.
    if FileSystem.kind(of: planPath) != nil { try writePlan(results: nil) }
    let parts = input.cases.indices.map { shard.assignedSeeds(of: seeds, case: $0) }
    let runs = parts.reduce(UInt64(0)) { $0 &+ UInt64($1?.count ?? 0) }
    let progress = ProgressBar(on: console, total: runs, unit: "runs", parts: 1_000)
    var sweep = sweep
    sweep.onProgress = { progress.advance(by: $0) }
    for (scenarioCase, part) in zip(input.cases, parts) {
      let totals = if let part { try sweep.runSeeds(part, of: scenarioCase) } else { CaseTotals() }
      shard.sums.append(totals)
    }
    progress.finish()
    if Interrupt.isRequested {
      console.writeErrorLine("interrupted: the shard was not written")
      return .inconclusive
    }
    if let gap = input.endChildren().first {
      console.writeErrorLine("the shard was not written, because \(gap.reason)")
      return .inconclusive
    }
    let path =
      "\(FileName.percentEncoded(plan.outline.scenario))/shards/\(plan.name)/shard-\(shard.number)-of-\(shard.count)"
    try write(
      ResultFolder(
        record: ResultRecord(content: .shard(shard), plan: plan).bytes, at: path,
        settings: RunSettings(command: plan.command + ["--shard", text], settings: [])))
    let reports = zip(input.cases, shard.sums).map { sweep.makeCaseReport(of: $0, $1) }
    if let failure = RunReport(input, seeds, reports).childFailure { throw .trap(failure) }
    let failed = reports.first { $0.hasDefinitelyFailed || $0.hasUnexpectedStall }
    if let failed {
      console.writeLine("\(RunSummary.progressLine(for: failed))\nreplay: \(failed.replay)")
    }
    if !arguments.has(.quiet) {
      console.writeLine(
        "shard \(text): \(runs) runs in \(Path.join(arguments.resultsFolder, path)); 'nocturne merge' gives the verdicts"
      )
    }
    return failed == nil ? .met : .unmet
  }
}
