import ClusterModel
import Determinism
import ModelChecking
import Outcomes
import TemporalLogic

/// Runs the searches for one model, and collects their results in a `ModelCheckResult`.
struct ModelCheckRunner {
  private let searches: ModelSearchFunctions
  private var model: any CompiledModel { searches.model }
  private let request: ModelCheckRequest
  /// The finite counterexamples: safety violations first, then liveness violations.
  private(set) var paths: [(property: String, path: StatePath, isLiveness: Bool)] = []

  init(_ searches: ModelSearchFunctions, _ request: ModelCheckRequest) {
    (self.searches, self.request) = (searches, request)
  }

  /// Checks the requested properties. The arguments are copied to the record.
  mutating func checkProperties(
    _ name: String, network: String?, _ bounds: [(name: String, value: Int)]
  ) throws(ExplorationError) -> ModelCheckResult {
    let chosen = model.properties.filter { request.properties.contains($0.name) }
    let invariants = chosen.compactMap { $0.asStateProperty(model.propositions) }
    let formulas = chosen.compactMap(\.asTemporalProperty)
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
    let limit = states?.limit ?? runs?.limit
    var record = ModelCheckResult(
      model: name, variant: request.variant, search: request.search.rawValue,
      workers: states == nil || request.search != .bfs ? 1 : request.options.workers.count,
      isComplete: (states?.isComplete ?? true) && limit == nil && !isRandomSearch
        && !request.isAroundSchedule
        && !model.usesHints,
      limit: limit?.rawValue, counts: ModelCheckResult.StateSpaceCounts(counts),
      collisionProbability: states?.collisionProbability ?? runs?.collisionProbability ?? "0")
    record.network = model.networkName ?? network
    if model is ClusterSystem { record.engine = .cluster }
    record.bounds = bounds
    if model.usesHints {
      record.reductions = ["hints"]
    } else if states == nil ? runs?.isReduced == true : request.options.usesPartialOrderReduction {
      record.reductions = ["por"]
    }
    if states != nil, request.options.usesSymmetry { record.reductions.append("symmetry") }
    record.properties = propertyResults(states, runs)
    for property in record.properties where property.verdict == .violated {
      if let path = states?[property.name]?.path { paths.append((property.name, path, false)) }
    }
    for property in record.properties where property.verdict == .violated {
      if let path = runs?[property.name]?.run?.finitePath {
        paths.append((property.name, path, true))
      }
    }
    return record
  }

  /// Weakens a liveness verdict if the search skipped steps because of the cluster's bounds.
  ///
  /// - Returns: The assumptions behind the verdict, in words.
  private func weakenVerdictForBounds(
    of cluster: ClusterSystem, in evidence: inout Evidence, _ result: TemporalResult
  ) -> [String] {
    if let run = result.run, !violatesSafety(run, result.name) {
      if let premise = cluster.livenessPremise, !premise.holds {
        evidence.run = .stoppedByBound
        return ["\(premise.text): a further view might make progress"]
      }
      if cluster.skippedSteps.laterViews {
        evidence.run = .stoppedByBound
        return ["'check.views' stopped some steps: a further view might make progress"]
      }
    }
    var premises: [String] = []
    if let premise = cluster.livenessPremise, premise.holds { premises.append(premise.text) }
    if cluster.stabilises {
      premises.append(
        "'heals' assumes one schedule after GST: messages in the order of sending, timers in turn, 24 rounds"
      )
    }
    if cluster.skippedSteps.choicesAfterGST {
      evidence.coverage = min(evidence.coverage, .heuristic)
      premises.append("after GST, only the first answer to each choice was explored")
    }
    return premises
  }

  /// Whether a lasso violates the safety part of a property, which no larger bound could repair.
  private func violatesSafety(_ run: FairLasso, _ name: String) -> Bool {
    let bit = model.propositions.firstIndex(of: "\(name)_violated")
    return bit.map { bit in run.cycle.contains { $0.letter >> UInt64(bit) & 1 == 1 } } ?? false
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
        if let cluster { premises = weakenVerdictForBounds(of: cluster, in: &evidence, result) }
        if evidence.run != .stoppedByBound {
          example = result.run.map { makeTrace($0, for: property.name) }
        }
      }
      if cluster?.isExercised(property.name) == false { evidence.isExercised = false }
      if cluster?.skippedSteps.discardedFacts == true, evidence.run == nil {
        evidence.coverage = .partial
        premises.append("a monitor needed facts that it had discarded")
      }
      if request.isAroundSchedule { evidence.coverage = .partial }
      var result = ModelCheckResult.CheckedProperty(
        name: property.name, about: property.about, tla: property.tla, verdict: evidence.verdict,
        expected: nil, example: example)
      result.isExercised = evidence.isExercised
      result.premise = premises.isEmpty ? nil : premises.joined(separator: "; ")
      return result
    }
  }

  private func makeTrace(
    from initial: [UInt32], _ steps: [(action: Int?, row: [UInt32])], for property: String
  ) -> ModelCheckResult.ExampleTrace {
    var model = model
    var row = initial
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
    let prefix = cluster?.prefix(before: initial)
    let start = prefix?.start ?? initial
    let variables = model.describeVariables(of: start.span)
    var example = ModelCheckResult.ExampleTrace(
      initial: variables.map { .init($0.name, $0.value) }, steps: described)
    example.cluster = cluster?.trace(from: initial, steps, explaining: property)
    let scripted = (example.cluster?.events ?? []).filter { $0.step > 0 }.prefix(
      prefix?.length ?? 0)
    example.steps.insert(
      contentsOf: scripted.map(ModelCheckResult.ExampleTrace.Step.init(scripted:)), at: 0)
    example.prefixLength = scripted.count
    return example
  }

  private func makeTrace(_ path: StatePath, for property: String) -> ModelCheckResult.ExampleTrace {
    makeTrace(from: path.initial, path.steps.map { ($0.action, $0.row) }, for: property)
  }

  private func makeTrace(_ run: FairLasso, for property: String) -> ModelCheckResult.ExampleTrace {
    let steps = (run.stem + run.cycle).map { ($0.action, $0.row) }
    var example = makeTrace(from: run.initial, steps, for: property)
    example.addLoop(of: run)
    return example
  }
}

extension ModelCheckResult.ExampleTrace {
  /// Marks where the cycle of a lasso starts, and why it is fair.
  mutating func addLoop(of run: FairLasso) {
    let stem = prefixLength + run.stem.count
    self.stem = stem
    fairness = run.fairness.map { reason in
      let met: ModelCheckResult.FairnessEvidence.Reason =
        switch reason.kind {
        case .taken(let step): .taken(step: stem + step + 1)
        case .disabled(let step): .disabled(step: stem + step + 1)
        case .neverEnabled: .neverEnabled
        }
      return ModelCheckResult.FairnessEvidence(demand: reason.condition.name, reason: met)
    }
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

extension ModelCheckResult.StateSpaceCounts {
  init(_ counts: ExplorationCounts) {
    self.init()
    (distinct, generated, depth) = (counts.distinct, counts.generated, counts.depth)
    (initial, deadlocks) = (counts.initial, counts.deadlocks)
    actions = counts.actions.map {
      ModelCheckResult.ActionCoverage(name: $0.name, taken: $0.taken, distinct: $0.distinct)
    }
    tableBytes = counts.tableBytes + counts.linkBytes
    frontierBytes = counts.frontierBytes
    spilledBytes = counts.spilledBytes
  }
}
