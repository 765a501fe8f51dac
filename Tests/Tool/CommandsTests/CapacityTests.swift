import NocturneDeterminism
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("The search for a capacity")
final class CapacityTests {
  /// One replica that can serve 20 requests a second.
  private static let server = """
    name: server
    system: replicated-counter
    n: 1
    crypto: ideal
    links: {default: {delay: 5 ms}}
    costs: {verify.cmd: 50 ms}
    clients: {lanes: 16, load: {rate: 8/s}}
    duration: 6 s
    expect: {reply.p90: at most 400 ms}
    """
  /// Clients that add no load by retries, and hold nothing back.
  private let noRetries = "parameters={retry: 60 s, retryLimit: 60 s, congestionControl: false}"
  /// The other monitors take a quarter of the time.
  private let oneProperty = "properties=[Agreement]"
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func ask(
    _ settings: [String], _ options: String..., command: String = "capacity",
    of text: String = server
  ) throws -> Answer {
    nocturne(
      [command, try folder.file("s.yaml", text), "--out", folder.path]
        + settings.flatMap { ["--set", $0] } + options)
  }

  /// The first capacity in the text.
  private func rate(_ answer: Answer) throws -> Double {
    let match = try #require(answer.output.firstMatch(of: /([0-9.]+) requests.s with/), "\(answer)")
    #expect(answer.exit == .met)
    return try #require(Double(match.1))
  }

  private func page(_ answer: Answer) throws -> String {
    try fileText(String(try #require(answer.errors.firstMatch(of: /report: (.*)/)).1))
  }

  @Test("The capacity agrees with a dense sweep within 5 %", .needsFullScale)
  func denseSweep() throws {
    let settings = ["clients.load.pattern=poisson", "clients.load.rest=4 s", "duration=14 s"]
    let rates = (28...48).map { "\(Double($0) / 4)/s" }.joined(separator: ", ")
    let sweep = try ask(
      settings + ["sweep={clients.load.rate: [\(rates)]}"], "--seeds", "1..2", "--report",
      "--verbose", command: "run")
    let met = sweep.output.matches(of: /rate=([0-9.]+)-s +passed/).compactMap { Double($0.1) }
    let highest = try #require(met.max())
    // Any precision will do, so that both commands make runs of the same length.
    let answer = try ask(settings, "--seeds", "1..2", "--report", "--precision", "100")
    #expect(highest < 12)
    #expect(abs(try rate(answer) / highest - 1) <= 0.05)
    #expect(answer.output.contains("the cores"))
    for page in [try page(sweep), try page(answer)] {
      #expect(["> p50<", "> p90<", "bound on p90: ≤ 400 ms"].allSatisfy(page.contains))
    }
  }

  @Test(
    "A lax bound does not excuse a growing backlog",
    arguments: TestScale.sample(
      [
        "clients.load={every: 20 ms, commands: 3}", "sweep={clients.load.rate: [9/s, 10/s]}",
        "clients={groups: {a: {lanes: 16, load: {rate: 6/s}}, b: {count: 2, lanes: 4}}}",
      ], quick: 1))
  func backlog(load: String) throws {
    let shorter: [String] = TestScale.input([], quick: ["duration=2 s", oneProperty])
    let bound = TestScale.input("reply.p90=5s", quick: "reply.p90=1700ms")
    let answer = try ask([load, noRetries] + shorter, "--latency", bound, "--seed", "1")
    #expect((19...21).contains(try rate(answer)))
    #expect(answer.output.ranges(of: "the backlog grows").count == 1)
  }

  @Test(
    "A rise of the latency that ends is no backlog",
    arguments: TestScale.sample(
      [
        "pauses=[{node: replica 0, at: 4 s, until: 5500 ms}]", "clients.load.rest=10 ms",
        "clients.load={pattern: burst, burst: 30, rate: 0.5/s}",
      ], quick: 1))
  func passingRise(setting: String) throws {
    let answer = try ask(
      [setting, noRetries, oneProperty], "--latency", "reply.p90=3s", "--seed", "1")
    // With bursts, the lanes are the limit a little before the cores are.
    #expect((18...21).contains(try rate(answer)), "\(answer)")
    #expect(answer.output.contains("held for"), "\(answer)")
  }

  @Test(
    "Neither a slow start nor rare bursts mislead the search", .needsFullScale,
    arguments: [
      "links.slow={from: replicas, until: 2 s, delay: 1500 ms}",
      "clients.load={pattern: burst, burst: 80, rate: 0.2/s}",
    ])
  func misleadingTrend(setting: String) throws {
    // One burst alone takes 80 × 50 ms.
    let answer = try ask(
      [setting, "clients.lanes=100", "duration=4 s", noRetries], "--latency", "reply.p90=6s")
    #expect((18...21).contains(try rate(answer)), "\(answer)")
  }

  @Test("A load of few round trips is held for longer")
  func longRoundTrip() throws {
    let settings = [
      "costs=off", "links.default.delay=200 ms", "duration=1 s",
      "clients={lanes: 16, load: {rate: 39/s}}",
      noRetries, oneProperty,
    ]
    // Each lane serves one request in 504 ms.
    let answer = try ask(settings, "--latency", "reply.p90=600ms", "--seed", "1")
    #expect((31...32.5).contains(try rate(answer)))
  }

  private var sparse: [String] { ["clients.lanes=1", "duration=3 s", oneProperty] }

  @Test("Too few samples decide nothing")
  func samples() throws {
    let fixed = try ask(sparse, "--seed", "1", "--json")
    #expect(fixed.exit == .inconclusive && fixed.output.contains(#""perSecondMilli":null"#))
  }

  @Test("The search adds seeds if it may, and the samples are too few", .needsFullScale)
  func addedSeeds() throws {
    let free = try ask(sparse)
    #expect(free.exit == .met && free.output.contains("all lanes"), "\(free)")
    #expect(free.output.contains("from 7 seeds"), "the search begins with 5")
  }

  @Test(
    "Without 'lanes', the capacity is that of the server, by its cost for a request",
    .needsFullScale)
  func addedClients() throws {
    for seed in 1...UInt64(6) {
      var random = RandomStream(seed: seed, name: "capacity", index: 0)
      let cost = 40 + random.randomBelow(60)
      let settings = [
        "costs={verify.cmd: \(cost) ms}", "links.default.delay=\(random.randomBelow(60)) ms",
        "clients={count: \(1 + random.randomBelow(2)), load: {rate: 2/s}}", noRetries, oneProperty,
      ]
      let answer = try ask(settings, "--latency", "reply.max=500ms", "--seed", "1")
      #expect(abs(try rate(answer) * Double(cost) / 1_000 - 1) < 0.06, "\(answer)")
      #expect(answer.output.contains("raised from") && answer.output.contains("the cores"))
      #expect(answer.output.contains("clients.count=") && !answer.output.contains("lanes="))
    }
  }

  @Test(
    "If no clients can be added, their limit is not taken for a capacity",
    arguments: TestScale.sample(
      [
        "links.far={from: client 0, delay: 30 ms}", "clients.load.together=true",
        "sweep={clients.count: [1, 2]}",
      ], quick: 1))
  func tooFewClients(setting: String) throws {
    let text = Self.server.replacing("lanes: 16, load: {rate: 8/s}", with: "load: {rate: 2/s}")
    let answer = try ask(
      [setting, oneProperty], "--latency", "reply.max=500ms", "--seed", "1", "--json", of: text)
    #expect(
      answer.exit == .inconclusive && answer.output.contains("requests wait for"), "\(answer)")
    #expect(answer.output.contains(#""met":false,"perSecondMilli":null"#))
  }

  @Test("A server that answers nothing has no capacity")
  func muteServer() throws {
    let settings = [
      "clients={load: {rate: 2/s}}", "links.mute={from: replicas, to: clients, loss: 100 %}",
    ]
    let answer = try ask(settings, "--seed", "1")
    #expect(answer.exit == .unmet && answer.output.contains("NO LOAD"), "\(answer)")
  }

  @Test("The client's own throttle is named, also by 'run'", .needsFullScale)
  func throttle() throws {
    let settings = [
      "costs=off", "links.default.delay=130 ms", "duration=2 s",
      "clients={lanes: 99, load: {rate: 80/s, rest: 1 s}}", "expect={reply.max: at most 400 ms}",
      oneProperty,
    ]
    for command in ["capacity", "run"] {
      let answer = try ask(settings, "--seed", "1", command: command)
      #expect(answer.output.contains("own congestion control"), "\(answer)")
    }
  }

  @Test(
    "No capacity is reported without evidence",
    arguments: TestScale.sample(
      [
        ("crashes=[{node: replica 0, at: 5 s}]", ExitCode.unmet, "unfinished"),
        ("formulas={Idle: 'G false'}", .unmet, "FAILED"),
        ("limits.events=50", .inconclusive, "limits.events"),
        ("clients.load={model: closed}", .badInput, "closed load"),
        ("duration=100 ms", .badInput, "too short"),
        (
          "clients={groups: {a: {load: {rest: 3 s}}, b: {load: {start: 3 s}}}}", .badInput,
          "together"
        ),
        ("expect={completed: 3}", .badInput, "no bound"),
        ("expect.reply.p90=at most 1 ms", .unmet, "NO LOAD"),
      ], quick: 7))
  func noCapacity(setting: String, exit: ExitCode, words: String) throws {
    let answer = try ask([setting], "--seed", "1")
    #expect(answer.exit == exit && (answer.output + answer.errors).contains(words), "\(answer)")
    #expect(!answer.output.contains("requests/s with"))
  }

  @Test(
    "A crowd of small clients is served after a burst",
    .needsFullScale,
    arguments: [("hotstuff", 100, 8), ("tendermint", 40, 16), ("nocturne", 40, 16)])
  func crowd(system: String, clients: Int, lanes: Int) throws {
    let scenario = """
      name: crowd
      system: \(system)
      crypto: ideal
      properties: [Agreement]
      links: {default: {delay: 10 ms}}
      bandwidth: {slow: {nodes: replicas, in: 100 kbit/s}}
      clients: {count: \(clients), lanes: \(lanes), load: {commands: \(lanes), rate: 16/s}}
      duration: \(system == "nocturne" ? 10 : 2) min
      expect: {completed: \(clients * lanes)}
      """
    let answer = try ask([], command: "run", of: scenario)
    #expect(answer.exit == .met, "\(answer)")
  }

  @Test("A load with refused requests does not count")
  func refusals() throws {
    let scenario = """
      name: rivals
      system: nocturne
      clients: {count: 2, lanes: 4, load: {rate: 3/s, together: true}}
      parameters: {objects: 1}
      duration: 2 s
      """
    let answer = try ask([], "--latency", "final.max=5s", "--seed", "1", of: scenario)
    #expect(answer.exit == .unmet && answer.output.contains("refused"), "\(answer)")
  }

  @Test("The write to the ledger counts for Phoenix")
  func storage() throws {
    let scenario = "clients: {load: {commands: 1}}\nstores: {ledger: {delay: 700 ms}}"
    #expect(try folder.run(scenario, "--verbose").output.contains(/Phoenix +7\d\d\./))
  }
}
