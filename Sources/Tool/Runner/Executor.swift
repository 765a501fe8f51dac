import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneSimulation

/// Makes every simulated run of a command, and survives the trap of a node.
///
/// After a trap, the worker process starts again, and knows the trapped run by its label. The label
/// has the settings of the run, but not its scenario. So each edited scenario needs a ``part(_:)``.
package struct Executor: Sendable {
  /// The reason why a run has no outcome.
  enum Breakdown: Error {
    case trap
    /// ``isStopped`` has ended it.
    case stopped
    case child(RuntimeFailure)
    case schedule(ScheduleError)
  }

  typealias Attempt = Result<RunOutcome, Breakdown>

  let system: SystemEntry
  /// Names the runs for the user after a trap.
  var subject: String
  /// Overrides the signature mode of every scenario.
  var crypto: CryptoMode?
  /// The violations of known bugs. Runs go on after them.
  var known: [Symptom] = []
  /// The properties whose verdicts do not count.
  var leftOut: [String] = []
  /// The case from which the scenarios come, if its file has several.
  var caseName: String?
  /// Asked every few thousand events.
  var isStopped: (@Sendable () -> Bool)?
  /// Whether ``inParallel(count:jobs:shouldStop:_:)`` has tried its runs for traps.
  private var isProbed: Bool = false
  private var purpose: String = ""

  init(_ system: SystemEntry, subject: String) {
    self.system = system
    self.subject = subject
  }

  /// The executor for one part of the work. Its name must be the same after a restart.
  func part(_ name: String) -> Executor {
    var executor: Executor = self
    executor.purpose += name + ", "
    return executor
  }

  /// The settings of a run that ends soon after a failure, unless that is a known bug.
  func request(for scenario: Scenario, seed: UInt64) -> RunRequest {
    var request: RunRequest = RunRequest(seed: seed, crypto: crypto ?? scenario.crypto)
    request.cutsKnownHangsShort = true
    request.known = known
    if leftOut.isEmpty { request.goal = .firstFailure }
    return request
  }

  /// A trap is an outcome only for a request that looks for one, and only on a lone thread.
  func attempt(_ scenario: Scenario, _ request: RunRequest) -> Attempt {
    var request: RunRequest = request
    request.isStopped = isStopped ?? request.isStopped
    // A test prints the label of a sweep's seed, which is then just its replay command.
    let label: String = isProbed ? subject : "\(subject)  # \(purpose)\(request.label)"
    func attempt() -> Attempt {
      Traps.runUnlessKnownToTrap(label) { run(scenario, request) } ?? .failure(.trap)
    }
    if request.property == RuntimeFailure.property, request.trappingStep == nil, Traps.canProbe {
      guard let trap = findTrap(in: scenario, request) else { return attempt() }
      return outcome(of: scenario, request, endingAt: trap).map(Attempt.success) ?? .failure(.trap)
    }
    if !isProbed { Traps.detectTrapsInForks { _ in _ = attempt() } }
    return attempt()
  }

  private func run(_ scenario: Scenario, _ request: RunRequest) -> Attempt {
    do {
      let outcome: RunOutcome = try system.run(scenario, request)
      return isStopped?() == true ? .failure(.stopped) : .success(outcome)
    } catch {
      switch error {
      case .child(let failure): return .failure(.child(failure))
      case .schedule(let error): return .failure(.schedule(error))
      }
    }
  }

  /// Calls `body` for each index on several threads, which cannot fork to try a run for a trap.
  func inParallel<Value: Sendable>(
    count: Int, jobs: Int, shouldStop: @escaping @Sendable () -> Bool,
    _ body: @escaping @Sendable (Executor, _ index: Int, _ isProbe: Bool) -> Value
  ) -> [Value?] {
    var probed: Executor = self
    probed.isProbed = true
    Traps.detectTrapsInForks(count: count, jobs: jobs) { _ = body(probed, $0, true) }
    return parallelMap(count: count, jobs: jobs, shouldStop: shouldStop) { [probed] in
      body(probed, $0, false)
    }
  }

  /// Repeats a run that has trapped in a fork, to find its step, its message and its line.
  func locateTrap(in scenario: Scenario, _ request: RunRequest) -> RuntimeFailure {
    findTrap(in: scenario, request) ?? RuntimeFailure(seed: request.seed, event: nil)
  }

  /// Makes a run in a fork. Returns nil if it does not trap, or if this process cannot fork.
  private func findTrap(in scenario: Scenario, _ original: RunRequest) -> RuntimeFailure? {
    let found = Traps.findTrap { record in
      var request: RunRequest = original
      request.captured = 1..<UInt64.max
      request.keptEvents = nil
      (request.isJournalled, request.keepsValues) = (false, false)
      (request.stream, request.progress, request.isStopped) = (nil, nil, nil)
      request.onEvent = { record($0.canonicalBytes) }
      _ = run(scenario, request)
    }
    guard let (record, site) = found else { return nil }
    var trap = RuntimeFailure(seed: original.seed, event: try? TraceEntry(canonicalBytes: record))
    (trap.message, trap.places) = (site.message, site.places)
    return trap
  }

  /// A trap takes the record of its run with it. So this makes the run again, without that step.
  ///
  /// - Returns: The outcome with the trap as a violation, and without the verdicts that the rest of
  ///   the run might have changed.
  func outcome(of scenario: Scenario, _ whole: RunRequest, endingAt trap: RuntimeFailure)
    -> RunOutcome?
  {
    guard trap.child == nil, let event = trap.event else { return nil }
    var request: RunRequest = whole
    request.trappingStep = event.step
    guard var outcome = try? part("up to its trap").attempt(scenario, request).get() else {
      return nil
    }
    let moment = RunPosition(step: event.step, microseconds: event.microseconds, node: 0)
    let result = MonitorResult(.violated, violation: Violation(at: moment, trap.explanation))
    outcome.panic = trap.places.first
    outcome.record.ending = .nodeFailure
    outcome.record.measured.standstill = nil
    outcome.record.properties.removeAll { $0.result.verdict != .violated }
    outcome.record.properties.append(
      PropertyRunResult(name: RuntimeFailure.property, tla: nil, result: result))
    return outcome
  }
}

extension RunRequest {
  /// The settings that decide how far a run gets, and what it shows of its nodes.
  fileprivate var label: String {
    let limits: [UInt64] = [captured.upperBound, until ?? 0, maxEvents, maxEventsInDuration]
    let counts: [Int] = [keptEvents?.count ?? 0, known.count]
    return "seed \(seed) \(crypto.rawValue) \(property ?? "-") "
      + (limits.map { $0 == .max ? "0" : String($0) } + counts.map(String.init)).joined(
        separator: " ")
  }
}
