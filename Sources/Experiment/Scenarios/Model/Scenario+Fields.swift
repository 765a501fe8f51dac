import NocturneCryptography
import NocturneDeterminism
import NocturneFaults

extension Scenario {
  /// The top-level fields of a scenario file.
  static let mapping = Mapping(
    name: "a scenario", blank: Scenario(),
    fields: systemFields + resourceFields + faultFields + runFields
  ) { scenario, section in
    section.reject([\.chosenQuorum], unless: .quorum)
    section.reject([\.cluster.stake], unless: .stake)
    if !scenario.usesDelta { section.hide([\.delta]) }
  }

  static let fieldNames = mapping.fields.map(\.name)
  static let fieldsSharedByAllCases = ["name", "about", "seeds", "cases", "sweep"]

  var usesDelta: Bool { chosenGST != nil || liveness != nil }

  /// Returns the fields that apply to a system. For example, `n` requires replicas.
  static func mapping(for system: SystemSchema) -> Mapping<Self> {
    let absent =
      (system.hasNodeGroup(.replicas) ? [] : ["n", "f", "quorum", "stake", "unsafe"])
      + (system.hasNodeGroup(.clients) ? [] : ["clients", "events"])
    var applicable = mapping
    if !absent.isEmpty { applicable.fields.removeAll { absent.contains($0.name) } }
    return applicable
  }

  private static let systemFields: [Field<Self>] = [
    Field("name", \.name, .name, .required)
      .about("The scenario's name, which also names its results folder."),
    Field("about", \.about, .textWithMaxLength(4_000), .described("nothing"))
      .about("A short description of the scenario."),
    Field("system", \.system, .name, .required)
      .about("The system under test. A case or a sweep can set another, to compare systems."),
    Field("variant", \.chosenVariant, .variant, ifNil: "the system's")
      .about(
        "`published`, `repaired` or a baseline. A mapping needs a system that declares",
        "`operators`, as `flatnet` does."),
    Field("n", \.cluster.replicas, replicaCount(atLeast: 1))
      .about("The number of replicas, in a system that has them."),
    Field("events", \.events, ClientEvent.list, .described("generated commands"))
      .about(
        "The ledger's events, as a file or as lines under `events: |`. A load with a `rate`",
        "repeats them. See [the ledger](TheLedger.md)."),
    Field(
      "f", \.chosenFaults, replicaCount(atLeast: 0),
      ifNil: "the most that `assumes.resilience` allows, as (n - 1) / 3"
    )
    .about("The number of faulty replicas that the system tolerates."),
    Field(
      "quorum", \.chosenQuorum, replicaCount(atLeast: 1),
      ifNil: "(n + f) / 2 + 1; for crash faults n / 2 + 1"
    )
    .about("How many votes decide; the default lets any two quorums meet in an honest replica."),
    Field(
      "stake", \.cluster.stake,
      .list(
        of: .numberWithUnit(.weight, make: { Int($0) }, write: { "\($0)" }),
        maxCount: ClusterSize.maxReplicasWithTopology),
      .described("1 for each replica")
    )
    .about("The weight of each replica. Then `f` and `quorum` are amounts of stake."),
    Field("unsafe", \.cluster.isUnsafe, .boolean)
      .about(
        "Allows sizes and numbers of Byzantine nodes for which the system guarantees nothing."),
    Field("assumes", \.faultModel, FaultModel.type, .described("the system's")) {
      $0.system.completeFaultModel
    }
    .about("Overrides parts of the fault model: the faults that the protocol must tolerate."),
    Field("spares", \.spares, .nodes, .described("none"))
      .about("The servers that are not members at the start, in a system that can add members."),
    Field("let", \.variables, variablesType)
      .about("Variables. Use `$name` in any field; `sweep:` and `--set` can override them."),
    Field("parameters", \.parameters, Parameters.ofSystem, .text("{}"))
      .about("The system's own parameters."),
    Field("roles", \.roles, ProgramRole.all, .described("none"))
      .about("The programs of the nodes, with their arguments and files."),
    Field("disks", \.disks, DiskStamp.type, ifNil: "any folder")
      .about(
        "The folder that `--disks` must name. Nocturne writes it into each run that it saves."),
    Field(
      "loaded", \.loadedFiles,
      .dictionary(from: "paths", to: .textWithMaxLength(64)) { _, _ in true }, .described("none")
    )
    .about(
      "The digests of the code that `--binary` has loaded. Nocturne writes and compares them."),
    Field("date", \.date, CalendarTime.type)
      .about("The date and time at the start of a run, for nodes that read the system's clock."),
    Field("clients", \.clients, ClientGroup.type)
      .about("The clients and their load, in a system that has them."),
  ]

  private static let resourceFields: [Field<Self>] = [
    Field("topology", \.topology, Topology.type, .described("full"))
      .about("The neighbours of each server, in a system that uses them."),
    Field("links", \.linkEntries, .dictionary(from: "names of rules", to: LinkRule.type))
      .about("Named link rules. `default` applies first; later rules override it field by field."),
    Field(
      "bandwidth", \.bandwidthRules, .dictionary(from: "names of rules", to: NodeBandwidth.type)
    )
    .about("The bandwidth of each node, shared by its links. Later rules override earlier ones."),
    Field("regions", \.placement, RegionPlacement.type, .described("none"))
      .about(
        "For each group a list of regions, which its nodes take in turn. Links get their",
        "delays from measured round trips, after the rule `default` and before all others.",
        "Options: `table` (a CSV file of your own), `jitter: false`, `bandwidth` (between",
        "regions)."),
    Field("stores", \.storeEntries, StoreEntry.all, .text("{}"))
      .about("The stores of a node, by name."),
    Field("clocks", \.[field: "clocks"], ClockFault.all)
      .about("Inexact clocks, by name. A node follows the rule that began last."),
    Field(
      "costs", \.costs,
      .declared("operation", .unknownOperation, each: .cpuTime, .zero) {
        $0.operations.map { Named($0.name, $0.defaultCost) }
      }, .text("{}")
    )
    .about("The cost of each operation in time; 0 if not given."),
    Field("cores", \.cores, NodeClass.coreCount).about("The number of CPU cores per node."),
    Field("classes", \.classes, .dictionary(from: "names of classes", to: NodeClass.type))
      .about("Named classes of nodes, each with its own cores, costs and bandwidth."),
  ]

  private static let faultFields: [Field<Self>] = [
    Field(
      "partitions", \.[field: "partitions"],
      .list(of: PartitionRule.type.asFault(\.fault, PartitionRule.init))
    )
    .about("Network partitions."),
    Field("crashes", \.[field: "crashes"], .list(of: Fault.crashType))
      .about("Nodes that crash, and perhaps restart."),
    Field("pauses", \.[field: "pauses"], .list(of: Fault.pauseType))
      .about("Nodes that pause and keep their state."),
    Field("byzantine", \.[field: "byzantine"], .list(of: Fault.byzantineType))
      .about("Byzantine nodes and their behaviours."),
    Field("rounds", \.roundEntries, RoundRule.list)
      .about(
        "A leader and a partition for each round, applied by a message's view and not by",
        "time."),
    Field(
      "triggers", \.[field: "triggers"],
      .list(of: FaultTrigger.type.asFault(\.asFault, FaultTrigger.init), maxCount: 256)
    )
    .about(
      "Faults that hit the node which has just emitted a fact, sent a message or begun a",
      "write."),
    Field("operator", \.operatorRules, .list(of: OperatorRule.type, maxCount: 1_000))
      .about("Requests of the operator, such as to add a member, in a system that declares them."),
    Field("gst", \.chosenGST, .durationOrNever, ifNil: "never")
      .about(
        "The global stabilisation time. After it, links between correct nodes deliver within",
        "`delta`, despite `links` and `partitions`. Messages in flight arrive by `gst` +",
        "`delta`."),
    Field("delta", \.delta, .duration)
      .about("The maximum message delay between correct nodes after `gst`."),
  ]

  private static let runFields: [Field<Self>] = [
    Field("duration", \.duration, .positiveDuration).about("The length of a run in virtual time."),
    Field("settle", \.settle, .uint64InRange(1...(1 << 53 - 1)))
      .about(
        "Progress must come within this many times the duration, or the end of the last fault",
        "if that is later."),
    Field("warmup", \.warmup, .duration)
      .about(
        "Latency and throughput are measured from this time on. Properties and counts cover",
        "the whole run."),
    Field("limits", \.limits, RunLimits.type)
      .about("Resource limits. Reaching a limit makes the run inconclusive."),
    Field("seeds", \.seeds, .seeds).about("The seeds to run if the command line names none."),
    Field("crypto", \.chosenCrypto, .enumKeyword("crypto mode"), ifNil: "memo")
      .about(
        "`ideal` signatures, or real ones with a cache (`memo`) or without (`full`). By",
        "default, a seed sweep uses `ideal` and repeats its first seed with `memo`."),
    Field("formulas", \.writtenFormulas, FormulaFields.formulas)
      .about(
        "Additional properties, as temporal formulas over the system's facts; see `list",
        "--propositions`."),
    Field("properties", \.chosenProperties, .list(of: .property), ifNil: "all")
      .about("The properties to check."),
    Field("mutant", \.mutant, mutantType, .described("none"))
      .about("The deliberate bug to enable, or `none`."),
    Field("liveness", \.liveness, LivenessSettings.type, ifNil: "none")
      .about("The liveness phase, in which a quorum stabilises and must make progress."),
    Field("draw", \.draw, RandomFieldRule.all).about(
      "Fields whose values are drawn from the seed."),
    Field("canary", \.canaries, .list(of: PlantedBugEntry.type, maxCount: 100, allowsSingle: true))
      .about(
        "Runs that are known to fail. Every seed sweep runs them too, and fails if they pass."),
    Field("schedule", \.script, ScheduleItem.list, ifNil: "none")
      .about("A scripted run: pending inputs, performed in this order."),
    Field("check", \.check, CheckSettings.type, ifNil: "none")
      .about("The bounds and expected results of model checking."),
    Field("cases", \.cases, CaseSpec.list, .described("[]"))
      .about("Named sets of overrides; each case has its own results."),
    Field("sweep", \.sweep, SweepAxis.all, .described("{}"))
      .about("A list of values for each of some fields; every combination is a case."),
    Field("expect", \.expected, ExpectationParser.forSimulation)
      .about("The expected verdict of a property, or value of a figure."),
    Field("requireCoverage", \.asksForCoverage, .boolean)
      .about(
        "Whether some seed must inject each listed fault, and exercise each named property. If",
        "false, a schedule skips the steps that cannot be taken."),
    Field("paper", \.paperFigures, PaperEntry.all, .described("{}"))
      .about("Figures that a paper states. The run verifies each mark."),
    Field("scaling", \.scaling, ScalingSettings.type, ifNil: "none")
      .about("The growth of figures over a sweep."),
    Field("bug", \.bug, SavedBug.type, ifNil: "none")
      .about("The bug that this run shows. A hunt writes it into each failure that it saves."),
  ]

  private static let mutantType: FieldType<String?> = FieldType<String>
    .nameDeclaredBySystem("mutant", .unknownMutant) { $0.system.mutants.map(\.name) + ["none"] }
    .converted(to: { name, _ in name == "none" ? nil : name }, from: { name, _ in name ?? "none" })

  /// Accepts a number of replicas, up to the limit of the selected system.
  private static func replicaCount(atLeast minimum: Int) -> FieldType<Int> {
    let widest = FieldType<Int>.integerInRange(minimum...ClusterSize.maxReplicasWithTopology)
    return FieldType(
      shape: widest.shape,
      read: { FieldType<Int>.integerInRange(minimum...$1.system.maxReplicas).read($0, $1) },
      write: widest.write)
  }

  /// Parses `let:`. A variable must not have a field's name, which would make `--set` ambiguous.
  private static let variablesType = FieldType<[Named<String>]>.dictionary(
    from: "names", to: .rawText
  ) {
    entry, context in
    guard context.validateName(entry) else { return false }
    guard context.variables.contains(where: { $0.key == entry.key }) else {
      context.report(
        .tooLarge, entry.location, "more than \(ParseContext.maxVariables) names",
        hint: "at most \(ParseContext.maxVariables)")
      return false
    }
    guard fieldNames.contains(entry.key) else { return true }
    context.report(
      .badName, entry.location, "'\(entry.key)' is the name of a field",
      hint: "call the value something else")
    return false
  }
}
