import NocturneOutcomes
import NocturneHost
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let merge = Subcommand(
    summary: "Combine the shards of a seed sweep or a hunt",
    details: """
      This command combines the shards that 'run --shard' wrote below the folders. The output, the \
      results and the exit code are exactly the same as for a single 'run'. For the shards of \
      'hunt --shard', it reports and shrinks each bug once. The shards contain the scenario, so \
      you need no other file.
      """,
    operands: Operands("FOLDER…", count: 1...Operands.many),
    action: catchingDamagedResults { call throws(RunFailure) in try call.mergeShards() })
}

private typealias FoundShard = (shard: Shard, plan: RunPlan, path: String)

extension Invocation {
  /// Merges all shards under the given folders, scenario by scenario.
  fileprivate func mergeShards() throws(RunFailure) -> ExitCode {
    var found = [FoundShard]()
    var hunts = [StoredHunt]()
    for root in arguments.operands {
      let before = found.count + hunts.count
      for entry in StoredResult.loadAll(below: root) {
        if entry.isShard || Path.name(of: entry.path).hasPrefix("shard-")
          || FileSystem.isLink(entry.path)
        {
          try entry.requireOwnVersion(to: "merge this shard", otherwise: "run all shards again")
          if entry.isUnreadable { throw entry.error }
        }
        if let hunt = entry.hunt, hunt.record.part != nil { hunts.append(hunt) }
        guard let record = entry.record, case .shard(let shard) = record.content else { continue }
        found.append((shard, record.plan, entry.path))
      }
      if found.count + hunts.count == before {
        throw .storedResultError(
          root, "there is no shard here", hint: "'nocturne run SCENARIO --shard 1/4' writes one")
      }
    }
    if let hunt = hunts.first {
      if found.isEmpty { return try mergeHunts(hunts) }
      throw .storedResultError(
        hunt.path, "these folders hold shards of a hunt, and of a sweep",
        hint: "merge each by itself")
    }
    let names = Set(found.map(\.plan.outline.scenario)).sorted()
    let sweeps = try names.map { name throws(RunFailure) in
      try merge(found.filter { $0.plan.outline.scenario == name })
    }
    var work = RunCommand(self)
    if work.checkResultsWritable() {
      for (input, sums) in sweeps { try work.enqueueScenario(input, shardTotals: sums) }
    }
    return work.runQueuedScenarios()
  }

  /// Adds up the shards of one scenario. A duplicated shard counts once.
  private func merge(_ found: [FoundShard]) throws(RunFailure) -> (LoadedScenario, [CaseTotals]) {
    let stopped = found.filter { item in
      found.allSatisfy { $0.shard.part != item.shard.part || $0.shard.isStopped }
    }
    if let (shard, plan, path) = stopped.first(where: { $0.shard.replay != nil }) ?? stopped.first {
      throw .storedResultError(
        path,
        "this shard was stopped early" + (shard.replay.map { ", and has a failure: " + $0 } ?? ""),
        hint: ShellQuoting.commandLine(plan.command + ["--shard", shard.part.text]))
    }
    let found = found.filter { !$0.shard.isStopped }
    let (first, plan, folder) = found[0]
    var sums = first.sums
    var seen = [first.part.number: first]
    for (shard, other, path) in found.dropFirst() {
      guard other.identity == plan.identity, other.outline.seeds == plan.outline.seeds,
        shard.part.count == first.part.count,
        other.source.caseName == plan.source.caseName, other.source.crypto == plan.source.crypto,
        other.caseCount == plan.caseCount,
        seen[shard.part.number]?.hasSameResults(as: shard) != false
      else {
        throw .storedResultError(
          path, "this shard is of another sweep than '\(folder)'",
          hint: "all shards need the same options, scenario text and build; this one ran: "
            + ShellQuoting.commandLine(other.command))
      }
      guard seen.updateValue(shard, forKey: shard.part.number) == nil else { continue }
      for index in sums.indices { sums[index].merge(shard.sums[index]) }
    }
    let missing = (1...first.part.count).filter { seen[$0] == nil }
    if let number = missing.first {
      throw .storedResultError(
        Path.parent(of: folder),
        "these of the \(first.part.count) shards are missing: \(missing.prefix(20).map { "\($0)" }.joined(separator: ", "))",
        hint: ShellQuoting.commandLine(plan.command + ["--shard", "\(number)/\(first.part.count)"]))
    }
    let input = try LoadedScenario(plan, in: folder, program.systems)
    let code = try CodeIdentity(input).digest()
    for other in found {
      let reason: String? =
        other.shard.code == code
        ? other.shard.loaded.change.map { $0 + " differs" }
        : "the program, the nodes or their arguments differ"
      guard let reason else { continue }
      throw .storedResultError(
        other.path, "other code has made this shard: \(reason)",
        hint: ShellQuoting.commandLine(
          plan.command + ["--shard", "\(other.shard.part.number)/\(first.part.count)"]))
    }
    return (input, sums)
  }
}
