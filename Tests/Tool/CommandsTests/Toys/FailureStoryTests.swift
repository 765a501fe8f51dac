import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("The story of a failure")
struct FailureStoryTests {
  /// A stall has a stuck node only if the awaited fact has a field `node`.
  fileprivate enum Owners: System {
    typealias Message = Toy.Message
    typealias Timer = Toy.Timer
    typealias Record = Toy.Record

    @Canonical @Labelled @Facts enum Fact: Facts {
      case good, bad
      case chose(value: UInt8), owns(node: UInt8)
    }
  }

  @Canonical fileprivate enum Script: Canonical {
    /// Replica 0 keeps sending `go`, which postpones the votes, and `ack`, which they ignore.
    case heartbeats
    /// A timer fires for ever, with this period.
    case counts(Ticks)
    /// Replica 0 hands out a value. A replica that lacks it asks only once.
    case asksOnce
    /// Replica 1 votes twice and replica 2 once, which replica 0 takes for a quorum.
    case votes
    /// It writes its count, and never reads it.
    case forgets
    /// Replica 0 sends three parts, and replica 1 fails later.
    case parts
    /// Replica 0 writes and asks at once. Each answer cancels its timer, running or not.
    case hurries
  }

  @Canonical fileprivate struct Replica: ToyNode {
    typealias S = Owners

    let script: Script
    var count: UInt16 = 0
    var entries: [UInt32] = []
    var lease: UInt64 = 0
    var value: UInt8?

    mutating func start(durable: [Toy.Record], _ context: inout Context<S>) {
      let me = UInt8(context.me.index)
      switch script {
      case .heartbeats:
        entries = Array(repeating: 7, count: 16) + [UInt32(me)]
        lease = 1_734_567_891_234_567 + UInt64(me)
        if me == 0 { context.setTimer(.first, after: .milliseconds(10)) }
      case .counts(let period): context.setTimer(.first, after: period)
      case .asksOnce:
        context.setTimer(.first, after: .milliseconds(20))
        for node in 0..<3 where me == 0 { context.send(.go(value: 7), to: NodeID(node)) }
      case .votes:
        for _ in 0..<[0, 2, 1, 0][Int(me)] { context.send(.go(value: 9), to: NodeID(0)) }
      case .forgets: context.setTimer(.first, after: .milliseconds(10))
      case .parts:
        if me == 1 { return context.setTimer(.first, after: .milliseconds(100)) }
        for part in 1...3 as ClosedRange<UInt8> { context.send(.go(value: part), to: NodeID(1)) }
      case .hurries:
        guard me == 0 else { return }
        context.setTimer(.second, after: .milliseconds(30))
        _ = context.write(.value(1), to: .disk)
        context.send(.go(value: 1), to: NodeID(1))
      }
    }

    mutating func receive(_ message: Toy.Message, from sender: NodeID, _ context: inout Context<S>)
    {
      guard case .go(let given) = message else {
        if script == .asksOnce { context.send(.go(value: 7), to: sender) }
        if script == .hurries { context.cancelTimer(.second) }
        return
      }
      switch script {
      case .heartbeats: context.setTimer(.second, after: .milliseconds(50))
      case .asksOnce:
        value = given
        context.observe(.owns(node: UInt8(context.me.index)))
      case .votes:
        count += 1
        if count == 3 { context.observe(.chose(value: 4)) }
      case .parts: context.observe(.chose(value: given))
      case .hurries: context.setTimer(.first, after: .milliseconds(1))
      case .counts, .forgets: break  // They send nothing.
      }
    }

    mutating func fire(_ timer: Toy.Timer, _ context: inout Context<S>) {
      switch script {
      case .heartbeats where timer == .second: context.send(.vote(view: 0, value: 0), to: NodeID(0))
      case .heartbeats:
        for message in [.go(value: 0), .ack(value: 0)] as [Toy.Message] {
          for node in [1, 2] { context.send(message, to: NodeID(node)) }
        }
        context.setTimer(.first, after: .milliseconds(10))
      case .counts(let period):
        count &+= 1
        if count < 250 { context.observe(.chose(value: UInt8(count))) }
        context.setTimer(.first, after: period)
      case .asksOnce: if value == nil { context.send(.ack(value: 0), to: NodeID(0)) }
      case .forgets:
        count += 2
        _ = context.write(.value(UInt8(count)), to: .disk)
        if context.now > .milliseconds(20) { context.observe(.bad) }
      case .parts: context.observe(.bad)
      case .hurries:
        context.send(.ack(value: 0), to: NodeID(0))
        context.setTimer(.first, after: .milliseconds(1))
      case .votes: break  // It sets no timer.
      }
    }
  }

  private struct Story {
    let name: String
    let system: SystemEntry
    let formula: String
    let fields: String
    /// For each list, some sentence has these words in this order.
    let sentences: [[String]]
  }

  private static let links = "links: {default: {delay: 5 ms}}\n"

  private static func toy(_ script: Script) -> SystemEntry { .toy(Replica(script: script)) }

  private static let stalls: [Story] = [
    Story(
      name: "the habits of each node, and the fields that differ", system: toy(.heartbeats),
      formula: "F good", fields: links + "n: 3\nduration: 100 ms\nsettle: 8",
      sentences: [
        ["r0:", "repeating go", "repeating ack", "timer first"],
        ["r1, r2:", "nothing", "ignoring ack", "no timer"], ["Never", "vote"],
        ["r1", "ack", "r0", "15 ms", "last"], ["entries.16", "0 at r0", "1 at r1", "2 at r2"],
        ["lease", "1734567891234567", "r0", "1734567891234568", "r1"],
      ]),
    Story(
      name: "a node is down although its crash is long ago", system: toy(.counts(.milliseconds(1))),
      formula: "F good",
      fields: "n: 3\nduration: 1 s\nsettle: 1\ncrashes: [{node: replica 2, at: 5 ms}]",
      sentences: [["r2:", "down"]]),
    Story(
      name: "a missed deadline is no quiet end", system: toy(.counts(.milliseconds(100))),
      formula: "F[<=500ms] good", fields: "n: 1", sentences: [["r0:", "timer first"]]),
    Story(
      name: "a quiet end", system: .toy(OneMessage()), formula: "F good",
      fields: "n: 2\nlinks: {default: {loss: 100 %}}",
      sentences: [["r0", "go", "r1", "lost"], ["nothing", "no timer"]]),
    Story(
      name: "the stuck node, its missed message and its silent timer", system: toy(.asksOnce),
      formula: "F owns(node: 2)",
      fields: links + "n: 3\n"
        + "partitions: [{sides: [[replicas 0..1], [replica 2]], from: 0 s, until: 50 ms}]",
      sentences: [
        ["r2", "stuck"], ["r2", "go", "7", "r0", "0 ms", "lost"], ["first", "r2", "20 ms"],
        ["value", "7", "r0, r1", "r2"],
      ]),
    Story(
      name: "a message before its write, and the step that cancels a timer", system: toy(.hurries),
      formula: "F owns(node: 0)", fields: links + "n: 2\nduration: 400 ms\nsettle: 1",
      sentences: [
        ["r0", "go", "disk", "pending"],
        ["second", "r0", "cancelled", "11 ms", "step", "ack", "r1"],
      ]),
  ]

  private static let violations: [Story] = [
    Story(
      name: "a repeated sender, and the state at the deciding step", system: toy(.votes),
      formula: "G !chose(value: 4)", fields: links + "n: 4",
      sentences: [["r0", "go", "9", "r1, r1, r2", "count 2", "chose", "←"]]),
    Story(
      name: "the stake of the voters, and the quorum of a replica",
      system: .toy(Replica(script: .votes)) { $0.implements.append(.stake) },
      formula: "G !chose(value: 4)", fields: links + "n: 4\nstake: [10, 20, 30, 40]",
      sentences: [["r0", "go", "stake 50", "quorum 67"]]),
    Story(
      name: "the headline has values in place of variables", system: toy(.votes),
      formula: "forall j: G (chose(j) -> good)", fields: links + "n: 4",
      sentences: [["P", "chose(value: 4)", "good", "not"]]),
    Story(
      name: "the pending write and the state that a restart loses", system: toy(.forgets),
      formula: "G !bad",
      fields: "n: 1\nstores: {disk: {delay: 20 ms}}\n"
        + "crashes: [{node: replica 0, at: 15 ms, restart: 16 ms}]",
      sentences: [["r0", "crashes", "2", "disk"], ["r0", "restarts", "count 0", "2"]]),
  ]

  /// The lines of an answer, with each wrapped sentence on one.
  private static func sentences(of answer: String) -> [Substring] {
    answer.replacing(/\n(?: {6}(?! )| {11,})/, with: " ").split(separator: "\n")
  }

  private static func has(_ words: [String], _ sentence: Substring) -> Bool {
    var rest = sentence
    return words.allSatisfy { word in
      rest.firstRange(of: word).map { rest = rest[$0.upperBound...] } != nil
    }
  }

  @Test("It has the nodes, messages, times and values that explain the run")
  func contents() throws {
    for story in Self.stalls + Self.violations {
      let bench = try Workbench(story.system, "formulas: {P: '\(story.formula)'}\n" + story.fields)
      let answer = bench.answer(["run", bench.scenario])
      let told = Self.sentences(of: answer.output)
      let missing = story.sentences.filter { words in !told.contains { Self.has(words, $0) } }
      #expect(answer.exit == .unmet && missing.isEmpty, "\(story.name): \(answer.output)")
    }
  }

  @Test("Only the lost one of several messages is called lost")
  func lostPart() throws {
    let fields = "n: 2\nlinks: {default: {loss: 40 %}}\nformulas: {P: 'G !bad'}"
    let bench = try Workbench(Self.toy(.parts), fields)
    var calledLost = 0
    for seed in 1...TestScale.count(8, quick: 2) {
      let replay = ["replay", bench.scenario, "--seed", "\(seed)"]
      let trace = bench.answer(replay + ["--trace", "jsonl"]).output
      let told = bench.answer(replay + ["--out", bench.path("results")]).output
      for match in told.matches(of: /go\(value (\d)\) to r1[^;\n(]*lost/) {
        calledLost += 1
        #expect(!trace.contains("chose(value: \(match.1))"), "\(told)")
      }
    }
    #expect(calledLost > 0)
  }
}
