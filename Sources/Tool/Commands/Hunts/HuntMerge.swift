import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Invocation {
  /// Merges the shards of each hunt, and shrinks each bug once.
  func mergeHunts(_ shards: [StoredHunt]) throws(RunFailure) -> ExitCode {
    if let option = [Option.each, .explain, .quiet].first(where: arguments.has) {
      throw .optionError(
        option, arguments, OptionDiagnostic.idle,
        "'--\(option.name)' has no effect on the shards of a hunt", hint: "leave it out")
    }
    Interrupt.installHandlers()
    let merged = try shards.map(\.key).withoutDuplicates.map { key throws(RunFailure) in
      try merge(shards.filter { $0.key == key })
    }
    if merged.count > 1 {
      console.writeErrorLine("note: these are \(merged.count) hunts, because their options differ:")
      for (hunt, _, _) in merged {
        console.writeErrorLine("  " + ShellQuoting.commandLine(hunt.record.command))
      }
    }
    var ending = HuntEnding(self)
    for (hunt, input, next) in merged { ending.finish(hunt, of: input, next: next) }
    return ending.close()
  }

  /// A missing shard leaves the hunt inconclusive. The bugs that the others have found stand.
  private func merge(_ found: [StoredHunt]) throws(RunFailure) -> (
    StoredHunt, LoadedScenario, next: String?
  ) {
    let first = found[0]
    let count = found[0].record.part?.count ?? 1
    let input = try LoadedScenario(first.plan, in: first.path, program.systems, command: "hunt")
    let code = try CodeIdentity(input).digest()
    var shards: [Int: HuntRecord] = [:]
    // Of two copies of a shard, the one that has come further counts.
    for shard in found.sorted(by: { $0.record.progress < $1.record.progress }) {
      let part = shard.record.part
      if let change = shard.change(to: first.plan, first.record.settings, code: code)
        ?? shard.record.loaded.change
        ?? (part?.count == count ? nil : "the number of shards")
      {
        throw .storedResultError(
          shard.path, "this shard cannot be merged, because \(change) differs",
          hint: "remove it, or give all shards and 'merge' the same build, nodes and options")
      }
      shards[part?.number ?? 1] = shard.record
    }
    let states = shards.sorted { $0.key < $1.key }.map(\.value.state)
    var state = states.dropFirst().reduce(into: states[0]) { $0.merge($1) }
    let lacking = [
      ("missing", (1...count).filter { shards[$0] == nil }),
      ("unfinished", (1...count).filter { shards[$0]?.resumePoint != nil }),
    ]
    for (word, numbers) in lacking where !numbers.isEmpty {
      let list =
        numbers.prefix(20).map { "\($0)" }.joined(separator: ", ")
        + (numbers.count > 20 ? ", …" : "")
      let subject =
        numbers.count == 1 ? "shard \(list) of \(count) is" : "shards \(list) of \(count) are"
      state.doubt(Requirement(word + " shards", uncheckedBecause: "\(subject) \(word)"))
    }
    let settings = first.record.settings
    var options = HuntOptions(runs: nil)
    options.strategies = settings.strategies.compactMap(HuntStrategy.init)
    state = try ScenarioRunner(systems: program.systems).conclude(
      state, of: input, options: options)
    let whole = StoredHunt(
      record: HuntRecord(
        settings: settings, command: settings.command(first.plan, nil) + ["--shard", "I/\(count)"],
        state: state),
      plan: first.plan)
    let next = lacking.flatMap(\.1).min().map {
      ShellQuoting.commandLine(
        first.record.settings.command(first.plan, .init(number: $0, count: count)) + [
          "--out", arguments.operands[0],
        ])
    }
    let folder = Path.join(arguments.resultsFolder, whole.key)
    try StoredResult(folder).requireOwnVersionIfUnfinished()
    return (
      whole, input,
      next ?? (arguments.has(.report) ? nil : CommandLineText.shellLine(["report", folder]))
    )
  }
}

extension HuntRecord {
  fileprivate var progress: UInt64 { resumePoint == nil ? .max : state.report.runs }
}
