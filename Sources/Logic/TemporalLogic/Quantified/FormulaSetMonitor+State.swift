public import Determinism

/// The status of a property at some point in a run.
public struct PropertyStatus: Hashable, Sendable {
  public var isViolated = false
  public var isPending = false
  /// Whether the run has triggered the property, so that it does not hold vacuously.
  public var isExercised = false
  /// Whether the verdict depends on garbage-collected facts.
  public var dependsOnCollectedFacts = false
}

// Support for the model checker, which keeps a copy of the monitor in each state.
extension FormulaSetMonitor {
  public mutating func disableFingerprintStorage() { base.disableFingerprintStorage() }

  public func isRelevant(_ fact: Projection.Fact) -> Bool { projection.isRelevant(fact, base) }

  public func transientPropositionIndex(of fact: Projection.Fact) -> Int? {
    Projection.transientPropositionIndex(of: fact)
  }

  public func usesProposition(_ proposition: Int) -> Bool { base.isUsedByFormula(proposition) }

  public func status(_ property: Int) -> PropertyStatus { monitors[property].status(base) }

  /// Encodes the monitor's state. Equal encodings give equal future verdicts, ignoring time.
  ///
  /// - Returns: False after garbage collection, or if the projection cannot encode its state. The
  ///   caller must then identify the state by the full history of facts.
  public func encodeState(into writer: inout CanonicalWriter) -> Bool {
    if base.horizon > 0 || !projection.encodeState(into: &writer) { return false }
    base.encodeState(into: &writer)
    for monitor in monitors { monitor.encodeState(into: &writer) }
    return true
  }
}

extension FactBase {
  mutating func disableFingerprintStorage() {
    for projectionID in projections.indices {
      projections[projectionID].storesOnlyFingerprints = false
    }
  }

  func encodeState(into writer: inout CanonicalWriter) {
    for parameter in parameters {
      writer.encode(parameter != nil)
      writer.put(parameter ?? 0)
    }
    for proposition in lateFacts.map(\.proposition).sorted() { writer.put(UInt32(proposition)) }
    writer.put(UInt32(lateFacts.count))
    for projection in projections {
      let isCounted = schema.propositions[projection.proposition].lifetime == .revocable
      projection.table.encodeState(isCounted: isCounted, into: &writer)
    }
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
  /// - Parameter isCounted: Whether to include each row's reference count.
  func encodeState(isCounted: Bool, into writer: inout CanonicalWriter) {
    var rows: [(values: FactValues, row: Int32)] = []
    forEachRow { rows.append((valuesOfRow($0), $0)) }
    rows.sort { $0.values < $1.values }
    writer.put(UInt32(rows.count))
    for (values, row) in rows {
      values.encode(into: &writer)
      if isCounted { writer.put(referenceCount(of: row)) }
    }
  }
}

extension ParametricMonitor {
  func status(_ base: FactBase) -> PropertyStatus {
    PropertyStatus(
      isViolated: violation != nil,
      isPending: instances.instances.contains { $0.isLive && $0.openSince != nil },
      isExercised: isExercised,
      dependsOnCollectedFacts: firstUncertainStep != nil
        || base.lateFacts.contains { plan.propositions.contains($0.proposition) })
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
