import Cryptography
import Host
import Outcomes
import Registration
import Reporting
import Runner

extension ParsedArguments {
  /// The scenario with the choices of this command line.
  func selection(_ scenario: String) -> ScenarioSelection {
    let variant = text(.variant).map { [Setting(key: "variant", value: $0)] } ?? []
    return ScenarioSelection(
      scenario, caseName: text(.case), settings: settings + variant,
      crypto: text(.crypto).flatMap(CryptoMode.init), seeds: seeds)
  }
}

extension RunInput {
  init(
    _ word: String, at position: Int, _ arguments: ParsedArguments, _ systems: [SystemEntry],
    with more: [Setting] = []
  ) throws(RunFailure) {
    var selection = arguments.selection(word)
    selection.settings += more
    try self.init(selection, systems, command: arguments.command.rawValue)
  }

  /// Loads the scenario of a stored plan, and verifies that it gives the same plan.
  init(_ plan: RunPlan, in folder: String, _ systems: [SystemEntry]) throws(RunFailure) {
    let path = Path.join(folder, ResultFolder.recordFile)
    try self.init(stored: plan.source, path: path, seeds: plan.outline.seeds, systems)
    guard RunPlan(self) == plan else { throw .damaged(folder) }
  }
}
