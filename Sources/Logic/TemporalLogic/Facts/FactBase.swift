import NocturneDeterminism

/// The database of facts that currently hold on a run.
///
/// Each proposition is stored only as projections onto the fields that formulas use. So the same
/// fact from four replicas takes one row, unless a formula refers to the replica.
public struct FactBase: Sendable {
  /// The projection of a proposition's tuples onto some of its fields.
  struct ProjectedTable: Sendable {
    let proposition: Int
    let fields: [Int]
    var table: FactTable
    /// Whether only fingerprints of tuples are stored, which suffices for membership tests.
    var storesOnlyFingerprints: Bool
    var fingerprints = FingerprintSet()
    /// The other projections of the proposition whose fields are a subset of `fields`.
    var narrowerProjections: [Int] = []
  }

  enum ChangeKind: Sendable {
    /// The tuple became true, or false.
    case inserted, removed
    /// The tuple was garbage-collected. This must not change any verdict.
    case released
  }

  /// The insertion, removal or garbage collection of a tuple.
  struct TupleChange: Sendable {
    let projectionID: Int
    let tuple: FactValues
    let kind: ChangeKind
    /// The consensus log slot to which the fact refers; 0 if there is none.
    let slot: UInt64
  }

  typealias LoggedChange = (proposition: Int, values: FactValues, kind: ChangeKind)

  /// The changes to a base without tables, which ``FactNamer`` reads; nil in a monitor.
  var log: [LoggedChange]?
  public let schema: FactSchema
  var projections: [ProjectedTable]
  /// For each proposition, the indices of its tables. Tables with more columns come first.
  private let projectionIDs: [[Int]]
  /// The changes that the monitors have not processed yet.
  private(set) var changes: [TupleChange] = []
  /// Whether `changes` includes a garbage-collected tuple.
  private var hasReleases = false
  /// The value of each parameter; nil until it is set.
  var parameters: [UInt64?]
  /// Whether a parameter has changed since the monitors last checked.
  private var hasNewParameter = false
  /// For each proposition, the first fact that arrived after its slot was garbage-collected.
  private(set) var lateFacts: [(proposition: Int, slot: UInt64, step: UInt64)] = []
  private var pulses: [(projectionID: Int, tuple: FactValues)] = []
  /// The lowest log slot whose facts have not been garbage-collected.
  private(set) var horizon: UInt64 = 0
  /// Whether garbage collection is off, as it is in a search for liveness.
  var keepsAllFacts = false
  /// The nodes that have emitted each revocable fact; nil in a search without crashes.
  var holders: OrderedMap<HeldFact, NodeSet>? = OrderedMap()
  /// Nil unless a formula has a `sum`.
  var summed: SummedFacts?
  /// The fact of ``insertLogged(_:_:beginsLine:isSaidToLast:)``, until the monitors take it.
  var loggedFact: LoggedFact?
  private var isSkipped: [Bool]
  /// The most recently revoked tuples, kept to explain violations.
  private(set) var revocations: [(projectionID: Int, tuple: FactValues, step: UInt64)] = []
  private var names = LookupTable<UInt64, String>()
  private var origin = FactOrigin(step: 0, node: 0)

  init(_ schema: FactSchema, projections: [ProjectedTable]) {
    self.schema = schema
    self.projections = projections
    isSkipped = Array(repeating: false, count: projections.count)
    parameters = schema.parameters.map { _ in nil }
    projectionIDs = schema.propositions.indices.map { number in
      projections.indices.filter { projections[$0].proposition == number }
        .sorted { (projections[$1].fields.count, $0) < (projections[$0].fields.count, $1) }
    }
    for list in projectionIDs {
      for (index, projectionID) in list.enumerated() {
        self.projections[projectionID].narrowerProjections = list[(index + 1)...].filter { other in
          projections[other].fields.allSatisfy(projections[projectionID].fields.contains)
        }
      }
    }
  }

  /// Whether any formula uses the proposition. If not, its facts need not be inserted.
  public func isUsedByFormula(_ proposition: Int) -> Bool {
    !projectionIDs[proposition].isEmpty || log != nil
  }

  var memory: MonitorMemoryUsage {
    projections.reduce(MonitorMemoryUsage()) {
      $0 + $1.table.memory + MonitorMemoryUsage(history: $1.fingerprints.bytes)
    }
  }

  // MARK: Changes

  /// Whether there are changes that the monitors have not processed.
  var isDirty: Bool { !changes.isEmpty || hasNewParameter }

  /// Removes and returns the pending changes. Garbage-collected tuples come first, so that monitors
  /// discard their state for these tuples before evaluating anything.
  mutating func drainPendingChanges() -> [TupleChange] {
    var taken: [TupleChange] = []
    swap(&taken, &changes)
    if hasReleases {
      taken = taken.filter { $0.kind == .released } + taken.filter { $0.kind != .released }
      hasReleases = false
    }
    return taken
  }

  /// Reuses the array of processed changes, to avoid an allocation.
  mutating func reuseChangeBuffer(_ taken: consuming [TupleChange]) {
    if !changes.isEmpty { return }
    taken.removeAll(keepingCapacity: true)
    changes = taken
  }

  /// Returns whether a parameter changed since the last call.
  mutating func testAndClearParameterChanged() -> Bool {
    defer { hasNewParameter = false }
    return hasNewParameter
  }

  // MARK: Updates

  mutating func beginStep(_ moment: RunPosition) {
    origin = FactOrigin(step: moment.step, node: moment.node)
  }

  /// Returns the fingerprint that represents `text` in tuples, and keeps the text for reports.
  package mutating func internName(_ text: String) -> UInt64 {
    let value = FactDatum.text(text).code
    if names[value] == nil { names.insert(value, text) }
    return value
  }

  /// Formats a field value for reports.
  func formatValue(_ value: UInt64, _ kind: ValueKind) -> String {
    guard kind == .name || kind == .value, let text = names[value] else {
      return kind.format(value)
    }
    return FactDatum.text(text).description
  }

  public mutating func set(parameter: Int, to value: UInt64) {
    if parameters[parameter] == value { return }
    parameters[parameter] = value
    hasNewParameter = true
  }

  /// Records that a proposition holds for `values`.
  ///
  /// - Precondition: There is one value for each field.
  public mutating func insert(_ proposition: Int, _ values: FactValues) {
    let list = projectionIDs[proposition]
    if list.isEmpty {
      log?.append((proposition, values, .inserted))
      return
    }
    let declaration = schema.propositions[proposition]
    precondition(values.count == declaration.fields.count)
    let slot = declaration.slotField.map { values[$0] }
    if let slot, slot < horizon { return recordFactForPrunedSlot(proposition, slot: slot) }
    if declaration.lifetime == .revocable { addHolder(origin.node, of: proposition, values) }
    summed?.note(HeldFact(proposition: proposition, values: values), by: NodeID(Int(origin.node)))
    for projectionID in list { isSkipped[projectionID] = false }
    for projectionID in list where !isSkipped[projectionID] {
      let tuple = values.selectingColumns(projections[projectionID].fields)
      let isNew: Bool
      if projections[projectionID].storesOnlyFingerprints {
        isNew = projections[projectionID].fingerprints.insert(tuple.hash)
      } else {
        isNew = projections[projectionID].table.insert(tuple, slot: slot, origin)
        // The row's lifetime was extended. Also extend it in the tables with fewer columns.
        if !isNew, let slot,
          projections[projectionID].table.postponeGarbageCollection(tuple, until: slot)
        {
          continue
        }
      }
      if isNew {
        changes.append(
          TupleChange(projectionID: projectionID, tuple: tuple, kind: .inserted, slot: slot ?? 0))
        if declaration.lifetime == .pulsed { pulses.append((projectionID, tuple)) }
      } else if !declaration.lifetime.canBeRevoked
        || projections[projectionID].fields.count == values.count
      {
        // The tuple is a duplicate, so the tables with a subset of its columns already have it.
        for other in projections[projectionID].narrowerProjections { isSkipped[other] = true }
      }
    }
  }

  /// Records that a revocable proposition no longer holds for `values`.
  ///
  /// - Precondition: There is one value for each field.
  public mutating func revoke(_ proposition: Int, _ values: FactValues) {
    removeFact(proposition, values, .removed)
  }

  /// Garbage-collects a tuple of a revocable proposition, without changing any verdict. The tuple
  /// must not be revoked or queried afterwards.
  ///
  /// - Precondition: There is one value for each field.
  package mutating func garbageCollectFact(_ proposition: Int, _ values: FactValues) {
    if !keepsAllFacts { removeFact(proposition, values, .released) }
  }

  private mutating func removeFact(
    _ proposition: Int, _ values: FactValues, _ changeKind: ChangeKind
  ) {
    let list = projectionIDs[proposition]
    precondition(schema.propositions[proposition].lifetime.canBeRevoked)
    log?.append((proposition, values, changeKind))
    if holders?.isEmpty == false {
      holders?.remove(HeldFact(proposition: proposition, values: values))
    }
    guard let widest = list.first, projections[widest].table.firstMatchingRow(0, values) >= 0 else {
      return
    }
    for projectionID in list {
      let tuple = values.selectingColumns(projections[projectionID].fields)
      guard projections[projectionID].table.remove(tuple, all: projectionID == widest) else {
        continue
      }
      changes.append(
        TupleChange(projectionID: projectionID, tuple: tuple, kind: changeKind, slot: 0))
      if changeKind == .released {
        hasReleases = true
      } else {
        if revocations.count == Self.maxRevocations { revocations.removeFirst() }
        revocations.append((projectionID, tuple, origin.step))
      }
    }
  }

  /// The number of revocations kept to explain violations.
  private static let maxRevocations = 256

  /// Records that a fact arrived for a garbage-collected slot. Properties that use the proposition
  /// become inconclusive.
  package mutating func recordFactForPrunedSlot(_ proposition: Int, slot: UInt64) {
    if isUsedByFormula(proposition), !lateFacts.contains(where: { $0.proposition == proposition }) {
      lateFacts.append((proposition, slot, origin.step))
    }
  }

  /// Whether any stored fact holds for the current step only.
  var hasSingleStepFacts: Bool { !pulses.isEmpty }

  /// Removes the facts that held for the previous step only.
  mutating func expireSingleStepFacts() {
    for (projectionID, tuple) in pulses
    where projections[projectionID].table.remove(tuple, all: true) {
      changes.append(TupleChange(projectionID: projectionID, tuple: tuple, kind: .removed, slot: 0))
    }
    pulses.removeAll(keepingCapacity: true)
  }

  /// Garbage-collects the facts up to and including `slot`. Call this once no correct node will
  /// emit facts about those slots.
  package mutating func collectGarbage(upTo slot: UInt64) {
    guard slot >= horizon, slot < .max, !keepsAllFacts else { return }
    horizon = slot + 1
    for projectionID in projections.indices
    where schema.propositions[projections[projectionID].proposition].slotField != nil {
      projections[projectionID].table.collectGarbage(upTo: slot)
    }
  }
}
