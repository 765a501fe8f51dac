import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes
import Synchronization
import NocturneTLAPlus
import NocturneTemporalLogic

extension SpecCheck {
  /// - Parameter exact: The options for a search without the `VIEW`.
  mutating func checkLiveness(
    _ safety: TLASystem, _ options: SearchOptions, exact: SearchOptions, _ evaluator: StateEvaluator
  ) throws(SpecCheckError) {
    let checks = safety.livenessChecks()
    let specification = safety.specification
    if let constraint = (specification.constraints + specification.actionConstraints).first,
      !checks.isEmpty
    {
      let message = "a constraint can hide a violation of liveness, as it does in TLC"
      diagnostics.append(evaluator.diagnostic(message, at: constraint, .configuration, .warning))
    }
    for (var system, properties) in checks where kind == nil && record.limit == nil {
      try check(properties, on: system, safety, exact, evaluator)
      guard record.limit == "states", exact.limits.states < options.limits.states else { continue }
      system.usesView = true
      record.limit = nil
      try check(properties, on: system, safety, options, evaluator)
      if kind != nil || record.limit != nil { return }
      record.limit = "states"
      warnAboutView(which: "can hide a violation of \(properties[0].name)", evaluator)
    }
  }

  private mutating func check(
    _ properties: [TemporalProperty], on system: TLASystem, _ safety: TLASystem,
    _ options: SearchOptions, _ evaluator: StateEvaluator
  ) throws(SpecCheckError) {
    let result = try Self.catching(evaluator) { () throws(ExplorationError) in
      try ModelChecker(system).checkTemporal(properties, stuttering: .everywhere, options)
    }
    if let (state, error) = system.firstFailure.value.withLock({ $0 }) {
      if !state.isEmpty { trace = .init(states: Self.path(to: state, in: safety), evaluator) }
      return try report(error)
    }
    guard let result else { preconditionFailure("a system failed without an error") }
    if let violation = result.properties.first(where: { $0.path != nil }), let run = violation.path
    {
      kind = .temporal
      violated = violation.name
      trace = .init(run, evaluator)
    } else {
      record.limit = result.limit?.rawValue
    }
  }

  private static func path(to state: [UInt32], in safety: TLASystem) -> [[UInt32]] {
    var system = safety
    var options = SearchOptions()
    system.target = state
    options.checksDeadlock = false
    options.usesSymmetry = false
    let result = try? ModelChecker(system).explore([system.stateProperties[0]], options)
    return result?.properties[0].path?.states ?? [state]
  }
}
