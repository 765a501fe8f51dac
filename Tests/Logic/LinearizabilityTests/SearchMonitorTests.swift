import NocturneDeterminism
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneLinearizability

@Suite struct SearchMonitorTests {
  /// Feeds both monitors, and expects the same status after each event.
  ///
  /// - Returns: Whether the history is linearizable.
  private func compare<Model: SequentialModel>(
    _ events: [HistoryEvent<Model.Operation, Model.Result>], _ model: Model, seed: Int
  ) throws -> Bool {
    typealias Fact = HistoryEvent<Model.Operation, Model.Result>
    var run = LinearizabilityMonitor<Fact, Model>(model: model) { $0 }
    var search = LinearizabilitySearchMonitor<Fact, Model>(model: model) { $0 }
    var moment = RunPosition(step: 0, microseconds: 0, node: 0)
    var isViolated = false
    for event in events {
      moment.step += 1
      if !isViolated { isViolated = run.observe(event, .pulse, at: moment) != nil }
      search.observe(event, .pulse)
      let status = search.status
      try #require(status.isViolated == isViolated, "seed \(seed), step \(moment.step)")
      let isVacuous = run.finalResult(end: moment).verdict == .vacuous
      if !isViolated { try #require(status.isExercised != isVacuous, "seed \(seed)") }
    }
    return !isViolated
  }

  @Test(arguments: [false, true])
  func theMonitorOfARunAgreesOnRandomHistories(isRegister: Bool) throws {
    var violated = 0
    var withFailures = 0
    var withOpenRequests = 0
    let count = TestScale.count(600, quick: 240)
    for seed in 0..<count {
      var generator = HistoryGenerator(
        clients: 2 + seed % 4, keys: isRegister ? 1 : 2, values: [2, 3, nil][seed % 3],
        appends: seed % 5 == 0, lostPercent: seed % 11 * 6, wrongPercent: 25,
        random: SplitMix64(state: UInt64(seed)))
      let operations = 3 + generator.draw(4)
      var events = generator.history(operations: operations).events
      if events.count < 2 * operations { withOpenRequests += 1 }
      if events.contains(where: { if case .fail = $0 { true } else { false } }) {
        withFailures += 1
      }
      // A client may repeat a request, and get an answer twice.
      if seed % 4 == 0 { events.append(events[generator.draw(events.count)]) }
      let withoutKeys = events.map {
        event -> HistoryEvent<RegisterModel.Operation, RegisterModel.Result> in
        switch event {
        case .invoke(let id, let operation): .invoke(id: id, operation.action)
        case .complete(let id, let result): .complete(id: id, result)
        case .fail(let id): .fail(id: id)
        }
      }
      let holds =
        try isRegister
        ? compare(withoutKeys, RegisterModel(), seed: seed)
        : compare(events, KeyValueModel(), seed: seed)
      if !holds { violated += 1 }
    }
    #expect(violated >= count / 6 && violated <= count * 5 / 6)
    #expect(withFailures > count / 12 && withOpenRequests > count / 3)
  }
}
