import NocturneCatalog
import NocturneDeterminism
import NocturneDiagnostics
import NocturneOutcomes
import NocturneRegistration
import NocturneReporting
import NocturneScenarios
import Synchronization
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneRunner

@Suite("The cost of shrinking")
struct ShrinkBoundTests {
  /// A fork in one of two slots. Without `slots`, the leader would propose 100.
  private static let fork = """
    name: fork
    system: three-phase
    n: 4
    quorum: 2
    unsafe: true
    parameters: {slots: 2, payload: 8 B, payloads: 2, timeout: 3 s}
    limits: {events: 5000}
    links: {default: {delay: {uniform: [1 ms, 9 ms]}}}
    byzantine: [{nodes: replica 0, behaviours: [{kind: twins, side: [replica 3]}]}]
    """

  /// A fork in the first slots of a run that would go on for an hour.
  private static let endless = """
    name: endless
    system: nocturne
    n: 4
    mutant: quorumOffByOne
    crypto: ideal
    clients: {count: 2, load: {rate: 50/s}}
    links: {default: {delay: {uniform: [1 ms, 9 ms]}}}
    byzantine: [{nodes: replica 0, behaviours: [equivocatePrePrepare, doubleCommit]}]
    duration: 1 h
    properties: [Agreement]
    """

  private func shrink(_ yaml: String, _ options: ShrinkOptions) throws -> ShrinkResult {
    let folder = try TemporaryFolder()
    let file = try folder.file("original.yaml", yaml)
    return try ScenarioRunner(systems: Systems.all).shrink(file, seed: 1, options: options)
  }

  private func load(_ yaml: String) throws -> ScenarioCase {
    let file = ScenarioFile.load(SourceText(name: "a", text: yaml), systems: Systems.all.schemas)
    return try #require(file.cases.first, "\(file.diagnostics.rendered)")
  }

  @Test("A candidate that needs far more events than the original is stopped")
  func bound() throws {
    let endless = try load(Self.endless)
    var rerunner = Rerunner(
      Executor(try #require(Systems.all[named: endless.scenario.system]), subject: "test"))
    let found = CandidateRunner.originalRun(of: endless, seed: 1, failing: "Agreement", &rerunner)
    let original = try #require(found)
    var late = original.scenario
    late.faults[0].from = .seconds(1)
    var runner = CandidateRunner(for: original, rerunner)
    var lenient = runner
    lenient.maxEvents = .max
    let unbounded = lenient.reproduceFailure(edited: late, nil)
    #expect(try #require(unbounded).outcome.record.events > runner.maxEvents)
    #expect(runner.reproduceFailure(edited: late, nil) == nil)
    #expect(runner.reproduceFailure(original.scenario, nil) != nil)
  }

  @Test(
    "A result that would run on for long gets a limit, and still fails",
    .needsFullScale)
  func limit() throws {
    let result = try shrink(Self.endless, ShrinkOptions(property: "Agreement", budget: 1))
    let scenario = try load(result.scenario).scenario
    #expect(scenario.schedule == nil && scenario.limits.events == 100_000)
    let folder = try TemporaryFolder()
    try ScenarioRunner(systems: Systems.all).run(folder.file("small.yaml", result.scenario))
    #expect(
      try shrink(Self.endless, .init(property: "Agreement")).scenario.contains("limits") == false)
  }

  @Test(
    "After Ctrl-C, the result is the smallest run so far",
    arguments: TestScale.sample([1, 2, 4, 6], quick: 2))
  func interrupt(successes: Int) throws {
    let sizes = Mutex<[ShrinkReport.FailingRunSize]>([])
    var options = ShrinkOptions()
    options.onSmaller = { size in sizes.withLock { $0.append(size) } }
    options.isStopped = { sizes.withLock { $0.count >= successes } }
    let result = try shrink(Self.fork, options)
    let seen = sizes.withLock { $0 }
    #expect(result.summary.ending == .stopped && seen.count == successes)
    #expect(result.summary.before == seen.first && result.summary.after == seen.last)
    let folder = try TemporaryFolder()
    try ScenarioRunner(systems: Systems.all).run(folder.file("small.yaml", result.scenario))
  }

  @Test("Progress lines show the size so far, and the result keeps what bounds its run")
  func progress() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file("fork.yaml", Self.fork)
    let small = folder.path + "/small.yaml"
    let arguments = try ArgumentParser.parse(["shrink", file, "--seed", "1", "--out", small])
    let console = CapturedConsole(logsProgress: true)
    let now = Atomic<UInt64>(0)
    let command = ShrinkCommand(
      input: try LoadedScenario(file, arguments, Systems.all), arguments: arguments,
      console: console, systems: Systems.all
    ) { now.add(300_000_000, ordering: .relaxed).newValue }
    #expect(try command.shrinkAndReport() == .met)
    let text = try fileText(small)
    // The limits stay, and so do the parameters whose defaults make the run larger.
    #expect(text.contains("\nparameters: {slots: 2, payload: 8 B, payloads: 2}\n"))
    #expect(text.contains("\nlimits: {events: 5000}\n") && text.contains("\nschedule:\n"))
    #expect(text.replacing("\n#", with: "").contains("Shrinking has ended"))
    let lines = console.errors.split(separator: "\n").filter { $0.hasPrefix("working: ") }
    #expect(lines.first == "working: candidates 1", "\(lines.prefix(1))")
    #expect(lines.dropFirst().first?.hasSuffix("smallest: 4 nodes, 1 fault, 44 steps") == true)
    // Three replicas would fork sooner, but they tolerate no Byzantine one.
    #expect(lines.last?.hasSuffix("4 nodes, 1 fault, 6 steps") == true)
  }
}
