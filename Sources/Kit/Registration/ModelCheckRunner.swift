import ClusterModel
import Determinism
import ModelChecking
import Outcomes
import TLAModel
import TemporalLogic

/// Runs the searches for one model, and collects their results in a `ModelCheckResult`.
struct ModelCheckRunner {
  private let searches: ModelSearchFunctions
  private var model: any CompiledModel { searches.model }
  private let request: ModelCheckRequest
  /// The formulas that replace the model's properties of the same names.
  private let replacements: [TemporalProperty]
  /// The counterexamples, safety violations first. `stem` counts the steps before a lasso's loop.
  private(set) var paths: [(property: String, path: StatePath, stem: Int?)] = []

  init(
    _ searches: ModelSearchFunctions, _ request: ModelCheckRequest,
    temporal: [TemporalProperty] = []
  ) {
    (self.searches, self.request, replacements) = (searches, request, temporal)
  }

  /// Checks the requested properties. The arguments are copied to the record.
  mutating func checkProperties(
    _ name: String, network: String?, _ bounds: [(name: String, value: Int)]
  ) throws(ExplorationError) -> ModelCheckResult {
    let chosen = model.properties.filter {
      request.properties.contains($0.name) && !replacements.map(\.name).contains($0.name)
    }
    let invariants = chosen.compactMap { $0.asStateProperty(model.propositions) }
    let formulas = chosen.compactMap(\.asTemporalProperty) + replacements
    // Temporal formulas build their own graph, so they need no reachability search.
    let needsStates =
      isRandomSearch || formulas.isEmpty || !invariants.isEmpty
      || request.properties.contains(ModelProperty.noDeadlock.name)
    if !needsStates, request.options.checkpoints != nil {
      throw .checkpoint(.unsupportedForTemporalSearch)
    }
    if !needsStates, request.options.spill != nil {
      throw .spill(.unavailable("only temporal formulas are checked"))
    }
    let states = needsStates ? try searches.explore(invariants, request) : nil
    if let (one, other) = (model as? ClusterSystem)?.asymmetry {
      throw .unsound("\(one) and \(other) are not interchangeable")
    }
    let runs = formulas.isEmpty ? nil : try checkTemporalProperties(formulas)
    guard let counts = states?.counts ?? runs?.counts else {
      preconditionFailure("a check without a search")
    }
    let isStopped = (model as? ClusterSystem)?.record.isStopped == true
    let limit = isStopped ? .time : states?.limit ?? runs?.limit
    var record = ModelCheckResult(
      model: name, variant: request.variant, search: request.search.rawValue,
      workers: states == nil || request.search != .bfs ? 1 : request.options.workers.count,
      isComplete: (states?.isComplete ?? true) && limit == nil && !isRandomSearch,
      limit: limit?.rawValue, counts: ModelCheckResult.StateSpaceCounts(counts),
      collisionProbability: states?.collisionProbability ?? runs?.collisionProbability ?? "0")
    record.network = model.networkName ?? network
    if model is ClusterSystem { record.engine = .cluster }
    record.bounds = bounds
    if states != nil, request.options.usesPartialOrderReduction { record.reductions = ["por"] }
    if states != nil, request.options.usesSymmetry { record.reductions.append("symmetry") }
    record.properties = propertyResults(states, runs)
    record.exercised = request.properties.filter {
      (model as? ClusterSystem)?.isExercised($0) != false
    }
    for property in record.properties where property.verdict == .violated {
      if let path = states?[property.name]?.path { paths.append((property.name, path, nil)) }
    }
    for property in record.properties where property.verdict == .violated {
      if let run = runs?[property.name]?.run {
        paths.append((property.name, run.path, run.stem.count))
      }
    }
    return record
  }

  var isRandomSearch: Bool { request.search == .random }

  /// Checks temporal formulas on the state graph. Returns nil for random walks, which build none.
  func checkTemporalProperties(_ properties: [TemporalProperty]) throws(ExplorationError)
    -> TemporalExploration?
  {
    if isRandomSearch { return nil }
    var options = request.options
    // Symmetry reduction is unsound for temporal formulas.
    options.usesSymmetry = false
    return try searches.checkTemporal(properties, options)
  }

  /// The result for each requested property, in the model's order.
  func propertyResults(_ states: Exploration?, _ runs: TemporalExploration?) -> [ModelCheckResult
    .CheckedProperty]
  {
    let declaresNoDeadlock = model.properties.contains { $0.name == ModelProperty.noDeadlock.name }
    let all = model.properties + (declaresNoDeadlock ? [] : [.noDeadlock])
    return all.filter { request.properties.contains($0.name) }.map { property in
      var evidence = Evidence(run: nil, coverage: .partial)
      var (example, premises) = (nil as ModelCheckResult.ExampleTrace?, [String]())
      let cluster = model as? ClusterSystem
      if property == .noDeadlock, let states {
        example = states.deadlock.map { makeTrace($0, for: property.name) }
        evidence = Evidence(run: example == nil ? nil : .counterexample, coverage: states.coverage)
      } else if let result = states?[property.name] {
        (evidence, example) = (
          result.evidence, result.path.map { makeTrace($0, for: property.name) }
        )
      } else if let result = runs?[property.name] {
        evidence = result.evidence
        example = result.run.map { makeTrace($0, for: property.name) }
        if evidence.run == .stoppedByBound {
          premises.append("a limit has cut a run before the formula was settled")
        }
      }
      if cluster?.record.isStopped == true { evidence.coverage = .partial }
      if cluster?.isExercised(property.name) == false { evidence.isExercised = false }
      if cluster?.record.hasDiscardedFacts == true, evidence.run == nil {
        evidence.coverage = .partial
        premises.append("a monitor needed facts that it had discarded")
      }
      var result = ModelCheckResult.CheckedProperty(
        name: property.name, about: property.about, tla: property.tla, verdict: evidence.verdict,
        expected: nil, example: example)
      result.premise = premises.isEmpty ? nil : premises.joined(separator: "; ")
      return result
    }
  }

  private func makeTrace(
    _ path: StatePath, _ steps: [(action: Int?, row: [UInt32])], for property: String
  ) -> ModelCheckResult.ExampleTrace {
    var model = model
    var row = path.initial
    let described = steps.map { step in
      let changes = model.changedVariables(from: row.span, to: step.row.span).map {
        ModelCheckResult.ExampleTrace.Variable($0.name, $0.value)
      }
      let action = step.action.map {
        model.describeStep(action: $0, from: row.span, to: step.row.span)
      }
      row = step.row
      return ModelCheckResult.ExampleTrace.Step(action: action, changes: changes)
    }
    var cluster = model as? ClusterSystem
    let prefix = cluster?.prefix(before: path.start)
    let start = prefix?.start ?? path.initial
    let variables = model.describeVariables(of: start.span)
    var example = ModelCheckResult.ExampleTrace(
      initial: variables.map { .init($0.name, $0.value) }, steps: described)
    example.cluster = cluster?.trace(of: path, explaining: property)
    let scripted = (example.cluster?.events ?? []).filter { $0.step > 0 }.prefix(
      prefix?.length ?? 0)
    example.steps.insert(
      contentsOf: scripted.map(ModelCheckResult.ExampleTrace.Step.init(scripted:)), at: 0)
    example.prefixLength = scripted.count
    return example
  }

  private func makeTrace(_ path: StatePath, for property: String) -> ModelCheckResult.ExampleTrace {
    makeTrace(path, path.steps.map { ($0.action, $0.row) }, for: property)
  }

  private func makeTrace(_ run: FairLasso, for property: String) -> ModelCheckResult.ExampleTrace {
    let steps = (run.stem + run.cycle).map { ($0.action, $0.row) }
    var example = makeTrace(run.path, steps, for: property)
    example.addLoop(of: run)
    return example
  }
}

extension ModelCheckResult.ExampleTrace.Step {
  /// Describes a step of a prefix. It ignores the bounds, so no search action matches it.
  init(scripted event: TraceEntry) {
    let link = (event.from.map { "\($0) -> " } ?? "") + event.node
    self.init(
      action: "\(event.action) \(link)" + (event.label.isEmpty ? "" : ": \(event.label)"),
      changes: event.changes.map { .init("\(event.node) \($0.path)", $0.after ?? "gone") })
  }
}
