import NocturneDeterminism
import NocturneDiagnostics
import NocturneOutcomes
import NocturneTLAPlus

/// The running instances of a module. It checks the steps that a mapping produces.
struct SpecInstances {
  private let lease: SpecCompiler.Lease
  /// For each action of the specification, its index in ``SpecResult/actions``.
  private let actionIndices: [Int]
  private var states = OrderedMap<Int, SpecState>()

  /// Lists the module's actions in `result`, each name once.
  init(_ lease: SpecCompiler.Lease, _ result: inout SpecResult) {
    self.lease = lease
    actionIndices = lease.checker.specification.actions.map { name in
      if let index = result.actions.firstIndex(where: { $0.name == name }) { return index }
      result.actions.append(.init(name))
      return result.actions.count - 1
    }
    result.invariants = lease.checker.specification.properties.filter { !$0.invariants.isEmpty }
      .map(\.name)
  }

  /// Takes the steps in order, up to the first mismatch, and counts them in `result`.
  mutating func take(_ steps: SpecSteps, _ result: inout SpecResult) -> SpecMismatch? {
    for (instance, item) in steps.items {
      var mismatch: SpecMismatch?
      do { mismatch = try take(item, in: instance, &result) } catch {
        mismatch = SpecMismatch(error)
      }
      mismatch?.instance = instance
      if mismatch != nil { return mismatch }
    }
    return nil
  }

  private mutating func take(_ item: SpecSteps.Item, in instance: Int, _ result: inout SpecResult)
    throws(SpecError) -> SpecMismatch?
  {
    func notRunning(_ key: Int) -> SpecMismatch {
      SpecMismatch("the mapping uses instance \(key), which is not running")
    }
    let checker = lease.checker
    switch (item, states[instance]) {
    case (.failure(let reason), _): return SpecMismatch(reason)
    case (.begin, .some), (.copy, .some):
      return SpecMismatch("the mapping begins instance \(instance), which is running")
    case (.step, nil), (.end, nil): return notRunning(instance)
    case (.end, .some): states[instance] = nil
    case (.copy(let original), nil):
      guard let state = states[original] else { return notRunning(original) }
      states[instance] = state
    case (.begin(let variables), nil):
      let state = try checker.makeState(variables.pairs)
      states[instance] = state
      guard let mismatch = try checker.checkInitial(state) else {
        return try checkInvariants(state, of: result.name)
      }
      return SpecMismatch(mismatch, "\(result.name) does not allow the initial state")
    case (.step(let action, let witnesses, let updates), let state?):
      var next = state
      for update in updates { try checker.apply(update, to: &next) }
      if next == state { return nil }
      result.steps += 1
      states[instance] = next
      switch try checker.checkStep(
        from: state, to: next, action: action, witnesses: witnesses.pairs)
      {
      case .stutter: result.steps -= 1
      case .action(let index): result.actions[actionIndices[index]].matched += 1
      case .mismatch(let mismatch):
        return SpecMismatch(mismatch, "\(result.name) does not allow the step")
      }
      return try checkInvariants(next, of: result.name)
    }
    return nil
  }

  private func checkInvariants(_ state: SpecState, of module: String) throws(SpecError)
    -> SpecMismatch?
  {
    try lease.checker.checkInvariants(state).map {
      SpecMismatch($0, "an invariant of \(module) becomes false")
    }
  }

  /// Encodes the states as text, because their words depend on the order of interning.
  func encode(into writer: inout CanonicalWriter) {
    writer.encode(states.keys)
    for state in states.values { writer.encode(lease.checker.hashes(of: state)) }
  }
}

extension SpecMismatch {
  fileprivate init(_ mismatch: StepMismatch, _ problem: String) {
    let file = mismatch.place.file.split(separator: "/").last ?? ""
    self.init(
      "\(problem): \(mismatch.nearest) needs '\(mismatch.conjunct)' (\(file):\(mismatch.place.line))"
    )
    nearest = mismatch.nearest
    conjunct = mismatch.conjunct
    place = mismatch.place.description.split(separator: "\n").map(String.init)
    values = mismatch.values.map { ScenarioFieldValue(path: $0.name, value: $0.value) }
    changes = mismatch.changes.map { StateChange($0.name, before: $0.before, after: $0.after) }
  }

  init(_ error: SpecError) {
    self.init("the step cannot be checked: " + (error.diagnostics.first?.message ?? "an error"))
    place = error.diagnostics.rendered.split(separator: "\n").map(String.init)
  }
}
