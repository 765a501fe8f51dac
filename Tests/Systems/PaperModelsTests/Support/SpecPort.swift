import ModelChecking
import PaperModels
import TemporalLogic
import Testing

/// A TLA+ module and its Swift port.
struct SpecPort: Sendable, CustomTestStringConvertible {
  let module: String
  /// The module's configuration files, split into quick and slow tests.
  let (quick, slow): ([String], [String])
  let model: @Sendable (SpecConfiguration) throws -> any CompiledModel
  // Closures, so that a release build specialises the search for each model.
  let found: @Sendable (SpecConfiguration) throws -> SpecConfiguration.TLCResult
  let counts: @Sendable (SpecConfiguration) throws -> [Int]

  var testDescription: String { module }

  init<Model: CompiledModel>(
    _ module: String, slow: [String] = [],
    make: @escaping @Sendable (SpecConfiguration) throws -> Model
  ) {
    let slow = slow.map { "MC\(module)_\($0).cfg" }
    (self.module, self.slow) = (module, slow)
    quick = ((try? SpecFiles.configurations(of: module)) ?? []).filter { !slow.contains($0) }
    model = { try make($0) }
    found = { try answer(of: make($0), to: $0) }
    counts = { try graphCounts(of: make($0)) }
  }

  static func of(_ configuration: SpecConfiguration) throws -> SpecPort {
    try #require(all.first { $0.module == configuration.module })
  }
}

extension ModelProperty {
  /// The property as TLC checks it: "P is reachable" becomes the invariant "never P".
  fileprivate var asTLCProperty: ModelProperty {
    kind == .sometimes
      ? ModelProperty(name, .always, "!(\(formula))", about: about, tla: tla) : self
  }
}

/// Checks the properties of `configuration` on the Swift model, and returns the result in TLC's
/// terms.
func answer<Model: CompiledModel>(
  of model: Model, to configuration: SpecConfiguration
) throws -> SpecConfiguration.TLCResult {
  let checkedProperties = try configuration.checkedProperties.map { name in
    let tla = "\(configuration.module)!\(name)"
    return try #require(
      model.properties.first { $0.tla == tla }, "no property corresponds to \(tla)"
    ).asTLCProperty
  }
  var options = SearchOptions()
  options.stateComparison = .fingerprint128
  options.usesSymmetry = configuration.isSymmetric
  options.checksDeadlock = configuration.refusesDeadlock
  let states = try ModelChecker(model).explore(
    checkedProperties.compactMap { $0.asStateProperty(model.propositions) }, options)
  options.usesSymmetry = false
  let formulas = checkedProperties.compactMap(\.asTemporalProperty)
  let runs =
    formulas.isEmpty
    ? []
    : try ModelChecker(model).checkTemporal(formulas, stuttering: .everywhere, options).properties
  let broken = runs.filter { $0.verdict == .violated }.map(\.name)
  let violated = checkedProperties.filter {
    states[$0.name]?.verdict == .violated || broken.contains($0.name)
  }
  #expect(violated.count <= 1, "TLC reports only one violation: \(violated.map(\.name))")
  var answer = SpecConfiguration.TLCResult()
  if let first = violated.first {
    answer.verdict = "violated"
    answer.violated = first.tla.map { String($0.drop { $0 != "!" }.dropFirst()) }
    answer.traceStates = states[first.name]?.path.map { $0.steps.count + 1 }
    // TLC prints no trace for an invariant that depends only on constants.
    if answer.traceStates == 1, configuration.answer.traceStates == nil { answer.traceStates = nil }
  } else if configuration.refusesDeadlock, let deadlock = states.deadlock {
    (answer.verdict, answer.traceStates) = ("deadlock", deadlock.steps.count + 1)
  } else {
    answer.verdict = "holds"
    (answer.distinct, answer.generated) = (states.counts.distinct, states.counts.generated)
    answer.depth = states.counts.depth
  }
  return answer
}

/// Expects the Swift port to give the result in the configuration's `expect:` line.
func expectAgreement(with file: String) throws {
  let configuration = try SpecConfiguration(file)
  // TLC rejected the formula, so there is no result to compare.
  if configuration.answer.verdict == "refused" { return }
  let port = try SpecPort.of(configuration)
  #expect(try port.found(configuration) == configuration.answer)
  #expect(try port.model(configuration).mayTerminate != configuration.refusesDeadlock)
}

/// The distinct states, generated states and depth of a model's whole graph.
func graphCounts(of model: some CompiledModel) throws -> [Int] {
  var options = SearchOptions()
  (options.usesSymmetry, options.checksDeadlock) = (false, false)
  let counts = try ModelChecker(model).explore([], options).counts
  return [counts.distinct, counts.generated, counts.depth]
}
