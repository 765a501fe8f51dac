import NocturneKit
import NocturnePBFT
import NocturneTesting

// The calls that the guides name. This file compiles only if all of it is public.

// MARK: Programs.md

enum Notes: SystemWithFiles {
  @Canonical @Labelled
  enum Record: Labelled {
    case file(FileChange)
  }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case sent(id: UInt64, key: String)
    case answered(id: UInt64, value: UInt32)
  }

  typealias Message = NoTimerOrRecord

  static let retryTimer = NoTimerOrRecord()
  static func record(for change: FileChange) -> Record { .file(change) }
  static func change(in record: Record) -> FileChange? {
    if case .file(let change) = record { change } else { nil }
  }
}

@Canonical
struct Writer: Forging {
  var files: NodeFiles<Notes>

  mutating func step(_ input: Input<Notes>, _ context: inout Context<Notes>) {
    if files.beginStep(input, &context) { return }
    defer { files.endStep(&context) }
    do {
      let file = try files.open("vote", [.write, .create], &context)
      try files.perform(.write(file, [1]), &context)
      try files.perform(.sync(file), &context)
    } catch { context.log(error.rawValue) }
  }

  func signableMessages(given _: [Notes.Message], _: inout Context<Notes>) -> [Notes.Message] { [] }
}

func registration() -> SystemEntry {
  var model = FaultModel.crash
  model.resilience = Resilience(5, plus: 1)
  model.links = .reliable
  model.timing = .synchronous
  model.storage = [.processCrash, .powerLoss]
  return SystemEntry(
    replicated: "notes", about: "", stores: ["files"], faultModel: model, schema: { $0.addFiles() },
    replica: { scenario, _ in Writer(files: NodeFiles(scenario.faultModel)) }
  ).reporting(counters: ["retries"], gauges: ["queued jobs"])
}

// MARK: SwiftNodes.md

func settings(of scenario: Scenario) -> [Any] {
  [
    scenario.parameters.count("epochs") as Any, scenario.parameters.duration("timeout") as Any,
    scenario.parameters.word("mode") as Any, scenario.leaders, scenario.spares,
    scenario.neighbours(), ClientConfiguration.all(in: scenario),
  ]
}

func withFormulas(_ blueprint: Blueprint<Writer>) -> Blueprint<Writer> {
  blueprint.withProjection(DirectProjection<Notes.Fact>.self)
}

// MARK: Properties.md

func linearizable() -> Property<Notes.Fact> {
  .linearizable(model: KeyValueModel(initialState: RegisterModel().initialState)) { fact in
    switch fact {
    case .sent(let id, let key): .invoke(id: id, .init(key: key, .read))
    case .answered(let id, let value): .complete(id: id, .value(.integer(Int64(value))))
    }
  }
}

// MARK: TheLedger.md

enum Rooms: LedgerApplication {
  static let name = "rooms"

  static func fold(_ event: ApplicationEvent, into state: inout ApplicationState) throws {
    guard let room = event.payload["room"]?.stringValue else { throw Discard("no room") }
    let nights = event.payload["nights"]?.intValue ?? 1
    state[room] = JSON(object: [("guest", JSON(event.client)), ("nights", JSON(nights))])
  }
}

// MARK: TLA.md

func withPBFTSpec(_ node: (some SpecifiedPBFTNode).Type) -> SystemEntry {
  registration().withSpec(.pbft(node))
}

func history(_ step: NodeStep<Writer>, _ spec: inout SpecSteps) {
  guard !step.isByzantine, !step.facts.isEmpty else { return }
  spec.begin(["votes": .set([])], instance: 1)
  spec.step("Vote", instance: 1, [.insert("votes", .node(step.node))])
}

func model(of cluster: MappedCluster<Writer>) throws(SpecRefusal) -> SpecModel {
  if cluster.scenario.cluster.isUnsafe { throw SpecRefusal("too many replicas are Byzantine") }
  return SpecModel(constants: ["Correct": .nodes(cluster.correct)], omissions: ["checkpoints"])
}

// MARK: SwiftNodes.md, "Scenarios in your tests"

func bugs(_ runner: ScenarioRunner) throws -> [String] {
  var check = CheckOptions(bounds: ["timers": 0])
  check.checksSpecs = true
  do {
    try runner.run("notes", options: RunOptions(checksSpecs: true))
    try runner.check("notes", options: check)
    try runner.hunt("notes", options: HuntOptions(runs: 500))
  } catch let error as UnmetHunt {
    return error.report.violations.map(\.property)
  }
  return []
}
