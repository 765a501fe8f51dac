import NocturneDeterminism
import NocturneScenarios

/// The mutants of a system: deliberate bugs that show that its properties can fail.
///
/// Conform an enumeration. A scenario names one of its cases in `mutant:`.
public protocol SystemMutant: CaseIterable, Canonical {
  /// The name of the property that this bug violates.
  var breaks: String { get }
}

extension SystemMutant {
  /// The list for `SystemSchema.mutants`.
  public static var all: [SystemSchema.Mutant] {
    allCases.map { .init("\($0)", breaks: $0.breaks) }
  }

  /// The scenario's mutant; nil if it runs the correct protocol.
  public init?(_ scenario: Scenario) {
    guard let name = scenario.mutant, let bug = Self.allCases.first(where: { "\($0)" == name })
    else { return nil }
    self = bug
  }
}
