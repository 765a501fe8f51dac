import NocturneClusterModel
import NocturneDeterminism
import NocturneModelChecking
import NocturneOutcomes
import NocturneTLAModel
import NocturneTemporalLogic

/// Runs the searches for one model, and collects their results in a `ModelCheckResult`.
struct ModelCheckRunner {
  private let searches: ModelSearchFunctions
  private var model: any CompiledModel { searches.model }
  private var cluster: ClusterSystem? { model as? ClusterSystem }
  private let request: ModelCheckRequest
  /// The formulas that replace the model's properties of the same names.
  private let replacements: [TemporalProperty]
  /// The counterexamples, safety violations first.
  private(set) var paths: [(property: String, path: StatePath)] = []

  init(
    _ searches: ModelSearchFunctions, _ request: ModelCheckRequest,
    temporal: [TemporalProperty] = []
  ) {
    var request = request
    if let cluster = searches.model as? ClusterSystem {
      if let watcher = request.makeGrowthWatcher?() { cluster.watchGrowth(with: watcher) }
      if request.setDelivery == nil {
        let onProgress = request.options.limits.onProgress
        let isPreliminary = request.isPreliminary
        cluster.searchDidReach(states: 0, isPreliminary: isPreliminary)
        request.options.limits.onProgress = { states in
          cluster.searchDidReach(states: states, isPreliminary: isPreliminary)
          onProgress(states)
        }
      }
    }
    self.searches = searches
    self.request = request
    replacements = temporal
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
    let states = needsStates ? try explore(invariants) : nil
    if let (one, other) = cluster?.asymmetry {
      throw .unsound("\(one) and \(other) are not interchangeable")
    }
    // Symmetry reduction is unsound for temporal formulas, and random walks build no graph.
    var unreduced = request.options
    unreduced.usesSymmetry = false
    let runs =
      formulas.isEmpty || isRandomSearch ? nil : try searches.checkTemporal(formulas, unreduced)
    guard let counts = states?.counts ?? runs?.counts else {
      preconditionFailure("a check without a search")
    }
    let limit = cluster?.record.isStopped == true ? .time : states?.limit ?? runs?.limit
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
    if let delivery = request.setDelivery {
      record.reductions = ["sets"]
      record.workers = 1
      record.coversAnyDelivery = delivery == .repeated && record.isComplete
    }
    // With several workers, the sample of states depends on their timing.
    if let limit, request.setDelivery != nil || limit == .time || limit == .memory {
      record.growth = cluster?.measureGrowth()
    }
    record.properties = propertyResults(states, runs)
    record.exercised = request.properties.filter { cluster?.isExercised($0) != false }
    for search in [states, runs] {
      for property in record.properties where property.verdict == .violated {
        if let path = search?[property.name]?.path { paths.append((property.name, path)) }
      }
    }
    return record
  }

  private func explore(_ invariants: [StateProperty]) throws(ExplorationError) -> Exploration {
    guard let cluster, let delivery = request.setDelivery else {
      return try searches.explore(invariants, request)
    }
    var result = Result<Exploration, ExplorationError>.failure(.failed)
    request.onOneThread {
      result = Result { () throws(ExplorationError) in
        try cluster.exploreSets(delivery, request.options)
      }
    }
    return try result.get()
  }

  private var isRandomSearch: Bool { request.search == .random }

  /// The result for each requested property, in the model's order.
  private func propertyResults(_ states: Exploration?, _ runs: Exploration?)
    -> [ModelCheckResult.CheckedProperty]
  {
    let declaresNoDeadlock = model.properties.contains { $0.name == ModelProperty.noDeadlock.name }
    let all = model.properties + (declaresNoDeadlock ? [] : [.noDeadlock])
    return all.filter { request.properties.contains($0.name) }.map { property in
      var evidence = Evidence(run: nil, coverage: .partial)
      var example = nil as ExampleTrace?
      var premises = [String]()
      if property == .noDeadlock, let states {
        example = states.deadlock.map { makeTrace($0, for: property.name) }
        evidence = Evidence(run: example == nil ? nil : .counterexample, coverage: states.coverage)
      } else if let result = states?[property.name] ?? runs?[property.name] {
        evidence = result.evidence
        example = result.path.map { makeTrace($0, for: property.name) }
        if evidence.run == .stoppedByBound {
          premises.append("a limit has cut a run before the formula was settled")
        }
        if evidence.run == .improbable {
          premises.append(
            "it fails if random choices follow a pattern, which may have probability 0; a formula with only F and G is decided"
          )
        }
        if evidence.reliesOnChance {
          premises.append(
            "random choices are fair: a 'choose' that repeats for ever gives every answer, which has probability 1"
          )
        }
      }
      if cluster?.record.isStopped == true { evidence.coverage = .partial }
      if cluster?.isExercised(property.name) == false { evidence.isExercised = false }
      if cluster?.record.hasDiscardedFacts == true, evidence.run == nil {
        evidence.coverage = .partial
        premises.append("a monitor needed facts that it had discarded")
      }
      if let doubt = cluster?.doubt(about: property.name), evidence.run == nil {
        evidence.coverage = .partial
        premises.append(doubt)
      }
      var result = ModelCheckResult.CheckedProperty(
        name: property.name, about: property.about, tla: property.tla, verdict: evidence.verdict,
        expected: nil, example: example)
      result.premise = premises.isEmpty ? nil : premises.joined(separator: "; ")
      return result
    }
  }

  private func makeTrace(_ path: StatePath, for property: String) -> ExampleTrace {
    var model = model
    var cluster = cluster
    let prefix = cluster?.prefix(before: path.start)
    let start = prefix?.start ?? path.initial
    var trace = cluster?.trace(of: path, explaining: property) ?? ExampleTrace()
    trace.initial = model.describeVariables(of: start.span).map { .init($0.name, $0.value) }
    trace.steps = trace.events.filter { $0.step > 0 }.prefix(prefix?.length ?? 0)
      .map(ExampleTrace.Step.init(scripted:))
    trace.prefixLength = trace.steps.count
    trace.stem = path.stem.map { $0 + trace.prefixLength }
    trace.fairness = path.fairness
    for (row, step) in zip(path.states, path.steps) {
      let changes = model.changedVariables(from: row.span, to: step.row.span)
      let action = step.action.map {
        model.describeStep(action: $0, from: row.span, to: step.row.span)
      }
      trace.steps.append(.init(action: action, changes: changes.map { .init($0.name, $0.value) }))
    }
    return trace
  }
}

extension ExampleTrace.Step {
  /// Describes a step of a prefix. It ignores the bounds, so no search action matches it.
  init(scripted event: TraceEntry) {
    let link = (event.from.map { "\($0) -> " } ?? "") + event.node
    self.init(
      action: "\(event.action) \(link)" + (event.label.isEmpty ? "" : ": \(event.label)"),
      changes: event.changes.map { .init("\(event.node) \($0.path)", $0.after ?? "gone") })
  }
}
