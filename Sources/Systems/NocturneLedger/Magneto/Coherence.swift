import NocturneKit

/// Magneto's comparison of the peers' ANCHORs with this replica's log (`Protocol.md`, "Coherence").
///
/// Replicas are compared at the same slot. A peer that only lags raises an alarm. A peer that signs
/// another digest for a final slot is faulty, and is quarantined.
@Canonical
struct Coherence: Canonical {
  /// For each peer, one unverified ANCHOR for a slot that is not executed here yet.
  private var early = OrderedMap<UInt16, Anchor>()
  /// For each peer, its latest verified ANCHOR that differs from this log.
  private var dissent = OrderedMap<UInt16, Anchor>()
  /// For each quarantined peer, the ANCHOR that proves it faulty. Lag alarms skip these peers.
  private(set) var quarantined = OrderedMap<UInt16, Anchor>()
  private var lagging = NodeSet()
  /// The height assumed for a peer that has reported none. After a restart it is nil until more
  /// than f peers have reported theirs.
  private var assumedHeight: UInt64? = 0

  /// A restart loses the peers' heights, so a peer without one need not be behind.
  mutating func didRestart() { assumedHeight = nil }

  /// Keeps an ANCHOR for ``review(_:_:)``. A forwarded ANCHOR is ignored, so a peer cannot
  /// overwrite another peer's entry.
  mutating func receive(_ anchor: Anchor, from sender: NodeID, _ xavier: Xavier) {
    let body = anchor.body
    let peer = sender.index
    guard body.replica == peer, body.epoch == xavier.configuration.epoch,
      xavier.configuration.isReplica(sender), body.slot <= early[peer]?.body.slot ?? .max
    else { return }
    early[peer] = anchor
  }

  /// Compares the ANCHORs of executed slots, and updates the alarms. Call it after every step.
  ///
  /// - Returns: The verified ANCHORs that were found to differ from this log.
  mutating func review(_ xavier: Xavier, _ context: inout Context<Ledger>) -> [AnchorBody] {
    var differing: [AnchorBody] = []
    for pair in early where pair.value.body.slot <= xavier.log.lastExecuted {
      let anchor = pair.value
      let body = pair.value.body
      early[body.replica] = nil
      guard let entry = xavier.log[body.slot], entry.execution != body.execution,
        xavier.configuration.verify(anchor, .anchor, by: body.replica, &context)
      else { continue }
      differing.append(body)
      if quarantined[body.replica] == nil { dissent[body.replica] = anchor }
    }
    for pair in dissent where pair.value.body.slot <= xavier.log.lastFinal {
      quarantine(pair.key, for: pair.value, xavier, &context)
    }
    raiseLagAlarms(xavier, &context)
    return differing
  }

  /// Whether more than f peers have signed this digest. Then this replica's own result is wrong.
  func isConfirmed(_ body: AnchorBody, faults: Int) -> Bool {
    dissent.count { $0.value.body.execution == body.execution } > faults
  }

  private mutating func quarantine(
    _ peer: UInt16, for proof: Anchor, _ xavier: Xavier, _ context: inout Context<Ledger>
  ) {
    dissent[peer] = nil
    quarantined[peer] = proof
    context.observe(.quarantined(replica: xavier.id, peer: peer))
    context.measure(.count("quarantines"))
  }

  private mutating func raiseLagAlarms(_ xavier: Xavier, _ context: inout Context<Ledger>) {
    let setup = xavier.application.setup
    if assumedHeight == nil {
      let heights = xavier.peers.map { xavier.height(of: $0) }.filter { $0 > 0 }.sorted(by: >)
      assumedHeight = heights.dropFirst(xavier.configuration.faults).first
    }
    for peer in xavier.peers where quarantined.isEmpty || quarantined[peer.index] == nil {
      let reported = xavier.height(of: peer)
      guard let height = reported > 0 ? reported : assumedHeight,
        height.saturatingSum(with: UInt64(setup.maxLag)) < xavier.log.lastFinal
      else {
        lagging.remove(peer)
        continue
      }
      guard lagging.insert(peer) else { continue }
      context.observe(.lagAlarm(replica: xavier.id, peer: peer.index))
      context.measure(.count("lag alarms"))
      if setup.mutant(.quarantinesLaggards) {
        context.observe(.quarantined(replica: xavier.id, peer: peer.index))
      }
    }
  }
}

extension Replica {
  /// Sends a peer the certificates up to a slot, so that it can prove a fork.
  func compare(through slot: UInt64, with peer: NodeID, _ context: inout Context<Ledger>) {
    guard setup.operators.halts, xavier.configuration.isReplica(peer) else { return }
    context.send(
      operators: .compare(xavier.certificates(through: slot), viewChanges: xavier.lastViewChanges),
      to: peer)
  }

  /// Handles peers whose ANCHORs differ from this log. The cause may be a fork, so it sends
  /// COMPARE. If more than f peers agree, it records a health failure.
  mutating func checkCoherence(_ context: inout Context<Ledger>) {
    for body in coherence?.review(xavier, &context) ?? [] {
      compare(through: body.slot, with: NodeID(Int(body.replica)), &context)
      var isOutvoted = coherence?.isConfirmed(body, faults: xavier.configuration.faults) == true
      if setup.mutant(.peerBlame) { isOutvoted = true }
      if isOutvoted { modes?.health.record(.outvoted) }
    }
  }
}
