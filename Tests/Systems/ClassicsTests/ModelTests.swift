import NocturneClassics
import NocturneModelChecking
import NocturneTemporalLogic
import NocturneTestScale
import Testing

/// The state counts here are regression values. `ModelCheckingTests` checks published counts.
@Suite("Compiled models")
struct ModelTests {
  /// Checks all properties of a model, and returns the verdicts by name.
  private static func verdicts<Model: CompiledModel>(
    _ model: Model
  ) throws -> [String: Verdict] {
    var options = SearchOptions()
    options.stopsAtViolation = false
    let checker = ModelChecker(model)
    let states = try checker.explore(model.stateProperties, options)
    options.usesSymmetry = false
    let formulas = model.properties.compactMap(\.asTemporalProperty)
    let runs = try checker.checkTemporal(formulas, stuttering: .everywhere, options)
    var verdicts: [String: Verdict] = [:]
    for result in states.properties { verdicts[result.name] = result.verdict }
    for result in runs.properties { verdicts[result.name] = result.verdict }
    if !model.mayTerminate { verdicts["NoDeadlock"] = states.deadlock == nil ? .holds : .violated }
    return verdicts
  }

  private static func failedProperties<Model: CompiledModel>(_ model: Model) throws -> [String] {
    try verdicts(model).filter { $0.value != .holds }.map(\.key).sorted()
  }

  @Test(
    "Two-phase commit satisfies its properties, and its mutants do not",
    arguments: 2...TestScale.count(4, quick: 3))
  func twoPhaseCommit(managers: Int) throws {
    #expect(try Self.failedProperties(TwoPhaseCommit(managers: managers)) == [])
    let hasty = TwoPhaseCommit(managers: managers, preparedNeeded: managers - 1)
    #expect(try Self.failedProperties(hasty) == ["Consistent"])
    #expect(
      try Self.failedProperties(TwoPhaseCommit(managers: managers, isFair: false)) == ["Settled"])
    #expect(try Self.failedProperties(TwoPhaseCommitBag(managers: managers)) == [])
    let other = TwoPhaseCommitBag(managers: managers, preparedNeeded: managers - 1)
    #expect(try Self.failedProperties(other) == ["Consistent"])
    #expect(
      try Self.failedProperties(TwoPhaseCommitBag(managers: managers, isFair: false)) == ["Settled"]
    )
  }

  @Test("Symmetry reduction applies to the resource managers")
  func symmetry() throws {
    let few = try ModelChecker(TwoPhaseCommit(managers: 5, isSymmetric: true)).explore()
    #expect(few.counts.distinct == 314)
  }

  @Test("Paxos satisfies Agreement only with majority quorums")
  func paxos() throws {
    #expect(try Self.failedProperties(Paxos(ballots: 2)) == [])
    #expect(try Self.failedProperties(Paxos(ballots: 2, promisesNeeded: 1)) == ["Agreement"])
  }

  @Test("No philosopher starves under strong fairness")
  func philosophers() throws {
    let seats = Philosophers(seats: 4)
    #expect(try Self.failedProperties(seats.withFairness(.strong)) == [])
    #expect(try Self.failedProperties(seats.withFairness(.weak)) == ["EverybodyEats"])
    let stuck = Philosophers(seats: 4, isLastLeftHanded: false).withFairness(.strong)
    #expect(try Self.failedProperties(stuck) == ["EverybodyEats", "NoDeadlock", "SomebodyEats"])
  }

  @Test("Peterson's algorithm gives mutual exclusion, and needs fairness for progress")
  func peterson() throws {
    #expect(try Self.failedProperties(Peterson()) == [])
    #expect(try Self.failedProperties(Peterson(skipsWaiting: true)) == ["Exclusion"])
    #expect(try Self.failedProperties(Peterson(isFair: false)) == ["Served"])
  }

  @Test("The alternating bit detects duplicates", arguments: 1...3)
  func alternatingBit(capacity: Int) throws {
    #expect(try Self.failedProperties(AlternatingBit(capacity: capacity)) == [])
    let weak = AlternatingBit(capacity: capacity, channels: .weak)
    #expect(try Self.failedProperties(weak) == ["Progress"])
    let blind = AlternatingBit(capacity: capacity, checksSequenceBit: false)
    #expect(try Self.failedProperties(blind).contains("InOrder"))
  }

  @Test("The token ring stabilises from every state, if it has enough values")
  func tokenRing() throws {
    for machines in 4...TestScale.count(5, quick: 4) {
      let model = TokenRing(machines: machines)
      #expect(try Self.failedProperties(model) == [])
      let few = TokenRing(machines: machines, values: machines - 2)
      #expect(try Self.failedProperties(few) == ["Stabilises"])
      let alike = TokenRing(machines: machines, hasBottom: false)
      #expect(try Self.failedProperties(alike).contains("SomeToken"))
      let unfair = TokenRing(machines: machines, isFair: false)
      #expect(try Self.failedProperties(unfair) == ["Circulates", "Stabilises"])
    }
  }

  @Test("The state counts are unchanged")
  func counts() throws {
    func states<Model: CompiledModel>(_ model: Model) throws -> Int {
      var options = SearchOptions()
      options.stopsAtViolation = false
      options.usesSymmetry = false
      return try ModelChecker(model).explore([], options).counts.distinct
    }
    #expect(try states(TwoPhaseCommit(managers: 5)) == 8_832)
    #expect(try states(TwoPhaseCommitBag(managers: 3)) == 584)
    #expect(try states(Philosophers(seats: 10)) == 5_741)
    #expect(try states(Peterson()) == 20)
    #expect(try states(Paxos(ballots: 2)) == 3_921)
    #expect(try states(AlternatingBit(capacity: 2)) == 174)
    #expect(try states(TokenRing(machines: 5)) == 3_125)
  }
}
