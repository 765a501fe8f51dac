import NocturneCatalog
import NocturneDiagnostics
import NocturneOutcomes
import NocturneRegistration
import NocturneTestScale
import Testing

@testable import NocturneScenarios

@Suite("Every scenario field changes the run or is refused")
struct FieldEffectTests {
  private static let closed = "clients.load={model: closed, commands: 2}"
  private static let link = "links.wal={delay: 9 ms}"
  private static let store = "stores.wal.faults=[{kind: delay, by: 5 ms}]"
  private static let clock = "clocks.wal={skew: 1 ms}"
  private static let cut = "partitions=[{sides: [1, 0]}]"
  private static let flap =
    "partitions=[{kind: flapping, period: {closed: 9 ms, open: 9 ms}, sides: [0, 1]}]"
  private static let crash = "crashes=[{node: 1, at: 30 ms, restart: 40 ms}]"
  private static let pause = "pauses=[{node: 1, at: 1 ms, until: 40 ms}]"
  private static let silent = "byzantine=[{nodes: 1, behaviours: [silent]}]"
  private static let heal = cut + "; liveness={after: 1 ms, within: 200 ms}"
  private static let regions = "regions={replicas: [eu-west-1, eu-west-2], clients: eu-west-1}"

  /// No shipped system has these fields. The adapters' tests show their effect.
  private static let ofChildren = [
    "spares", "roles", "disks", "loaded", "date", "operator", "pauses.0.task",
    "triggers.0.task", "stores.wal.writeDelay", "stores.wal.size",
  ]

  /// Each probe has prerequisite settings, and values to try. `wal` is the key in every map.
  private static let probes: [(context: String, values: String)] = [
    (
      "",
      "system=three-phase; variant=published; n=5; f=0; mutant=frozenSequence; duration=20 ms"
    ),
    (
      "",
      "parameters={askAll: true}; costs={sign.a: 1 ms}; \(regions); schedule=[{client: client 0}]; crypto=memo"
    ),
    (
      "",
      "clients.count=2; clients.lanes=1; clients.payload=1 B; properties=[S1]; formulas={Never: G !healed}"
    ),
    (
      "",
      "clients.load.pattern=poisson; clients.load.rate=9/s; clients.load.commands=1; clients.load.start=5 ms"
    ),
    ("", #"events='{"time": 0, "client": 0, "type": "a"}'"#),
    ("", "warmup=5 ms; clients.load.rest=299 ms; limits.events=9; limits.virtualTime=9 ms"),
    (
      "",
      "stores.wal.delay=9 ms; links.wal.jitter=1 ms; links.wal.loss=50 %; links.wal.duplicate=50 %"
    ),
    ("", "stake=[1, 2, 3, 4]"),
    ("", "links.wal.corrupt=50 %; links.wal.bandwidth=1 Mbit/s"),
    ("clients.load.rate=off", "clients.load.model=closed; clients.load.every=9 ms"),
    (
      "clients.load={commands: 2, stages: {wal: {duration: 20 ms, rate: 100/s}}}",
      "clients.load.stages.wal.duration=5 ms; clients.load.stages.wal.rate=200/s; "
        + "clients.load.stages.wal.rampTo=900/s"
    ),
    ("clients.load.pattern=burst", "clients.load.burst=1"),
    ("clients.count=2", "clients.load.together=true"),
    ("", "clients.mix={add: 1}"),
    (
      "clients={groups: {a: {}, b: {}}}",
      "clients.groups={a: {}}; clients.groups.a.payload=1 B; clients.groups.b.load.start=5 ms"
    ),
    (closed, "clients.load.outstanding=2; clients.load.think=9 ms"),
    ("unsafe=true", "quorum=2"), ("unsafe=true; quorum=2", "unsafe=false"),
    ("let={x: 4}; n=$x", "let={x: 5}"), ("costs={verify.p: 5 ms}", "cores=4"),
    (
      regions,
      "regions.jitter=false; regions.bandwidth=1 Mbit/s; regions.table=['eu-west-1,eu-west-2,3']"
    ),
    (link, "links.wal.from=0; links.wal.to=0; links.wal.delay=1 ms"),
    ("links.wal.jitter={uniform: [0 ms, 50 ms]}", "links.wal.fifo=true"),
    (link, "links.wal.since=9 ms; links.wal.until=9 ms"),
    ("links.wal.until=50 ms", "links.wal.hold=true"),
    (
      "links.wal.reorder={chance: 50 %, by: 9 ms}",
      "links.wal.reorder.chance=9 %; links.wal.reorder.by=1 ms; links.wal.reorder.upTo=90 ms; links.wal.reorder.per=[sender]"
    ),
    ("links.wal.reorder={chance: 50 %, by: 9 ms, per: [sender]}", "links.wal.reorder.every=1 ms"),
    (
      store,
      "stores.wal.faults.0.nodes=0; stores.wal.faults.0.from=1 s; stores.wal.faults.0.until=1 ms"
    ),
    (store, "stores.wal.faults.0.chance=9 %; stores.wal.faults.0.by=1 ms"),
    ("stores.wal.faults=[{kind: torn}]", "stores.wal.faults.0.kind=unavailable"),
    (crash + "; stores.wal.faults=[{kind: bitRot, nodes: 1}]", "stores.wal.checksums=false"),
    (clock, "clocks.wal.nodes=1; clocks.wal.skew=9 ms; clocks.wal.drift=5 %; clocks.wal.from=1 s"),
    (
      cut,
      "partitions.0.kind=one-way; partitions.0.from=30 ms; partitions.0.until=1 ms; partitions.0.sides=[0, 2]; gst=0 s"
    ),
    (flap, "partitions.0.period.closed=90 ms; partitions.0.period.open=90 ms"),
    (crash, "crashes.0.node=2; crashes.0.at=1 ms; crashes.0.restart=never; crashes.0.every=99 ms"),
    (pause, "pauses.0.node=2; pauses.0.at=30 ms; pauses.0.until=90 ms"),
    (
      silent,
      "byzantine.0.nodes=2; byzantine.0.behaviours=[amnesia]; byzantine.0.from=1 s; byzantine.0.until=1 ms"
    ),
    (
      "bandwidth.wal.in=1 Mbit/s",
      "bandwidth.wal.nodes=1; bandwidth.wal.in=2 Mbit/s; bandwidth.wal.out=1 Mbit/s"
    ),
    ("links.wal.loss=9 %", "links.wal.relay=0 ms; topology=ring"),
    (
      "classes.wal={nodes: 0, costs: {verify.p: 5 ms}}",
      "classes.wal.nodes=1; classes.wal.cores=4; classes.wal.costs.wal=1 ms; classes.wal.costs.verify.p=1 ms; classes.wal.bandwidth.in=1 Mbit/s; classes.wal.bandwidth.out=1 Mbit/s"
    ),
    ("links.default.relay=0 ms; links.wal.from=0", "links.wal.relay=none"),
    (
      "rounds=[{round: 0, sides: [1, 0]}]",
      "rounds.0.round=1; rounds.0.leader=1; rounds.0.sides=[2, 0]; rounds.0.kind=one-way; rounds.0.slot=2; rounds.0.messages=COMMIT"
    ),
    (
      "triggers=[{message: PREPARE, fault: crash, for: 9 ms}]",
      "triggers.0.message=COMMIT; triggers.0.nodes=3; triggers.0.nth=2; triggers.0.fault=pause; triggers.0.delay=7 ms; triggers.0.for=1 s; triggers.0.until=1 us"
    ),
    ("triggers=[{message: PREPARE, fault: isolate, for: 90 ms}]", "triggers.0.from=client 0"),
    ("triggers=[{fact: exec, fault: crash}]", "triggers.0.fact=final"),
    ("triggers=[{write: wal, fault: crash}]", "triggers.0.write=ledger"),
    ("n=31", "limits.memory=1 KiB"),
    ("gst=0 s", "delta=1 ms"),
    ("duration=10 ms", "settle=1"),
    ("partitions=[{sides: [3, 0]}]; liveness={after: 1 ms}", "liveness.survivors=true"),
    (heal, "liveness.core=replicas 1..3; liveness.after=50 ms; liveness.within=1 ms"),
  ]

  /// The probes that the ledger refuses. All others must change its run.
  private static let refused = [
    "stake", "system", "variant", "unsafe", "clients.mix", "topology", "classes.wal.costs.wal",
    "rounds.0.leader",
  ]
  /// Fields that name, select or check runs. The tests of cases, draws and commands cover them.
  private static let outsideRuns = [
    "name", "about", "seeds", "draw", "canary", "check", "cases", "sweep", "expect", "paper",
    "scaling", "requireCoverage", "assumes", "bug",
  ]

  private static func overrides(_ text: String) -> [CommandLineOverride] {
    text.split(separator: "; ").map {
      let parts = $0.split(separator: "=", maxSplits: 1).map(String.init)
      return CommandLineOverride(key: parts[0], value: parts[1])
    }
  }

  /// The record of a short run; nil if the scenario is refused.
  private static func run(_ overrides: [CommandLineOverride], system: String = "nocturne") throws
    -> String?
  {
    var text =
      "name: f\nsystem: \(system)\ncrypto: ideal\nduration: 300 ms\nlinks: {default: {delay: 5 ms}}\n"
    if system == "nocturne" { text += "clients: {lanes: 2, load: {rate: 100/s, commands: 2}}" }
    let file = ScenarioFile.load(
      SourceText(name: "f", text: text), overrides: overrides, systems: Systems.all.schemas)
    guard let scenario = file.cases.first?.scenario else { return nil }
    let entry = try #require(Systems.all.first { $0.schema.name == scenario.system })
    return "\(try entry.run(scenario, RunRequest(seed: 1, crypto: scenario.crypto)).record)"
  }

  @Test("Each field of the schema has a probe")
  func schema() {
    let known =
      Self.probes.flatMap { Self.overrides($0.values).map(\.key) } + Self.outsideRuns
      + Self.ofChildren
    func missing(_ shape: ValueSyntax, _ path: String) -> [String] {
      if known.contains(path) { return [] }
      if case .list(let item) = shape { return missing(item, path + ".0") }
      if case .map(_, let value) = shape { return missing(value, path + ".wal") }
      let parts = fields(of: shape)
      return parts.isEmpty ? [path] : parts.flatMap { missing($0.shape, "\(path).\($0.name)") }
    }
    func fields(of shape: ValueSyntax) -> [FieldDocumentation] {
      switch shape {
      case .object(_, let fields): fields
      case .either(let shapes): shapes.flatMap(fields(of:))
      case .scalar, .words, .map, .list, .anything: []
      }
    }
    #expect(Scenario.mapping.documentation().flatMap { missing($0.shape, $0.name) } == [])
  }

  @Test("Each probe changes the ledger's run", arguments: TestScale.sample(probes, quick: 3))
  func ledger(context: String, values: String) throws {
    let before = try #require(try Self.run(Self.overrides(context)))
    for probe in Self.overrides(values) {
      let after = try Self.run(Self.overrides(context) + [probe])
      let isRefused = after == nil
      let isSame = after == before
      #expect(isRefused == Self.refused.contains(probe.key) && !isSame, "\(probe.key)")
    }
  }

  @Test(
    "Other systems use or refuse the fields that depend on the system",
    arguments: ["three-phase", "signed-vote"])
  func others(system: String) throws {
    let context = Self.overrides("unsafe=true; links.default.jitter={uniform: [1 ms, 90 ms]}")
    let before = try #require(try Self.run(context, system: system))
    let values =
      "n=5; f=2; quorum=2; clients.lanes=2; clients.load.think=1 s; stores.wal.delay=1 s; costs={sign.3p: 1 ms}"
    for probe in Self.overrides(values) {
      let isSame = try Self.run(context + [probe], system: system) == before
      #expect(!isSame, "\(probe.key)")
    }
  }

  @Test(
    "A system of one's own gets only the settings that it implements",
    arguments: zip(
      SystemSchema.OptionalNodeSetting.allCases,
      [
        "quorum=3", "clients.lanes=2", "clients.payload=1 B", closed + "; clients.load.think=1 s",
        "clients.load.rate=2/s", closed, "liveness={after: 1 s, within: 1 s}", "topology=ring",
        "rounds=[{round: 1, leader: replica 0}]", "n=5; spares=replica 4",
      ]))
  func own(setting: SystemSchema.OptionalNodeSetting, values: String) {
    var schema = SystemSchema(name: "own", about: "")
    schema.groups = Systems.all[0].schema.groups
    for isImplemented in [true, false] {
      schema.implements = SystemSchema.OptionalNodeSetting.allCases.filter {
        isImplemented || $0 != setting
      }
      let file = ScenarioFile.load(
        SourceText(name: "f", text: "name: f\nsystem: own"), overrides: Self.overrides(values),
        systems: [schema])
      #expect(file.diagnostics.map(\.code) == (isImplemented ? [] : ["no-effect"]))
    }
  }
}
