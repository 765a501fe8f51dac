import Cryptography
import Determinism
import Diagnostics
import Host
import Machine
import Outcomes
import Reporting
import Runner
import Scenarios

/// What one machine has run of a sweep.
@Canonical
struct Shard: Canonical {
  /// Which shard, from 1, and of how many.
  var number: Int
  var count: Int
  /// One for each case.
  var sums: [CaseSum] = []

  var isInRange: Bool { 1 <= number && number <= count && count <= 1_000_000 }

  /// Its seeds of a case. The parts rotate from case to case, so that many cases with few seeds spread evenly too.
  func part(of seeds: SeedRange, case index: Int) -> SeedRange? {
    seeds.part((number + index) % count, of: count)
  }

  /// Whether it holds exactly the seeds that the plan gives it. Only traps end a case early.
  func follows(_ plan: RunPlan) -> Bool {
    isInRange && sums.count == plan.caseCount
      && sums.enumerated().allSatisfy { index, sum in
        let seeds = sum.coveredSeeds
        guard let part = part(of: plan.outline.seeds, case: index) else { return seeds.isEmpty }
        return (part.first...part.last).starts(with: seeds)
          && (seeds.count == part.count || !sum.traps.isEmpty)
      }
  }
}

extension ScenarioRun {
  /// Runs a part of the seeds of every case, given as `3/16`, and writes it for `merge`.
  func perform(shard text: String) throws(RunFailure) -> ExitCode {
    let numbers = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) ?? 0 }
    var shard = Shard(number: numbers[0], count: numbers.last ?? 0)
    guard numbers.count == 2, shard.isInRange else {
      throw .option(
        .shard, arguments, RunDiagnostic.unknownForm, "'\(text)' is not a shard",
        hint: "write 3/16 for the third of 16; the first is 1")
    }
    // An earlier result of this sweep must not stand in for shards that are not merged yet.
    if FileSystem.kind(of: planPath) != nil { try writePlan(results: nil) }
    let parts = input.cases.indices.map { shard.part(of: seeds, case: $0) }
    let runs = parts.reduce(UInt64(0)) { $0 &+ UInt64($1?.count ?? 0) }
    let progress = ProgressBar(on: console, total: runs, unit: "runs", parts: 1_000)
    for (one, part) in zip(input.cases, parts) {
      if let part {
        shard.sums.append(try sum(one, part, progress) { _ in })
      } else {
        shard.sums.append(CaseSum())
      }
    }
    progress.finish()
    if Interrupt.isRequested {
      console.writeErrorLine("interrupted: the shard was not written")
      return .inconclusive
    }
    let path =
      "\(FileName.of(plan.outline.scenario))/shards/\(plan.name)/shard-\(shard.number)-of-\(shard.count)"
    try write(
      ResultFolder(
        record: ResultRecord(content: .shard(shard), plan: plan).bytes, at: path,
        settings: RunSettings(command: plan.command + ["--shard", text], settings: [])))
    let failed = zip(input.cases, shard.sums).lazy.map { report(of: $0, $1) }.first(
      where: \.hasFailedForGood)
    if let failed { console.writeLine("\(Screen.line(of: failed))\nreplay: \(failed.replay)") }
    if !arguments.has(.quiet) {
      console.writeLine(
        "shard \(text): \(runs) runs in \(Path.join(arguments.resultsFolder, path)); 'nocturne merge' gives the verdicts"
      )
    }
    return failed == nil ? .met : .unmet
  }
}
