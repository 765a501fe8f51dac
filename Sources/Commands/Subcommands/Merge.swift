import Outcomes
import Registration
import Reporting

extension Subcommand {
  static let merge = Subcommand(
    summary: "Put the shards of a sweep together",
    details: """
      Finds what 'run --shard' wrote below the folders, and gives the output, the results and the exit code of one \
      'run', byte for byte. It needs the scenario file too, because it runs failing seeds again to explain them.
      """,
    operands: Operands("FOLDER…", count: 1...Operands.many)
  ) { arguments, console, systems in
    do throws(RunFailure) {
      let (shard, folder) = try Shard.merged(below: arguments.operands)
      let run = try RecordedRun.command(Path.join(folder, ResultFolder.commandFile))
      let options = run.options.filter { $0.name != Option.shard.name } + arguments.options
      var work = RunWork(
        ParsedArguments(
          command: .run, operands: run.operands, options: options, record: run.record), console,
        systems)
      if work.checkOutput() { work.perform(run.operands[0], at: 0, merged: shard) }
      return work.finish()
    } catch {
      return error.refuse(arguments, console)
    }
  }
}

extension Shard {
  /// The sum of all shards below some folders, and the folder of one. A shard that is there twice counts once.
  fileprivate static func merged(below roots: [String]) throws(RunFailure) -> (
    Shard, folder: String
  ) {
    let folders = roots.flatMap { StandingResult.all(below: $0) }.filter {
      Path.name(of: $0).hasPrefix(prefix)
    }
    guard let first = folders.first else {
      throw .record(
        roots[0], "there is no shard here", hint: "'nocturne run SCENARIO --shard 1/4' writes one")
    }
    var whole: Shard = try StandingResult.record(in: first)
    var seen: Set = [whole.number]
    for folder in folders.dropFirst() {
      let shard: Shard = try StandingResult.record(in: folder)
      guard
        (shard.scenarioDigest, shard.command, shard.count) == (
          whole.scenarioDigest, whole.command, whole.count
        )
      else {
        throw .record(
          folder, "this shard is of another sweep than '\(first)'",
          hint: "all shards need one command and one scenario file; this one ran: "
            + ShellWord.line(shard.command))
      }
      guard seen.insert(shard.number).inserted else { continue }
      for (index, sum) in zip(whole.sums.indices, shard.sums) { whole.sums[index].merge(sum) }
    }
    let missing = (1...whole.count).filter { !seen.contains($0) }
    if let number = missing.first {
      throw .record(
        Path.parent(of: first),
        "of \(whole.count) shards these are missing: \(missing.prefix(20).map { "\($0)" }.joined(separator: ", "))",
        hint: ShellWord.line(whole.command + ["--shard", "\(number)/\(whole.count)"]))
    }
    return (whole, first)
  }
}
