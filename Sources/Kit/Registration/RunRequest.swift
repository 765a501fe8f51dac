import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes
import NocturneScenarios
import NocturneSimulation
import NocturneTemporalLogic

/// The settings for a run of one seed.
package struct RunRequest: Sendable {
  package var seed: UInt64
  package var crypto: CryptoMode
  /// The numbers of the events to keep as trace entries.
  package var captured: Range<UInt64>
  /// The event after which the run stops and reports the nodes' states; nil for the whole run.
  package var until: UInt64?
  /// Lowers the scenario's limit on the number of events.
  package var maxEvents = UInt64.max
  /// Lowers that limit only until the end of the duration.
  package var maxEventsInDuration = UInt64.max
  /// The reason to go on after the duration.
  package var goal = SettlingPlan.Goal.allVerdicts
  /// The event after which a fault counts as one that a working system has met.
  package var signOfService = SignOfService.success
  /// If set, the trace holds only the events with these numbers, and their state changes. If
  /// nil, it holds all events in `captured`.
  package var keptEvents: [UInt64]?
  /// Whether those events have their state changes.
  package var comparesStates = true
  /// Whether the events have states, their changes, and whole messages and writes.
  package var keepsValues = false
  /// Whether the events have the system calls of programs on the kernel for Linux.
  package var tracesCalls = false
  /// Whether the run finds `RunOutcome.lastNewFacts` within `captured`.
  package var findsLastNewFacts = false
  /// Whether the run finds `RunOutcome.waitingTasks` at its end.
  package var listsWaitingTasks: Bool = false
  /// See `SimulationPlan.trappingStep`.
  package var trappingStep: UInt64?
  /// Whether the causes of all events are recorded.
  package var isJournalled = false
  /// If set, only this property is checked, and its violation ends the run.
  package var property: String?
  /// The violations after which the run goes on, so that the other properties get their verdicts.
  package var known: [Symptom] = []
  /// Whether the nodes of `--node` need a process that has made no other run.
  package var needsNewProcess = false
  /// If set, gdb gets a binary's process after this event. Without a node, it is the event's.
  package var debugStop: (step: UInt64, node: NodeID?)?
  /// Whether a slow step of a child counts as a hang at once, if such a step has hung before.
  package var cutsKnownHangsShort = false
  /// Replaces the scenario's schedule.
  package var schedule: Schedule?
  /// If set, its result becomes ``RunOutcome/exported``.
  package var export: RunExport?
  /// The modules against which the steps are checked.
  package var specs: [SpecBinding] = []

  /// Called periodically with the virtual time.
  package var progress: (@Sendable (Ticks) -> Void)?
  /// Asked periodically. If it returns true, the run ends as at its limit on events.
  package var isStopped: (@Sendable () -> Bool)?
  /// Receives the captured events in batches. The last batch stays in ``RunOutcome/captured``.
  package var stream: (@Sendable ([TraceEntry]) -> Void)?
  /// Receives each captured event before its step runs. The outcome then holds no events.
  package var onEvent: (@Sendable (TraceEntry) -> Void)?

  package init(seed: UInt64, crypto: CryptoMode, captured: Range<UInt64> = 0..<0) {
    self.seed = seed
    self.crypto = crypto
    self.captured = captured
  }

  /// Makes the run's signer. If the schedule injects messages, it records all signatures, so that
  /// an injected message can reuse only signatures that exist.
  func makeCryptoProvider(for scenario: Scenario) -> CryptoProvider {
    let cryptographer = CryptoProvider(mode: crypto, seed: seed)
    if (schedule ?? scenario.schedule)?.injectsMessages == true {
      cryptographer.trackIssuedSignatures()
    }
    return cryptographer
  }
}

/// The result of a run of one seed.
package struct RunOutcome: Sendable {
  package var record: RunRecord
  /// The events that ``RunRequest/captured`` selects.
  package var captured: [TraceEntry]
  /// The nodes' states after the event ``RunRequest/until``.
  package var states: [(node: String, text: String)] = []
  /// The causes of all events, if ``RunRequest/isJournalled`` is set.
  package var journal: RunJournal?
  /// The steps of the scenario's schedule that the run performed.
  package var performedSteps: [RunJournal.Entry] = []
  /// The names of the stores, indexed by `StoreID`.
  package var stores: [String] = []
  /// For each proposition, the last step at which it held for new values.
  package var lastNewFacts = OrderedMap<String, RunPosition>()
  /// The signature of the first panic, abort or hang of a child process, or the line of a trap.
  package var panic: String?
  /// The digest of each real file that a binary has loaded, by its path.
  package var loadedFiles: [Named<String>] = []
  /// For each node in async Swift, the place at which each of its tasks waits.
  package var waitingTasks: [(node: NodeID, places: [String])] = []
  /// Whether there were panics, and all were in Byzantine nodes.
  package var hasOnlyByzantinePanics = false
  /// The failure of ``RunRequest/property`` in the system's own terms, such as a ledger's events.
  package var narration: ExampleTrace?
  /// The result of ``RunRequest/export``.
  package var exported: RunExport.Content?
}
