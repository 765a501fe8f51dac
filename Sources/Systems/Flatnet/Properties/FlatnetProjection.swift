import NocturneKit

/// Tracks which node has which intent. Only a restart and GST visit all intents.
struct FlatnetProjection: FactProjection {
  /// The history of one intent at one node. The counts saturate.
  @Canonical
  struct Holding: Canonical {
    /// The first stable position, from 1. It survives restarts, like `timesFired`.
    var position: UInt32 = 0
    var timesFired: UInt8 = 0
    var timesStored: UInt8 = 0
    var timesStable: UInt8 = 0
    var cut: UInt32 = 0
  }

  @Canonical
  struct TrackedIntent: Canonical {
    let id: UInt64
    let origin: NodeID
    let sequence: UInt32
    var holdings: [Holding]
    /// The numbers of live nodes that have the intent, and at which it is stable.
    var holders = 0
    var stableHolders = 0
    var isPartial = false
    /// Whether a cut has made the intent stable at some node.
    var isRanked = false
    /// The target of an irrevocable intent, which owes the effect once that is stable there.
    var waitingTarget: NodeID?
    /// Whether the target crashed while it owed the effect. Its log may say that it has fired.
    var mayBeLost = false
  }

  /// An origin that has equivocated, or that some node has convicted.
  @Canonical
  struct Suspect: Canonical {
    var convictedBy = NodeSet()
    /// For each contested sequence number, the IDs of its intents.
    var rivals = OrderedMap<UInt32, [UInt64]>()
    var hasEvidence = false
  }

  static let schema = FactSchema(
    FlatnetProposition.allCases.map(\.declaration), parameters: ["within"])

  private var correct = NodeSet()
  /// The nodes that must make progress: the correct ones, or the core of the liveness phase.
  private var live = NodeSet()
  private var nodeCount = 0
  /// The least number of correct members in a quorum.
  private var neededVotes: UInt64?
  private var intents: [TrackedIntent] = []
  private var indices = LookupTable<UInt64, Int>()
  /// The ID of the first intent for each origin and sequence number.
  private var firstAtPlace = LookupTable<UInt64, UInt64>()
  private var suspects = OrderedMap<NodeID, Suspect>()
  /// For each node, the sum of the IDs of its stable intents.
  private var stableSets: [UInt64] = []
  /// For each origin, the number of its ranked intents.
  private var ranks = OrderedMap<NodeID, UInt64>()
  /// For an intent's ID, the node that must send it or fire its effect.
  private var debtors = OrderedMap<UInt64, NodeID>()

  var memory: MonitorMemoryUsage {
    MonitorMemoryUsage(history: intents.count * nodeCount * MemoryLayout<Holding>.stride)
  }

  mutating func runDidStart(correct: NodeSet, _ base: inout FactBase) {
    self.correct = correct
    live = correct
    nodeCount = Int(correct.max()?.index ?? 0) + 1
    stableSets = Array(repeating: 0, count: nodeCount)
    for node in correct { base.insert(.correct, FactValues(node.factValue)) }
  }

  mutating func project(
    _ fact: FlatnetFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    let now = moment.microseconds
    switch fact {
    case .started(let node, let committee, let quorum):
      neededVotes =
        neededVotes
        ?? UInt64(max(1, quorum - (0..<committee).count { !correct.contains(NodeID($0)) }))
      forgetMemory(of: node, &base)
    case .signed(let origin, let intent): addDebt(intent.factValue, of: origin, &base)
    case .issued(let origin, let intent):
      removeDebt(intent.factValue, of: origin, &base)
      base.insert(.issued, FactValues(origin.factValue, intent.factValue))
      if !live.contains(origin) { base.insert(.abandoned, FactValues(intent.factValue)) }
    case .stored(let node, let origin, let sequence, let intent):
      recordStored(intent.factValue, of: origin, sequence, at: node, &base)
    case .arrived(let target, let intent, .irrevocable):
      intents[index(of: intent.factValue)].waitingTarget = target
    case .arrived(let target, let intent, _):
      effectIsDue(of: index(of: intent.factValue), at: target, &base)
    case .quarantined(let origin, let cut):
      base.insert(.quarantined, FactValues(origin.factValue, cut))
    case .convicted(let node, let origin):
      base.insert(.convicted, FactValues(node.factValue, origin.factValue))
      suspects[origin, default: Suspect()].convictedBy.insert(node)
      updateEvidence(against: origin, &base)
    case .voted(let node, let cut): base.insert(.voted, FactValues(node.factValue, cut))
    case .cut(let node, let number, let digest):
      base.insert(.cut, FactValues(node.factValue, number, digest.factValue, now))
    case .stable(let node, let intent, let cut, let position):
      recordStable(intent.factValue, in: cut, at: node, &base)
      recordPosition(position, of: intent.factValue, at: node, &base)
    case .moved(let node, let intent, let position):
      recordPosition(position, of: intent.factValue, at: node, &base)
    case .state(let node, let cut, let time, let state):
      if cut > 0 { base.insert(.reached, FactValues(node.factValue, cut, state)) }
      let set = stableSets[Int(node.index)]
      base.insert(.state, FactValues(node.factValue, time.factValue, set, state))
    case .fired(let node, let intent, let effect):
      recordFired(intent.factValue, effect, at: node, &base)
    case .read(let node, let stable, let tentative):
      base.insert(.read, FactValues(node.factValue, stable, tentative, now))
    case .reconstructed(let node, let time, let state, let before, let after):
      base.insert(.reconstructed, FactValues(node.factValue, time.factValue, state, before, after))
    }
  }

  mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition, _ base: inout FactBase
  ) {
    base.set(parameter: 0, to: bound)
    base.insert(.healed, FactValues())
    live = core.intersection(correct)
    for debt in debtors where !live.contains(debt.value) {
      removeDebt(debt.key, of: debt.value, &base)
    }
    for index in intents.indices {
      let holdings = live.map { intents[index].holdings[Int($0.index)] }
      intents[index].holders = holdings.count { $0.timesStored > 0 }
      intents[index].stableHolders = holdings.count { $0.timesStable > 0 }
      updateSpread(of: index, &base)
      if !live.contains(intents[index].origin) {
        base.insert(.abandoned, FactValues(intents[index].id))
      }
    }
    for origin in suspects.keys { updateEvidence(against: origin, &base) }
  }

  func encodeState(into writer: inout CanonicalWriter) -> Bool {
    writer.encode(intents.sorted { $0.id < $1.id })
    writer.encode(suspects)
    writer.encode(debtors)
    return true
  }

  // MARK: Intents

  private mutating func recordStored(
    _ id: UInt64, of origin: NodeID, _ sequence: UInt32, at node: NodeID, _ base: inout FactBase
  ) {
    let index = indices.getOrInsert(id, intents.count)
    if index == intents.count {
      let holdings = Array(repeating: Holding(), count: nodeCount)
      intents.append(TrackedIntent(id: id, origin: origin, sequence: sequence, holdings: holdings))
      let first = firstAtPlace.getOrInsert(origin.factValue << 32 | UInt64(sequence), id)
      if first != id {
        let known = suspects[origin]?.rivals[sequence] ?? [first]
        suspects[origin, default: Suspect()].rivals[sequence] = (known + [id]).sorted()
      }
    }
    base.insert(.stored, FactValues(node.factValue, origin.factValue, UInt64(sequence), id))
    let times = intents[index].holdings[Int(node.index)].timesStored.increment()
    base.insert(.applied, FactValues(node.factValue, id, times))
    if times == 1, live.contains(node) { intents[index].holders += 1 }
    updateSpread(of: index, &base)
    updateEvidence(against: origin, &base)
  }

  private mutating func recordStable(
    _ id: UInt64, in cut: UInt64, at node: NodeID, _ base: inout FactBase
  ) {
    let index = index(of: id)
    let times = intents[index].holdings[Int(node.index)].timesStable.increment()
    intents[index].holdings[Int(node.index)].cut = UInt32(clamping: cut)
    base.insert(.applied, FactValues(node.factValue, id, times))
    base.insert(.stable, FactValues(node.factValue, id, cut, neededVotes ?? 1))
    guard times == 1 else { return }
    if intents[index].waitingTarget == node { effectIsDue(of: index, at: node, &base) }
    if cut > 0, !intents[index].isRanked {
      intents[index].isRanked = true
      let origin = intents[index].origin
      let sequence = UInt64(intents[index].sequence)
      let rank = (ranks[origin] ?? 0) + 1
      ranks[origin] = rank
      base.insert(.ranked, FactValues(origin.factValue, sequence, rank, cut))
    }
    stableSets[Int(node.index)] &+= id
    if live.contains(node) { intents[index].stableHolders += 1 }
    updateSpread(of: index, &base)
  }

  private mutating func recordPosition(
    _ position: Int, of id: UInt64, at node: NodeID, _ base: inout FactBase
  ) {
    let index = index(of: id)
    let column = Int(node.index)
    if intents[index].holdings[column].position == 0 {
      intents[index].holdings[column].position = UInt32(position)
    }
    let first = intents[index].holdings[column].position
    base.insert(.placed, FactValues(node.factValue, id, UInt64(position), UInt64(first)))
  }

  private mutating func recordFired(
    _ id: UInt64, _ effect: EffectKind, at node: NodeID, _ base: inout FactBase
  ) {
    let index = index(of: id)
    let column = Int(node.index)
    let cut = UInt64(intents[index].holdings[column].cut)
    base.insert(.fired, FactValues(node.factValue, id, effect.factValue, cut))
    removeDebt(id, of: node, &base)
    if effect == .pure { return }
    let times = intents[index].holdings[column].timesFired.increment()
    base.insert(.applied, FactValues(node.factValue, id, times))
  }

  /// A Byzantine origin's parameters may not decrypt, so its effects need not fire.
  private mutating func effectIsDue(of index: Int, at target: NodeID, _ base: inout FactBase) {
    guard correct.contains(intents[index].origin), !intents[index].mayBeLost,
      intents[index].holdings[Int(target.index)].timesFired == 0
    else { return }
    addDebt(intents[index].id, of: target, &base)
  }

  private mutating func addDebt(_ id: UInt64, of node: NodeID, _ base: inout FactBase) {
    guard live.contains(node) else { return }
    debtors[id] = node
    base.insert(.owes, FactValues(node.factValue, id))
  }

  private mutating func removeDebt(_ id: UInt64, of node: NodeID, _ base: inout FactBase) {
    guard debtors[id] == node else { return }
    debtors[id] = nil
    base.set(.owes, FactValues(node.factValue, id), to: false)
  }

  private func index(of id: UInt64) -> Int {
    guard let index = indices[id] else { preconditionFailure("no node has stored intent \(id)") }
    return index
  }

  private mutating func updateSpread(of index: Int, _ base: inout FactBase) {
    let id = intents[index].id
    let liveCount = live.count
    if intents[index].stableHolders == liveCount { base.insert(.delivered, FactValues(id)) }
    let isPartial = intents[index].holders > 0 && intents[index].holders < liveCount
    guard isPartial != intents[index].isPartial else { return }
    intents[index].isPartial = isPartial
    base.set(.partial, FactValues(intents[index].origin.factValue, id), to: isPartial)
  }

  /// Forgets a restarted node's intents and convictions. The node emits those that it recovers.
  private mutating func forgetMemory(of node: NodeID, _ base: inout FactBase) {
    stableSets[Int(node.index)] = 0
    for debt in debtors where debt.value == node {
      if let index = indices[debt.key] { intents[index].mayBeLost = true }
      removeDebt(debt.key, of: node, &base)
    }
    for index in intents.indices {
      let old = intents[index].holdings[Int(node.index)]
      intents[index].holdings[Int(node.index)] = Holding(
        position: old.position, timesFired: old.timesFired)
      guard live.contains(node), old.timesStored > 0 else { continue }
      intents[index].holders -= 1
      if old.timesStable > 0 { intents[index].stableHolders -= 1 }
      updateSpread(of: index, &base)
    }
    for origin in suspects.keys {
      suspects[origin]?.convictedBy.remove(node)
      updateEvidence(against: origin, &base)
    }
  }

  private mutating func updateEvidence(against origin: NodeID, _ base: inout FactBase) {
    guard let suspect = suspects[origin] else { return }
    let convictions = suspect.convictedBy.intersection(live).count
    let hasBothHalves = suspect.rivals.contains { rivals in
      rivals.value.count { intents[index(of: $0)].holders > 0 } > 1
    }
    let hasEvidence = (convictions > 0 || hasBothHalves) && convictions < live.count
    guard hasEvidence != suspect.hasEvidence else { return }
    suspects[origin]?.hasEvidence = hasEvidence
    base.set(.evidence, FactValues(origin.factValue), to: hasEvidence)
  }
}

extension UInt8 {
  /// Adds one, saturating, and returns the new value.
  fileprivate mutating func increment() -> UInt64 {
    if self < .max { self += 1 }
    return UInt64(self)
  }
}

extension FactBase {
  fileprivate mutating func insert(_ proposition: FlatnetProposition, _ values: FactValues) {
    insert(proposition.rawValue, values)
  }

  fileprivate mutating func set(
    _ proposition: FlatnetProposition, _ values: FactValues, to holds: Bool
  ) {
    if holds { insert(proposition, values) } else { revoke(proposition.rawValue, values) }
  }
}
