import NocturneDeterminism
import NocturneLinearizability
import NocturneTemporalLogic
import Testing

@Suite struct ConflictTests {
  private func rows(_ history: History) -> [String]? {
    history.check().conflict?.rows.map { "\($0.operation) \($0.result ?? "?")" }
  }

  @Test func aStaleReadIsShownWithBothWritesAndNothingElse() throws {
    var history = History()
    for value: Int64 in 1...20 {
      history.call(.write(.integer(value % 3)))
      history.call(.read, .value(.integer(value % 3)))
    }
    history.call(.write(5))
    history.send(.write(6))
    history.call(.read, .value(2))
    history.call(.read, .value(5))
    #expect(rows(history) == ["write(2) ok", "write(5) ok", "read() 2"])
    let violation = try #require(history.monitor().violation)
    #expect(violation.step == 85 && violation.against == [78, 82])
  }

  @Test func aRequestWithoutAnAnswerTakesEffectAtMostOnce() {
    var history = History()
    history.send(.write(1))
    history.call(.read, .value(.empty))
    history.call(.read, .value(1))
    history.call(.write(2))
    #expect(history.check().verdict == .holds && history.monitor().verdict == .holds)
    history.call(.read, .value(1))
    #expect(rows(history) == ["write(1) ?", "read() 1", "write(2) ok", "read() 1"])
    #expect(history.monitor().verdict == .violated)
  }

  @Test func aFailedWriteMustNotBeVisible() {
    var history = History()
    let write = history.send(.write(1))
    history.call(.read, .value(1))
    history.events.append(.fail(id: write))
    #expect(rows(history) == ["write(1) failed", "read() 1"])
    #expect(history.monitor().violation?.step == 4)
  }

  @Test func theTimelineKeepsItsColumnsWhenNodesGetTheirNames() throws {
    var history = History()
    history.send(.write(1))
    history.call(.read, .value(1))
    history.call(.read, .value(.empty))
    var violation = try #require(history.monitor().violation)
    violation.substituteNodeNames(["client 7"])
    #expect(
      violation.explanation == """
        these operations have no order that the model allows
        |..............>  client 7: write(1) -> no answer  (from step 1)
           |--|           client 7: read() -> 1  (steps 2..3)
                 |--|     client 7: read() -> nil  (steps 4..5)  <- impossible
        """)
  }

  @Test func eventsThatContradictTheirRequestAreViolations() {
    let read = Event.invoke(id: 1, .init(key: "", .read))
    let answer = Event.complete(id: 1, .value(.empty))
    #expect(History(events: [read]).monitor().verdict == .vacuous)
    #expect(History(events: [read, read, answer, answer]).monitor().verdict == .holds)
    for events in [
      [answer], [read, answer, .complete(id: 1, .value(1))], [read, answer, .fail(id: 1)],
      [read, .invoke(id: 1, .init(key: "", .write(1)))],
    ] {
      #expect(History(events: events).monitor().violation?.step == UInt64(events.count))
    }
  }

  @Test func operationsAndResultsSurviveTheirEncoding() throws {
    let actions: [RegisterModel.Operation] = [
      .read, .write(.text("é")), .compareAndSet(.empty, -1), .append("a"),
    ]
    let operations = actions.map { KeyValueModel.Operation(key: "k", $0) }
    #expect(try [KeyValueModel.Operation](canonicalBytes: operations.canonicalBytes) == operations)
    let results: [RegisterModel.Result] = [.ok, .mismatch, .value(3)]
    #expect(try [RegisterModel.Result](canonicalBytes: results.canonicalBytes) == results)
  }
}
