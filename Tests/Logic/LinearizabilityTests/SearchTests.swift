import NocturneDeterminism
import NocturneLinearizability
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite struct SearchTests {
  @Test func aBruteForceCheckerAgreesOnRandomHistories() throws {
    var violated = 0
    var withLostAnswers = 0
    let count = TestScale.count(10_000, quick: 250)
    for seed in 0..<count {
      var generator = HistoryGenerator(
        clients: 2 + seed % 4, keys: seed % 7 == 0 ? 2 : 1, values: [2, 3, nil][seed % 3],
        appends: seed % 5 == 0, lostPercent: seed % 11 * 6, wrongPercent: 25,
        random: SplitMix64(state: UInt64(seed)))
      let history = generator.history(operations: 4 + generator.draw(6))
      let check = history.check()
      let result = history.monitor()
      let expected: [Verdict] =
        history.isLinearizableByBruteForce ? [.holds, .vacuous] : [.violated]
      try #require(expected.contains(check.verdict), "seed \(seed)")
      try #require(result.verdict == check.verdict, "seed \(seed)")
      if history.events.count < 2 * check.operations { withLostAnswers += 1 }
      guard let step = result.violation?.step, let conflict = check.conflict else { continue }
      violated += 1
      // The monitor reports the first event that makes the history wrong.
      let prefix = history.events.prefix(Int(step))
      try #require(!History(events: Array(prefix)).isLinearizableByBruteForce, "seed \(seed)")
      try #require(History(events: prefix.dropLast()).isLinearizableByBruteForce, "seed \(seed)")
      try #require(!history.keepingAnswers(of: conflict).isLinearizableByBruteForce, "seed \(seed)")
    }
    #expect((count * 3 / 10...count * 7 / 10).contains(violated))
    #expect(withLostAnswers > count / 2)
  }

  @Test(arguments: [nil, 5])
  func dozensOfLostAnswersCostLittle(values: Int?) {
    for seed in UInt64(0)..<TestScale.count(10, quick: 1) {
      var generator = HistoryGenerator(
        clients: 5, values: values, lostPercent: 10, random: SplitMix64(state: seed))
      let history = generator.history(operations: 500)
      #expect(history.monitor(limit: (5_000_000, 0)).verdict == .holds)
      #expect(history.check(limit: 5_000_000).verdict == .holds)
    }
  }

  @Test func aStaleReadIsFoundAmongDozensOfLostAnswers() {
    for seed in 0..<TestScale.count(10, quick: 1) as Range<UInt64> {
      var generator = HistoryGenerator(clients: 5, lostPercent: 10, random: SplitMix64(state: seed))
      var history = generator.history(operations: TestScale.count(500, quick: 250))
      for (action, result): (RegisterModel.Operation, RegisterModel.Result) in [
        (.write(-1), .ok), (.write(-2), .ok), (.read, .value(-1)),
      ] {
        let id = history.send(action, key: "k0")
        history.events.append(.complete(id: id, result))
      }
      #expect(history.monitor().violation?.step == UInt64(history.events.count))
      #expect(
        history.check().conflict?.rows.map(\.operation)
          == ["write(k0, -1)", "write(k0, -2)", "read(k0)"])
    }
  }

  @Test func theWorkIsLinearInTheLengthOfAWellBehavedHistory() {
    var generator = HistoryGenerator(clients: 5, random: SplitMix64(state: 1))
    let operations = TestScale.count(20_000, quick: 5_000)
    let history = generator.history(operations: operations)
    #expect(history.monitor(limit: (10_000, 500)).verdict == .holds)
    #expect(history.check(limit: 500 * operations).verdict == .holds)
  }

  @Test func aSearchThatReachesItsLimitIsInconclusive() {
    var history = History()
    for number in 0..<12 { history.send(.append("\(number),")) }
    history.call(.read, .value(.text("never written")))
    #expect(history.check(limit: 100_000).verdict == .inconclusive)
    #expect(history.monitor(limit: (100_000, 0)).verdict == .inconclusive)

    // The hard key does not hide a violation in another.
    let id = history.send(.read, key: "other")
    history.events.append(.complete(id: id, .value(1)))
    #expect(history.check(limit: 1_000_000).verdict == .violated)
    #expect(history.monitor(limit: (100_000, 0)).verdict == .violated)
  }
}

extension History {
  /// Removes the results of the reads that a conflict does not show, unless they precede a row.
  fileprivate func keepingAnswers(of conflict: Conflict) -> History {
    let starts = conflict.rows.map(\.start)
    let kept = events.enumerated().filter { index, event in
      guard case .complete(let id, .value) = event else { return true }
      return starts.contains(id + 1) || starts.contains { index < $0 }
    }
    return History(events: kept.map(\.element))
  }
}
