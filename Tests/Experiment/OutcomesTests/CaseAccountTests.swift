import NocturneDeterminism
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneOutcomes

@Suite("The account of what a case has exercised")
struct CaseAccountTests {
  private static let verdicts: [Verdict] = [
    .holds, .vacuous, .vacuous, .vacuous, .vacuous, .inconclusive, .presumablyHolds,
  ]

  private func randomRun(_ seed: UInt64, _ random: inout RandomStream) -> RunRecord {
    func isRare() -> Bool { random.randomBelow(4) == 0 }
    var record = RunRecord(seed: seed)
    record.listedFaults = [
      ListedFault("a crash", kind: "crash", path: "crashes.0", isInjected: isRare()),
      ListedFault("a role", kind: ListedFault.alteredBuild, path: "roles", isInjected: isRare()),
    ]
    record.hasAnswer = isRare()
    record.sightings = ["b", "a", "a"].map { Sighting(.log, $0, path: $0, isSeen: isRare()) }
    record.faults = [
      FaultStatistics(kind: "drop", requested: 1, injected: 1, effective: isRare() ? 1 : 0)
    ]
    record.properties = ["A", "B"].map {
      let verdict = Self.verdicts[Int(random.randomBelow(UInt64(Self.verdicts.count)))]
      return PropertyRunResult(name: $0, tla: nil, result: MonitorResult(verdict))
    }
    return record
  }

  @Test("A demand is a gap exactly if no run meets it, in whichever order the runs are added")
  func agreesWithPlainReading() {
    var demands = CaseDemands()
    demands.properties = ["A"]
    demands.requiresFaults = true
    demands.requireRoles()
    demands.requiresAnswer = true
    demands.needs = [("a lost message", ["drop", "partition"])]
    let meets: [(subject: String, by: (RunRecord) -> Bool)] = [
      ("A", { [.holds, .presumablyHolds].contains($0.properties[0].result.verdict) }),
      ("bug.needs", { $0.faults[0].effective > 0 }), ("completed", \.hasAnswer),
      ("faults.altered", \.listedFaults[1].isInjected),
      ("faults.crash", \.listedFaults[0].isInjected),
      ("log.a", { $0.sightings[1...].contains(where: \.isSeen) }),
      ("log.b", \.sightings[0].isSeen),
    ]
    for seed in 1...UInt64(TestScale.count(2_000, quick: 200)) {
      var random = RandomStream(seed: seed, name: "account", index: 0)
      var runs = (0...random.randomBelow(5)).map { randomRun($0, &random) }
      let expected = meets.filter { !runs.contains(where: $0.by) }.map(\.subject)
      var accounts = [CaseAccount(), CaseAccount(), CaseAccount()]
      for run in runs { accounts[0].merge(CaseAccount(run)) }
      random.shuffle(&runs)
      for run in runs { accounts[1 + Int(random.randomBelow(2))].merge(CaseAccount(run)) }
      let shard = accounts[2]
      accounts[1].merge(shard)
      #expect(accounts[0] == accounts[1], "seed \(seed)")
      #expect(
        accounts[1].gaps(against: demands).map(\.subject).sorted() == expected, "seed \(seed)")
    }
  }

  @Test("A failure needs no answer, and a lack of panics is no evidence by itself")
  func failuresAndPanics() {
    func gaps(_ other: Verdict, hasAnswer: Bool) -> [String] {
      var demands = CaseDemands()
      demands.requiresAnswer = true
      demands.requiresAnyProperty = true
      var record = RunRecord(seed: 1)
      record.hasAnswer = hasAnswer
      record.properties = [(Panic.property, .holds), ("A", other)].map {
        PropertyRunResult(name: $0, tla: nil, result: MonitorResult($1))
      }
      return CaseAccount(record).gaps(against: demands).map(\.reason)
    }
    #expect(gaps(.violated, hasAnswer: false) == [])
    #expect(gaps(.holds, hasAnswer: true) == [])
    #expect(gaps(.vacuous, hasAnswer: true) == ["every property but NoPanic is vacuous"])
  }
}
