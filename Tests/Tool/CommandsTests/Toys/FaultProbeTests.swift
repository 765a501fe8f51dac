import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

private enum Probing: System {
  @Canonical @Labelled enum Message: Labelled { case probe(life: UInt32, view: UInt32) }
  typealias Timer = Toy.Timer
  typealias Record = Toy.Record

  @Canonical @Labelled @Facts enum Fact: Facts {
    case correct(node: NodeID)
    case size(n: UInt16)
    case sent(by: NodeID, to: NodeID, id: UInt64)
    case got(id: UInt64)
    case duplicated(by: NodeID)
    case reordered(by: NodeID)
    case jumped, failed

    static let pulsed = ["sent"]
  }
}

/// It notices each kind of fault from the inside. Each property says that one never happens.
@Canonical private struct Probe: ToyNode {
  typealias S = Probing
  let replicas: UInt16
  var life: UInt32 = 0
  var count: UInt32 = 0
  var clockLead: UInt64 = 0
  /// The numbers of the messages that have come, by their sender and its life.
  var received = OrderedMap<UInt64, [UInt32]>()

  private static func arrives(_ bound: String) -> String {
    "forall s, r, m: G (sent(by: s, to: r, id: m) & correct(node: r)"
      + " -> F\(bound) (got(id: m) | crashed(node: s) | crashed(node: r)))"
  }

  private static let properties = """
    property NoLoss = \(arrives(""))
    property NoDelay = \(arrives("[<=11ms]"))
    property NoDuplicate = forall s: G (correct(node: s) -> !duplicated(by: s))
    property NoReordering = forall s: G (correct(node: s) -> !reordered(by: s))
    property NoJump = G !jumped
    property NoError = G !failed
    property NoRestart = forall r: G (crashed(node: r) -> G crashed(node: r))

    """

  /// A Byzantine node may stop too, and then it is down but not dead.
  private static func bounds(_ most: Int) -> String {
    """
    property Byzantine\(most) =
      forall n: G (size(n: n) & sent -> count r: correct(node: r) >= n - \(most))
    property Dead\(most) = G (healed -> count r: (crashed(node: r) & correct(node: r)) <= \(most))
    property Down\(most) = G (healed -> count r: crashed(node: r) <= \(most))

    """
  }

  static let system = SystemEntry.healingToy(properties: properties + (0...2).map(bounds).joined())
  { Probe(replicas: UInt16($0.cluster.replicas)) }

  private func lead(_ context: inout Context<S>) -> UInt64 {
    context.now.microseconds &- context.monotonicNow.microseconds
  }

  mutating func start(durable: [Toy.Record], _ context: inout Context<S>) {
    life = UInt32(context.choose(1_000_000))
    clockLead = lead(&context)
    context.observe(.correct(node: context.me))
    context.observe(.size(n: replicas))
    context.setTimer(.first, after: .milliseconds(5))
  }

  mutating func fire(_ timer: Toy.Timer, _ context: inout Context<S>) {
    let jump = Int64(bitPattern: lead(&context) &- clockLead)
    if jump.magnitude > 10_000 { context.observe(.jumped) }
    count += 1
    let peer = NodeID(Int((context.me.index + 1) % replicas))
    context.observe(.sent(by: context.me, to: peer, id: UInt64(life * 10 + count)), .pulse)
    context.send(.probe(life: life, view: count), to: peer)
    _ = context.write(.value(0), to: .disk)
    if count < 4 { context.setTimer(.first, after: .milliseconds(5)) }
  }

  mutating func receive(_ message: S.Message, from sender: NodeID, _ context: inout Context<S>) {
    guard case .probe(let life, let count) = message else { return }
    let origin = UInt64(sender.index) << 32 + UInt64(life)
    let earlier = received[origin] ?? []
    if earlier.contains(count) {
      context.observe(.duplicated(by: sender))
    } else if count < earlier.max() ?? 0 {
      context.observe(.reordered(by: sender))
    }
    received[origin] = earlier + [count]
    context.observe(.got(id: UInt64(life) * 10 + UInt64(count)))
  }

  func finishWrite(hasFailed: Bool, _ context: inout Context<S>) {
    if hasFailed { context.observe(.failed) }
  }

  func signedForInjection(_ message: S.Message, given _: [S.Message], _: inout Context<S>)
    -> S.Message?
  { message }
}

/// A random fault model, and the probe's properties that it lets fail.
private struct DrawnModel {
  let text: String
  let canFail: [(property: String, isAllowed: Bool)]

  init(seed: Int) {
    var random = RandomStream(seed: UInt64(seed), name: "model", index: 0)
    func below(_ bound: UInt64) -> Int { Int(random.randomBelow(bound)) }
    let isLossy = seed % 2 == 1
    let timing = ["synchronous", "partially-synchronous", "asynchronous"][seed % 3]
    let (isFIFO, mayJump) = (below(2) == 1, below(2) == 1)
    let (recovers, hasErrors) = (below(2) == 1, below(2) == 1)
    let (byzantine, dead) = (below(2), below(3))
    text = """
      assumes:
        links: \(isLossy ? "fair-lossy" : "reliable")
        timing: \(timing)
        fifo: \(isFIFO)
        clockError: \(mayJump ? "any" : "5 ms")
        replicas: {byzantine: \(byzantine), dead: \(dead), recovers: \(recovers)}
        storage: [power-loss\(hasErrors ? ", io-errors" : "")]
      """
    var canFail: [(String, Bool)] = [
      ("NoLoss", isLossy), ("NoDuplicate", isLossy),
      ("NoDelay", isLossy || timing != "synchronous"), ("NoReordering", !isFIFO),
      ("NoJump", mayJump), ("NoError", hasErrors), ("NoRestart", recovers),
      ("Down\(max(byzantine, dead))", false),
    ]
    for most in 0...2 {
      canFail += [("Byzantine\(most)", byzantine > most), ("Dead\(most)", dead > most)]
    }
    self.canFail = canFail
  }
}

@Suite("A hunt injects a fault exactly if the model allows it")
struct FaultProbeTests {
  @Test(
    "Each allowed fault occurs, and no other, also after shrinking",
    arguments: 0..<TestScale.count(3, quick: 1))
  func randomModel(seed: Int) throws {
    let model = DrawnModel(seed: seed)
    let bench = try Workbench(
      Probe.system,
      """
      n: 4
      duration: 100 ms
      requireCoverage: false
      links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
      \(model.text)
      """)
    let kept = "properties=\(model.canFail.filter { !$0.isAllowed }.map(\.property))"
    let runs = "--runs=\(TestScale.count(400, quick: 8))"
    try bench.expect(.met, "hunt", runs, "--budget=1", "--jobs=1", "--set", kept)
    let allowed = model.canFail.filter(\.isAllowed).map(\.property)
    for property in TestScale.sample(allowed, quick: 1) {
      let found = try bench.expect(
        .unmet, "hunt", "--runs=2000", "--fail-fast=1", "--jobs=1",
        "--budget=\(TestScale.count(150, quick: 10))", "--set", "properties=[\(property)]")
      let saved = found.texts(at: "violations.0.saved")
      try #require(saved != found.texts(at: "violations.0.original"))
      let changes = [kept, "expect={}", "requireCoverage=false"].flatMap { ["--set", $0] }
      let answer = bench.answer(["run", saved[0], "--json"] + changes)
      let run = try JSON(parsing: Array(answer.output.utf8.dropLast()))
      let isWithinModel =
        run.texts(at: "cases.0.faultModel.beyond") == ["[]"]
        && !run.texts(at: "cases.0.properties.*.verdict").contains("violated")
      let file = try fileText(saved[0])
      #expect(isWithinModel, "\(file)\n\(answer.output)")
    }
  }
}
