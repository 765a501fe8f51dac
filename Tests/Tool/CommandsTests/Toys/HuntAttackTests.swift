import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// No correct replica sends anything, so only a forgery makes one emit `bad`.
@Canonical private struct Gullible: ToyNode {
  typealias S = Toy
  /// If false, only replica 3 believes a message, and only after 500 ms.
  var believes: Bool

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    if !believes, context.me == NodeID(3) { context.setTimer(.first, after: .milliseconds(500)) }
  }

  mutating func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) { believes = true }

  func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>) {
    if believes { context.observe(.bad) }
  }

  func signableMessages(given _: [Toy.Message], _: inout Context<Toy>) -> [Toy.Message] {
    [.go(value: 0)]
  }
}

/// Each of four replicas greets the others, and then judges the greetings that it has got.
@Canonical private struct Greeter: ToyNode {
  typealias S = Toy

  enum Rule: UInt8, CaseIterable, Canonical {
    /// It sends six messages of each of two types, and fails if just one type is there at 30 ms.
    case expectsBothTypes
    /// It chooses itself as soon as it has heard all others.
    case awaitsAll
    /// It chooses itself at 500 ms, unless it has got too many greetings.
    case hatesDuplicates
  }

  let rule: Rule
  var heard = NodeSet()
  var greetings = 0
  var acks = 0

  func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
    let others = NodeSet(0..<4).subtracting([context.me])
    switch rule {
    case .expectsBothTypes:
      for _ in 0..<6 {
        context.broadcast(.go(value: 0), to: others)
        context.broadcast(.ack(value: 0), to: others)
      }
      context.setTimer(.first, after: .milliseconds(30))
    case .awaitsAll: context.broadcast(.go(value: 0), to: others)
    case .hatesDuplicates:
      context.broadcast(.go(value: 0), to: others)
      context.setTimer(.second, after: .milliseconds(500))
    }
  }

  mutating func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>)
  {
    if case .ack = message { acks += 1 } else { greetings += 1 }
    heard.insert(sender)
    if rule == .awaitsAll, heard.count == 3 {
      context.observe(.chose(value: UInt8(context.me.index)))
    }
  }

  func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
    if timer == .first, greetings == 0, acks == 18 { context.observe(.bad) }
    if timer == .second, greetings <= 3 { context.observe(.chose(value: UInt8(context.me.index))) }
  }
}

@Suite("Hunts for bugs that need one kind of attack or schedule")
struct HuntAttackTests {
  private let cluster = "n: 4\nduration: 1 s\n"
  private let links = "links: {default: {delay: 5 ms}}\n"
  private let safety = "formulas: {P: G !bad}\n"

  @discardableResult
  private func findsBug(in system: SystemEntry, _ fields: String, _ choice: String) throws -> JSON {
    try Workbench(system, cluster + links + safety + fields)
      .expect(.unmet, "hunt", choice, "--runs=150", "--fail-fast=1", "--budget=1", "--jobs=1")
  }

  @Test("A hunt sends forgeries out of turn, or says that it did not")
  func forgeries() throws {
    let system = SystemEntry.toy(Gullible(believes: true))
    try findsBug(in: system, "", "--seed=1")
    let twins = try Workbench(system, cluster + links + safety)
      .expect(.met, "hunt", "--strategy=twins", "--runs=\(TestScale.count(150, quick: 2))")
    #expect(twins.texts(at: "unreached.behaviours.*").contains("inject"))
  }

  @Test("A node forges although it is idle")
  func idleForger() throws {
    let model = "assumes: {timing: synchronous, links: reliable}"
    try findsBug(in: .toy(Gullible(believes: false)), model, "--strategy=forgeries")
  }

  @Test("A timeout overtakes all messages of one type")
  func overtakenType() throws {
    let system = SystemEntry.toy(Greeter(rule: .expectsBothTypes))
    try findsBug(in: system, "assumes: {links: reliable}", "--strategy=delays")
  }

  /// The needs of each stall, if so many replicas must choose themselves.
  private func needs(of rule: Greeter.Rule, choosers: Int, links: String) throws -> [[String]] {
    let fields = """
      assumes: {replicas: {byzantine: 0, recovers: false}}
      formulas: {P: "F (count v: chose(value: v) >= \(choosers))"}
      """
    let runs = "--runs=\(TestScale.count(150, quick: 20))"
    return try Workbench(.toy(Greeter(rule: rule)), cluster + links + fields)
      .expect(.unmet, "hunt", runs, "--budget=1", "--jobs=1")
      .values(at: "violations.*.needs").map { $0.texts(at: "*") }
  }

  @Test("Stalls with different causes stay apart")
  func differentCauses() throws {
    let needs = try needs(of: .awaitsAll, choosers: 3, links: links)
    #expect(needs.contains(["a lost message"]) && needs.contains(["a dead node"]), "\(needs)")
  }

  @Test("A fault that every run has does not explain every stall")
  func faultOfEveryRun() throws {
    let links = "links: {default: {delay: 5 ms, duplicate: 50 %}}\n"
    let needs = try needs(of: .hatesDuplicates, choosers: 4, links: links)
    #expect(needs.first == ["a duplicate"] && needs.contains(["a dead node"]), "\(needs)")
  }
}
