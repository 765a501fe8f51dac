import NocturneCatalog
import NocturneDeterminism
import NocturneDiagnostics
import NocturneHost
import NocturneOutcomes
import NocturneRegistration
import NocturneReporting
import NocturneScenarios
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneRunner

@Suite("Hunting")
struct HuntTests {
  private let runner = ScenarioRunner(systems: Systems.all)
  /// Enough for the first fork.
  private let runs: UInt64 = TestScale.count(300, quick: 30)

  /// Options that shrink nothing in debug.
  private func briefOptions(runs: UInt64) -> HuntOptions {
    var options = HuntOptions(runs: runs)
    options.budget = TestScale.count(options.budget, quick: 1)
    return options
  }

  /// Hunts in the signed vote, without the Byzantine node that its scenario has.
  private func huntVote(_ name: String, _ change: (inout HuntOptions) -> Void = { _ in }) throws
    -> HuntReport
  {
    var options = briefOptions(runs: runs)
    change(&options)
    return try runner.huntReport(
      "signed-vote", case: name, set: ["byzantine": "[]"], options: options)
  }

  @Test("A hunt finds a fork that no seed of the scenario shows")
  func finds() throws {
    #expect(try huntVote("broken") { $0.strategies = [.seeds] }.violations.isEmpty)
    let report = try huntVote("broken") {
      $0.strategies = [.swarm]
      $0.seed = TestScale.count(1, quick: 2)
    }
    #expect(report.violations.map(\.property).sorted() == ["Agreement", "Spec:VoteOnce"])
  }

  @Test(
    "A hunt checks a module that only an expectation names",
    arguments: [
      ("swarm", "expect: {Spec:VoteOnce: holds}"),
      (
        "seeds",
        "expect: {Spec:VoteOnce: holds}\ndraw: {links.default.loss: {between: [0 %, 1 %]}}"
      ),
    ])
  func expectedModule(strategy: String, fields: String) throws {
    let folder = try TemporaryFolder()
    let text = """
      name: vote
      system: signed-vote
      parameters: {votesOnce: false}
      links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
      byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
      \(fields)
      """
    let path = folder.path + "/vote.yaml"
    try AtomicFile.write(text, to: path)
    let answer = nocturne([
      "hunt", path, "--strategy", strategy, "--runs", "20", "--fail-fast", "1", "--budget", "1",
      "--out", folder.path,
    ])
    #expect(answer.exit == .unmet && answer.output.contains("Spec:VoteOnce violated"))
  }

  @Test("A hunt does not pass if one of its cases never ran")
  func idleCase() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file(
      "two.yaml", SeedSweepTests.scenario + "\nproperties: [Agreement]\nsweep: {n: [4, 5, 6]}")
    var options = HuntOptions(runs: 1)
    options.strategies = [.seeds]
    let error = try #require(throws: UnmetHunt.self) { try runner.hunt(file, options: options) }
    #expect(error.report.verdict == .inconclusive && error.description.contains("never ran"))
    options.runs = 30
    try runner.hunt(file, options: options)
  }

  @Test("A call that can check nothing throws")
  func idleCalls() throws {
    var options = HuntOptions(runs: 5)
    #expect(throws: RunFailure.self) {
      try runner.hunt("signed-vote", case: "correct", set: ["check.timers": "0"], options: options)
    }
    options.strategies = []
    #expect(throws: RunFailure.self) { try runner.hunt("signed-vote", options: options) }
    let folder = try TemporaryFolder()
    let bare = try folder.file("bare.yaml", "name: bare\nsystem: signed-vote\nn: 1")
    #expect(throws: UnmetCheck.self) { try runner.check(bare) }
  }

  @Test("A hunt stays within the fault bound, and never says that a property holds")
  func correct() throws {
    let runs: UInt64 = TestScale.count(300, quick: 90)
    let report = try huntVote("correct") { $0.runs = runs }
    #expect(report.verdict == .notFound && report.runs == runs && !report.text.contains("holds"))
    #expect(report.strategies.allSatisfy { $0.runs > 0 && $0.refused == 0 })
  }

  @Test("The number of threads does not matter, and each shard repeats exactly")
  func determinism() throws {
    let whole = try huntVote("broken") { $0.jobs = 1 }
    #expect(try huntVote("broken") { $0.jobs = 3 }.json(exit: 1) == whole.json(exit: 1))
    #expect(try huntVote("broken") { $0.seed = 2 }.json(exit: 1) != whole.json(exit: 1))
    let parts = try (1...3).map { number in try huntVote("broken") { $0.shard = (number, 3) } }
    #expect(parts.map(\.runs) == [runs / 3, runs / 3, runs / 3])
    let again = try huntVote("broken") {
      $0.shard = (2, 3)
      $0.jobs = 5
    }
    #expect(again.json(exit: 1) == parts[1].json(exit: 1))
    #expect(parts.contains { !$0.violations.isEmpty })
    for (part, remainder) in zip(parts, [1, 2, 0] as [UInt64]) {
      #expect(part.violations.allSatisfy { $0.firstRun % 3 == remainder })
    }
  }

  @Test("A hunt that resumes from a saved state ends like an undisturbed one")
  func resuming() throws {
    let selection = try ScenarioSelection(
      "signed-vote", "broken", nil, ["byzantine": "[]"], nil, checksSpecs: false)
    let input = try runner.load(selection, command: "hunt")
    let options = HuntOptions(runs: runs)
    var saved: [[UInt8]] = []
    let whole = try runner.hunt(
      input, options: options, onBatch: { saved.append($0.canonicalBytes) })
    let middle = try HuntState(canonicalBytes: saved[saved.count / 2])
    try #require((1..<runs).contains(middle.report.runs) && !whole.report.violations.isEmpty)
    #expect(try runner.hunt(input, options: options, from: middle) == whole)
  }

  @Test("A sample of the ledgers is audited, and a failed audit is a violation")
  func audit() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file("a.yaml", "name: a\nsystem: nocturne\nn: 4\nduration: 1 s\n")
    let answer = nocturne(["hunt", file, "--runs", "1", "--out", folder.path, "--verbose"])
    #expect(answer.output.contains("The files of 1 run passed the audit"), "\(answer)")
    var options = briefOptions(runs: 1)
    options.auditor = ("ledger", { $0.isEmpty ? nil : "wrong" })
    #expect(try runner.huntReport(file, options: options).violations.map(\.property) == ["Audit"])
  }

  @Test("Equal blocks do not excuse a different order of execution")
  func order() throws {
    let report = try runner.huntReport(
      "tendermint", set: ["mutant": "ordersByArrival", "clients.count": "3"],
      options: briefOptions(runs: 1))
    #expect(report.violations.map(\.property) == ["SameOrder"])
  }

  @Test("A hunt lists what it never reached, and one without a whole run is inconclusive")
  func gaps() throws {
    var options = HuntOptions(runs: 20)
    options.strategies = [.seeds]
    let mute = try runner.huntReport(
      "signed-vote", case: "correct", set: ["links.default.loss": "100 %"], options: options)
    #expect(
      mute.coverage.unreached(.fact) == ["decided"]
        && mute.text.contains("never emitted by a correct node: decided"))
    let cut = try runner.huntReport(
      "signed-vote", case: "correct", set: ["limits.events": "5"], options: options)
    #expect(cut.verdict == .inconclusive)
  }

  @Test("A property that only other parameters make apply gets a liveness phase too")
  func furtherProperty() throws {
    var options = HuntOptions(runs: 18)
    options.seed = 7
    let report = try runner.huntReport("hotstuff", options: options)
    #expect(report.violations.isEmpty && !report.coverage.unreached(.checked).contains("Progress"))
  }

  @Test(
    "Each known bug is found in the plain scenario, and `run` repeats the saved files",
    .needsFullScale,
    arguments: [
      ("hotstuff", "noLock", "Agreement"), ("hotstuff", "forgetsLock", "Agreement"),
      ("tendermint", "validRoundUnchecked", "KeepsLock"),
      ("hotstuff", "ordersByArrival", "SameOrder"),
    ])
  func saved(scenario: String, mutant: String, property: String) throws {
    let folder = try TemporaryFolder()
    let answer = nocturne([
      "hunt", scenario, "--set", "mutant=\(mutant)", "--runs", "20000", "--fail-fast", "1",
      "--budget", "100", "--out", folder.path,
    ])
    try #require(answer.exit == .unmet && answer.output.contains("verdict: \(property) violated"))
    let found = Path.join(folder.path, scenario + "/hunt")
    let names = try FileSystem.entryNames(in: found).filter { $0.hasPrefix(property) }
    #expect(names.count == 3 && names.count { $0.hasSuffix(".html") } == 1)
    for name in names where name.hasSuffix(".yaml") {
      let again = nocturne(["run", Path.join(found, name), "--quiet", "--out", folder.path])
      // The run as it was found tests a fix, so it fails. The shrunk one expects its violation.
      #expect(again.exit == (name.contains("original") ? .unmet : .met))
      #expect(again.output.contains("verdict: \(property) violated"))
    }
  }

  @Test(
    "The faults of operation expose a stall, a slow catch-up and a collapse",
    .needsFullScale,
    arguments: [
      ("hotstuff", "mutant=neverFetchesRequests"),
      ("mtr-slow-links", "mutant=pullsFromAll"),
      ("hotstuff-slow-links", "parameters.congestionControl=false"),
      ("rta-one-router", "mutant=queuesWithoutLimit"),
    ])
  func operation(scenario: String, bug: String) throws {
    let folder = try TemporaryFolder()
    let words = [
      "hunt", scenario, "--strategy", "operation", "--budget", "1", "--out", folder.path,
    ]
    #expect(nocturne(words + ["--set", bug, "--runs", "300", "--fail-fast", "1"]).exit == .unmet)
    #expect(nocturne(words + ["--runs", "10"]).exit == .met)
  }

  @Test(
    "A hunted run and its shrunk form are read as they were written",
    arguments: TestScale.sample(["hotstuff", "all-faults"], quick: 1))
  func roundTrip(name: String) throws {
    let selection = try ScenarioSelection(name, nil, nil, [:], nil, checksSpecs: false)
    let scenario = try runner.load(selection, command: "hunt").cases[0].withoutExpectations
    let schema = try #require(Systems.all[named: scenario.scenario.system]).schema
    let profile = RunProfile(nil, scenario.scenario, schema)
    for (seed, recipe) in zip(1..., HuntRecipe.table) {
      var generator = FaultGenerator(
        try scenario.samplingRandomFields(seed: UInt64(seed)).scenario, schema, profile,
        drawnFields: ["byzantine"], random: RandomStream(seed: UInt64(seed), name: "hunt", index: 0)
      )
      generator.addFaults(of: recipe)
      let hunted = try generator.edited.validated()
      #expect(hunted.excessFaults().isEmpty, "\(hunted.yaml)")
      let edits = ScenarioSimplifications(hunted, property: "Agreement", lacksProgress: false).all
      var shrunk = hunted
      edits[seed % edits.count](&shrunk)
      for value in [hunted, try? shrunk.reloaded()].compactMap(\.self) {
        let file = ScenarioFile.load(
          SourceText(name: "saved", text: value.yaml), systems: Systems.all.schemas)
        let isSame = file.cases.map(\.scenario) == [value]
        #expect(isSame, "\(value.yaml)\(file.diagnostics.rendered)")
      }
    }
  }

  @Test("The scenario's own faults stay, and its own first seed always counts")
  func ownFaults() throws {
    let silent = try runner.huntReport(
      "hotstuff",
      set: [
        "links.default.loss": "100 %", "formulas.None": "'G !committed(height: 1)'",
        "properties": "[None]", "expect": "{completed: 0}",
      ],
      options: HuntOptions(runs: TestScale.count(60, quick: 12)))
    #expect(silent.verdict == .notFound)
    let never = try runner.huntReport(
      "hotstuff", set: ["formulas.Never": "'F committed(height: 999)'"],
      options: briefOptions(runs: 1)
    )
    #expect(never.violations.map(\.property) == ["Never"])
  }

  @Test(
    "A hunt demands progress without a liveness phase, and a shrunk stall still runs",
    .needsFullScale,
    arguments: [
      ("tendermint", "neverWishes"), ("tendermint", "neverRepeatsReply"),
      ("hotstuff", "neverTimesOut"), ("hotstuff", "runsAhead"),
    ])
  func progress(scenario: String, mutant: String) throws {
    let folder = try TemporaryFolder()
    let answer = nocturne([
      "hunt", scenario, "--set", "mutant=\(mutant)", "--runs", "5000", "--fail-fast", "1",
      "--budget", "20", "--out", folder.path,
    ])
    #expect(answer.exit == .unmet && answer.output.contains("presumably-violated"))
    let saved = try #require(answer.output.firstMatch(of: /replay: nocturne run (.*)/)?.1)
    #expect(nocturne(["run", String(saved), "--out", folder.path]).exit == .met)
  }

  @Test(
    "A correct system that is only slow is not reported", .needsFullScale,
    arguments: ["tendermint", "hotstuff"])
  func noFalseStall(scenario: String) throws {
    let report = try runner.huntReport(scenario, options: HuntOptions(runs: 500))
    #expect(report.verdict == .notFound && report.coverage.unreached(.checked).isEmpty)
    #expect(report.strategies.allSatisfy { $0.refused == 0 })
  }

  @Test(
    "Without resends, a message that is dropped for being early stalls the ledger",
    .needsFullScale,
    arguments: ["forgetEarlyPrepares", "forgetEarlyCommits", "none"])
  func calm(mutant: String) throws {
    var options = HuntOptions(runs: 60)
    options.strategies = [.calm]
    options.failFast = 1
    let report = try runner.huntReport(
      "all-faults", case: "n4", set: ["mutant": mutant], options: options)
    #expect(report.violations.map(\.verdict).contains(.presumablyViolated) == (mutant != "none"))
  }

  @Test("Beyond f, the properties that must fail are left out, unless there is no other")
  func beyondTheBound() throws {
    var options = briefOptions(runs: TestScale.count(50, quick: 10))
    options.strategies = [.seeds]
    let alone = try runner.huntReport(
      "signed-vote", case: "broken", set: ["unsafe": "true"], options: options)
    #expect(alone.violations.contains { $0.property == "Agreement" })
    let report = try runner.huntReport(
      "signed-vote", case: "broken",
      set: ["unsafe": "true", "formulas.Valid": "'G !decided(value: 7)'"], options: options)
    #expect(report.verdict == .notFound && report.text.contains("left out"))
  }

  @Test(
    "`tamper` changes the messages that a system wraps",
    arguments: ["nocturne", "flatnet", "replicated-counter"],
    TestScale.sample(["PREPREPARE", "PREPARE", "COMMIT"], quick: 1))
  func wrappedMessages(system: String, type: String) throws {
    let folder = try TemporaryFolder()
    let file = try folder.file(
      "m.yaml",
      """
      name: m
      system: \(system)
      n: 4
      crypto: ideal
      duration: \(TestScale.count(10, quick: 2)) s
      links: {default: {delay: 5 ms}}
      byzantine:
        - nodes: \(type == "PREPREPARE" ? 0 : 1)
          behaviours: [{kind: tamper, type: \(type), chance: 100 %, to: [2, 3]}]
      """)
    let answer = nocturne(["run", file, "--json", "--out", folder.path])
    #expect(answer.output.contains(/"kind":"tamper","requested":\d+,"injected":[1-9]/))
  }

  @Test("After `gst`, no added fault keeps a correct system from meeting its deadline")
  func afterGST() throws {
    var options = HuntOptions(runs: TestScale.count(100, quick: 16))
    options.strategies = [.swarm, .triggers]
    let report = try runner.huntReport("tendermint", set: ["gst": "100 ms"], options: options)
    #expect(report.skipped.map(\.name).contains("outages and store faults after 100 ms"))
    #expect(report.verdict == .notFound)
  }

  @Test(
    "A trap is a violation, with a scenario that traps again",
    // Seed 17 traps in the run for the profile, which is made whatever the strategies are.
    arguments: TestScale.sample(
      [(1, "seeds,swarm,twins,mutations,triggers"), (17, "seeds"), (17, "swarm")], quick: 2))
  func trap(seed: Int, strategies: String) throws {
    let folder = try TemporaryFolder()
    let file = try folder.file(
      "o.yaml",
      """
      name: o
      system: overflow
      crypto: ideal
      seeds: \(seed)
      formulas: {Small: 'G !counted(total: 200)'}
      """)
    let hunt = [
      "hunt", file, "--runs=99", "--budget=5", "--strategy", strategies, "--out", folder.path,
    ]
    let outcome = try runFixtureProgram(hunt, backtrace: TestScale.isFull)
    #expect(outcome.exitCode == 1 && outcome.outputText.contains("verdict: NoTrap violated"))
    #expect(outcome.outputText.contains(/r1 .*traps/), "it has a story")
    let saved = try #require(outcome.outputText.firstMatch(of: /replay: nocturne \w+ (\S*)/)?.1)
    let run = ["run", String(saved), "--out", folder.path]
    #expect(try runFixtureProgram(run, backtrace: TestScale.isFull).outputText.contains("trapped"))
  }
}
