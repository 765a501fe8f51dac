import NocturneKit
import NocturneOutcomes

/// The rules of a search that runs only a ledger's application, and not the replicas.
struct AssumedConsensus {
  /// The properties and mutants of the ledger itself.
  let names: [String]

  static let hint = "'--set check.consensus=explored' searches the whole ledger"
  private static let usedFields = ["with", "consensus", "commands", "clock", "limits", "expect"]

  /// Returns the error for something that needs the replicas, such as `'--spec'`.
  static func refusal(of subject: String, _ arguments: [String]) -> RunFailure {
    .checkInputError(
      [arguments[0]], CheckDiagnostic.unsupportedField,
      "\(subject) needs the replicas, but this search only orders the application's events",
      hint: hint)
  }

  /// Returns the first thing that was asked for, and that this search cannot do.
  func obstacle(_ scenario: Scenario, _ check: CheckSettings, _ options: CheckOptions) -> String? {
    let expected = options.ignoresExpectations ? [] : check.expectations.map(\.subject)
    let named = (options.properties + expected + [scenario.mutant ?? ""]).first {
      names.contains($0) || $0.hasPrefix(SpecResult.propertyPrefix)
    }
    let settings = [
      ("unsafe", scenario.cluster.isUnsafe), ("perLane", scenario.parameters.count("perLane") != 1),
      ("--spec", options.checksSpecs), ("--search", options.search != .bfs),
      ("--spill", options.spillFolder != nil),
      ("--checkpoint", options.checkpoint != nil),
      ("--reduce", options.reductions?.isEmpty == false),
    ]
    return (named ?? settings.first(where: \.1)?.0).map { "'\($0)'" }
  }

  /// Warns of the bounds under `check:` that are about the replicas.
  func warnings(_ check: CheckSettings, _ arguments: [String]) -> [Diagnostic] {
    let idle = check.statedFields.filter { !$0.contains(".") && !Self.usedFields.contains($0) }
    return idle.isEmpty
      ? []
      : .noEffect(
        [arguments[0]],
        "a search of the events' orders ignores "
          + idle.map { "'check.\($0)'" }.joined(separator: ", "), hint: Self.hint)
  }

  /// States what the result relies on. The replicas' faults change only the order and the times.
  func addScope(of scenario: Scenario, _ check: CheckSettings, to record: inout ModelCheckResult) {
    record.faultScope = FaultScope(
      assumes:
        "the ledger's agreement: the replicas execute all events in one order (PBFT has not run)")
    record.faultScope.untried = ["other events", "other times", "dead or Byzantine clients"]
    record.addLimits(
      scenario.unexploredFaults(in: check, reached: []).filter { $0.field == "draw" })
    let listed = scenario.namedProperties.filter { names.contains($0) && $0 != "Agreement" }
    record.gaps += listed.map {
      Requirement($0, uncheckedBecause: "\($0) is a property of the replicas; \(Self.hint)")
    }
    if !scenario.byzantineNodes.union(check.byzantine.nodes).intersection(scenario.clientNodes)
      .isEmpty
    {
      record.addLimits([
        .init(
          field: "byzantine", withheld: "Byzantine clients send only their events",
          hint: "add 'with: {byzantine: []}' or 'consensus: explored' under 'check:'")
      ])
    }
  }
}
