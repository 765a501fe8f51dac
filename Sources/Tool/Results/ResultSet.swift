import NocturneKit
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// All results under the operands of `report`.
package struct ResultSet {
  package let name: String
  package private(set) var runs: [ResultTree.MergedRun] = []
  package let document: ResultsDocument
  /// The versions that have written the runs.
  package private(set) var versions: [String] = []

  /// - Throws: If an operand has no result, or if none of the results can be read.
  package init(_ roots: [String], _ note: (String) -> Void) throws(RunFailure) {
    name = roots.joined(separator: " ")
    var others: [StoredResult] = []
    for root in roots {
      let folder = Self.folder(of: root)
      if FileSystem.kind(of: root) == nil, FileSystem.isLink(folder) {
        throw .damagedResultError(folder)
      }
      let tree = ResultTree(folder, note)
      if roots.count == 1, let named = tree.entries.first(where: { $0.isNamed(by: root) }),
        named.isUnreadable
      {
        throw named.error
      }
      if tree.entries.isEmpty {
        throw .storedResultError(
          root, "there is no result here", hint: "name a folder such as results/<scenario>")
      }
      for run in tree.mergedRuns(note) { run.add(to: &runs) }
      others += tree.entries
      others += UnfinishedCommand.all(
        beside: folder, references: tree.entries.compactMap(\.record?.plan.source.reference))
    }
    let unreadable = others.filter(\.isUnreadable)
    if let first = unreadable.first, others.allSatisfy({ $0.isUnreadable || $0.isPlan }) {
      for entry in unreadable.dropFirst() { note("warning: " + entry.problem) }
      throw first.error
    }
    for entry in unreadable { note("warning: \(entry.problem)") }
    let notes = others.filter { !$0.isUnreadable }.compactMap(\.note).withoutDuplicates
    for each in notes { note("note: " + each) }
    versions = others.filter { $0.report != nil }.compactMap(\.version).withoutDuplicates
    for run in runs where run.missingCaseCount > 0 && run.report.isComplete {
      note(
        "note: only \(run.report.cases.count) of the \(run.plan.caseCount) cases of '\(run.report.scenario)' were named"
      )
    }
    // Two operands may lead to the same result.
    var seen: Set<String> = []
    var results = runs.map {
      ReportedResult($0.report, at: $0.path, exit: ExitCode($0.report).rawValue)
    }
    for entry in others.withoutMergedShards
    where seen.insert(entry.isUnreadable ? entry.path : entry.digest ?? entry.resultJSON).inserted {
      if let result = entry.reported { results.append(result) }
    }
    if results.isEmpty { throw .damagedResultError(roots[0]) }
    document = ResultsDocument(
      ExitCode.allCases.reversed().flatMap { exit in results.filter { $0.exit == exit.rawValue } },
      notes: notes)
  }

  /// The exit code of the worst result.
  package var exit: ExitCode { ExitCode(rawValue: document.results[0].exit) ?? .internalFault }

  private static func folder(of operand: String) -> String {
    // `results/<scenario>/*` matches a plan file too.
    if [RunPlan.suffix, UnfinishedCommand.suffix].contains(where: operand.hasSuffix) {
      return Path.join(Path.parent(of: operand), ".")
    }
    let named = Path.join(ResultPath.configuredRoot, FileName.percentEncoded(operand))
    let isName = FileSystem.kind(of: operand) == nil && FileSystem.kind(of: named) == .folder
    return isName ? named : operand
  }
}

extension StoredResult {
  /// The fields that name a result without a record.
  private struct Subject: Decodable {
    let command, subject, scenario, model, variant, `case`, error: String?
  }

  /// Nil for the cases and plans of `run`, which count together.
  fileprivate var reported: ReportedResult? {
    if isUnreadable {
      return ReportedResult(
        name: "unreadable " + path, text: problem, at: path, exit: exit.rawValue)
    }
    if let hunt {
      var report = hunt.record.state.report
      if isShard { report.gaps.append(Requirement("the shards", uncheckedBecause: Self.unmerged)) }
      return ReportedResult(
        report, command: ShellQuoting.commandLine(hunt.record.command), at: path,
        exit: exit.rawValue)
    }
    if let record, case .shard(let shard) = record.content {
      let text = "Shard \(shard.part.text): \(Self.unmerged). " + (shard.failure ?? "")
      return ReportedResult(
        name: ReportedResult.name(of: record.plan.outline), text: text, at: path,
        exit: exit.rawValue)
    }
    guard record == nil else { return nil }
    let fields = decodeResult(as: Subject.self)
    let subject =
      fields?.subject.map { [$0] }
      ?? [fields?.scenario, fields?.model, fields?.variant, fields?.case].compactMap(\.self)
    return ReportedResult(
      name: "\(fields?.command ?? "") " + subject.joined(separator: ", "),
      text: fields?.error ?? readTextFile("report.txt"), at: path, exit: exit.rawValue)
  }

  /// Says in one line why it ``isUnreadable``.
  package var problem: String {
    let reason = version.map { "Nocturne \($0) wrote it in another format" }
    return "'\(path)' cannot be read: "
      + (reason ?? (FileSystem.isLink(path) ? "it is a link" : "it is damaged"))
  }

  /// Says what a result of an earlier release lacks.
  fileprivate var note: String? {
    guard record != nil, let format = RecordFormat.released.first(where: { $0.version == version })
    else { return nil }
    return "Nocturne \(format.version) wrote results here. It did not record \(format.lacks). "
      + "Its verdicts follow its own rules, which asked for less evidence than today's."
  }

  var isPlan: Bool { if case .plan? = record?.content { true } else { false } }

  fileprivate func isNamed(by operand: String) -> Bool {
    !FileSystem.isLink(path) && FileSystem.realPath(of: path) == FileSystem.realPath(of: operand)
  }

  private static let unmerged = "the shards are not merged"

  package var isShard: Bool {
    if case .shard? = record?.content { true } else { hunt?.record.part != nil }
  }

  /// The exit code of its command. A shard never passes, because only `merge` gives the verdicts.
  package var exit: ExitCode {
    struct Status: Decodable { let exit: Int32 }
    if isUnreadable {
      return decodeResult(as: Status.self)?.exit == ExitCode.unmet.rawValue ? .unmet : .inconclusive
    }
    let own: ExitCode =
      switch record?.content {
      case .result(let report)?: ExitCode(report)
      case .hunt(let hunt)?: ExitCode(hunt.state.report)
      case .shard(let shard)?: shard.exit
      case .plan?: .met
      case nil: decodeResult(as: Status.self).flatMap { ExitCode(rawValue: $0.exit) } ?? .badInput
      }
    return isShard ? own.combined(with: .inconclusive) : own
  }

  /// A key that a sweep or a hunt has in common with its shards.
  fileprivate var shardKey: [String]? {
    if let hunt { return [hunt.key] }
    guard let plan = record?.plan, isShard || report != nil else { return nil }
    return plan.identity + [plan.name]
  }
}

extension [StoredResult] {
  /// Leaves out the shards whose whole result is here. A failed shard needs a failed result.
  var withoutMergedShards: Self {
    let wholes = filter { !$0.isShard }.compactMap { item in item.shardKey.map { ($0, item.exit) } }
    let exits = Dictionary(wholes) { $0.combined(with: $1) }
    return filter { item in
      guard item.isShard, let key = item.shardKey, let whole = exits[key] else { return true }
      return item.exit != .inconclusive && (whole == .met || whole == .inconclusive)
    }
  }
}
