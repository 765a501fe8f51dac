import NocturneDiagnostics
import NocturneHost
import NocturneRegistration
import NocturneScenarios

/// Runs, shrinks and checks the scenarios of a set of systems.
///
/// A call throws unless every expectation is met, so a test needs no `#expect`:
///
///     @Test func agreement() throws { try ScenarioRunner(systems: [.mine]).run("mine") }
///
/// Calls run in this process and write no results. A trap in a node ends the process, like any
/// other trap in a test. The replay command is printed first.
public struct ScenarioRunner: Sendable {
  public let systems: Registry<SystemEntry>
  package let models: Registry<ModelEntry>
  /// Called from any thread as the work advances. `total` is 0 if it is unknown.
  public var progress: (@Sendable (_ done: UInt64, _ total: UInt64) -> Void)?

  /// Receives a scenario's warnings, such as a fault that has no effect. By default they are
  /// printed to standard error.
  public var onWarnings: @Sendable ([Diagnostic]) -> Void = {
    try? FileSystem.writeAll(Array($0.rendered.utf8), to: 2)
  }

  public init(systems: Registry<SystemEntry>) { self.init(systems: systems, models: []) }

  package init(systems: Registry<SystemEntry>, models: Registry<ModelEntry>) {
    self.systems = systems
    self.models = models
  }

  func load(_ selection: ScenarioSelection, command: String) throws(RunFailure) -> LoadedScenario {
    if let idle = selection.settings.first(where: { ($0.key + ".").hasPrefix("check.") }) {
      throw CommandLineText([command, selection.scenario, "--set", idle.argument]).usageError(
        RunDiagnostic.unknownForm, at: 3, "only 'check' reads the fields under 'check'")
    }
    let input = try LoadedScenario(selection, systems, command: command)
    if !input.warnings.isEmpty { onWarnings(input.warnings) }
    return input
  }
}
