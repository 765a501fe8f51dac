import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes

/// Notes which bounded events lay on the way to each snapshot when it was found.
struct SnapshotOrigins {
  private(set) var causes: [StateGrowth.Cause] = []
  /// For each snapshot, a bit for each cause.
  private(set) var bits: [UInt64] = []

  /// Records that an event at `parent` has added the snapshots from `first` on.
  mutating func add(from first: Int, by event: Event, at parent: UInt32, _ locals: LocalStates) {
    bits += repeatElement(0, count: first - bits.count)
    var inherited = bits[Int(parent)]
    if let cause = Self.cause(of: event, locals) {
      if !causes.contains(cause) { causes.append(cause) }
      inherited |= 1 << (causes.firstIndex(of: cause) ?? 0)
    }
    bits += repeatElement(inherited, count: locals.snapshots.count - first)
  }

  private static func cause(of event: Event, _ locals: LocalStates) -> StateGrowth.Cause? {
    let rules = locals.rules
    let label = event.input == .max ? 0 : Int(locals.inputs[event.input].label)
    return switch event.kind {
    case .deliver where rules.isAdversary(event.sender):
      .init("a forged \(rules.messageLabels[label])", field: "check.byzantine.closure")
    case .timer where !rules.bounds.freeTimers.contains(UInt8(label)):
      .init("the timer \(rules.timerLabels[label])", field: "check.timers")
    case .crash: .init("a crash", field: "check.budgets.crash")
    case .storeFailed: .init("a failed write", field: "check.budgets.store")
    case .request: .init("a request", field: "check.commands")
    default: nil
    }
  }
}

extension ClusterSystem {
  /// Describes what has multiplied the states so far; nil before any node has started.
  @inline(never)
  package func measureGrowth() -> StateGrowth? { shared { $0.measureGrowth(withFields: true) } }

  /// Calls `watcher` often during a search. It may measure the growth, which takes some time.
  package func watchGrowth(with watcher: @escaping GrowthWatcher) {
    shared { tables in
      tables.meter.onWork = { [unowned tables] in watcher(tables.measureGrowth) }
    }
  }

  /// Notes the progress of a search without sets. The set search does that by itself.
  package func searchDidReach(states: Int, isPreliminary: Bool) {
    shared { tables in
      tables.meter.size = StateGrowth.Size(states: states)
      tables.meter.size.isPreliminary = isPreliminary
      tables.meter.onWork?()
    }
  }
}

extension SearchTables {
  private static let sampleSize = 200

  fileprivate func measureGrowth(withFields: Bool) -> StateGrowth? {
    var byNode = rules.nodeIndices.map { _ in [Int]() }
    for (id, snapshot) in locals.snapshots.enumerated() where snapshot.isUp {
      byNode[snapshot.nodeIndex].append(id)
    }
    guard let node = byNode.indices.max(by: { byNode[$0].count < byNode[$1].count }),
      case let ids = byNode[node], !ids.isEmpty
    else { return nil }
    var growth = StateGrowth(
      node: rules.actionTable.nodeNames[node], localStates: ids.count, size: meter.size)
    growth.needsLiveness = rules.isFair
    if steps.setDelivery != nil, typed.monitors.isStateless {
      growth.orderedProperties = typed.monitors.orderedProperties
    }
    growth.variants = mostVariants
    if withFields {
      let count = min(ids.count, Self.sampleSize)
      let sample = (0..<count).map {
        typed.values.parts(of: UInt32(ids[$0 * ids.count / count]))[...]
      }
      growth.fields = varyingFields(of: sample, path: []).sorted { $0.values > $1.values }
    }
    growth.messages = rules.messageLabels.enumerated().map { label, name in
      .init(name, values: inputs.summaries.count { $0.isMessage && $0.label == label })
    }.filter { $0.values > 0 }.sorted { $0.values > $1.values }
    let bits = steps.origins.bits
    growth.causes = steps.origins.causes.enumerated().map { bit, cause in
      var cause = cause
      cause.percent = 100 * ids.count { $0 < bits.count && bits[$0] >> bit & 1 == 1 } / ids.count
      return cause
    }.filter { $0.percent > 0 }.sorted { $0.percent > $1.percent }
    return growth
  }

  /// The type of which one correct node has sent the most different messages.
  private var mostVariants: StateGrowth.Part? {
    var counts = OrderedMap<UInt32, Int>()
    for input in inputs.summaries
    where input.isMessage && !rules.isAdversary(input.sender)
      && rules.limit(onMessage: input) == nil
    {
      counts[UInt32(input.sender) << 8 | UInt32(input.label), default: 0] += 1
    }
    // Of equal types, the one that is declared later tends to forward the other.
    return counts.elements.max { ($0.value, $0.key & 0xFF) < ($1.value, $1.key & 0xFF) }.map {
      .init(rules.messageLabels[Int($0.key & 0xFF)], values: $0.value)
    }
  }

  /// Descends into a value as long as all samples have the same fields. A list counts as a whole.
  private func varyingFields(of samples: [ArraySlice<ValuePart>], path: [String]) -> [StateGrowth
    .Part]
  {
    var distinct = Interner<Void>()
    for sample in samples { _ = distinct.intern(bytes: Array(sample).canonicalBytes) {} }
    if distinct.count == 1 { return [] }
    let fields = samples.map { parts in
      let starts = parts.indices.filter { parts[$0].depth == path.count + 1 }
      return zip(starts, starts.dropFirst() + [parts.endIndex]).map { parts[$0..<$1] }
    }
    let names = fields.map { $0.compactMap(\.first?.key) }
    guard !names[0].isEmpty, names.allSatisfy({ $0 == names[0] }),
      path.isEmpty || !names[0].contains("1")
    else {
      // An adapter's own keys begin with `$`.
      let name = path.filter { !$0.isEmpty && !$0.hasPrefix("$") }.suffix(3).joined(separator: ".")
      return name.isEmpty ? [] : [.init(name, values: distinct.count)]
    }
    return names[0].enumerated().flatMap { index, name in
      // The only field at the top is the node's role, which the user's code may not even have.
      let isRole = path.isEmpty && names[0].count == 1
      return varyingFields(of: fields.map { $0[index] }, path: path + [isRole ? "" : name])
    }
  }
}
