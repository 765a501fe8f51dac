import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// A folder of saved failures, as `hunt --bugs` and `run` take it. Only the user writes to it.
package struct BugFolder: Sendable {
  package let path: String
  /// Each file with its ``LoadedScenario/currentBug``.
  private let files: [(input: LoadedScenario, bug: SavedBug)]

  /// Ends the name of a failure as a hunt has found it, before shrinking.
  package static let originalSuffix = ".original" + ScenarioLocator.suffix

  /// The paths of the YAML files in a folder, at any depth.
  ///
  /// A shrunk run beside its original is left out, because it lists the steps of the old code.
  ///
  /// - Throws: If the folder cannot be read or holds a link, or if a file that is left out is no
  ///   valid scenario.
  package static func paths(in folder: String, _ systems: Registry<SystemEntry>)
    throws(RunFailure) -> [String]
  {
    let names: [String]
    do { names = try FileSystem.entryNames(in: folder) } catch { throw .file(error) }
    var found: [String] = []
    for name in names where !name.hasPrefix(".") {
      let path = Path.join(folder, name)
      let kind = FileSystem.kind(of: path, followsLink: false)
      if kind == .other {
        throw .diagnostics(
          .wholeFileError(
            path, StoredResultDiagnostic.noSavedBug, "it is a link, a pipe or a device",
            hint: "a folder of bugs holds only files and folders; replace it by a copy"))
      } else if kind == .folder {
        found += try paths(in: path, systems)
      } else if let stem = name.wholeMatch(of: /(.*)\.ya?ml/)?.1 {
        if names.contains(stem + originalSuffix) {
          _ = try LoadedScenario(ScenarioSelection(path), systems, command: "replay")
        } else {
          found.append(path)
        }
      }
    }
    return found
  }

  /// - Throws: If a file is no saved failure of a system that `hunted` has.
  package init(_ path: String, for hunted: LoadedScenario) throws(RunFailure) {
    self.path = path
    files = try Self.paths(in: path, hunted.systems).map { file throws(RunFailure) in
      let input = try LoadedScenario(ScenarioSelection(file), hunted.systems, command: "replay")
      let bug = try input.requireBug()
      let system = input.cases[0].scenario.system
      guard hunted.cases.contains(where: { $0.scenario.system == system }) else {
        throw input.refusal(
          "this is a bug of another system, '\(system)'", hint: "give each system its own folder")
      }
      if bug.isKnown, bug.symptom.property == RuntimeFailure.property {
        throw input.refusal(
          "a trap ends every hunt, so it cannot be known", hint: "fix this bug first")
      }
      return (input, input.currentBug ?? bug)
    }
  }

  /// A saved failure and the known bugs of its folder, all with the same overrides.
  ///
  /// A file that cannot be read excuses nothing.
  ///
  /// `folder` is the one that the user has named; nil for the file's own.
  package init(around input: LoadedScenario, in folder: String?) {
    let own = Path.join(Path.parent(of: input.path), ".")
    path = folder ?? own
    let paths =
      if let folder {
        try? Self.paths(in: folder, input.systems)
      } else {
        try? FileSystem.entryNames(in: own).map { Path.join(own, $0) }
      }
    let others = (paths ?? []).compactMap { file -> (LoadedScenario, SavedBug)? in
      var selection = ScenarioSelection(file)
      selection.settings = input.settings
      selection.crypto = input.source.crypto.flatMap(CryptoMode.init)
      selection.checksSpecs = input.source.checksSpecs
      // Loading costs much more than reading.
      guard folder != nil || Self.isSeenByNeighbours(file),
        let text = try? ScenarioLocator.read(file).bytes, text != input.source.text,
        String(decoding: text, as: UTF8.self).contains(/known(?!: false)/),
        let other = try? LoadedScenario(selection, input.systems, command: "replay"),
        other.bug?.isKnown == true
      else { return nil }
      return other.currentBug.map { (other, $0) }
    }
    files = (input.currentBug.map { [(input, $0)] } ?? []) + others
  }

  /// Whether the saved failures beside this file find it. All such files have the same known bugs.
  package static func isSeenByNeighbours(_ file: String) -> Bool {
    file.contains(/(?:^|\/)[^.\/][^\/]*\.ya?ml$/)
      && FileSystem.kind(of: file, followsLink: false) == .file
  }

  /// Changes whenever the content of a file does.
  package var digest: String { Hashing.blake2b(files.flatMap(\.input.digest.bytes)).hex }

  /// Runs the files that are marked as known, and returns the bugs that they still show.
  package func knownBugs(jobs: Int, auditor: HuntOptions.Auditor?) -> [KnownBug] {
    let marked = files.filter { $0.bug.isKnown && $0.bug.symptom.namesOneBug }
    return marked.compactMap { input, bug in
      KnownBug(bug, in: input, among: marked.map(\.bug.symptom), jobs: jobs, auditor: auditor)
    }
  }

  /// Runs the files that the hunt has not run yet, and records the bugs that they show.
  func retest(_ state: inout HuntState, among known: [KnownBug], _ options: HuntOptions) {
    for (input, bug) in files.dropFirst(state.report.bugFiles.count)
    where input.host?.failure == nil {
      let retest = BugRetest(
        bug, in: input, among: known, jobs: options.jobs, auditor: options.auditor)
      if Interrupt.isRequested { return }
      var file = HuntReport.BugFile(path: input.path, HuntReport.Bug(bug), isKnown: bug.isKnown)
      file.hasFailed = retest.failing != nil
      state.report.bugFiles.append(file)
      state.report.childFailure = retest.failing?.run.childFailure
      for gap in retest.gaps { state.doubt(gap) }
      var found = retest.ownBug.map { [($0.seed, $0.failure)] } ?? []
      if let (seed, run) = retest.failing { found += run.failures.map { (seed, $0) } }
      for (seed, each) in found {
        var failure = HuntReport.Violation(each)
        failure.runs = 0
        failure.meaning = input.meaning(of: failure.property, in: input.cases[0])
        // A known file that has not shown its bug has shown another one with that symptom.
        if failure.symptom == bug.symptom, !bug.isKnown || retest.ownBug != nil {
          failure.belong(to: file, replay: input.replayCommand(input.cases[0], seed: seed))
        }
        state.report.add(failure)
      }
    }
  }
}

extension LoadedScenario {
  /// A file that is shrunk or cut off would pass with its bug, so a folder must have none.
  @discardableResult
  package func requireBug() throws(RunFailure) -> SavedBug {
    if let bug { return bug }
    throw refusal(
      "this is not a saved failure, which has one seed, one case and a section 'bug:'",
      hint:
        "a folder holds copies of a hunt's '*\(BugFolder.originalSuffix)'; name other scenarios one by one"
    )
  }

  fileprivate func refusal(_ message: String, hint: String) -> RunFailure {
    .diagnostics(.wholeFileError(path, StoredResultDiagnostic.noSavedBug, message, hint: hint))
  }
}
