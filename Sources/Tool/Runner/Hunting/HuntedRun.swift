import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

/// The result of one run of a hunt.
struct HuntedRun: Sendable {
  let strategy: HuntStrategy
  /// Nil after a trap, and if the system refuses the faults.
  var record: RunRecord?
  /// The reason why the run was not made.
  var refusal: String?
  /// The properties that were pending at the end of a run whose faults cannot end.
  var undemanded: [String] = []
  var failures: [Failure] = []
  /// The drawn faults that were refused or cut short.
  var untried: [FaultGenerator.Refusal] = []
  var childFailure: RuntimeFailure?
  /// The seed, if a node has trapped.
  var trappedSeed: UInt64?
  /// The properties that the strategy has left out of this run.
  var omitted: [String] = []
  /// The properties that were still open when the scenario's `limits` ended the run.
  var undecided: [String] = []
  /// A failure that may show no bug, because the hunt has ended a permanent partition.
  var doubt: Requirement?
  var demandsProgress = true
  /// Whether it is a run of a ``SmallWorld``.
  var isSmall = false
  /// The faults of its case or small world, before the hunt has added any.
  var ownFaults: [FaultItem] = []
  var isAudited = false
  /// The scenario of `record`.
  var scenario: Scenario?
  /// The symptoms of the known bugs, after which the run has gone on.
  var known: [Symptom] = []
  /// Whether a known panic has stopped a node. The run has then not checked what has not failed.
  var endsAtKnownPanic = false
  /// The events of all simulations for this run.
  var work: UInt64 = 0
  /// The signature of a panic that has ended the attack of a Byzantine node.
  var byzantinePanic: String?

  var hasNewSymptom: Bool { failures.contains { !known.contains($0.symptom) } }

  /// Whether the hunt has taken away none of ``ownFaults``.
  var hasOwnFaults: Bool { scenario?.has(ownFaults) == true }

  /// The record for the account of its case; nil unless it has that case's own load and faults.
  ///
  /// A failure may be a known bug, which excuses no lack of evidence. So it counts only as a check.
  var evidence: RunRecord? {
    guard var record, !isSmall, hasOwnFaults else { return nil }
    if endsAtKnownPanic { record.properties = [] }
    for symptom in record.symptoms {
      let index = record.properties.firstIndex { $0.name == symptom.property }
      if let index { record.properties[index].result = MonitorResult(.holds) }
    }
    return record
  }

  /// Whether its faults have kept every request from an answer.
  var lacksAnswers: Bool {
    guard let record, scenario?.awaitsAnswers == true else { return false }
    return !record.hasAnswer && ![.violation, .nodeFailure].contains(record.ending)
  }

  /// Notes how it differs from the scenario to which the hunt has added its faults.
  mutating func compare(with written: Scenario, checking checked: [String], in world: SmallWorld?) {
    omitted = (written.properties + (world?.leftOut ?? [])).filter { !checked.contains($0) }
    isSmall = world != nil
    ownFaults = written.faultItems
    guard written.liveness == nil, let scenario, scenario.liveness != nil, var own = record else {
      return
    }
    // The later answers have come without the scenario's faults.
    own.hasAnswer = own.load.hasAnswer
    own.sightings =
      own.sightings.filter { $0.kind != .success }
      + scenario.sightings(ofKinds: own.firstSuccesses, until: scenario.duration)
    record = own
  }

  /// One for each property that has no verdict, because the run may have lost a fact.
  var lostFacts: [Requirement] {
    (record?.properties ?? []).compactMap { property in
      property.result.doubt.map { Requirement(property.name, uncheckedBecause: $0) }
    }
  }

  /// Takes back the demand for answers. Returns whether the run has missed it.
  @discardableResult
  mutating func excuseUnansweredRequests() -> Bool {
    let name = RequestWaits.property
    guard failures.contains(where: { $0.property == name }) || undecided.contains(name) else {
      return false
    }
    failures.removeAll { $0.property == name }
    undecided.removeAll { $0 == name }
    record?.properties.removeAll { $0.name == name }
    if failures.isEmpty { record?.measured.progress = nil }
    return true
  }

  /// Drops the stalls of the properties that pass a test.
  mutating func excuseStalls(of isExcused: (String) -> Bool) {
    let count = failures.count
    failures.removeAll { $0.verdict == .presumablyViolated && isExcused($0.property) }
    if failures.count < count { record?.measured.progress = nil }
  }

  func result(of property: String) -> MonitorResult? { record?.result(of: property) }

  /// A node that has panicked does nothing more, so a later lack of progress shows no other bug.
  mutating func endAtKnownPanic(in outcome: RunOutcome, demandsProgress: (String) -> Bool) {
    guard outcome.panic != nil, let result = result(of: Panic.property),
      let panic = result.violation,
      let symptom = Symptom(of: Panic.property, result), known.contains(symptom),
      let properties = record?.properties
    else { return }
    endsAtKnownPanic = true
    for (index, property) in properties.enumerated()
    where demandsProgress(property.name) && property.result.violation?.step ?? .max > panic.step {
      record?.properties[index].result = MonitorResult(.inconclusive)
    }
  }

  /// Nil if such a panic has only ended an attack that the hunt has added.
  var gapAfterByzantinePanic: Requirement? {
    let hasEndedRun = record?.ending == .nodeFailure
    guard let byzantinePanic, hasEndedRun || strategy == .seeds else { return nil }
    let loss = hasEndedRun ? "a whole run" : "the scenario's own attack"
    return Requirement(
      "the attack", uncheckedBecause: "a Byzantine node has ended \(loss): \(byzantinePanic)")
  }

  /// Describes the busy loop that has ended the run, if that may only wait for a paused task.
  var busyWait: String? { record?.ending == .nodeFailure ? doubtAboutPanic : nil }

  /// Nil if only a pause that the hunt has added holds a task back to the end. Other runs lack it.
  var gapAfterPause: Requirement? {
    let reason =
      busyWait.map { _ in "a program was in a busy loop that may only wait" }
      ?? (strategy == .seeds && record?.spinPlaces.isEmpty == false ? doubtAboutPanic : nil)
    return reason.map { Requirement(Panic.property, uncheckedBecause: $0) }
  }

  private var doubtAboutPanic: String? {
    let result = result(of: Panic.property)
    return result?.verdict == .inconclusive ? result?.obligation : nil
  }

  /// The honest code inside an attacker meets forgeries with its own signature. No correct node
  /// does, so a panic there shows no bug.
  mutating func excuseByzantinePanic(in outcome: RunOutcome) {
    guard outcome.hasOnlyByzantinePanics,
      let index = record?.properties.firstIndex(where: { $0.name == Panic.property }),
      strategy != .seeds || record?.properties[index].result.verdict == .inconclusive
    else { return }
    byzantinePanic = outcome.panic
    record?.properties[index].result = MonitorResult(.holds)
  }
}

extension RunRecord {
  /// The cost of the run, in events.
  func work(in schema: SystemSchema) -> UInt64 {
    // Measured: reflection on a large message costs as much as a dozen steps of a Swift node.
    // Beside the slow steps of a child, a change to its JSON costs about one.
    let workOfForgery: UInt64 = schema.hello.isEmpty ? 12 : 1
    let forgeries = self.faults.filter { ["mutate", "tamper", "inject"].contains($0.kind) }
    return totalEvents + workOfForgery * forgeries.reduce(0) { $0 + $1.requested }
  }
}
