import NocturneKit

/// Passes each ``OperatorFact`` to the formulas, and derives those that depend on earlier facts.
@Canonical
struct OperatorTracker: Canonical {
  @Canonical
  struct ReplicaHistory: Canonical {
    var mode: ReplicaMode?
    /// The ticks in the current mode, up to `hold`.
    var ticks: UInt16 = 0
    var hold: UInt16 = 0
    var epoch: UInt32 = 0
  }

  var correct = NodeSet()
  /// The replicas that must recover: all at first, and the core after GST.
  private var core: NodeSet?
  private var replicas = OrderedMap<UInt16, ReplicaHistory>()
  /// By epoch, the highest slot that was final at a replica when it halted.
  private var lastFinal = OrderedMap<UInt32, UInt64>()
  /// By epoch, the lowest slot with conflicting certificates.
  private var firstConflict = OrderedMap<UInt32, UInt64>()

  /// Whether the fact can affect any formula that is being checked.
  static func isRelevant(_ fact: OperatorFact, _ base: FactBase) -> Bool {
    if base.isUsedByFormula(fact.proposition) { return true }
    return switch fact {
    case .tick: base.usesAny("switched")
    case .entered: base.usesAny("switched", "mode", "recovering")
    case .halted, .resuming: base.usesAny("resumed")
    case .member: base.usesAny("faulty", "withinBound", "execAfterResume", "resumed", "view")
    default: false
    }
  }

  mutating func recordStabilisation(core: NodeSet, _ base: inout FactBase) {
    self.core = core
    for replica in replicas.keys where !core.contains(NodeID(Int(replica))) {
      base.revoke(OperatorFact.recovering(replica: replica))
    }
  }

  func recordExecution(
    by replica: UInt16, slot: UInt64, _ execution: Digest, _ base: inout FactBase
  ) {
    guard case let epoch = epoch(of: replica), epoch > 0 else { return }
    base.insert(OperatorFact.execAfterResume(epoch: epoch, slot: slot, execution: execution))
  }

  @discardableResult
  func recordFaulty(among replicas: Int, _ base: inout FactBase) -> NodeSet {
    let faulty = NodeSet(0..<replicas).subtracting(correct)
    for node in faulty { base.insert(OperatorFact.faulty(replica: node.index)) }
    return faulty
  }

  func epoch(of replica: UInt16) -> UInt32 { replicas[replica]?.epoch ?? 0 }

  mutating func project(_ fact: OperatorFact, _ base: inout FactBase) {
    switch fact {
    case .observed(let replica, _):
      // An observer cannot know which replicas are correct.
      guard correct.contains(NodeID(Int(replica))) else { return }
    case .tick(let replica, let hold):
      var history = replicas[replica] ?? ReplicaHistory()
      history.ticks = min(history.ticks + 1, hold)
      history.hold = hold
      replicas[replica] = history
    case .entered(let replica, let mode, let onTick):
      recordMode(mode, of: replica, onTick: onTick, &base)
    case .halted(_, let epoch, let conflict, let final, _, _):
      lastFinal[epoch] = max(lastFinal[epoch] ?? 0, final)
      firstConflict[epoch] = min(firstConflict[epoch] ?? .max, conflict)
    case .resuming(let replica, let cut, let execution, let conflict):
      let epoch = epoch(of: replica)
      let uncontested = min(lastFinal[epoch] ?? 0, min(firstConflict[epoch] ?? .max, conflict) - 1)
      base.insert(OperatorFact.resumed(cut: cut, execution: execution, uncontested: uncontested))
    case .member(let replica, let epoch, let count, let faults, let removed):
      replicas[replica, default: ReplicaHistory()].epoch = epoch
      let faulty = recordFaulty(among: count, &base)
      // The property Accountable checks that only faulty replicas are removed.
      if faulty.count - removed <= faults { base.insert(OperatorFact.withinBound(epoch: epoch)) }
    default: break
    }
    base.insert(fact)
  }

  private mutating func recordMode(
    _ mode: ReplicaMode, of replica: UInt16, onTick: Bool, _ base: inout FactBase
  ) {
    var history = replicas[replica] ?? ReplicaHistory()
    if onTick {
      base.insert(OperatorFact.switched(replica: replica, ticks: history.ticks, hold: history.hold))
    }
    if let old = history.mode { base.revoke(OperatorFact.mode(replica: replica, mode: old)) }
    base.insert(OperatorFact.mode(replica: replica, mode: mode))
    if mode == .degraded || mode == .verifying, core?.contains(NodeID(Int(replica))) ?? true {
      base.insert(OperatorFact.recovering(replica: replica))
    } else {
      base.revoke(OperatorFact.recovering(replica: replica))
    }
    history.mode = mode
    history.ticks = 0
    replicas[replica] = history
  }
}
