import NocturneKit
import NocturneOutcomes
import NocturneRunner
import NocturneTestScale
import Testing

@testable import NocturneSignedVote

@Suite("Steps against a specification")
struct StepCheckingTests {
  private static let property = "Spec:VoteOnce"

  /// Correct replicas, except that they decide with `missingVotes` too few.
  private static func runner(_ binding: SpecBinding, missingVotes: Int = 0) -> ScenarioRunner {
    let entry = SystemEntry(
      replicated: "signed-vote", about: "", parameters: SystemEntry.signedVote.schema.parameters,
      implements: [.quorum]
    ) { scenario, keys in
      Replica(keys: keys, quorum: UInt16(scenario.cluster.quorum - missingVotes), votesOnce: true)
    }
    return ScenarioRunner(systems: [entry.withSpec(binding)])
  }

  private static func run(_ runner: ScenarioRunner, set: KeyValuePairs<String, String> = [:]) throws
    -> CaseReport
  {
    let options = RunOptions(jobs: 1, checksSpecs: true)
    do {
      return try runner.run(
        "signed-vote", case: "correct", seeds: 1...8, set: set, options: options
      )
      .cases[0]
    } catch let error as UnmetExpectations {
      return error.report.cases[0]
    }
  }

  private static func check(_ runner: ScenarioRunner, workers: Int = 1) throws -> ModelCheckResult {
    var options = CheckOptions(properties: [property])
    options.checksSpecs = true
    options.workers = workers
    do {
      return try runner.check(
        "signed-vote", case: "correct", set: ["check.byzantine.closure.types": "[PROPOSE]"],
        options: options)[0]
    } catch let error as UnmetCheck {
      return error.records[0]
    }
  }

  /// The verdicts of both engines, which must agree, and their mismatches.
  private static func expect(_ verdict: Verdict, _ runner: ScenarioRunner) throws -> [SpecMismatch]
  {
    let report = try run(runner)
    let record = try check(runner)
    #expect(report.properties.last?.name == property && report.properties.last?.verdict == verdict)
    #expect(record.properties.map(\.verdict) == [verdict])
    #expect(report.isMet == (verdict == .holds) && (record.outcome == .met) == (verdict == .holds))
    let mismatches = (report.specs + record.specs).compactMap(\.firstMismatch)
    #expect(mismatches.count == (verdict == .violated ? 2 : 0))
    return mismatches
  }

  private static func edited(_ old: String, to new: String) throws -> SpecBinding {
    let module = try #require(SpecLibrary.module("VoteOnce"))
    try #require(module.text.contains(old))
    return .voteOnce(SourceText(name: module.name, text: module.text.replacing(old, with: new)))
  }

  @Test("Correct replicas cover every action, and checking changes no digest")
  func correct() throws {
    let runner = Self.runner(.voteOnce())
    _ = try Self.expect(.holds, runner)
    let report = try Self.run(runner, set: ["byzantine": "[]"])
    // In each of 8 seeds, 4 replicas vote and decide.
    #expect(report.specs[0].actions.map(\.matched) == [32, 32] && report.specs[0].steps == 64)
    let plain = try runner.run(
      "signed-vote", case: "correct", seeds: 1...8, set: ["byzantine": "[]"])
    #expect(plain.cases[0].digest == report.digest && plain.cases[0].specs.isEmpty)
  }

  @Test("A replica that decides too early is caught at that step, although nothing forks")
  func mutant() throws {
    let runner = Self.runner(.voteOnce(), missingVotes: 2)
    let mismatches = try Self.expect(.violated, runner)
    for mismatch in mismatches {
      #expect(mismatch.nearest?.hasPrefix("Decide(") == true && mismatch.conjunct == "Chosen # {}")
    }
    // The shortest run is one forged message, which the receiver takes for a quorum.
    #expect(mismatches.last?.step == 1)
    let report = try Self.run(runner, set: ["byzantine": "[]"])
    #expect(report.properties.map(\.verdict) == [.holds, .violated])
  }

  @Test(
    "An edit to the module alone makes both engines fail",
    arguments: TestScale.sample(
      [
        ("voted[r] = {}", "voted[r] = {} /\\ r # 2", "does not allow the step"),
        (">= Quorum", "> Quorum + 1", "does not allow the step"),
        ("|-> FALSE", "|-> TRUE", "does not allow the initial state"),
        ("voted[r] = {}", "voted[r + 9] = {}", "cannot be checked"),
      ], quick: 2))
  func edit(old: String, new: String, reason: String) throws {
    for mismatch in try Self.expect(.violated, Self.runner(Self.edited(old, to: new))) {
      #expect(mismatch.reason.contains(reason), "\(mismatch.reason)")
      #expect(mismatch.place.first?.contains("VoteOnce.tla:") == true)
    }
  }

  @Test("An error in the module fails both engines, even where a mismatch is expected")
  func expectedMismatch() throws {
    var options = CheckOptions(properties: [Self.property])
    options.checksSpecs = true
    let runner = Self.runner(try Self.edited("voted[r] = {}", to: "voted[r + 9] = {}"))
    #expect(throws: UnmetCheck.self) {
      try runner.check("signed-vote", case: "broken", options: options)
    }
    let strict = Self.runner(try Self.edited("voted[r] = {}", to: "voted[r] = {} /\\ r # 2"))
    try strict.check("signed-vote", case: "broken", options: options)
    let expected: KeyValuePairs = ["expect": "{Spec:VoteOnce: violated}"]
    #expect(try [runner, strict].map { try Self.run($0, set: expected).isMet } == [false, true])
  }

  @Test("A module that does not parse is bad input")
  func syntax() throws {
    let runner = Self.runner(try Self.edited("Values ==", to: "Values = ="))
    #expect(throws: RunFailure.self) { try Self.run(runner) }
    #expect(throws: RunFailure.self) { try Self.check(runner) }
  }

  @Test("A mapping that only stutters is vacuous, and does not pass")
  func vacuous() throws {
    let binding = SpecBinding(try #require(SpecLibrary.module("VoteOnce")), invariants: []) {
      cluster in
      ["Correct": .nodes(cluster.correct), "Byzantine": .set([]), "Quorum": 3]
    } variables: { (replicas: NodeStates<Replica>) in
      ["voted": replicas.each { _ in .set([]) }, "decided": replicas.each { _ in false }]
    }
    _ = try Self.expect(.vacuous, Self.runner(binding))
    #expect(try Self.run(Self.runner(binding)).specs[0].uncoveredActions.count == 2)
  }

  @Test("The history is part of the explored state, and the workers change nothing")
  func history() throws {
    let module = SourceText(
      name: "VoteOnce.tla",
      text: """
        ---- MODULE VoteOnce ----
        VARIABLE order
        Init == order = <<>>
        Next == order' # <<3, 2, 1>>
        ====
        """)
    let runner = Self.runner(SpecBinding(module, mapping: DecisionOrder.self))
    let one = try Self.check(runner)
    let three = try Self.check(runner, workers: 3)
    #expect(one.properties.map(\.verdict) == [.violated] && one.specs[0].omissions == ["votes"])
    #expect(one.properties == three.properties && one.specs == three.specs)
    let error = #expect(throws: RunFailure.self) { try Self.run(runner, set: ["n": "5"]) }
    #expect("\(error as Any)".contains("VoteOnce: it needs 4 replicas"))
  }

  @Test("The named action is blamed, and not another whose set is infinite")
  func blame() throws {
    let text = """
      ---- MODULE Jumps ----
      EXTENDS Naturals
      VARIABLES a, b, c, d
      Init == a = 0 /\\ b = 0 /\\ c = 0 /\\ d = 0
      Jump(n) == a' = n /\\ UNCHANGED <<b, c, d>>
      Step == a' = 1 /\\ b' = 1 /\\ c' = 1 /\\ d' = 1
      Next == (\\E n \\in Nat : Jump(n)) \\/ Step
      ====
      """
    let modules = try ModuleSet(root: SourceText(name: "Jumps.tla", text: text)) { _ in nil }
    let model = try Configuration(parsing: SourceText(name: "cfg", text: "INIT Init NEXT Next"))
    let checker = StepChecker(try Specification(modules, model))
    let states = try [0, 2].map { value in
      try checker.makeState(["a", "b", "c", "d"].map { ($0, .int(value)) })
    }
    guard
      case .mismatch(let found) = try checker.checkStep(
        from: states[0], to: states[1], action: "Step")
    else {
      Issue.record("the step matches")
      return
    }
    #expect(found.conjunct == "a' = 1")
  }

  @Test("A replica that restarts has forgotten its vote")
  func restart() throws {
    let report = try Self.run(
      Self.runner(.voteOnce()),
      set: ["byzantine": "[]", "crashes": "[{node: replica 1, at: 100 ms, restart: 200 ms}]"])
    #expect(report.specs[0].firstMismatch?.action == "replica 1 starts")
  }
}

/// Records the order in which replicas decide, which no node's state shows.
@Canonical
private struct DecisionOrder: SpecMapping {
  var nodes: [NodeID] = []

  static func model(of cluster: MappedCluster<Replica>) throws(SpecRefusal) -> SpecModel {
    guard cluster.members.count == 4 else { throw SpecRefusal("it needs 4 replicas") }
    return SpecModel(constants: [:], omissions: ["votes"])
  }

  init(_ cluster: MappedCluster<Replica>, _ spec: inout SpecSteps) {
    spec.begin(["order": .tuple([])])
  }

  mutating func observe(_ step: NodeStep<Replica>, _ spec: inout SpecSteps) {
    if !step.facts.isEmpty { nodes.append(step.node) }
    // The module sees nothing before the last decision, so only the history separates the runs.
    if nodes.count == 3 { spec.step([.assign("order", .tuple(nodes.map(TLAValue.node)))]) }
  }
}
