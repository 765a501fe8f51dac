import NocturneReporting
import NocturneRunner

extension ScenarioRunner {
  /// The report of a hunt, whether or not it has passed.
  func huntReport(
    _ scenario: String, case caseName: String? = nil,
    set overrides: KeyValuePairs<String, String> = [:], options: HuntOptions
  ) throws -> HuntReport {
    do {
      return try hunt(scenario, case: caseName, set: overrides, options: options)
    } catch let unmet as UnmetHunt {
      return unmet.report
    }
  }
}
