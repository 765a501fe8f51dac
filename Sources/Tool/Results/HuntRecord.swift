import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// The stored result of a hunt, or of one of its shards.
@Canonical
package struct HuntRecord: Canonical {
  /// The options that all shards of a hunt share.
  @Canonical
  package struct Settings: Canonical {
    package var seed: UInt64
    /// The other options that decide the runs, as on the command line.
    package var words: [String]
    package var strategies: [String]
    /// The most candidates for shrinking a bug.
    package var budget: Int
    /// The digest of the files of `--bugs`.
    package var bugs: String?

    package init(seed: UInt64, words: [String], strategies: [String], budget: Int, bugs: String?) {
      self.seed = seed
      self.words = words
      self.strategies = strategies
      self.budget = budget
      self.bugs = bugs
    }

    /// The command that makes the whole hunt, or one shard.
    package func command(_ plan: RunPlan, _ part: Shard.Part?) -> [String] {
      CommandLineText.recordedCommand(
        ["hunt", plan.source.reference] + plan.source.selectingArguments + words
          + ["--seed", "\(seed)"] + (part.map { ["--shard", $0.text] } ?? []))
    }
  }

  package var settings: Settings
  /// The command that has made it, or its shards.
  package var command: [String]
  /// Nil for a whole hunt, and after a merge.
  package var part: Shard.Part?
  /// The digest of the code; empty if the record will be neither resumed nor merged.
  package var code = ""
  package var loaded: FileDigests = FileDigests()
  package var state: HuntState
  /// The state from which the hunt goes on; nil if it has ended.
  package var resumePoint: HuntState?

  package init(settings: Settings, command: [String], part: Shard.Part? = nil, state: HuntState) {
    self.settings = settings
    self.command = command
    self.part = part
    self.state = state
  }
}

/// A hunt's record, with the scenario that belongs to it.
package struct StoredHunt {
  package var record: HuntRecord
  package let plan: RunPlan
  /// The folder from which it was read, if any.
  package let path: String

  package init(record: HuntRecord, plan: RunPlan, path: String = "") {
    self.record = record
    self.plan = plan
    self.path = path
  }

  /// The folder below the results that holds the failures. Each shard has its own.
  package static func failuresFolder(
    _ plan: RunPlan, _ settings: HuntRecord.Settings, _ part: Shard.Part?
  )
    -> String
  {
    let own = folder(plan, settings, part)
    return part == nil ? Path.parent(of: own) : own + "-failures"
  }

  /// The folder below the results. The same command gives the same folder.
  package static func folder(_ plan: RunPlan, _ settings: HuntRecord.Settings, _ part: Shard.Part?)
    -> String
  {
    let options = Hashing.blake2b((plan.source.selectingArguments + settings.words).canonicalBytes)
    let name = "seed-\(settings.seed)-\(options.hex.prefix(6))"
    return FileName.percentEncoded(plan.outline.scenario)
      + (part.map { "/shards/\(name)/\($0.name)" } ?? "/hunt/" + name)
  }

  /// The folder of the whole hunt, which all its shards share.
  package var key: String { Self.folder(plan, record.settings, nil) }

  /// Names what has changed since it was stored; nil if its runs would be the same.
  package func change(to other: RunPlan, _ settings: HuntRecord.Settings, code: String) -> String? {
    if record.code != code { return "the program or the nodes' code" }
    if plan.identity != other.identity { return "the scenario" }
    return record.settings.bugs == settings.bugs ? nil : "the folder of bugs"
  }

  /// Replaces its folder atomically, and returns the path.
  @discardableResult
  package func write(below root: String) throws(FileError) -> String {
    let folder = Self.folder(plan, record.settings, record.part)
    let report = record.state.report
    try ResultFolder(
      report, exit: Int(ExitCode(report).rawValue),
      record: ResultRecord(content: .hunt(record), plan: plan).bytes, at: folder,
      settings: RunSettings(command: record.command, settings: [])
    ).write(below: root)
    return Path.join(root, folder)
  }
}

extension StoredResult {
  package var hunt: StoredHunt? {
    guard let record, case .hunt(let hunt) = record.content else { return nil }
    return StoredHunt(record: hunt, plan: record.plan, path: path)
  }

  /// Throws if it may be a shard or a stopped hunt of another version, which must not be replaced.
  package func requireOwnVersionIfUnfinished() throws(RunFailure) {
    guard isShard || isUnreadable || hunt?.record.resumePoint != nil else { return }
    try requireOwnVersion(
      to: "resume this hunt",
      otherwise: "start again with another --out, or after removing this folder")
  }
}

extension ExitCode {
  package init(_ report: HuntReport) {
    self =
      report.violations.contains { $0.replayFailure != nil }
      ? .internalFault : ExitCode(report.outcome)
    if let child = report.childFailure?.child { self = combined(with: ExitCode(child)) }
  }
}
