import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner
import NocturneTestScale
import Synchronization
import Testing

@testable import NocturneSignedVote

@Suite("Scenarios as library calls")
struct ScenarioRunnerTests {
  private let runner = ScenarioRunner(systems: [.signedVote])
  private let drawnFork = "Tests/Fixtures/ScenarioFiles/Runs/drawn-fork.yaml"

  @Test("A scenario that meets its expectations returns its report, and reports progress")
  func met() throws {
    let last = Mutex<[UInt64]>([])
    var runner = runner
    runner.progress = { done, total in last.withLock { $0 = [done, total] } }
    #expect(try runner.run("signed-vote", seeds: 1...20).cases.map(\.runs) == [20, 20])
    #expect(last.withLock { $0 } == [40, 40])
  }

  @Test("A fork that needs a drawn value throws, with the replay command of a failing seed")
  func drawn() throws {
    let error = try #require(throws: UnmetExpectations.self) { try runner.run(drawnFork) }
    let seed = try #require(error.report.cases[0].mainViolation?.firstSeed)
    #expect("\(error)".contains("replay: nocturne replay \(drawnFork) --seed \(seed)"))
    #expect(throws: UnmetExpectations.self) { try runner.run(drawnFork, seeds: seed...seed) }
  }

  @Test("The signed-vote example ignores signed values above 1")
  func valueOutOfRange() {
    let provider = CryptoProvider(mode: .ideal, seed: 1)
    let key = provider.makeKey(role: "replica", index: 0)
    var context = Context<Voting>(
      cryptographer: provider, costs: CostModel(), choices: .randomPerNode(seed: 1, nodes: 1))
    context.beginStep(as: NodeID(0), at: .zero, key: key, nextTicket: 0)
    var replica = Replica(keys: [provider.publicKey(of: key)], quorum: 1, votesOnce: true)
    for message in [replica.propose(2, &context), replica.vote(2, &context)] {
      replica.step(.received(message, from: NodeID(0)), &context)
    }
    #expect(!replica.hasVoted && !replica.hasDecided)
  }

  @Test("An inconclusive run throws")
  func inconclusive() throws {
    let error = try #require(throws: UnmetExpectations.self) {
      try runner.run("signed-vote", case: "correct", seeds: 1...2, set: ["limits.events": "5"])
    }
    #expect(error.report.outcome == .inconclusive && "\(error)".contains("replay: nocturne"))
  }

  @Test("A hunt throws if it finds a bug or checks nothing, with the command that repeats it")
  func hunt() throws {
    var options = HuntOptions(runs: 20)
    options.budget = TestScale.count(options.budget, quick: 1)
    try runner.hunt("signed-vote", case: "correct", options: options)
    let fork = try #require(throws: UnmetHunt.self) {
      try runner.hunt("signed-vote", case: "broken", set: ["n": "4"], options: options)
    }
    #expect("\(fork)".contains("hunt signed-vote --case broken --set n=4 --runs 20 --seed 1"))
    let cut = try #require(throws: UnmetHunt.self) {
      try runner.hunt("signed-vote", case: "correct", set: ["limits.events": "1"], options: options)
    }
    #expect(cut.report.outcome == .inconclusive)
  }

  @Test("A canary that is not caught throws")
  func canary() throws {
    let error = try #require(throws: UnmetExpectations.self) {
      try runner.run(
        "signed-vote", case: "correct", seeds: 1...2, set: ["canary": "{set: {n: 5}, seeds: 1..2}"])
    }
    #expect(error.report.canaries.map(\.isCaught) == [false])
  }

  @Test("Bad input throws its diagnostic")
  func badInput() {
    func message(_ call: () throws -> Any) -> String {
      #expect(throws: RunFailure.self, performing: call)?.description ?? ""
    }
    #expect(message { try runner.run("signed-vot") }.contains("did you mean 'signed-vote'"))
    #expect(message { try runner.run("signed-vote", case: "x") }.contains("[unknown-case]"))
    #expect(message { try runner.run(drawnFork, set: ["m": "1"]) }.contains("unknown field 'm'"))
    #expect(message { try runner.run(drawnFork, seeds: 1 ... .max) }.contains("too large"))
    #expect(
      message { try runner.shrink("signed-vote", case: "correct", seed: 1) }.contains(
        "[nothing-fails]"))
  }

  @Test("A shrunk scenario is shorter, and reproduces the violation")
  func shrink() throws {
    let result = try runner.shrink(drawnFork, options: ShrinkOptions(budget: 100, crypto: .ideal))
    #expect(result.summary.after.steps < result.summary.before.steps)
    let path = "/tmp/nocturne-test-\(UInt64.random(in: 0 ... .max)).yaml"
    try AtomicFile.write(result.scenario, to: path)
    defer { try? FileSystem.remove(path) }
    #expect(try runner.run(path).cases[0].mainViolation?.name == "Agreement")
  }

  @Test("A trap ends the process, after printing the replay command")
  func trap() async {
    let result = await #expect(processExitsWith: .failure, observing: [\.standardErrorContent]) {
      let system = SystemEntry(replicated: "trap", about: "Traps") { _, _ in Trapping.Replica() }
      let runner = ScenarioRunner(systems: [system])
      try runner.run("Tests/Fixtures/ScenarioFiles/Runs/trap.yaml", seeds: 7...7)
    }
    let errors = String(decoding: result?.standardErrorContent ?? [], as: UTF8.self)
    #expect(errors.contains(/trapped in: nocturne replay \S+ --seed 7\n/))
  }
}

enum Trapping: System {
  typealias Message = Fact

  @Canonical @Labelled @Facts enum Fact: Facts { case started }

  @Canonical struct Replica: Forging {
    func step(_ input: Input<Trapping>, _ context: inout Context<Trapping>) {
      preconditionFailure()
    }

    func signableMessages(given _: [Trapping.Message], _: inout Context<Trapping>) -> [Trapping
      .Message]
    { [] }
  }
}
