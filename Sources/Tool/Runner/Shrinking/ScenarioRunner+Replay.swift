import Diagnostics
import NocturneKit
import Outcomes

extension ScenarioRunner {
  /// The reason why the text of a saved failure does not repeat it. That is our own fault.
  struct ReplayFailure: Error {
    let reason: String
  }

  /// Loads and runs the text of a saved failure, as `run` will.
  ///
  /// - Parameter original: The scenario from which it comes. They share their tables of delays.
  @discardableResult
  func replay(_ text: String, seed: UInt64, of original: LoadedScenario, showing property: String)
    throws(ReplayFailure) -> LoadedScenario
  {
    var source = original.source
    (source.text, source.settings, source.caseName) = (Array(text.utf8), [], nil)
    (source.crypto, source.checksSpecs) = (nil, false)
    let (input, result): (LoadedScenario, MonitorResult?)
    do {
      input = try LoadedScenario(
        stored: source, path: "the saved file", seeds: SeedRange(seed, seed), systems)
      var request = RunRequest(seed: seed, crypto: input.cases[0].scenario.crypto)
      (request.property, request.cutsKnownHangsShort) = (property, true)
      result = try input.run(input.cases[0], request).record.properties.first {
        $0.name == property
      }?.result
    } catch {
      throw ReplayFailure(reason: "\(error)")
    }
    guard [.violated, .presumablyViolated].contains(result?.verdict) else {
      throw ReplayFailure(
        reason: "its verdict on \(property) is '\(result?.verdict.rawValue ?? "none")'")
    }
    return input
  }
}
