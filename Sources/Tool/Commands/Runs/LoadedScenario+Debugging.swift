import NocturneKit
import NocturneOutcomes
import NocturneRunner

extension LoadedScenario {
  /// The step and the node at which `--gdb` stops. Without `--until`, a first run finds it.
  func debugStop(in scenarioCase: ScenarioCase, _ request: RunRequest, _ call: Invocation)
    throws(RunFailure) -> (step: UInt64, node: NodeID?)
  {
    let arguments: ParsedArguments = call.arguments
    let scenario: Scenario = scenarioCase.scenario
    let names: [String] = scenario.groups.flatMap(\.nodes).map(scenario.name)
    let chosen: [String] = arguments.stringValues(.only)
    for name in chosen { try requireNode(name, among: names) }
    guard chosen.count <= 1 else {
      throw .optionError(
        .only, arguments, OptionDiagnostic.conflicting, "gdb takes one node", hint: "name only one")
    }
    let node: NodeID? = chosen.first.flatMap(names.firstIndex).map(NodeID.init)
    if let step = arguments.uint64Value(.until) { return (step, node) }
    let record: RunRecord = try runUpToTrap(scenarioCase, request).outcome.record
    guard !record.symptoms.isEmpty else {
      throw .optionError(
        .gdb, arguments, OptionDiagnostic.conflicting,
        "seed \(request.seed) has no failure to stop at",
        hint: "name a step with '--until'; '--trace log' shows the steps")
    }
    let steps: [UInt64] = record.properties.compactMap(\.result.violation?.step)
    return (steps.min() ?? record.events, node)
  }

  func requireNode(_ name: String, among known: [String]) throws(RunFailure) {
    if known.contains(name) { return }
    throw CommandLineText(["replay", reference, "--only", name]).inputError(
      ScenarioDiagnostic.unknownNode, at: 3, "there is no node '\(name)'",
      hint: DidYouMean.hint(for: name, among: known, kind: "nodes"))
  }
}
