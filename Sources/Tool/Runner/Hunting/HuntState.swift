import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

/// All that a hunt has learnt so far. It can be saved, resumed, and merged with other shards.
@Canonical
package struct HuntState: Canonical {
  package var report: HuntReport
  /// The number of the next run.
  var next: UInt64
  /// The wall-clock time of the runs so far.
  package internal(set) var milliseconds: UInt64 = 0
  var work: WorkShares.Counts
  /// The runs that have shown a bug which is not known.
  var failedRuns: UInt64 = 0
  /// By case.
  private var accounts: [CaseAccount]
  /// For each subject, the first reason why a run has left it unchecked.
  private var doubts: [Requirement] = []
  /// The properties that were still pending when the scenario's `limits` ended a run.
  private var undecided: [String] = []

  init(_ report: HuntReport, next: UInt64, work: WorkShares.Counts, caseCount: Int) {
    self.report = report
    self.next = next
    self.work = work
    accounts = Array(repeating: CaseAccount(), count: caseCount)
  }

  package mutating func doubt(_ gap: Requirement?) {
    if let gap, doubts.allSatisfy({ $0.subject != gap.subject }) { doubts.append(gap) }
  }

  /// Adds the runs of another shard of the same hunt.
  package mutating func merge(_ other: Self) {
    report.merge(other.report)
    for (index, account) in zip(accounts.indices, other.accounts) { accounts[index].merge(account) }
    for gap in other.doubts { doubt(gap) }
    undecided = (undecided + other.undecided).withoutDuplicates
  }

  /// Writes into the report what the accounts of the cases show, and what they lack.
  mutating func closeAccounts(of cases: [HuntedCase]) {
    for (hunted, account) in zip(cases, accounts) where account.runs > 0 {
      report.coverage.add(.case, [hunted.scenarioCase.name], areReached: true)
      report.coverage.add(.property, account.exercised, areReached: true)
    }
    report.casesOfOnlySafety = zip(cases, accounts).filter { hunted, account in
      account.checksOnlySafety { hunted.demand(of: $0).isProgress }
    }.map(\.0.scenarioCase.name)
    report.excusedFaults =
      cases.filter { !report.casesOfOnlySafety.contains($0.scenarioCase.name) }
      .flatMap(\.scenarioCase.scenario.allowances).flatMap(\.excusedFaults).withoutDuplicates
    report.gaps = gaps(in: cases)
  }

  /// The things that the scenario asks for, and that no run has checked.
  private func gaps(in cases: [HuntedCase]) -> [Requirement] {
    let hasCases = report.coverage.all(.case).count > 1
    let explained = doubts.map(\.subject) + undecided
    let all = zip(cases, accounts).flatMap { hunted, account in
      hunted.gaps(
        in: account, afterKnownPanics: report.knownPanicRuns > 0,
        hasFoundBug: !report.unaccepted.isEmpty
      )
      .filter { !explained.contains($0.subject) }
      .map { hasCases ? $0.inCase(hunted.scenarioCase.name) : $0 }
    }
    let open = undecided.map {
      Requirement(
        $0,
        uncheckedBecause:
          Interrupt.isRequested
          ? "\($0) was still pending at the interrupt"
          : "\($0) was still pending when a run reached a limit; raise 'limits', or lower 'settle'")
    }
    // Without any run, the report says that none came to its end.
    let idle = hasCases || report.coverage.isMeasured ? report.coverage.unreached(.case) : []
    let unrun = idle.map {
      let reason = hasCases ? "case \($0) never ran" : "the scenario never ran"
      return Requirement("case \($0)", uncheckedBecause: reason + " with its own load and faults")
    }
    return (doubts + open + unrun + all + idleTwins(in: cases)).withoutDuplicates
  }

  /// Says so if servers exchange packets, and none of several twins has taken part in that.
  private func idleTwins(in cases: [HuntedCase]) -> [Requirement] {
    let runs = report.strategies.first { $0.name == HuntStrategy.twins.rawValue }?.runs ?? 0
    guard runs >= 5, report.coverage.unreached(.fault).contains(FaultKind.twin.name),
      cases.contains(where: { $0.schema.hasOnlyPackets && !$0.profile.messageTypes.isEmpty })
    else { return [] }
    let reason = "no twin ever took part; give both copies their set-up"
    return [Requirement("faults.twin", uncheckedBecause: reason)]
  }

  /// Lists the strategies, and everything that the runs should reach.
  mutating func listTargets(of hunted: HuntedCase, among cases: [HuntedCase]) {
    for strategy in hunted.strategies
    where !report.strategies.contains(where: { $0.name == strategy.rawValue }) {
      report.strategies.append(.init(name: strategy.rawValue))
    }
    for skipped in hunted.skipped
    where !cases.contains(where: { $0.strategies.contains { $0.rawValue == skipped.name } }) {
      report.skip(skipped.name, because: skipped.value)
    }
    let scenario = hunted.scenarioCase.scenario
    let schema = hunted.schema
    report.coverage.add(.case, [hunted.scenarioCase.name], areReached: false)
    // A system without signatures has nothing to cover.
    let optional: [String] = schema.publishedProperties + [SignaturesVerified.property]
    report.coverage.add(
      .checked, schema.properties.filter { !optional.contains($0) }, areReached: false)
    report.coverage.add(.checked, scenario.properties, areReached: true)
    report.coverage.add(.property, hunted.specs, areReached: false)
    report.coverage.add(.leftOut, hunted.leftOut, areReached: false)
    report.coverage.add(
      .property, scenario.properties.filter { !hunted.leftOut.contains($0) }, areReached: false)
    report.coverage.add(.fact, schema.emittedFacts.flatMap(schema.formulaNames), areReached: false)
    report.coverage.add(.message, hunted.schema.messages, areReached: false)
    report.coverage.add(.fault, hunted.allowedFaults.map(\.name), areReached: false)
    if scenario.faultModel.isByzantine {
      let behaviours = schema.behaviours.filter {
        $0.isAvailable || $0.unavailableReason == SystemSchema.opacity
      }
      report.coverage.add(.behaviour, behaviours.map(\.name), areReached: false)
    }
    if let replicas = hunted.worlds.first?.scenario.cluster.replicas,
      replicas < scenario.cluster.replicas
    {
      report.replicasOfSmallRuns = replicas
    }
  }

  mutating func countCoverage(of run: HuntedRun, _ hunted: HuntedCase, at index: Int) {
    if let own = hunted.account(of: run) { accounts[index].merge(own) }
    report.coverage.add(.omitted, run.omitted, areReached: false)
    if let panic = run.byzantinePanic ?? run.record?.measured.excusedPanic {
      report.coverage.add(.attack, [panic], areReached: false)
    }
    for gap in [run.gapAfterByzantinePanic, run.gapAfterPause, run.doubt] { doubt(gap) }
    if run.gapAfterPause != nil {
      report.coverage.add(.property, [Panic.property], areReached: true)
    }
    if run.scenario?.taskPauses.count ?? 0 > hunted.scenarioCase.scenario.taskPauses.count {
      report.taskPauseRuns += 1
    }
    if !run.demandsProgress { report.safetyRuns += 1 }
    if run.isSmall { report.smallRuns += 1 }
    if run.endsAtKnownPanic { report.knownPanicRuns += 1 }
    if run.isAudited { report.auditedRuns += 1 }
    for refusal in run.untried { report.skip(refusal.name, because: refusal.value) }
    report.coverage.add(.property, run.undecided, areReached: true)
    undecided += run.undecided.filter { !undecided.contains($0) }
    report.coverage.add(.progress, run.undemanded, areReached: false)
    guard let record = run.record else { return }
    accounts[index].countFaults(of: record, within: hunted.scenarioCase.scenario.duration)
    for gap in run.lostFacts where !hunted.scenarioCase.scenario.mayStayOpen(gap.subject) {
      doubt(gap)
      report.coverage.add(.property, [gap.subject], areReached: true)
    }
    doubt(record.standstill.map { Requirement("the run", uncheckedBecause: $0) })
    report.ignoredFacts = report.ignoredFacts ?? record.measured.ignoredFactsText
    report.lacks = Measurements.merge(lacks: report.lacks, record.lacks)
    report.spinPlaces = (report.spinPlaces + record.spinPlaces).withoutDuplicates
    if record.progress?.needed ?? .zero > .zero { report.continuedRuns += 1 }
    // The user has not chosen the duration of a small world.
    if !run.isSmall { report.progress = ProgressBound.merging([report.progress, record.progress]) }
    report.coverage.isMeasured = true
    // Other parameters can make further properties apply.
    report.coverage.add(.checked, record.properties.map(\.name), areReached: true)
    let facts = zip(hunted.schema.emittedFacts, record.factCounts).filter { $1 > 0 }
    for names in facts.map({ hunted.schema.formulaNames(of: $0.0) }) {
      report.coverage.add(.fact, names, areReached: true)
      if names.count > 1 { report.coverage.add(.uncounted, names, areReached: false) }
    }
    report.coverage.add(.message, record.messages.byType.map(\.label), areReached: true)
    let behaviours = run.scenario?.byzantine.flatMap(\.behaviours) ?? []
    report.coverage.add(.behaviour, behaviours.map(\.kind), areReached: true)
    for fault in record.faults {
      report.coverage.add(.fault, [fault.kind], areReached: fault.effective > 0)
    }
  }

}
