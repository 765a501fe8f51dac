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

  func attempt(_ scenario: Scenario, _ request: RunRequest) -> Attempt {
    var request: RunRequest = request
    request.isStopped = isStopped ?? request.isStopped
    // A test prints the label of a sweep's seed, which is then just its replay command.
    let label: String = isProbed ? subject : "\(subject)  # \(purpose)\(request.label)"
    func attempt() -> Attempt {
      Traps.runUnlessKnownToTrap(label) { run(scenario, request) } ?? .failure(.trap)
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

  /// Repeats a run that has trapped in a fork, to find the event that the node was handling.
  func locateTrap(in scenario: Scenario, _ original: RunRequest) -> RuntimeFailure {
    let bytes: [UInt8]? = Traps.lastRecordBeforeTrap { record in
      var request: RunRequest = RunRequest(
        seed: original.seed, crypto: original.crypto, captured: 1..<UInt64.max)
      request.known = original.known
      request.onEvent = { record($0.canonicalBytes) }
      _ = run(scenario, request)
    }
    return RuntimeFailure(seed: original.seed, event: try? TraceEntry(canonicalBytes: bytes ?? []))
  }

  /// A trap takes the record of its run with it. So this makes the run again, to the event before.
  ///
  /// - Returns: The outcome without the verdicts that the rest of the run might have changed.
  func outcome(of scenario: Scenario, _ whole: RunRequest, before trap: RuntimeFailure)
    -> RunOutcome?
  {
    guard trap.child == nil, let step = trap.event?.step, step > 1 else { return nil }
    var request: RunRequest = whole
    request.maxEvents = min(whole.maxEvents, step - 1)
    guard var outcome = try? part("before its trap").attempt(scenario, request).get() else {
      return nil
    }
    outcome.record.ending = .nodeFailure
    outcome.record.measured.standstill = nil
    outcome.record.properties.removeAll { $0.result.verdict != .violated }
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
