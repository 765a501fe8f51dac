import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("What a crash and the end of a run mean for a formula")
struct CrashAndEndingTests: SmallSearches {
  @Test("A fact ends with the last node that holds it, and 'crashed' is true while one is down")
  func facts() throws {
    let crash = "check: {budgets: {crash: 1}}\ncrashes: [{node: replica 0, at: 1 ms}]\n"
    let restart = """
      n: 1
      check: {budgets: {crash: 1, restart: 1}}
      crashes: [{node: replica 0, at: 1 ms, restart: 2 ms}]
      """
    let leaders = SystemEntry.toy(Leader())
    let rows: [(exit: ExitCode, system: SystemEntry, fields: String, formula: String)] = [
      (.unmet, leaders, crash + "n: 1", "G F leads"), (.met, leaders, crash + "n: 2", "G F leads"),
      (.met, leaders, crash + "n: 1", "G F keeps"),
      (.met, leaders, restart, "G (keeps -> (leads xor crashed(node: 0)))"),
      (.met, .toy(Idle()), restart, "G (crashed -> F !crashed)"),
      (.unmet, .toy(Idle()), restart, "G !crashed"),
    ]
    for row in TestScale.sample(rows, quick: 4) {
      try check(row.exit, row.system, row.fields, row.formula)
      try run(row.exit, row.system, row.fields, row.formula)
    }
    try save(bench(leaders, "n: 3\ncheck: {budgets: {crash: 2}}", "G (keeps -> leads)"))
    try check(.unmet, leaders, "n: 1\ncheck: {prefix: [crash: replica 0]}", "G (keeps -> leads)")
  }

  @Test("A message to another node can be lost, but not one to oneself")
  func loopback() throws {
    let budget = "\ncheck: {budgets: {drop: 1}}"
    try check(.met, .toy(Leader()), "n: 1" + budget, "F good")
    try check(.unmet, .toy(OneMessage()), "n: 2" + budget, "F good")
  }

  @Test("The end of a run does not decide persistence")
  func persistence() throws {
    // The exit codes if `leads` flaps for ever, and if it stays from 160 ms on.
    let rows: [(formula: String, flapping: ExitCode, staying: ExitCode)] = [
      ("F G leads", .unmet, .met), ("G F !leads -> F bad", .unmet, .met),
      ("G F leads -> G F !leads", .met, .unmet),
      ("G (leads -> F (!leads & G !bad))", .met, .unmet),
    ]
    for row in TestScale.sample(rows, quick: 1) {
      for fields in ["n: 1\nduration: 205 ms", "n: 1\nduration: 215 ms"] {
        try run(row.flapping, .toy(Beater(mode: .flaps(until: .max))), fields, row.formula)
        try run(row.staying, .toy(Beater(mode: .flaps(until: 16))), fields, row.formula)
      }
    }
  }

  @Test("Repeated crashes go on after the duration")
  func repeatedCrashes() throws {
    let fields = """
      n: 1
      duration: 1200 ms
      crashes: [{node: replica 0, at: 100 ms, restart: 150 ms, every: 300 ms}]
      """
    for formula in ["G F blink", "F G !crashed(node: 0)"] {
      try run(.unmet, .toy(Beater(mode: .warmsUp)), fields, formula)
    }
  }

  @Test("A slow obligation does not pass for a stuck one")
  func slowObligation() throws {
    let formula = "forall j: G (asked(job: j) -> F done(job: j))"
    try run(.met, .toy(Beater(mode: .works(skipping: -1))), "n: 1\nduration: 1 s", formula)
    let json = try run(
      .unmet, .toy(Beater(mode: .works(skipping: 8))), "n: 1\nduration: 1 s", formula)
    expect(json, "cases.0.properties.0", names: "done(job: 8)")
  }

  @Test("An endless load goes on when a hunt continues a run")
  func endlessLoad() throws {
    let system = SystemEntry(
      replicated: "desk", about: "", faultModel: .crash, replica: { _, _ in Clerk() },
      workload: { _, _ in Visitor() })
    let fields = """
      n: 1
      duration: 1 s
      clients: {count: 1, load: {model: open, pattern: constant, rate: 4/s}}
      """
    try bench(system, fields, "F G up")
      .expect(.unmet, "hunt", "--runs", "1", "--budget", "1", "--strategy", "seeds")
    let runs = "\(TestScale.count(12, quick: 4))"
    try bench(system, fields, "G F !up")
      .expect(.met, "hunt", "--runs", runs, "--strategy", "delays,leaders", "--jobs", "1")
  }
}

extension CrashAndEndingTests {
  /// The toy with more kinds of facts.
  enum Office: System {
    typealias Message = Toy.Message
    typealias Timer = Toy.Timer
    typealias Record = Toy.Record

    @Canonical @Labelled @Facts enum Fact: Facts {
      case good, bad, blink, leads, keeps
      case asked(job: Int)
      case done(job: Int)

      static let pulsed = ["blink"]
      static let revocable = ["leads"]
      static let durable = ["keeps"]
    }
  }

  /// The first two replicas lead, and send themselves a message that is `good`.
  @Canonical struct Leader: ToyNode {
    typealias S = Office

    func start(durable: [Toy.Record], _ context: inout Context<Office>) {
      guard context.me.index < 2 else { return }
      context.observe(.leads)
      context.observe(.keeps)
      context.send(.go(value: 0), to: context.me)
    }

    func receive(_: Toy.Message, from _: NodeID, _ context: inout Context<Office>) {
      context.observe(.good)
    }
  }

  /// Its timer fires for ever.
  @Canonical struct Beater: ToyNode {
    typealias S = Office

    @Canonical enum Mode: Canonical {
      /// It does not lead at the odd beats before this one.
      case flaps(until: Int)
      /// It blinks from 400 ms after its start.
      case warmsUp
      /// Each beat asks for a job, which is done 45 beats later.
      case works(skipping: Int)
    }

    let mode: Mode
    var beat = 0

    mutating func start(durable: [Toy.Record], _ context: inout Context<Office>) {
      fire(.first, &context)
    }

    mutating func fire(_ timer: Toy.Timer, _ context: inout Context<Office>) {
      var delay: UInt64 = 10
      switch mode {
      case .flaps(let end):
        context.observe(.leads, beat % 2 == 1 && beat < end ? .unlatch : .latch)
        if beat == 5 { context.observe(.good) }
      case .warmsUp: if beat == 0 { delay = 400 } else { context.observe(.blink, .pulse) }
      case .works(let skipped):
        delay = 100
        context.observe(.asked(job: beat))
        if beat >= 45, beat - 45 != skipped { context.observe(.done(job: beat - 45)) }
      }
      beat += 1
      context.setTimer(.first, after: .milliseconds(delay))
    }
  }

  enum Desk: ClientSystem {
    typealias Timer = ClientTimer
    typealias Fact = Toy.Fact
    @Canonical @Labelled enum Message: Labelled { case ticket(request: UInt64) }
  }

  /// It is `up`, except for 5 ms after each request.
  @Canonical struct Clerk: ToyNode {
    typealias S = Desk

    func start(durable: [Desk.Record], _ context: inout Context<Desk>) { context.observe(.up) }
    func fire(_ timer: ClientTimer, _ context: inout Context<Desk>) { context.observe(.up) }

    func receive(_ message: Desk.Message, from client: NodeID, _ context: inout Context<Desk>) {
      context.observe(.up, .unlatch)
      context.setTimer(.retry(lane: 0), after: .milliseconds(5))
      context.send(message, to: client)
    }
  }

  @Canonical struct Visitor: Workload {
    static let requestKinds = ["get"]

    func makeMessage(for request: ClientRequest, _: inout Context<Desk>) -> Desk.Message {
      .ticket(request: request.id)
    }

    func readReply(_ message: Desk.Message, from sender: NodeID, _: inout Context<Desk>)
      -> ClientReply<Bool>?
    {
      switch message {
      case .ticket(let request): ClientReply(request: request, replica: sender, result: true)
      }
    }

    func didAccept(_ result: Bool, for request: UInt64, _: inout Context<Desk>) {}
  }
}
