import NocturneKit
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// A stored result that `replay` repeats.
struct RecordedRun {
  let folder: String
  let input: LoadedScenario
  let scenarioCase: ScenarioCase
  /// The stored report, which has exactly one case.
  let report: RunReport
  /// The version that has made it, unless that is this one.
  let otherVersion: String?

  /// Loads the result folder that the command line names; nil if it names a scenario instead.
  static func loadIfResultFolder(_ arguments: ParsedArguments, _ systems: Registry<SystemEntry>)
    throws(RunFailure)
    -> RecordedRun?
  {
    let folder = arguments.operands[0]
    guard FileSystem.kind(of: folder) == .folder else { return nil }
    let hasRecord = FileSystem.kind(of: Path.join(folder, ResultFolder.recordFile)) != nil
    if !hasRecord, ScenarioLocator.resolvePath(folder) != nil { return nil }
    for option in [Option.case, .set, .variant, .crypto, .spec] where arguments.has(option) {
      throw .optionError(
        option, arguments, OptionDiagnostic.conflicting,
        "'--\(option.name)' contradicts the folder of results",
        hint: "leave it out, or replay the scenario that run.txt names")
    }
    let result = StoredResult(folder)
    if hasRecord, result.isUnreadable { throw result.error }
    guard let report = result.report, let plan = result.record?.plan else {
      throw .storedResultError(
        folder, "the folder holds no result of 'run'",
        hint: "name a scenario, or a folder such as results/<scenario>/<variant>/<case>/<seed>")
    }
    let input = try LoadedScenario(
      plan, in: folder, systems, otherVersion: result.otherVersion)
    guard let scenarioCase = input.cases.first(where: { $0.name == report.cases[0].name }),
      firstFailingSeed(report) ?? 0 <= report.seeds.last
    else { throw .damagedResultError(folder) }
    return RecordedRun(
      folder: folder, input: input, scenarioCase: scenarioCase, report: report,
      otherVersion: result.otherVersion)
  }

  private static func firstFailingSeed(_ report: RunReport) -> UInt64? {
    let item = report.cases[0]
    return item.traps.first?.seed ?? item.listedSeeds.first { !$0.isMet }?.seed
      ?? item.mainViolation?.firstSeed
  }

  /// Returns the first failing seed, or else the first seed. Prints a note if there was a choice.
  func chooseSeed(_ console: any Console) -> UInt64 {
    let seeds = report.seeds
    let failing = Self.firstFailingSeed(report)
    if seeds.count > 1 {
      let sweep = "the sweep of seeds \(seeds.first) to \(seeds.last)"
      let which = failing == nil ? "of \(sweep), in which none failed" : "that failed in \(sweep)"
      console.writeErrorLine(
        "note: seed \(failing ?? seeds.first) is replayed, the first \(which); --seed chooses another"
      )
    }
    return failing ?? seeds.first
  }

  /// Returns a warning if the replay differs from the record, or passes although the record did
  /// not.
  ///
  /// - Parameter isWhole: True if the user chose no seed, so the replay represents the whole sweep.
  func discrepancy(with replay: RunReport, isWhole: Bool) -> (
    exit: ExitCode, diagnostic: Diagnostic
  )? {
    func makeWarning(_ message: String, hint: String) -> Diagnostic {
      Diagnostic(
        file: folder, position: SourcePosition(line: 1, column: 1),
        code: StoredResultDiagnostic.otherResult, severity: .warning, message: message, hint: hint)
    }
    let item = report.cases[0]
    let seed = replay.seeds.first
    let digest = replay.cases[0].digest
    let recorded =
      report.seeds == replay.seeds && item.runs == 1
      ? item.digest : item.listedSeeds.first { $0.seed == seed }?.traceDigest
    if let recorded, recorded != digest {
      let message =
        "the run of seed \(seed) differs from the recorded one: its digest is \(digest) now"
      let hint =
        otherVersion.map { "Nocturne \($0) made the result, and only that version repeats its run" }
        ?? "the scenario is the same, so the result was made by another build"
      return (otherVersion == nil ? .unmet : .inconclusive, makeWarning(message, hint: hint))
    }
    guard isWhole, !report.isMet, replay.isMet else { return nil }
    let message = "seed \(seed) passes, but the recorded result is \(report.conclusion)"
    return (ExitCode(report), makeWarning(message, hint: "report.txt in the folder says why"))
  }
}
