import NocturneClusterModel
import NocturneFaults
import NocturneModelChecking
import NocturneOutcomes
import NocturneScenarios

extension SearchChoice {
  init(_ request: ModelCheckRequest, _ scenario: Scenario, _ settings: CheckSettings) {
    let links = scenario.faultModel.links
    // A node may trap on a delivery that its fault model excludes, so it never gets one.
    let mayRepeat =
      !request.keepsToDuplicateBudget && links == .fairLossy && settings.network == .bag
    self.init(
      usesSets: request.usesSets,
      deliveries: settings.network == .set
        ? [.repeated] : mayRepeat ? [.repeated, .exact] : [.exact],
      allowsLargeSearch: request.options.limits.states > Self.smallSearch,
      stopsAtViolation: request.options.stopsAtViolation)
    if links == .reliable, settings.budgets.drop > 0 { unsupported = "drops on reliable links" }
    if links == .connections { unsupported = "connections" }
    if scenario.boundOnDeaths(in: settings) != nil { unsupported = "a bound on the dead stake" }
    if settings.clock != nil { unsupported = "a clock in steps" }
  }

  /// Makes the chosen searches, and returns the outcome of the one that answers.
  ///
  /// - Parameter run: Makes one search. It also returns the reason why a set search has given up.
  @inline(never)
  func search(
    _ request: ModelCheckRequest,
    with run: (ModelCheckRequest) throws(ModelCheckError) -> (
      outcome: CheckOutcome, obstacle: SetObstacle?
    )
  ) throws(ModelCheckError) -> CheckOutcome {
    var attempts = [Attempt]()
    var outcomes = [CheckOutcome]()
    while true {
      switch next(after: attempts) {
      case .answer(let index): return outcomes[index].noting(obstacles(in: attempts))
      case .run(let search):
        var single = request
        if search == .small {
          single.options.limits.states = min(request.options.limits.states, Self.smallSearch)
          single.isPreliminary = allowsLargeSearch
        }
        if case .sets(let delivery) = search { single.setDelivery = delivery }
        let (found, obstacle) = try run(single)
        let outcome = single.isPreliminary ? found.endingAtViolation(for: request) : found
        let ending = obstacle.map(Ending.gaveUp) ?? outcome.ending(for: request)
        attempts.append(
          Attempt(search: search, ending: ending, hasViolation: !outcome.refuted.isEmpty))
        outcomes.append(outcome)
      }
    }
  }
}

extension CheckOutcome {
  fileprivate var refuted: [String] { record.properties.filter { $0.example != nil }.map(\.name) }

  fileprivate func ending(for request: ModelCheckRequest) -> SearchChoice.Ending {
    if let limit = record.limit { return .limit(SearchLimits.Reason(rawValue: limit) ?? .time) }
    if record.isComplete {
      return record.withheld.contains { $0.hint != nil } ? .withheldStep : .complete
    }
    let missing = record.properties.filter {
      $0.example == nil && request.expectedViolations.contains($0.name)
    }
    return refuted.isEmpty || !missing.isEmpty ? .early : .violated
  }

  /// The level that has the violation may pass the size of a small search, which is no limit.
  fileprivate func endingAtViolation(for request: ModelCheckRequest) -> Self {
    guard ending(for: request) == .limit(.states), request.options.stopsAtViolation else {
      return self
    }
    var unlimited: ModelCheckResult = record
    unlimited.limit = nil
    let outcome = Self(record: unlimited, scripts: scripts)
    return outcome.ending(for: request) == .violated ? outcome : self
  }

  fileprivate func noting(_ obstacles: [SetObstacle]) -> Self {
    if obstacles.isEmpty { return self }
    let obstacles = obstacles.filter { !refuted.map(SetObstacle.runBeyondBounds).contains($0) }
    var noted = record
    noted.searchNotes = obstacles.map(\.note).withoutDuplicates
    for case .runBeyondBounds(let name) in obstacles { noted.failureWithDuplicates = name }
    return Self(record: noted, scripts: scripts)
  }
}

extension SetObstacle {
  fileprivate var note: String {
    switch self {
    case .countsDuplicates(let type):
      "each duplicate of \(type) changes a node, so duplicates keep to their budget"
    case .endlessVersions(let type):
      "a node sends many different \(type), so duplicates keep to their budget"
    case .withheldStep: "a limit has left out a step, so duplicates keep to their budget"
    case .runBeyondBounds(let property):
      "\(property) fails with enough duplicates, so they keep to their budget"
    case .unsupported(let feature): "the set search does not support \(feature)"
    case .endlessSending(let type): "the set search gave up: a node keeps sending the same \(type)"
    case .endlessStates: "the set search gave up: a node keeps reaching new local states"
    case .lastingPulse:
      "the set search gave up: a formula depends on the step at which a pulse ends"
    }
  }
}
