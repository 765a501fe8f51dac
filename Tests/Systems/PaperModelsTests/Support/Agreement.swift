import ModelChecking
import PaperModels
import TemporalLogic
import Testing

/// A small model beside the module that it is the twin of.
struct Twin: Sendable, CustomTestStringConvertible {
  /// The module's name.
  let module: String
  /// The module's configurations: those of the quick tests, and those of the slow ones.
  let (quick, slow): ([String], [String])
  let model: @Sendable (SpecConfiguration) throws -> any CompiledModel
  // Closures, so that a release build specialises the search for each model.
  let found: @Sendable (SpecConfiguration) throws -> SpecConfiguration.Answer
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

  static func of(_ configuration: SpecConfiguration) throws -> Twin {
    try #require(all.first { $0.module == configuration.module })
  }
}

extension ModelProperty {
  /// What the module says: of what can happen here, a witness there says that it never does.
  fileprivate var asInTheModule: ModelProperty {
    kind == .sometimes
      ? ModelProperty(name, .always, "!(\(formula))", about: about, tla: tla) : self
  }
}

/// What is found out about a model that TLC is asked about its module: the counts, the verdict, what is violated, and how
/// many states the shortest trace has.
func answer<Model: CompiledModel>(
  of model: Model, to configuration: SpecConfiguration
) throws -> SpecConfiguration.Answer {
  let said = try configuration.said.map { name in
    let tla = "\(configuration.module)!\(name)"
    return try #require(model.properties.first { $0.tla == tla }, "nothing is \(tla)").asInTheModule
  }
  var options = SearchOptions()
  options.identity = .fingerprint128
  options.usesSymmetry = configuration.isSymmetric
  options.refusesDeadlock = configuration.refusesDeadlock
  let states = try ModelChecker(model).explore(
    said.compactMap { $0.ofLetters(model.propositions) }, options)
  options.usesSymmetry = false
  let formulas = said.compactMap(\.ofRuns)
  let runs =
    formulas.isEmpty
    ? [] : try ModelChecker(model).judge(formulas, stuttering: .everywhere, options).properties
  let broken = runs.filter { $0.verdict == .violated }.map(\.name)
  let violated = said.filter {
    states[$0.name]?.verdict == .violated || broken.contains($0.name)
  }
  #expect(violated.count <= 1, "TLC tells one: \(violated.map(\.name))")
  var answer = SpecConfiguration.Answer()
  if let first = violated.first {
    answer.verdict = "violated"
    answer.violated = first.tla.map { String($0.drop { $0 != "!" }.dropFirst()) }
    answer.traceStates = states[first.name]?.path.map { $0.steps.count + 1 }
    // TLC shows no trace of an invariant that is false of the constants.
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

/// Compares what is found out about a model with all that the first line of a configuration tells.
func expectAgreement(with file: String) throws {
  let configuration = try SpecConfiguration(file)
  // There is nothing to agree with.
  if configuration.answer.verdict == "refused" { return }
  let twin = try Twin.of(configuration)
  #expect(try twin.found(configuration) == configuration.answer)
  #expect(try twin.model(configuration).mayEnd != configuration.refusesDeadlock)
}

/// The distinct states, generated states and depth of a model's whole graph.
func graphCounts(of model: some CompiledModel) throws -> [Int] {
  var options = SearchOptions()
  (options.usesSymmetry, options.refusesDeadlock) = (false, false)
  let counts = try ModelChecker(model).explore([], options).counts
  return [counts.distinct, counts.generated, counts.depth]
}
