import Cryptography
import Determinism
import Diagnostics
import Faults

/// The top-level fields of a scenario file.
enum TopLevelFields {
  static let name = Field(
    "name", FieldType<String>.name, absent: .required(placeholder: ""),
    "The scenario's name, which also names its results folder.")
  static let about = Field(
    "about", FieldType<String>.textWithMaxLength(4_000), absent: .value("", description: "nothing"),
    "A short description of the scenario.")
  static let system = Field(
    "system", FieldType<String>.name, absent: .required(placeholder: ""),
    "The system under test. A case or a sweep can set another, to compare systems.")
  static let variant = Field(
    "variant", FieldType<ProtocolVariantChoice>.variant.optional,
    absent: .derived(nil, description: "the system's"),
    "`published`, `repaired` or a baseline. A mapping needs a system that declares `operators`, as `flatnet` does."
  )
  static let replicas = Field(
    "n", replicaCount(atLeast: 1), "4",
    "The number of replicas, in a system that has them.")
  static let faults = Field(
    "f", replicaCount(atLeast: 0).optional,
    absent: .derived(nil, description: "(n - 1) / 3; for crash faults (n - 1) / 2"),
    "The number of faulty replicas that the system tolerates.")
  static let quorum = Field(
    "quorum", replicaCount(atLeast: 1).optional,
    absent: .derived(nil, description: "(n + f) / 2 + 1; for crash faults n / 2 + 1"),
    "How many votes decide; the default lets any two quorums meet in an honest replica.")
  static let unsafe = Field(
    "unsafe", FieldType<Bool>.boolean, "false",
    "Allows sizes and numbers of Byzantine nodes for which the system guarantees nothing.")
  static let letValues = Field(
    "let", letMap, "{}",
    "Variables. Use `$name` in any field; `sweep:` and `--set` can override them.")
  static let parameters = Field(
    "parameters", FieldType<Parameters>.systemParameters, "{}", "The system's own parameters.")
  static let clients = Field(
    "clients", ClientFields.kind, "{}", "The clients and their load, in a system that has them.")
  static let topology = Field(
    "topology", TopologyFields.kind, absent: .value(.full, description: "full"),
    "The neighbours of each server, in a system that uses them.")
  static let links = Field(
    "links", LinkFields.links, "{}",
    "Named link rules. `default` applies first; later rules override it field by field.")
  static let regions = Field(
    "regions", RegionFields.kind, absent: .value(RegionPlacement(), description: "none"),
    "For each group a list of regions, which its nodes take in turn. Links get their delays from measured round "
      + "trips, after the rule `default` and before all others. Options: `table` (a CSV file of your own), "
      + "`jitter: false`, `bandwidth` (between regions).")
  static let stores = Field(
    "stores", StoreFields.stores, "{}", "The stores of a node, by name.")
  static let bandwidth = Field(
    "bandwidth", BandwidthFields.rules, "{}",
    "The bandwidth of each node, shared by its links. Later rules override earlier ones.")
  static let clocks = Field(
    "clocks", ClockFields.clocks, "{}",
    "Inexact clocks, by name. A node follows the rule that began last.")
  static let costs = Field(
    "costs", FieldType<[Named<CPUTime>]>.costs, "{}",
    "The cost of each operation in time; 0 if not given.")
  static let cores = Field(
    "cores", FieldType<Int>.integerInRange(1...1_024), "1", "The number of CPU cores per node.")
  static let classes = Field(
    "classes", NodeClassFields.classes, "{}",
    "Named classes of nodes, each with its own cores, costs and bandwidth.")
  static let partitions = Field(
    "partitions", FieldType<[Partition]>.list(of: PartitionFields.kind), "[]", "Network partitions."
  )
  static let crashes = Field(
    "crashes", FieldType<[Outage]>.list(of: CrashFields.kind), "[]",
    "Nodes that crash, and perhaps restart.")
  static let pauses = Field(
    "pauses", FieldType<[Outage]>.list(of: PauseFields.kind), "[]",
    "Nodes that pause and keep their state.")
  static let byzantine = Field(
    "byzantine", FieldType<[ByzantineGroup]>.list(of: ByzantineFields.kind), "[]",
    "Byzantine nodes and their behaviours.")
  static let rounds = Field(
    "rounds", RoundFields.rules, "[]",
    "A leader and a partition for each round, applied by a message's view and not by time.")
  static let triggers = Field(
    "triggers", FieldType<[FaultTrigger]>.list(of: TriggerFields.kind, maxCount: 256), "[]",
    "Faults that hit the node which has just emitted a fact, sent a message or begun a write.")
  static let gst = Field(
    "gst", FieldType<Ticks>.durationOrNever, "never",
    """
    The global stabilisation time. After it, links between correct nodes deliver within `delta`, \
    despite `links` and `partitions`. Messages in flight arrive by `gst` + `delta`.
    """)
  static let delta = Field(
    "delta", FieldType<Ticks>.duration, "100 ms",
    "The maximum message delay between correct nodes after `gst`.")
  static let duration = Field(
    "duration", FieldType<Ticks>.positiveDuration, "60 s", "The length of a run in virtual time.")
  static let warmup = Field(
    "warmup", FieldType<Ticks>.duration, "0 ms",
    "Latency and throughput are measured from this time on. Properties and counts cover the whole run."
  )
  static let limits = Field(
    "limits", RunLimitFields.kind, "{}",
    "Resource limits. Reaching a limit makes the run inconclusive.")
  static let seeds = Field(
    "seeds", FieldType<SeedRange>.seeds, "1", "The seeds to run if the command line names none.")
  static let crypto = Field(
    "crypto", FieldType<CryptoMode>.enumKeyword("crypto mode"), "memo",
    "`ideal` signatures, or real ones verified once (`memo`) or always (`full`). By "
      + "default, a seed sweep uses `ideal` and repeats its first seed with `memo`.")
  static let mode = Field(
    "mode", FieldType<ScenarioMode>.enumKeyword("mode"), "simulate",
    "Whether the scenario is written for simulation or for model checking.")
  static let formulas = Field(
    "formulas", FormulaFields.formulas, "{}",
    "Additional properties, as temporal formulas over the system's facts; see `list "
      + "--propositions`.")
  static let properties = Field(
    "properties", FieldType<[String]>.list(of: FieldType<String>.property).optional,
    absent: .derived(nil, description: "all"), "The properties to check.")
  static let mutant = Field(
    "mutant", FieldType<String>.mutant.optional, absent: .value(nil, description: "none"),
    "The deliberate bug to enable, or `none`.")
  static let liveness = Field(
    "liveness", LivenessFields.kind.optional, absent: .value(nil, description: "none"),
    "The liveness phase, in which a quorum stabilises and must make progress.")
  static let draw = Field(
    "draw", RandomRuleFields.draws, "{}", "Fields whose values are drawn from the seed.")
  static let canary = Field(
    "canary", PlantedBugFields.canaries, "[]",
    "Runs that are known to fail. Every seed sweep runs them too, and fails if they pass.")
  static let schedule = Field(
    "schedule", ScheduleFields.schedule.optional, absent: .value(nil, description: "none"),
    "A scripted run: pending inputs, performed in this order.")
  static let check = Field(
    "check", ModelCheckFields.kind.optional, absent: .value(nil, description: "none"),
    "The bounds and expected results of model checking.")
  static let cases = Field(
    "cases", CaseFields.cases, "[]",
    "Named sets of overrides; each case has its own results.")
  static let sweep = Field(
    "sweep", CaseFields.sweep, "{}",
    "A list of values for each of some fields; every combination is a case.")
  static let expect = Field(
    "expect", ExpectationParser.forSimulation, "{}",
    "The expected verdict of a property, or value of a figure.")
  static let requireCoverage = Field(
    "requireCoverage", FieldType<Bool>.boolean, "true",
    "Whether some seed must inject each listed fault, and exercise each named property.")
  static let paper = Field(
    "paper", PaperFields.figures, "{}", "Figures that a paper states. The run verifies each mark.")
  static let scaling = Field.optional(
    "scaling", ScalingFields.kind, description: "none", "The growth of figures over a sweep.")

  /// Accepts a number of replicas, up to the limit of the selected system.
  private static func replicaCount(atLeast minimum: Int) -> FieldType<Int> {
    let widest = FieldType<Int>.integerInRange(minimum...ClusterSize.maxReplicasWithTopology)
    return FieldType(
      shape: widest.shape,
      read: { FieldType<Int>.integerInRange(minimum...$1.system.maxReplicas).read($0, $1) },
      write: widest.write)
  }

  /// Parses `let:`. A variable must not have a field's name, which would make `--set` ambiguous.
  private static let letMap = FieldType<[Named<String>]>.dictionary(
    from: "names", to: FieldType<String>.rawText
  ) {
    entry, context in
    guard context.validateName(entry) else { return false }
    guard context.variables.contains(where: { $0.key == entry.key }) else {
      context.report(
        .tooLarge, entry.location, "more than \(ParseContext.maxVariables) names",
        hint: "at most \(ParseContext.maxVariables)")
      return false
    }
    guard all.contains(where: { $0.name == entry.key }) else { return true }
    context.report(
      .badName, entry.location, "'\(entry.key)' is the name of a field",
      hint: "call the value something else")
    return false
  }

  static let sharedByAllCases = ["name", "about", "seeds", "mode", "cases", "sweep"]

  /// Returns the fields that apply to a system. For example, `n` requires replicas.
  static func applicableFields(_ system: SystemSchema) -> [any AnyField] {
    let ofReplicas = [replicas.name, faults.name, quorum.name, Self.unsafe.name]
    let absent =
      (system.hasNodeGroup(.replicas) ? [] : ofReplicas)
      + (system.hasNodeGroup(.clients) ? [] : [clients.name])
    return all.filter { !absent.contains($0.name) }
  }

  static let all: [any AnyField] = [
    name, about, system, variant, replicas, faults, quorum, unsafe, letValues, parameters, clients,
    topology, links, bandwidth, regions, stores, clocks, costs, cores, classes, partitions, crashes,
    pauses, byzantine, rounds, triggers,
    gst, delta, duration, warmup, limits, seeds, crypto, mode, formulas, properties, mutant,
    liveness, draw, canary, schedule, check, cases, sweep, expect, requireCoverage, paper, scaling,
  ]
}
