import NocturneDeterminism

/// The status of a property at some point in a run.
package struct PropertyStatus: Hashable, Sendable {
  package var isViolated = false
  package var isPending = false
  /// Whether the run has triggered the property, so that it does not hold vacuously.
  package var isExercised = false
  /// Whether the verdict depends on garbage-collected facts.
  package var dependsOnCollectedFacts = false
  /// Says which fact a `sum` has lost.
  package var doubt: String?

  package init(
    isViolated: Bool, isPending: Bool = false, isExercised: Bool,
    dependsOnCollectedFacts: Bool = false, doubt: String? = nil
  ) {
    self.isViolated = isViolated
    self.isPending = isPending
    self.isExercised = isExercised
    self.dependsOnCollectedFacts = dependsOnCollectedFacts
    self.doubt = doubt
  }
}

// Support for the model checker, which keeps a copy of the monitor in each state.
extension FormulaSetMonitor {
  package mutating func prepareForSearch(keepsAllFacts: Bool, hasCrashes: Bool) {
    if !hasCrashes { base.holders = nil }
    base.keepsAllFacts = keepsAllFacts
    for index in monitors.indices { monitors[index].history = nil }
    for index in base.projections.indices { base.projections[index].storesOnlyFingerprints = false }
  }

  package func isRelevant(_ fact: Projection.Fact) -> Bool { projection.isRelevant(fact, base) }

  package func isAffected(by change: NodeChange) -> Bool { base.isAffected(by: change) }

  package var hasPulses: Bool { base.hasSingleStepFacts }

  package mutating func endPulsesIfIrrelevant() -> Bool {
    guard hasPulses else { return true }
    var later = self
    var next = moment
    next.step += 1
    later.advance(to: next)
    later.evaluateStep()
    let states = [self, later].map { set in
      var writer = CanonicalWriter()
      for monitor in set.monitors { monitor.encodeState(into: &writer) }
      return writer.bytes
    }
    if states[0] == states[1] { self = later }
    return !hasPulses
  }

  package func bindings(of property: Int) -> [FactValues] {
    let plan = monitors[property].plan
    return plan.currentBindings(base).map(plan.valuesOfForallVariables)
  }

  package func letter(of property: Int, for binding: FactValues) -> UInt64 {
    let monitor = monitors[property]
    let occurs = !monitor.plan.property.hasFixedBindings && bindings(of: property).contains(binding)
    let values = monitor.plan.atoms.map {
      base.holds($0, monitor.plan.makeBindings(binding), monitor.sequences)
    }
    return (values + [occurs]).reversed().reduce(0) { $0 << 1 | ($1 ? 1 : 0) }
  }

  package func status(_ property: Int) -> PropertyStatus { monitors[property].status(base) }

  /// Encodes the monitor's state. Equal encodings give equal future verdicts, ignoring time.
  ///
  /// - Returns: False after garbage collection, or if the projection cannot encode its state. The
  ///   caller must then identify the state by the full history of facts.
  package func encodeState(into writer: inout CanonicalWriter) -> Bool {
    if base.horizon > 0 || !projection.encodeState(into: &writer) { return false }
    encodeFactsAndMonitors(into: &writer)
    return true
  }

  package func encodeFactsAndMonitors(into writer: inout CanonicalWriter) {
    base.encodeState(into: &writer)
    for monitor in monitors { monitor.encodeState(into: &writer) }
  }
}

extension FactBase {
  func encodeState(into writer: inout CanonicalWriter) {
    for parameter in parameters {
      writer.encode(parameter != nil)
      writer.put(parameter ?? 0)
    }
    for proposition in lateFacts.map(\.proposition).sorted() { writer.put(UInt32(proposition)) }
    writer.put(UInt32(lateFacts.count))
    for projection in projections { projection.table.encodeState(into: &writer) }
    // The tables have the facts themselves.
    for fact in holders?.elements ?? [] { writer.encode(fact.value) }
    summed?.encodeState(into: &writer)
  }
}

extension FactValues {
  /// Compares lexicographically.
  static func < (left: Self, right: Self) -> Bool {
    for column in 0..<min(left.count, right.count) where left[column] != right[column] {
      return left[column] < right[column]
    }
    return left.count < right.count
  }

  func encode(into writer: inout CanonicalWriter) {
    for column in 0..<count { writer.put(self[column]) }
  }
}

extension FactTable {
  /// Reference counts are left out. A fact is revoked at once however often it was emitted, and the
  /// counts of a narrower table follow from the rows of the widest.
  func encodeState(into writer: inout CanonicalWriter) {
    var rows: [FactValues] = []
    forEachRow { rows.append(valuesOfRow($0)) }
    writer.put(UInt32(rows.count))
    for values in rows.sorted(by: <) { values.encode(into: &writer) }
  }
}

extension ParametricMonitor {
  func status(_ base: FactBase) -> PropertyStatus {
    PropertyStatus(
      isViolated: violation != nil,
      isPending: instances.instances.contains { $0.isLive && $0.openSince != nil },
      isExercised: isExercised,
      dependsOnCollectedFacts: firstUncertainStep != nil
        || base.lateFacts.contains { plan.propositions.contains($0.proposition) },
      doubt: doubtAboutSum(base))
  }

  func encodeState(into writer: inout CanonicalWriter) {
    writer.encode(violation != nil)
    // A violation is final, so the remaining state is irrelevant.
    if violation != nil { return }
    writer.encode(firstUncertainStep != nil)
    writer.encode(deadlineClockStart != nil)
    let live = instances.instances.filter(\.isLive).sorted { $0.values < $1.values }
    writer.put(UInt32(live.count))
    for instance in live {
      instance.values.encode(into: &writer)
      writer.put(instance.state)
      writer.encode(instance.openSince != nil)
    }
    for sequence in sequences { sequence.encodeState(into: &writer) }
  }
}
