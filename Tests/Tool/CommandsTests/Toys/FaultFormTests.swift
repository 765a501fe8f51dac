import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// Replica 0 asks the two others until enough have answered, or until it gives up.
@Canonical private struct Poller: ToyNode {
  typealias S = Toy
  var retries: Int
  let needed: Int
  var answers = NodeSet()

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    if context.me == NodeID(0) { context.setTimer(.first, after: .milliseconds(100)) }
    if context.me == NodeID(2) { context.observe(.blink, .pulse) }
  }

  mutating func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    context.broadcast(.go(value: 0), to: NodeSet(1..<3))
    if retries > 0 { context.setTimer(.first, after: .milliseconds(400)) }
    retries -= 1
  }

  mutating func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>)
  {
    guard case .ack = message else { return context.send(.ack(value: 0), to: sender) }
    answers.insert(sender)
    if answers.count == needed { context.observe(.good) }
  }
}

/// Replica 0 pays once, at 100 ms. Replica 1 counts the payments 300 ms after its start.
@Canonical private struct Till: ToyNode {
  typealias S = Toy
  let failsAt: Int
  var payments = 0

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    if context.me == NodeID(0) { return context.setTimer(.first, after: .milliseconds(100)) }
    if context.now == .zero { context.observe(.blink, .pulse) }
    context.setTimer(.second, after: .milliseconds(300))
  }

  func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    switch timer {
    case .first: context.send(.go(value: 0), to: NodeID(1))
    case .second: context.observe(payments == failsAt ? .bad : .good)
    }
  }

  mutating func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>)
  { payments += 1 }
}

private enum Secret: System {
  typealias Message = Toy.Message
  typealias Timer = Toy.Timer

  @Canonical @Labelled @Facts enum Fact: Facts {
    case recovered(node: NodeID)

    static let pulsed = ["recovered"]
  }
}

/// No replica stores the secret. One that restarts gets it back from both peers.
@Canonical private struct Diskless: ToyNode {
  typealias S = Secret
  var hasSecret = false
  var helpers = NodeSet()

  mutating func start(durable: [S.Record], _ context: inout Context<S>) {
    hasSecret = context.now == .zero
    fire(.first, &context)
  }

  func fire(_ timer: Toy.Timer, _ context: inout Context<S>) {
    if hasSecret { return }
    context.broadcast(.go(value: 0), to: NodeSet(0..<3).subtracting([context.me]))
    context.setTimer(.first, after: .milliseconds(100))
  }

  mutating func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<S>) {
    if case .ack = message {
      helpers.insert(sender)
      guard helpers.count == 2, !hasSecret else { return }
      hasSecret = true
      context.observe(.recovered(node: context.me), .pulse)
    } else if hasSecret {
      context.send(.ack(value: 0), to: sender)
    }
  }
}

@Suite("A fault means the same in each field that can have it")
struct FaultFormTests {
  private let cluster = "n: 3\nduration: 1 s\nsettle: 4\nlinks: {default: {delay: 5 ms}}\n"
  private let kinds = ["crash", "pause", "isolate"]

  /// A fault of replica 2, in the field that has its times.
  private func timed(_ kind: String, from start: String, until end: String) -> String {
    switch kind {
    case "crash": "crashes: [{node: replica 2, at: \(start), restart: \(end)}]"
    case "pause": "pauses: [{node: replica 2, at: \(start), until: \(end)}]"
    default: "partitions: [{sides: [replica 2, replicas 0..1], from: \(start), until: \(end)}]"
    }
  }

  @Test("Each form gives the same verdict", arguments: TestScale.sample(Array(0..<24), quick: 1))
  func verdicts(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed), name: "forms", index: 0)
    func pick(_ values: [Int]) -> Int { values[Int(random.randomBelow(UInt64(values.count)))] }
    let (kind, isEndless) = (kinds[seed % 3], seed / 3 % 2 == 0)
    let (start, length) = (pick(Array(1...90)), pick([300, 6_000]))
    let poller = Poller(retries: pick([3, 99]), needed: pick([1, 2, 2]))
    // A paused node keeps its messages, so it needs no further try.
    let isInTime = !isEndless && (kind == "pause" || length < poller.retries * 400)
    // The hunt's liveness phase ends every fault, except the death of a node.
    let isStuck = poller.needed == 2 && isEndless && kind != "isolate"
    let lasting = isEndless ? "never" : "\(length) ms"
    let trigger = "fact: blink, fault: \(kind), delay: \(start) ms, for: \(lasting)"
    let forms: [String] = [
      timed(kind, from: "\(start) ms", until: isEndless ? "never" : "\(start + length) ms"),
      "triggers: [{\(trigger), nodes: replica 2}]", "triggers: [{\(trigger)}]",
    ]
    var results: Set<[String]> = []
    for form in forms {
      let bench = try Workbench(
        .healingToy(faultModel: .crash) { _ in poller }, cluster + "formulas: {P: F good}\n" + form)
      let run = try bench.expect(poller.needed == 2 && !isInTime ? .unmet : .met, "run")
      results.insert(run.texts(at: "cases.0.faultModel") + run.texts(at: "cases.0.progress"))
      guard TestScale.isFull || form == forms.last else { continue }
      try bench.expect(
        isStuck ? .unmet : .met, "hunt", "--runs=1", "--budget=1", "--jobs=1", "--set",
        "formulas.P=G (healed -> F good)", "--set=requireCoverage=false")
    }
    #expect(results.map(\.count) == [2], "\(results)")
  }

  private static let storm = "since: 50 ms, until: 900 ms"

  /// Most link rules have a further effect, which the failure does not need.
  private static let formsByNeed: [(need: String, payments: Int, forms: [String])] = [
    (
      "a duplicate", 2,
      [
        "links: {default: {duplicate: 100 %, loss: 0.001 %}}",
        "links: {storm: {\(storm), duplicate: 100 %, loss: 0.001 %}}",
        "links: {storm: {until: 200 ms, duplicate: 100 %, hold: true}}",
      ]
    ),
    (
      "a lost or late message", 0,
      [
        "links: {default: {loss: 100 %, duplicate: 50 %}}",
        "links: {storm: {\(storm), duplicate: 50 %, reorder: {chance: 100 %, by: 1 s}}}",
        "links: {storm: {\(storm), duplicate: 50 %, hold: true}}",
        "partitions: [{sides: [replica 0, replica 1], until: 900 ms}]",
        "triggers: [{fact: blink, fault: isolate, for: 900 ms}]",
      ]
    ),
    (
      "a restart", 0,
      [
        "crashes: [{node: replica 1, at: 150 ms, restart: 160 ms}]",
        "triggers: [{fact: blink, fault: crash, delay: 150 ms, for: 10 ms}]",
      ]
    ),
  ]

  @Test("Each form gives the same needs", arguments: formsByNeed)
  func needs(need: String, payments: Int, forms: [String]) throws {
    for form in TestScale.sample(forms, quick: 1) {
      let fields = "n: 2\nduration: 1 s\nformulas: {P: G !bad}\n" + form
      let report = try Workbench(.toy(Till(failsAt: payments), faultModel: .crash), fields)
        .expect(.unmet, "hunt", "--runs=1", "--budget=1", "--jobs=1")
      #expect(report.texts(at: "violations.*.needs.*") == [need], "\(form)")
    }
  }

  @Test("A fault that the liveness phase prevents is not checked")
  func preventedFault() throws {
    let fields = cluster + "formulas: {P: F good}\nliveness: {after: 20 ms, survivors: true}\n"
    let system = SystemEntry.toy(Poller(retries: 3, needed: 2), faultModel: .crash)
    for kind in TestScale.sample(kinds, quick: 1) {
      let triggers = ["50 ms", "2 s"].map {
        "triggers: [{fact: blink, fault: \(kind), delay: \($0)}]"
      }
      for form in [timed(kind, from: "50 ms", until: "never")] + triggers {
        let gaps = try Workbench(system, fields + form).expect(.inconclusive, "run")
          .texts(at: "notChecked.*.reason")
        let field = form.prefix { $0 != ":" }
        #expect(gaps.contains { $0.contains("'\(field)'") }, "\(gaps)")
      }
    }
  }

  private func diskless() throws -> Workbench {
    let fields = """
      formulas: {P: "forall r in 0..2: G (crashed(node: r) -> F recovered(node: r))"}
      assumes: {clockError: 0 s, replicas: {dead: 0, down: 1, recoveredBy: recovered}}
      crashes: [{node: replica 0, at: 10 ms, restart: 20 ms}]
      """
    return try Workbench(.toy(Diskless(), faultModel: .crash), cluster + fields)
  }

  @Test(
    "A diskless protocol needs the limit on the nodes that are down, and its fact", .needsFullScale)
  func downLimit() throws {
    let bench = try diskless()
    let report = try bench.expect(.met, "hunt", "--runs=150", "--jobs=1")
    #expect(report.texts(at: "faultModel.assumes").joined().contains("1 down"))
    for change in ["down=2", "recoveredBy=off"] {
      try bench.expect(
        .unmet, "hunt", "--runs=150", "--fail-fast=1", "--budget=1", "--jobs=1", "--set",
        "assumes.replicas." + change)
    }
  }

  @Test("No command exceeds that limit in silence")
  func excessOfDownLimit() throws {
    let bench = try diskless()
    try bench.expect(.met, "run", "--set", "crashes.0.node=replicas 0..1")
    for repetition in ["", ", restart: 3 ms, every: 300 ms"] {
      let both = "crashes=[{node: replica 0, at: 1 ms}, {node: replica 1, at: 2 ms\(repetition)}]"
      let gaps = try bench.expect(
        .inconclusive, "run", "--set", both, "--set", "formulas.P='G !recovered(node: 2)'"
      ).texts(at: "notChecked.*.reason")
      #expect(gaps.contains { $0.contains("2 of 'crashes'") }, "\(gaps)")
    }
    let refusals: [JSON] = try [
      bench.expect(.badInput, "run", "--set", "schedule=[{crash: replica 0}, {crash: replica 1}]"),
      bench.expect(.badInput, "check", "--bounds", "crash=2"),
      bench.expect(.badInput, "run", "--set", "assumes.replicas.recoveredBy=recoverde"),
    ]
    let codes = refusals.flatMap { $0.texts(at: "findings.*.code") }
    #expect(codes == ["impossible-step", "conflicting-fields", "unknown-word"])
    #expect(refusals[2].texts(at: "findings.0.hint").joined().contains("'recovered'"))
  }
}
