import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// Two independent pairs of nodes with their own properties. One node asks until the other answers.
enum PlantedPairs: System {
  typealias Message = Toy.Message
  typealias Timer = Toy.Timer
  typealias Record = Toy.Record

  @Canonical @Labelled @Facts enum Fact: Facts {
    case asked(pair: UInt8), done(pair: UInt8), wrong(pair: UInt8)
    case panicked(place: UInt32)
  }

  /// A mistake of one pair.
  @Canonical struct Bug: Canonical {
    @Canonical enum Effect: Canonical {
      case wrong, stall, panic
      /// A panic that has another signature in every run.
      case movingPanic
      /// The fact `asked` is missing, so that the answer is never awaited.
      case unasked
    }

    @Canonical enum Trigger: Canonical {
      case always, secondRequest, restart, duplicate
      /// It needs no fault, but shows only in some seeds.
      case race
    }

    let pair: UInt8
    let effect: Effect
    let trigger: Trigger

    init(_ pair: UInt8, _ effect: Effect, _ trigger: Trigger = .always) {
      (self.pair, self.effect, self.trigger) = (pair, effect, trigger)
    }
  }

  static func entry(_ bugs: [Bug]) -> SystemEntry {
    var schema = SystemSchema(name: "pairs", about: "Two pairs of nodes")
    schema.groups = [.init("replica", "replicas", count: .replicas)]
    schema.stores = [.init("disk")]
    schema.faultModel = FaultModel.crash
    schema.faultModel.replicas.dead = 0
    let text: String = [0, 1].map { (pair: Int) in
      """
      property Right\(pair) = G !wrong(pair: \(pair))
      property Answered\(pair) = G (asked(pair: \(pair)) -> F done(pair: \(pair)))

      """
    }.joined()
    let formulas = PropertyFile<DirectProjection<Fact>>(SourceText(name: "pairs", text: text)).all
    let panic = Property<Fact>(Panic.property, "No node panics.") { PanicMonitor() }
    let blueprint = Blueprint<Replica>(properties: [panic] + formulas) { scenario, cryptographer in
      let node = Replica(bugs: bugs, size: scenario.cluster.replicas)
      return Cluster(
        (0..<node.size).map {
          let key = cryptographer.makeKey(role: "replica", index: UInt32($0))
          return .init(group: "replica", index: $0, node: node, key: key, stores: ["disk"])
        })
    }
    return SystemEntry(schema, blueprint.withProjection(DirectProjection<Fact>.self))
  }

  private struct PanicMonitor: Monitor {
    func observe(_ fact: Fact, _ change: FactChange, at moment: RunPosition) -> Violation? {
      guard case .panicked(let place) = fact else { return nil }
      return PanicReport(Panic("place \(place)")).violation(at: moment, "a node panicked")
    }

    func finalResult(end moment: RunPosition) -> MonitorResult { MonitorResult(.holds) }
  }

  @Canonical fileprivate struct Replica: ToyNode {
    typealias S = PlantedPairs

    let bugs: [Bug]
    /// Shrinking may leave a node without its partner.
    let size: Int
    var tries: UInt32 = 0
    /// The numbers of the requests that have arrived.
    var requests: [UInt32] = []
    var hasRestarted = false

    mutating func start(durable: [Record], _ context: inout Context<S>) {
      hasRestarted = !durable.isEmpty
      _ = context.write(.value(0), to: .disk)
      guard context.me.index % 2 == 0, Int(context.me.index) + 1 < size else { return }
      let pair = UInt8(context.me.index / 2)
      if !bugs.contains(where: { $0.pair == pair && $0.effect == .unasked }) {
        context.observe(.asked(pair: pair))
      }
      fire(.first, &context)
    }

    mutating func fire(_ timer: Timer, _ context: inout Context<S>) {
      let number = UInt32(context.choose(1 << 30))
      context.send(.vote(view: number, value: 0), to: NodeID(Int(context.me.index) + 1))
      // Without a back-off, one long outage costs more than all other runs of a hunt.
      context.setTimer(.first, after: .milliseconds(20) * (1 << UInt64(min(tries / 10, 20))))
      tries += 1
    }

    mutating func receive(_ message: Message, from sender: NodeID, _ context: inout Context<S>) {
      let pair = UInt8(context.me.index / 2)
      guard case .vote(let number, _) = message else {
        context.cancelTimer(.first)
        return context.observe(.done(pair: pair))
      }
      defer { requests.append(number) }
      for bug in bugs where bug.pair == pair && holds(bug.trigger, for: number) {
        switch bug.effect {
        case .wrong: context.observe(.wrong(pair: pair))
        case .stall: return
        case .panic: context.observe(.panicked(place: UInt32(pair)))
        case .movingPanic: context.observe(.panicked(place: number))
        case .unasked: break  // This is a mistake of the node that asks.
        }
      }
      context.send(.ack(value: 0), to: sender)
    }

    private func holds(_ trigger: Bug.Trigger, for number: UInt32) -> Bool {
      switch trigger {
      case .always: true
      case .secondRequest: !requests.isEmpty
      case .restart: hasRestarted
      case .duplicate: requests.contains(number)
      case .race: number % 5 < 2
      }
    }
  }
}

extension PlantedPairs {
  /// A user's folder, whose code changes from one command to the next.
  struct Project: ~Copyable {
    let folder: TemporaryFolder
    /// The bugs that the code has now.
    var bugs: [Bug] = []

    static let hunt = "hunt @/s.yaml --runs \(TestScale.count(40, quick: 20)) --budget 1"

    init(replicas: Int = 4) throws {
      let folder = try TemporaryFolder()
      let scenario = """
        name: s
        system: pairs
        n: \(replicas)
        properties: [NoPanic, Right0, Answered0\(replicas > 2 ? ", Right1, Answered1" : "")]
        links: {default: {delay: {uniform: [1 ms, 5 ms]}}}
        crypto: ideal
        duration: 50 ms
        settle: 8
        """
      _ = try folder.file("s.yaml", scenario)
      self.folder = folder
    }

    /// Performs a command line, in which `@` stands for the folder.
    func answer(_ line: String) -> Answer {
      var words = line.split(separator: " ").map { String($0).replacing("@", with: folder.path) }
      if ["run", "hunt"].contains(words[0]) { words += ["--jobs", "1"] }
      if words[0] != "report", !words.contains("--out") { words += ["--out", path("results")] }
      let console = CapturedConsole()
      let exit = Command.main(words, console: console, systems: Registry([entry(bugs)]))
      return (exit, console.output, console.errors)
    }

    /// The same with its JSON. The exit code must be one of those given, if any are.
    @discardableResult
    func expect(_ exits: ExitCode..., of line: String, at place: SourceLocation = #_sourceLocation)
      throws -> JSON
    {
      let answer = answer(line + " --json")
      let isExpected = exits.isEmpty || exits.contains(answer.exit)
      try #require(isExpected, "\(line) with \(bugs): \(answer)", sourceLocation: place)
      return try JSON(parsing: answer.output.utf8.filter { $0 != UInt8(ascii: "\n") })
    }

    func path(_ name: String) -> String { Path.join(folder.path, name) }

    /// Plants only this bug, and keeps the first failure of a hunt as `bugs/NAME.yaml`.
    ///
    /// - Returns: The text of that file.
    @discardableResult
    mutating func save(_ bug: Bug, as name: String, isKnown: Bool) throws -> String {
      bugs = [bug]
      let report = try expect(.unmet, of: Self.hunt + " --fail-fast 1")
      return try keep(
        report.texts(at: "violations.0.original").joined(), as: name, isKnown: isKnown)
    }

    /// Copies a saved failure to `bugs/NAME.yaml`, with only five further seeds.
    @discardableResult
    func keep(_ path: String, as name: String, isKnown: Bool) throws -> String {
      let text = try fileText(path).replacing(/furtherSeeds: \d+,?\s+/, with: "")
        .replacing(/(\n  )?known: false/) {
          "\($0.1 ?? "")furtherSeeds: 5\($0.1 ?? ", ")known: \(isKnown)"
        }
      _ = try folder.file("bugs/\(name).yaml", text)
      return text
    }
  }
}
