import NocturneDeterminism
import NocturneTemporalLogic

/// What the runs of one case have exercised. Each command decides from it whether a pass has
/// evidence.
///
/// Add only runs that have the case's own load and faults. Their order does not matter.
@Canonical
package struct CaseAccount: Canonical {
  /// The outcomes of the requests in some runs.
  @Canonical
  fileprivate struct Outcomes: Canonical {
    /// The requests that have completed or were refused.
    var answered: UInt64 = 0
    /// The events of a file that their clients should repeat, and that had not even one outcome.
    var unreached: UInt64 = 0
  }

  package private(set) var runs: UInt64 = 0
  /// The properties that some run has put to the test, sorted.
  package private(set) var exercised: [String] = []
  /// The properties that were vacuous in some run, sorted.
  private var vacuous: [String] = []
  private var listed: [ListedFault] = []
  /// The kinds of fault that have acted, sorted.
  private var kinds: [String] = []
  /// The modules whose mappings have refused a run, each with a reason.
  private var refused: [Requirement] = []
  private var hasFailure = false
  private var hasRequest = false
  private var hasMissedRequest = false
  private var hasAnswer = false
  private var total = Outcomes()
  /// The best values of any one run.
  private var best = Outcomes(unreached: .max)
  private var sightings: [Sighting] = []
  private var hasFault = false
  /// Whether a fault has met a system that had shown that it works.
  private var hasFaultInService = false

  /// These faults change what a node could read. A fix may leave it nothing to notice.
  private static let passiveKinds = [
    "clock", "storeDelay", "ackBeforeDurable", "torn", "truncateTail", "rollback", "bitRot",
  ]

  package init() {}

  /// The account of one run.
  package init(_ record: RunRecord) {
    self.init(verdicts: record.properties.map { ($0.name, $0.result.verdict) }, specs: record.specs)
    var faults = record.listedFaults
    for index in faults.indices where !record.drawn.isEmpty {
      faults[index].restoreNumber(after: record.drawn)
    }
    ListedFault.merge(faults, into: &listed)
    let acted = record.faults.filter {
      (Self.passiveKinds.contains($0.kind) ? $0.injected : $0.effective) > 0
    }
    kinds = Self.union(acted.map(\.kind), faults.compactMap(\.uncountedKind))
    hasRequest = record.load.offered > 0
    hasMissedRequest = record.load.missed > 0
    hasAnswer = record.hasAnswer
    total.answered = record.load.completed + record.load.rejected
    total.unreached = record.unreachedEvents
    best = total
    Sighting.merge(record.sightings, into: &sightings)
  }

  /// The account of a complete search, which counts as one run.
  package init(_ search: ModelCheckResult) {
    self.init(verdicts: search.properties.map { ($0.name, $0.verdict) }, specs: search.specs)
    ListedFault.merge(search.listedFaults, into: &listed)
    hasRequest = true
    hasAnswer = search.hasAnswer
  }

  private init(verdicts: [(property: String, verdict: Verdict)], specs: [SpecResult]) {
    runs = 1
    refused = specs.filter(\.isRefused).sorted { $0.name < $1.name }.map {
      Requirement($0.property, uncheckedBecause: "\($0.name) refuses the run: \($0.refusals[0])")
    }
    exercised = verdicts.filter { ![.vacuous, .inconclusive].contains($1) }.map(\.property).sorted()
    vacuous = verdicts.filter { $1 == .vacuous }.map(\.property).sorted()
    hasFailure = verdicts.contains { $1 == .violated || $1 == .presumablyViolated }
  }

  /// Counts the faults of any run of a hunt, even of one with less load.
  ///
  /// - Parameter duration: That of the case. A hunt aims its faults at this time, so a system that
  ///   begins to work later meets hardly any.
  package mutating func countFaults(of record: RunRecord, within duration: Ticks) {
    hasFault =
      hasFault || record.faults.contains { $0.injected > 0 }
      || record.listedFaults.contains { $0.uncountedKind != nil }
    // These attack for as long as they run.
    let hasAttacker = record.faults.contains {
      ["twin", ListedFault.alteredBuild].contains($0.kind) && $0.effective > 0
    }
    if record.startOfService <= duration, record.hasFaultInService || hasAttacker {
      hasFaultInService = true
    }
  }

  package mutating func merge(_ other: Self) {
    Sighting.merge(other.sightings, into: &sightings)
    hasFault = hasFault || other.hasFault
    hasFaultInService = hasFaultInService || other.hasFaultInService
    runs &+= other.runs
    exercised = Self.union(exercised, other.exercised)
    vacuous = Self.union(vacuous, other.vacuous)
    kinds = Self.union(kinds, other.kinds)
    ListedFault.merge(other.listed, into: &listed)
    if refused != other.refused {
      refused.merge(other.refused, by: \.subject) { $0.reason = min($0.reason, $1.reason) }
      refused.sort { $0.subject < $1.subject }
    }
    hasFailure = hasFailure || other.hasFailure
    hasRequest = hasRequest || other.hasRequest
    hasMissedRequest = hasMissedRequest || other.hasMissedRequest
    hasAnswer = hasAnswer || other.hasAnswer
    total.answered &+= other.total.answered
    total.unreached &+= other.total.unreached
    best.answered = max(best.answered, other.best.answered)
    best.unreached = min(best.unreached, other.best.unreached)
  }

  private static func union(_ sorted: [String], _ others: [String]) -> [String] {
    sorted == others ? sorted : (sorted + others).withoutDuplicates.sorted()
  }

  /// Whether the runs have put properties to the test, and none that demands progress.
  package func checksOnlySafety(demandsProgress: (String) -> Bool) -> Bool {
    !exercised.isEmpty && !exercised.contains(where: demandsProgress)
  }

  /// Returns everything that the case demands, and that no run has exercised.
  package func gaps(against demands: CaseDemands) -> [Requirement] {
    guard runs > 0 else { return demands.impossible }
    let idle = listed.filter { demands.requires($0) && !($0.isRole && hasFailure) }
    let all =
      demands.impossible + idle.compactMap { $0.gap(after: runs) } + lostEvents(demands)
      + (hasFailure ? [] : lackOfService(demands) + idleNeeds(demands) + uncheckedModules(demands))
      + unexercisedProperties(demands)
    return all.isEmpty && !hasFailure ? lackOfAnyProperty(demands) + lackOfFaults(demands) : all
  }

  /// The paths of the patterns that no line has matched.
  package var unmatchedPatterns: [String] {
    sightings.filter { $0.kind == .pattern && !$0.isSeen }.map(\.path)
  }

  private func unexercisedProperties(_ demands: CaseDemands) -> [Requirement] {
    let hidden = demands.hiddenByKnownPanics.filter { !exercised.contains($0) }
    let isCutShort = !demands.progress.contains { exercised.contains($0) || vacuous.contains($0) }
    let open = isCutShort ? demands.progress : []
    let idle = demands.properties.filter { !(exercised + hidden + open).contains($0) }
    let reason = "no run that demands progress came to its end"
    return hidden.map {
      Requirement($0, uncheckedBecause: "no run without a known panic has checked \($0)")
    } + (open.isEmpty ? [] : [Requirement("progress", uncheckedBecause: reason)])
      + idle.map { Requirement($0, uncheckedBecause: "\($0) is vacuous") }
  }

  private func uncheckedModules(_ demands: CaseDemands) -> [Requirement] {
    refused.filter { demands.requiresModules && !(exercised + vacuous).contains($0.subject) }
  }

  private func lackOfService(_ demands: CaseDemands) -> [Requirement] {
    let unseen = sightings.filter { !$0.isSeen && demands.requires($0) }
    guard demands.requiresAnswer, !hasAnswer else { return unseen.map(\.gap) }
    let reason = hasRequest ? "no request succeeded" : "no client made a request"
    return [Requirement("completed", uncheckedBecause: reason, path: "clients")]
      + unseen.filter { $0.kind != .success }.map(\.gap)
  }

  private func lackOfFaults(_ demands: CaseDemands) -> [Requirement] {
    guard demands.requiresAnyFault else { return [] }
    guard hasFault else {
      let reason = "no run had a fault; make more runs, or allow faults under 'assumes'"
      return [Requirement("faults", uncheckedBecause: reason)]
    }
    guard let sign = demands.signOfService, !hasFaultInService else { return [] }
    let reason = "no fault came after \(sign); raise 'duration', or make more runs"
    return [Requirement("duration", uncheckedBecause: reason)]
  }

  private func idleNeeds(_ demands: CaseDemands) -> [Requirement] {
    let entries = demands.neededEntries.filter { ListedFault.isIdle($0, among: listed) }.map {
      Requirement(
        "bug.needs", uncheckedBecause: "the bug needs '\($0)', which never acted", path: $0)
    }
    if !entries.isEmpty { return entries }
    return demands.needs.filter { !$0.kinds.contains(where: kinds.contains) }.map {
      let reason = "the bug needs \($0.name), but no such fault has acted"
      return Requirement("bug.needs", uncheckedBecause: reason, path: "bug.needs")
    }
  }

  /// A program that does nothing does not panic either, and passes no signature on.
  private func lackOfAnyProperty(_ demands: CaseDemands) -> [Requirement] {
    let trivial: [String] = [Panic.property, SignaturesVerified.property]
    guard demands.requiresAnyProperty, exercised.allSatisfy(trivial.contains),
      !vacuous.allSatisfy(exercised.contains)
    else { return [] }
    let others = exercised.isEmpty ? "" : " but \(exercised.joined(separator: " and "))"
    return [Requirement("properties", uncheckedBecause: "every property\(others) is vacuous")]
  }

  private func lostEvents(_ demands: CaseDemands) -> [Requirement] {
    guard let events = demands.events else { return [] }
    let outcomes = events.areDueInEachRun ? total : best
    let due = UInt64(events.timed) * (events.areDueInEachRun ? runs : 1)
    let remedy = "or expect a number of 'completed'"
    let reason: String
    if outcomes.unreached > 0 {
      if events.mayStall { return [] }
      reason =
        "the load ended before the last events of the file (\(outcomes.unreached) without an "
        + "outcome); raise 'duration' or the load, \(remedy)"
    } else if outcomes.answered < due {
      reason =
        "\(due - outcomes.answered) of \(due) events have no outcome; "
        + (hasMissedRequest
          ? "a client was down" : "raise 'duration' or 'clients.lanes', \(remedy)")
    } else {
      return []
    }
    return [Requirement("events", uncheckedBecause: reason)]
  }
}
