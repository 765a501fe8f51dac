import NocturneKit
import NocturnePBFT

extension Flatnet {
  static let parameters: [ParameterField<Settings>] = [
    .init("origins", .nodes, "[]", about: "the nodes that issue intents; all when empty"),
    .init(
      "intents", \.intentCount, .count(1...10_000_000), "3",
      about: "how many intents each origin issues"),
    .init(
      "every", \.issueInterval, .duration, "100 ms",
      about: "the time between two intents of an origin"),
    .init("start", .duration, "10 ms", about: "the time of the first intent"),
    .init("together", .boolean, "false", about: "whether all origins issue at the same instants"),
    .init(
      "targets", \.targets, ParameterType.nodes.map { Array($0) }, "[]",
      about: "the nodes that intents address in turn; all when empty"),
    .init(
      "effect", \.effect,
      .word(["mixed"] + EffectKind.allCases.map { "\($0)" }) { word in
        EffectKind.allCases.first { "\($0)" == word }
      }, "mixed",
      about: "the kind of effect that intents have"),
    .init(
      "payload", \.payloadSize, .size, "16 B",
      about: "the size of an intent's parameters before encryption"),
    .init(
      "summary", \.summaryInterval, .duration, "250 ms",
      about: "the time between a node's summaries, T_ae"),
    .init(
      "cut", \.cutInterval, .duration, "100 ms",
      about: "how long the primary collects intents for a cut, Θ"),
    .init(
      "future", \.futureTolerance, .duration, "500 ms",
      about: "how far a timestamp may be in the future, Δ_f"),
    .init(
      "audit", \.auditInterval, .duration, "0 ms",
      about: "the time between reconstructions; none when 0"),
    .init("tunnelled", .nodes, "[]", about: "the nodes behind a tunnel"),
    .init(
      "tunnelSetup", \.tunnelSetup, .duration, "3 s",
      about: "the time to open a tunnel, as in appendix A.2"),
    .init(
      "tunnelLifetime", \.tunnelLifetime, .duration, "0 ms",
      about: "how long an address lasts; for ever when 0"),
  ]

  /// PBFT's mutants that scenarios can plant, each with the property that it violates.
  private static let consensusMutants: [(PBFTMutant, String)] = [
    (.commitWithoutPrepared, "M1"), (.neverViewChange, "M4t"), (.quorumOffByOne, "M12"),
  ]

  /// All members exchange messages with all, and every node verifies each cut's signatures.
  private static let maxFaults = 42

  static var schema: SystemSchema {
    var schema = SystemSchema(
      name: "flatnet",
      about: "MTOR FLATNET: signed intents, flooded over a graph, and certified cuts"
    )
    schema.variants = ["repaired", "published"]
    schema.operators = Flaw.allCases.map { "\($0)" }
    schema.groups = [.init("node", "nodes", count: .replicas)]
    schema.faultModel = .byzantineCommittee
    schema.implements = [.deadline, .topology]
    schema.parameters = parameters.map(\.declaration)
    schema.stores = [.init("log", delay: "2 ms")]
    schema.operations = [
      .init("work.effect", about: "decrypting and executing an intent at its target")
    ]
    schema.addSignatureCosts([("int", "an intent")])
    schema.mutants = FlatnetMutant.all + consensusMutants.map { .init($0.name, breaks: $1) }
    schema.isPropertyApplicable = { name, parameters, _ in
      name != "M10" || parameters.duration("audit") != .zero
    }
    schema.addPBFT()
    schema.check = { [check = schema.check] in check($0) + validate($0) }
    return schema
  }

  private static func validate(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    var errors =
      validateBehaviours(scenario) + validateCommittee(scenario) + validateAdversary(scenario)
    let given = scenario.parameters
    func refuse(_ name: String, _ problem: String, hint: String) {
      errors.append(.init("parameters.\(name)", "'\(name)' \(problem)", hint: hint))
    }
    for name in ["every", "summary", "cut", "future"] where given.duration(name) == .zero {
      refuse(name, "is 0", hint: "write, for example, '100 ms'")
    }
    if !(5...1 << 20).contains(given.size("payload") ?? 0) {
      refuse("payload", "is out of range", hint: "from 5 B to 1 MiB")
    }
    if given.duration("start") ?? .zero >= scenario.duration {
      refuse("start", "is not before the end of the run", hint: "lengthen 'duration'")
    }
    for name in ["tunnelSetup", "tunnelLifetime"]
    where given.written.contains(name) && given.nodes("tunnelled")?.isEmpty == true {
      refuse(name, "has no effect without 'tunnelled'", hint: "set that too, or remove it")
    }
    let cores = scenario.classes.map { ("classes.\($0.name).cores", $0.value.cores ?? 1) }
    for (path, count) in [("cores", scenario.cores)] + cores where count > 1 {
      errors.append(
        .init(
          path, "a node has one thread, like the paper's, so it cannot use \(count) cores",
          hint: "give a faster node lower 'costs'"))
    }
    return errors
  }

  /// Refuses a `check` that would claim a proof against gossip that its adversary never sends.
  private static func validateAdversary(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    guard let check = scenario.check, check.overrides.isEmpty, check.byzantine.isActive
    else { return [] }
    let forged = ["PUSH", "PROOF", "CUTS"] + PBFTMessage<Flatnet>.labels
    let types = check.byzantine.types?.map { Flatnet.Message.labels[Int($0)] }
    if types?.allSatisfy(forged.contains) == true { return [] }
    return [
      .init(
        "check.byzantine.closure.types", "the adversary of 'check' forges only some of the gossip",
        hint: "list 'types' among " + forged.joined(separator: ", "))
    ]
  }

  private static func validateCommittee(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    var errors: [SystemSchema.ValidationError] = []
    let given = scenario.parameters
    let committee = scenario.committee
    let members = "nodes 0..\(committee.count - 1)"
    if scenario.cluster.faults > maxFaults, !scenario.isPublished(.finality) {
      let isDefault = scenario.cluster.faults == (scenario.cluster.replicas - 1) / 3
      errors.append(
        .init(
          isDefault ? "n" : "f",
          "f = \(scenario.cluster.faults) needs a committee of \(committee.count) nodes",
          hint: "set 'f' to \(maxFaults) or less; the first 3f + 1 nodes vote, whatever 'n' is"))
    }
    if scenario.isPublished(.finality) {
      let used = parameters.map(\.declaration.name).filter { $0 != "cut" && $0 != "future" }
      return given.written.filter { !used.contains($0) }.map {
        .init(
          "parameters.\($0)", "'\($0)' has no effect, because the published design has no cuts",
          hint: "remove it, or add 'finality: repaired' to 'variant'")
      }
    }
    if committee.count > 1,
      given.duration("cut") ?? .zero >= given.duration("requestTimeout") ?? .zero
    {
      errors.append(
        .init(
          "parameters.cut", "the backups would time out before each cut",
          hint: "keep 'cut' below 'requestTimeout'"))
    }
    if given.nodes("tunnelled")?.intersection(committee).isEmpty == false {
      errors.append(
        .init(
          "parameters.tunnelled", "the members of the committee need fixed addresses",
          hint: "leave out \(members), or lower 'f'"))
    }
    if let core = scenario.liveness?.core,
      core.intersection(committee).count < scenario.cluster.quorum
    {
      errors.append(
        .init(
          "liveness.core", "the core has no quorum of the committee",
          hint: "include \(scenario.cluster.quorum) correct nodes of \(members)"))
    }
    return errors
  }

  /// Refuses a behaviour that none of its nodes can use.
  private static func validateBehaviours(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    typealias Definition = BehaviourDefinition<FlatnetNode>
    let voters = scenario.isPublished(.finality) ? NodeSet() : scenario.committee
    let roles = [
      (Definition.issuing.map(\.behaviour.name), scenario.origins, "a node of 'origins'"),
      (Definition.voting.map(\.behaviour.name), voters, "a member of the committee"),
    ]
    var errors: [SystemSchema.ValidationError] = []
    for (index, group) in scenario.byzantine.enumerated() {
      for (names, able, role) in roles where group.nodes.intersection(able).isEmpty {
        for name in group.behaviours.map(\.kind) where names.contains(name) {
          errors.append(
            .init(
              "byzantine.\(index).behaviours", "'\(name)' has no effect on these nodes",
              hint: "give it to \(role)"))
        }
      }
    }
    return errors
  }
}
