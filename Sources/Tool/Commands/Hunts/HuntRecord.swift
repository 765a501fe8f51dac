import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// The stored result of a hunt, or of one of its shards.
@Canonical
struct HuntRecord: Canonical {
  /// The options that all shards of a hunt share.
  @Canonical
  struct Settings: Canonical {
    var seed: UInt64
    /// The other options that decide the runs, as on the command line.
    var words: [String]
    var strategies: [String]
    /// The most candidates for shrinking a bug.
    var budget: Int
    /// The digest of the files of `--bugs`.
    var bugs: String?

    /// The command that makes the whole hunt, or one shard.
    func command(_ plan: RunPlan, _ part: Shard.Part?) -> [String] {
      CommandLineText.recordedCommand(
        ["hunt", plan.source.reference] + plan.source.selectingArguments + words
          + ["--seed", "\(seed)"] + (part.map { ["--shard", $0.text] } ?? []))
    }
  }

  var settings: Settings
  /// The command that has made it, or its shards.
  var command: [String]
  /// Nil for a whole hunt, and after a merge.
  var part: Shard.Part?
  /// The digest of the code; empty if the record will be neither resumed nor merged.
  var code = ""
  var state: HuntState
  /// The state from which the hunt goes on; nil if it has ended.
  var resumePoint: HuntState?
}

/// A hunt's record, with the scenario that belongs to it.
struct StoredHunt {
  var record: HuntRecord
  let plan: RunPlan
  /// The folder from which it was read, if any.
  var path = ""

  /// The folder below the results that holds the failures. Each shard has its own.
  static func failuresFolder(_ plan: RunPlan, _ settings: HuntRecord.Settings, _ part: Shard.Part?)
    -> String
  {
    let own = folder(plan, settings, part)
    return part == nil ? Path.parent(of: own) : own + "-failures"
  }

  /// The folder below the results. The same command gives the same folder.
  static func folder(_ plan: RunPlan, _ settings: HuntRecord.Settings, _ part: Shard.Part?)
    -> String
  {
    let options = Hashing.blake2b((plan.source.selectingArguments + settings.words).canonicalBytes)
    let name = "seed-\(settings.seed)-\(options.hex.prefix(6))"
    return FileName.percentEncoded(plan.outline.scenario)
      + (part.map { "/shards/\(name)/\($0.name)" } ?? "/hunt/" + name)
  }

  /// The folder of the whole hunt, which all its shards share.
  var key: String { Self.folder(plan, record.settings, nil) }

  /// Names what has changed since it was stored; nil if its runs would be the same.
  func change(to other: RunPlan, _ settings: HuntRecord.Settings, code: String) -> String? {
    if record.code != code { return "the program or the nodes' code" }
    if plan.identity != other.identity { return "the scenario" }
    return record.settings.bugs == settings.bugs ? nil : "the folder of bugs"
  }

  /// Replaces its folder atomically, and returns the path.
  @discardableResult
  func write(below root: String) throws(FileError) -> String {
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
  var hunt: StoredHunt? {
    guard let record, case .hunt(let hunt) = record.content else { return nil }
    return StoredHunt(record: hunt, plan: record.plan, path: path)
  }

  /// Throws if it may be a shard or a stopped hunt of another version, which must not be replaced.
  func requireOwnVersionIfUnfinished() throws(RunFailure) {
    guard isShard || isUnreadable || hunt?.record.resumePoint != nil else { return }
    try requireOwnVersion(
      to: "resume this hunt",
      otherwise: "start again with another --out, or after removing this folder")
  }
}

extension ExitCode {
  init(_ report: HuntReport) {
    self =
      report.violations.contains { $0.replayFailure != nil }
      ? .internalFault : ExitCode(report.outcome)
    if let child = report.childFailure?.child { self = combined(with: ExitCode(child)) }
  }
}
