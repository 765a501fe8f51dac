/// The engine that a scenario is written for.
public enum ScenarioMode: String, CaseIterable, Sendable {
  /// Seeded random simulation.
  case simulate
  /// Exhaustive model checking within bounds.
  case explore
}
