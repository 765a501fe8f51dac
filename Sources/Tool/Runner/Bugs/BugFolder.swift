import Host
package import NocturneKit
import Outcomes
import Reporting

/// The saved failures of `hunt --bugs`. Only the user writes to their folder.
package struct BugFolder: Sendable {
  package let path: String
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
      if bug.isKnown, bug.property == HuntReport.trapProperty {
        throw input.refusal(
          "a trap ends every hunt, so it cannot be known", hint: "fix this bug first")
      }
      return (input, bug)
    }
  }

  /// Changes whenever the content of a file does.
  package var digest: String { Hashing.blake2b(files.flatMap(\.input.digest.bytes)).hex }

  /// Runs the files that the hunt has not run yet, and records the bugs that they still show.
  func retest(_ state: inout HuntState, _ options: HuntOptions) {
    for (input, bug) in files.dropFirst(state.report.bugFiles.count)
    where input.host?.failure == nil {
      let (seed, run) =
        BugRetest(bug, in: input, jobs: options.jobs).failing ?? Self.ownRun(of: input, options)
      if Interrupt.isRequested { return }
      let needs = SavedBug.Need.allCases.filter(bug.needs.contains).map(\.rawValue)
      state.report.bugFiles.append(
        .init(
          path: input.path, property: bug.property, signature: bug.panic,
          needs: needs, isKnown: bug.isKnown))
      state.report.childFailure = run.childFailure
      for var failure in run.violations {
        (failure.runs, failure.meaning) = (
          0, input.meaning(of: failure.property, in: input.cases[0])
        )
        if bug.matches(failure) {
          (failure.file, failure.original, failure.scenario, failure.needs) = (
            input.path, input.path, nil, needs
          )
          failure.replay = input.replayCommand(input.cases[0], seed: seed)
        }
        state.report.add(failure)
      }
      if run.violations.isEmpty, run.record?.ending.limit != nil || !run.undecided.isEmpty {
        state.doubt(
          Requirement(input.path, uncheckedBecause: "a limit has ended the run of \(input.path)"))
      }
    }
  }

  /// The file's own seed with all its checks, because it may now fail in another way.
  private static func ownRun(of input: LoadedScenario, _ options: HuntOptions) -> (
    UInt64, HuntedRun
  ) {
    let (simulator, seed) = (input.simulator(for: "retest"), input.seeds.first)
    var run = simulator.simulate(input.cases[0].scenario, .swarm, seed: seed)
    if input.bug?.property == HuntReport.auditProperty, let auditor = options.auditor {
      run.violations += simulator.audit(run, by: auditor) ?? []
    }
    return (seed, run)
  }
}

extension LoadedScenario {
  /// A file that is shrunk or cut off would pass with its bug, so a folder must have none.
  @discardableResult
  package func requireBug() throws(RunFailure) -> SavedBug {
    if let bug { return bug }
    throw refusal(
      "this is no saved failure, which has one seed, one case and a section 'bug:'",
      hint:
        "a folder holds copies of a hunt's '*\(BugFolder.originalSuffix)'; name other scenarios one by one"
    )
  }

  fileprivate func refusal(_ message: String, hint: String) -> RunFailure {
    .diagnostics(.wholeFileError(path, StoredResultDiagnostic.noSavedBug, message, hint: hint))
  }
}
