import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Connections and the operator's requests, under each command")
struct ConnectionAndOperatorTests: SmallSearches {
  private let stream = SystemEntry.toy(Streamer())
  private let links = """
    n: 2
    duration: 1 s
    links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
    check: {budgets: {drop: 1, duplicate: 1, crash: 1, restart: 1}}

    """

  @Test("A stream has no gap")
  func noGap() throws {
    let bench = try bench(stream, links)
    try bench.expect(
      .met, "run", "--seeds", "1..\(TestScale.count(30, quick: 10))", "--set",
      "links.default={delay: {uniform: [1 ms, 20 ms]}, loss: 20 %, duplicate: 50 %}")
    try bench.expect(.met, "hunt", "--runs", "\(TestScale.count(200, quick: 20))", "--jobs", "1")
    try bench.expect(.met, "check")
  }

  @Test("Time passes on a dead link without a delay")
  func deadLink() throws {
    try run(.met, stream, "n: 2\nduration: 1 s\nlinks: {default: {loss: 100 %}}", "G !good")
  }

  @Test("A reset after the first message is found, and replays")
  func reset() throws {
    try run(.met, stream, links, "G !blink")
    try check(.met, stream, "n: 2\ncheck: {budgets: {duplicate: 1}}", "G !blink")
    let lossy = """
      n: 2
      duration: 1 s
      seeds: 1..30
      links: {default: {delay: {uniform: [1 ms, 20 ms]}, loss: 30 %}}
      check: {budgets: {drop: 1, duplicate: 1}}
      """
    let bench = try bench(stream, lossy, "G !blink")
    for text in [try save(bench), try shrink("s.yaml", bench)] {
      #expect(text.contains("- reset: "))
    }
    for name in ["found.yaml", "small.yaml"] {
      let lines = bench.answer(["replay", bench.path(name)]).output.split(separator: "\n")
      #expect(lines.contains { $0.contains(/replica 0.*replica 1.*reset/) }, "\(lines)")
    }
  }

  @Test("What connections cannot do is refused")
  func refusals() throws {
    let rows: [(command: String, fields: String, code: String)] = [
      ("check", "n: 2\ncheck: {network: set}", "not-explored"),
      ("run", "n: 2\ncores: 2", "out-of-range"),
      ("run", "n: 4\nbyzantine: [{nodes: replica 0, behaviours: [twins]}]", "not-yet-executable"),
    ]
    for row in rows {
      let json = try bench(stream, row.fields).expect(.badInput, row.command)
      expect(json, "findings.*.code", [row.code])
    }
  }

  private let staff = SystemEntry(
    replicated: "staff", about: "", stores: ["disk"], implements: [.spares]
  ) { scenario, _ in
    Member(members: NodeSet(0..<scenario.cluster.replicas).subtracting(scenario.spares))
  }
  private let cluster = "n: 3\nf: 0\nduration: 1 s\nspares: replica 2\n"
  private let add = "{at: 2 ms, request: add, member: replica 2}"
  private let neverThree = "G !counted(members: 3)"

  @Test("Requests arrive at their times in a run, and in any order in a search")
  func order() throws {
    let fields = """
      operator:
        - {at: 1 ms, request: count}
        - {at: 2 ms, request: add, member: replica 2, to: replica 1}
      check: {timers: 0}
      """
    let bench = try bench(staff, cluster + fields, neverThree)
    try bench.expect(.met, "run")
    try bench.expect(.unmet, "run", "--set", "operator.0.at=3 ms")
    try bench.expect(.met, "run", "--set", "operator.0={at: 3 ms, request: count, to: replica 0}")
    try save(bench)
    let views = "operator: [\(add), {at: 3 ms, request: count}]\ncheck: {views: 1}"
    try check(.unmet, staff, cluster + views, neverThree)
  }

  @Test("A fast clock does not bring a request forward, into the time of a crash")
  func fastClock() throws {
    let fields = """
      operator: [{at: 499 ms, request: count}, {at: 500 ms, request: add, member: replica 2}]
      clocks: {fast: {drift: 5 %}}
      crashes: [{node: replicas, at: 490 ms, restart: 495 ms}]
      """
    try run(.met, staff, cluster + fields, neverThree + " & F (count r: added(by: r) >= 3)")
  }

  @Test("A request comes at most once")
  func atMostOnce() throws {
    let fields = """
      n: 1
      operator: [{at: 100 ms, request: add, member: replica 0}]
      check: {budgets: {crash: 1, restart: 1}}
      """
    for formula in ["G (added -> F stored)", "F added"] {
      try save(bench(staff, fields, formula), as: "presumably-violated")
    }
    try save(bench(staff, fields, "G (crashed -> G !blink)"))
    try check(.met, staff, fields, "G (stored -> !blink)")
  }

  @Test("A hunt draws requests")
  func hunt() throws {
    let json = try bench(staff, cluster, neverThree)
      .expect(.unmet, "hunt", "--runs", "200", "--fail-fast", "1", "--budget", "1", "--jobs", "1")
    expect(json, "violations.*.property", ["P"])
  }

  @Test("A wrong request is refused, and none is lost silently")
  func wrongRequests() throws {
    let rows: [(requests: String, code: String)] = [
      ("{at: 1 ms, request: ad}", "unknown-word"), ("{at: 1 ms, request: add}", "missing-field"),
      ("{at: 1 ms, request: count, member: replica 0}", "no-effect"),
      ("\(add), \(add)", "overlapping-faults"),
    ]
    for row in rows {
      let json = try run(.badInput, staff, cluster + "operator: [\(row.requests)]", neverThree)
      expect(json, "findings.*.code", [row.code])
    }
    let missed = "operator: [\(add)]\ncrashes: [{node: replicas, at: 1 ms}]"
    let json = try run(.inconclusive, staff, cluster + missed, neverThree)
    expect(json, "notChecked.*.reason", names: "'operator'")
  }
}

extension ConnectionAndOperatorTests {
  enum Stream: System {
    typealias Fact = Toy.Fact

    @Canonical @Labelled enum Message: Labelled {
      case connected, disconnected
      case number(UInt8)
    }

    static func message(for event: ConnectionEvent) -> Message? {
      event == .connected ? .connected : .disconnected
    }
  }

  /// Replica 0 sends 1, 2 and 3 on each connection. Any other order of the inputs is `bad`.
  /// Replica 1 blinks if a connection ends after the first number.
  @Canonical struct Streamer: ToyNode {
    typealias S = Stream
    var next: UInt8?

    mutating func receive(_ message: S.Message, from peer: NodeID, _ context: inout Context<S>) {
      switch message {
      case .connected:
        if next != nil { context.observe(.bad) }
        next = 1
        guard context.me == NodeID(0) else { return }
        for number: UInt8 in 1...3 { context.send(.number(number), to: peer) }
      case .disconnected:
        if next == nil { context.observe(.bad) }
        if next == 2 { context.observe(.blink, .pulse) }
        next = nil
      case .number(let number):
        context.observe(number == next ? .good : .bad)
        next? += 1
      }
    }
  }

  enum Staff: System {
    typealias Message = Toy.Message
    typealias Record = Toy.Record
    @Canonical @Labelled enum Timer: Labelled { case request(OperatorRequest) }

    @Canonical @Labelled @Facts enum Fact: Facts {
      case blink, stored
      case added(by: NodeID)
      case counted(members: Int)

      static let pulsed = ["blink"]
    }

    static let operatorRequests: [OperatorRequest.Kind] = [
      .init("add", namesMember: true), .init("count"),
    ]

    static func timer(for request: OperatorRequest) -> Timer? { .request(request) }
  }

  /// It counts its members on request. When it adds one, it blinks and writes a record.
  @Canonical struct Member: ToyNode {
    typealias S = Staff
    var members: NodeSet

    mutating func fire(_ timer: Staff.Timer, _ context: inout Context<Staff>) {
      guard case .request(let request) = timer, let member = request.member else {
        return context.observe(.counted(members: members.count))
      }
      members.insert(member)
      context.observe(.added(by: context.me))
      context.observe(.blink, .pulse)
      _ = context.write(.value(0), to: .disk)
    }

    func finishWrite(hasFailed: Bool, _ context: inout Context<Staff>) { context.observe(.stored) }
  }
}
