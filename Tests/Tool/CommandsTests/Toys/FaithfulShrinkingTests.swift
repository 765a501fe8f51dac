import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// A shrunk run must show the user's bug, and not one that a forbidden fault would cause.
@Suite("Shrinking stays within the fault model")
struct FaithfulShrinkingTests {
  @Canonical fileprivate enum Script: Canonical {
    /// Numbered parts flow until a random limit, whose parity chooses the violated property.
    case stream
    /// Three leases follow each other, and only the last comes too early.
    case leases
    /// A timer ticks five times before the failure.
    case ticks
    /// A direct message arrives before a relayed one, which fails in any case.
    case relay
    /// The fix sends another message first.
    case overtakes
    /// The fix sets a timer that ends a lease before it is read.
    case expires
    /// The holder counts its lease from the grant's arrival, and the fix from the start.
    case grants
    /// It emits f.
    case faults
  }

  @Canonical fileprivate struct Replica: ToyNode {
    typealias S = Toy

    /// It is logged if the run lacks a step that the fault model guarantees.
    static let gap = "a-step-is-missing"

    let script: Script
    let isFixed: Bool
    /// Shrinking tries clusters that lack a receiver.
    let size: Int
    let faults: UInt8
    var count: UInt8 = 0
    var limit: UInt8 = 0

    private func send(_ message: Toy.Message, to node: Int, _ context: inout Context<Toy>) {
      if node < size { context.send(message, to: NodeID(node)) }
    }

    mutating func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      let me = Int(context.me.index)
      switch script {
      case .stream:
        limit = 3 + UInt8(context.choose(8))
        for part in 1...12 as ClosedRange<UInt8> where me == 0 {
          for node in [1, 2] { send(.go(value: part), to: node, &context) }
        }
        if me == 1 { send(.go(value: 0), to: 2, &context) }
      case .leases: context.setTimer(.first, after: .milliseconds(1) * [1, 20, 25][me])
      case .ticks:
        context.setTimer(.first, after: .milliseconds(1))
        context.setTimer(.second, after: Ticks(50_500))
      case .relay where me == 0:
        send(.ack(value: 0), to: 2, &context)
        send(.go(value: 0), to: 1, &context)
      case .overtakes where me == 0:
        if isFixed { send(.ack(value: 0), to: 1, &context) }
        send(.go(value: 0), to: 1, &context)
      case .expires:
        context.setTimer(.second, after: .milliseconds(20))
        if isFixed { context.setTimer(.first, after: .milliseconds(10)) }
      case .grants where me == 0:
        send(.go(value: 0), to: 1, &context)
        context.setTimer(.second, after: .milliseconds(100))
      case .faults: context.observe(.chose(value: faults))
      case .relay, .overtakes, .grants: break  // Only replica 0 begins.
      }
    }

    mutating func receive(
      _ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>
    ) {
      guard case .go(let part) = message else { return count += 1 }
      switch script {
      case .stream where sender == NodeID(0):
        count += 1
        if part != count { context.log(Self.gap) }
        if part != count || part == limit { context.observe(part % 2 == 0 ? .bad : .good) }
      case .relay where context.me == NodeID(1): send(message, to: 2, &context)
      case .relay:
        if count == 0 { context.log(Self.gap) }
        context.observe(.bad)
      case .overtakes: if count == 0 { context.observe(.bad) }
      case .grants:
        let spent: UInt64 = isFixed ? context.now.microseconds : 0
        guard spent < 90_000 else { return }
        context.observe(.up)
        context.setTimer(.first, after: Ticks(90_000 - spent))
      case .stream, .leases, .ticks, .expires, .faults: break  // They await no such message.
      }
    }

    mutating func fire(_ timer: Toy.Timer, _ context: inout Context<Toy>) {
      let isFirst = timer == .first
      if isFirst { count = min(count + 1, 100) }
      switch script {
      case .leases:
        context.observe(.chose(value: UInt8(context.me.index) + (isFirst ? 0 : 10)))
        if isFirst { context.setTimer(.second, after: .milliseconds(10)) }
      case .ticks where isFirst: context.setTimer(.first, after: .milliseconds(10))
      case .ticks:
        context.cancelTimer(.first)
        if count < 5 { context.log(Self.gap) }
        context.observe(.bad)
      case .expires: if count == 0 { context.observe(.bad) }
      case .grants: context.observe(isFirst ? .up : .good, isFirst ? .unlatch : .latch)
      case .stream, .relay, .overtakes, .faults: break  // They set no timer.
      }
    }
  }

  private static func system(
    _ script: Script, isFixed: Bool = false, model: FaultModel = .byzantine
  ) -> SystemEntry {
    SystemEntry(replicated: "toy", about: "", faultModel: model) { scenario, _ in
      Replica(
        script: script, isFixed: isFixed, size: scenario.cluster.replicas,
        faults: UInt8(scenario.cluster.faults))
    }
  }

  private static let neverBad = "formulas: {P: 'G !bad'}\n"
  private static let synchrony = "assumes: {timing: synchronous}\n"

  @Test("A shrunk run lacks a step only if the fault model allows that")
  func missingSteps() throws {
    let stream = "n: 3\nformulas: {P: 'G !bad', Q: 'G !good'}\n"
    let delay = "links: {default: {delay: 5 ms}}\n"
    let rows: [(script: Script, fields: String, hasGap: Bool)] = [
      (.stream, stream + "links: {default: {delay: {uniform: [1 ms, 20 ms]}, fifo: true}}", false),
      (.relay, "n: 3\n" + delay + Self.neverBad, true),
      (.stream, stream + delay + "assumes: {links: reliable, fifo: true}", false),
      (.relay, "n: 3\n" + delay + Self.synchrony + Self.neverBad, false),
      (.ticks, "n: 1\n" + Self.synchrony + Self.neverBad, false),
    ]
    for (script, fields, hasGap) in TestScale.sample(rows, quick: 3) {
      let bench = try Workbench(Self.system(script), fields)
      let file = bench.path("small.yaml")
      let report = try bench.expect(.met, "shrink", "--out", file)
      let steps: [UInt64] = ["after", "before"].compactMap { report[$0]?["steps"]?.number }
      if script == .stream {
        #expect(report["scripted"]?.boolean == true && steps[0] <= steps[1], "\(fields)")
      }
      let trace = bench.answer(["replay", file, "--trace", "jsonl"])
      #expect(trace.exit == .met && trace.output.contains(Replica.gap) == hasGap, "\(fields)")
    }
  }

  @Test("No timer becomes late")
  func lateTimer() throws {
    let held: [String] = (0...2).map { "(chose(value: \($0)) & !chose(value: 1\($0)))" }
    let formula = "formulas: {P: 'G !(\(held[1]) & (\(held[0]) | \(held[2])))'}\n"
    for links in TestScale.sample(["links: {default: {loss: 10 %}}\n", ""], quick: 1) {
      let bench = try Workbench(Self.system(.leases), "n: 3\n" + links + formula)
      let text = try bench.expect(.met, "shrink").texts(at: "text").joined()
      #expect(text.contains("replica 2, name: first"), "\(text)")
    }
  }

  @Test("The repaired code passes the shrunk file")
  func afterFix() throws {
    let rows: [(script: Script, fields: String)] = [
      (.overtakes, "n: 2\nassumes: {links: reliable, fifo: true}\n" + Self.neverBad),
      (.expires, "n: 1\n" + Self.neverBad),
      (.grants, "n: 2\nlinks: {default: {delay: 20 ms}}\nformulas: {P: 'G !(up & good)'}"),
    ]
    for (script, fields) in TestScale.sample(rows, quick: 2) {
      let broken = try Workbench(Self.system(script), fields)
      let file = broken.path("small.yaml")
      #expect(try broken.expect(.met, "shrink", "--out", file).texts(at: "scripted") == ["true"])
      try broken.expect(.unmet, "run", on: file, "--set", "expect={}")
      let fixed = try Workbench(Self.system(script, isFixed: true), fields)
      let report = try fixed.expect(.met, "run", on: file, "--set", "expect={}")
      // The listed delivery would overtake the new message.
      if script == .overtakes {
        #expect(report.texts(at: "cases.0.skippedSteps").map(\.first) == ["1"])
      }
    }
  }

  @Test("The cluster keeps the resilience that the system declares")
  func resilience() throws {
    var model = FaultModel.byzantine
    model.resilience = Resilience(5, plus: 1)
    let system = Self.system(.faults, model: model)
    let bench = try Workbench(system, "n: 13\nformulas: {P: 'G !chose(2)'}")
    let report = try bench.expect(.met, "shrink")
    #expect(report.texts(at: "after.nodes") == ["11"])
    #expect(report.texts(at: "faultModel").joined().contains("5f + 1"))
  }
}
