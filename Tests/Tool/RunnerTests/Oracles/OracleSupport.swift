import NocturneModelChecking
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneRunner

/// Random draws that depend only on the given numbers.
struct Dice {
  private var generator: SplitMix64

  init(_ seed: UInt64, _ parts: Int...) {
    generator = SplitMix64(state: parts.reduce(mix64(seed)) { mix64($0 &+ UInt64($1) &+ 1) })
  }

  mutating func below(_ bound: Int) -> Int { Int(generator.next() % UInt64(bound)) }
  mutating func chance(_ percent: Int) -> Bool { below(100) < percent }
  mutating func pick<Value>(_ values: [Value]) -> Value { values[below(values.count)] }
}

/// Counts what a random test has covered, so that it cannot pass by testing nothing.
struct Coverage: CustomStringConvertible {
  private var counts: [String: Int] = [:]

  subscript(name: String) -> Int { counts[name] ?? 0 }

  mutating func count(_ name: String, if condition: Bool = true) {
    if condition { counts[name, default: 0] += 1 }
  }

  /// Expects each count to be at least its percentage of the count `total`.
  ///
  /// The few seeds of a debug build show no shares. They are chosen to reach each case once.
  func expect(percentOf total: String, _ shares: KeyValuePairs<String, Int>) {
    for (name, percent) in shares {
      let least = self[total] * TestScale.count(percent, quick: 0)
      #expect(self[name] > 0 && self[name] * 100 >= least, "'\(name)' in \(self)")
    }
  }

  var description: String {
    counts.sorted { $0.key < $1.key }.map { "\($0): \($1)" }.joined(separator: ", ")
  }
}

/// A scenario with one case, loaded from text.
struct TextScenario {
  let input: LoadedScenario
  let systems: Registry<SystemEntry>

  init(_ text: String, _ systems: Registry<SystemEntry>) throws(RunFailure) {
    let source = ScenarioSource(reference: "oracle.yaml", text: Array(text.utf8), settings: [])
    input = try LoadedScenario(stored: source, path: "oracle.yaml", seeds: SeedRange(1, 1), systems)
    self.systems = systems
  }

  var scenario: Scenario { input.cases[0].scenario }
  var system: SystemEntry { input.system(of: scenario).variant(for: scenario) }

  /// Checks all properties, and goes on after a violation.
  func check(_ configure: (inout ModelCheckRequest) -> Void = { _ in }) throws -> CheckOutcome {
    var request = ModelCheckRequest(
      variant: scenario.variant.base.rawValue, bounds: [], properties: scenario.properties,
      walks: RandomWalks(seed: .standard, walks: 20, steps: 30))
    // A search that would not end becomes an inconclusive one.
    request.options.limits.states = 50_000
    configure(&request)
    return try system.explore(scenario, #require(scenario.check), request)
  }
}
