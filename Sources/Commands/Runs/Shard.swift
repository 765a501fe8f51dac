import Cryptography
import Determinism
import Diagnostics
import Machine
import Outcomes
import Reporting
import Scenarios

/// What one machine has run of a sweep.
@Canonical
struct Shard: Canonical {
  /// What the name of its folder begins with.
  static let prefix = "shard-"

  var scenarioDigest: String
  /// The command that runs all shards at once.
  var command: [String]
  /// Which shard, from 1, and of how many.
  var number: Int
  var count: Int
  /// One for each case.
  var sums: [CaseSum] = []
}

extension ScenarioRun {
  /// Runs a part of the seeds of every case, given as `3/16`, and writes it for `merge`.
  func perform(shard text: String) throws(RunFailure) -> ExitCode {
    let numbers = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) ?? 0 }
    guard numbers.count == 2, 1 <= numbers[0], numbers[0] <= numbers[1], numbers[1] <= 1_000_000
    else {
      throw .usage([
        CommandLineText(["run", input.reference, "--shard", text]).finding(
          RunFinding.unknownForm, at: 3, "'\(text)' is not a shard",
          hint: "write 3/16 for the third of 16; the first is 1")
      ])
    }
    var shard = Shard(
      scenarioDigest: input.digest.hex, command: command, number: numbers[0], count: numbers[1])
    // The parts rotate from case to case, so that many cases with few seeds spread evenly too.
    let parts = input.cases.indices.map {
      seeds.part((shard.number + $0) % shard.count, of: shard.count)
    }
    let runs = parts.reduce(UInt64(0)) { $0 &+ UInt64($1?.count ?? 0) }
    let progress = ProgressBar(on: console, total: runs, unit: "runs", parts: 1_000)
    for (one, part) in zip(input.cases, parts) {
      if let part {
        shard.sums.append(try sum(one, part, progress) { _ in }.0)
      } else {
        shard.sums.append(CaseSum())
      }
    }
    progress.finish()
    if Interrupt.isRequested {
      console.writeErrorLine("interrupted: the shard was not written")
      return .inconclusive
    }
    let sweep =
      [arguments.text(.case), "\(seeds.first)-\(seeds.last)"].compactMap(\.self) + input.changes
    let path = [
      input.cases[0].scenario.name, "shards", sweep.joined(separator: ","),
      "\(Shard.prefix)\(shard.number)-of-\(shard.count)",
    ]
    .map { FileName.of($0) }.joined(separator: "/")
    try write(
      ResultFolder(
        shard, at: path, settings: RunSettings(command: command + ["--shard", text], settings: [])))
    console.writeLine(
      "shard \(text): \(runs) runs in \(Path.join(arguments.resultsFolder, path)); 'nocturne merge' gives the verdicts"
    )
    return .met
  }
}
