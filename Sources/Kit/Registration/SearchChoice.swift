import ClusterModel
import Faults
import ModelChecking
import Outcomes
import Scenarios

/// Chooses the search for safety. All of them give the same verdicts, if they end.
///
/// The plain search goes first, because it finds shortest counterexamples. If it grows large, the
/// set search takes over. If that has no answer, the plain search has the last word.
struct SearchChoice {
  /// The result of one search, and the reason why a set search has given up.
  typealias Attempt = (outcome: CheckOutcome, obstacle: SetObstacle?)

  /// The number of states after which the set search takes over.
  private static let smallSearch = 200_000

  let scenario: Scenario
  let settings: CheckSettings

  /// The feature that the set search lacks, as a noun phrase.
  private var unsupportedFeature: String? {
    if settings.clock != nil { return "a clock in steps" }
    if scenario.faultModel.links == .connections { return "connections" }
    let dropsLastMessages = scenario.faultModel.links == .reliable && settings.budgets.drop > 0
    return dropsLastMessages ? "drops on reliable links" : nil
  }

  /// A node may trap on a delivery that its fault model excludes, so it never gets one.
  private func deliveries(for request: ModelCheckRequest) -> [SetDelivery] {
    if settings.network == .set { return [.repeated] }
    if request.keepsToDuplicateBudget { return [.exact] }
    return scenario.faultModel.links == .fairLossy && settings.network == .bag
      ? [.repeated, .exact] : [.exact]
  }

  @inline(never)
  func search(
    _ request: ModelCheckRequest, with run: (ModelCheckRequest) throws(ModelCheckError) -> Attempt
  ) throws(ModelCheckError) -> CheckOutcome {
    if let feature = unsupportedFeature, request.usesSets == .always {
      return try run(request).outcome.noting([.unsupported(feature)])
    }
    if request.usesSets == .never || unsupportedFeature != nil { return try run(request).outcome }
    var small = request
    small.options.limits.states = min(request.options.limits.states, Self.smallSearch)
    if request.usesSets == .ifLarge {
      let outcome = try run(small).outcome
      if outcome.record.limit != "states" || outcome.hasViolation
        || request.options.limits.states <= Self.smallSearch
      {
        return outcome
      }
    }
    var (obstacles, tooLarge) = ([SetObstacle](), nil as CheckOutcome?)
    func finish(_ last: CheckOutcome) -> CheckOutcome {
      let losesViolation = tooLarge?.hasViolation == true && !last.record.isComplete
      let outcome = last.isTooLarge || losesViolation ? tooLarge ?? last : last
      let refuted = outcome.record.properties.filter { $0.example != nil }.map {
        SetObstacle.runBeyondBounds($0.name)
      }
      return outcome.noting(obstacles.filter { !refuted.contains($0) })
    }
    let deliveries = deliveries(for: request)
    for delivery in deliveries where !obstacles.contains(.lastingPulse) {
      var sets = request
      sets.setDelivery = delivery
      let (outcome, obstacle) = try run(sets)
      if let obstacle {
        obstacles.append(obstacle)
      } else if outcome.isTooLarge
        || !request.options.stopsAtViolation && outcome.record.limit == "states"
      {
        if tooLarge == nil || outcome.hasViolation { tooLarge = outcome }
      } else if delivery != deliveries.last, outcome.record.isComplete,
        outcome.record.withheld.contains(where: { $0.hint != nil })
      {
        obstacles.append(.withheldStep)
      } else if outcome.record.limit != nil || outcome.answers(request) {
        return finish(outcome)
      }
    }
    // A loop on FIFO links has few plain states, but endless sequences of messages.
    return finish(try run(tooLarge != nil && request.usesSets == .always ? small : request).outcome)
  }
}

extension CheckOutcome {
  fileprivate var hasViolation: Bool { record.properties.contains { $0.example != nil } }

  fileprivate var isTooLarge: Bool { !hasViolation && ["states", "memory"].contains(record.limit) }

  /// False if the search has stopped at a doubtful run, or before an expected violation.
  fileprivate func answers(_ request: ModelCheckRequest) -> Bool {
    record.isComplete
      || hasViolation
        && record.properties.allSatisfy {
          $0.example != nil || !request.expectedViolations.contains($0.name)
        }
  }

  fileprivate func noting(_ obstacles: [SetObstacle]) -> Self {
    var noted = record
    noted.searchNotes = obstacles.map(\.note).withoutRepeats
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
    case .withheldStep: "a step was withheld, so duplicates keep to their budget"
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
