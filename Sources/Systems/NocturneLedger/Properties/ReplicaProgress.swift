import NocturneKit

/// Tracks each replica's last executed slot, and the core: the replicas that are synchronous after
/// GST.
struct ReplicaProgress: Sendable {
  /// The last executed slot, by replica; nil until the replica reports one.
  private var heights: [UInt64?] = []
  private var core = NodeSet()

  /// Records which replicas are synchronous after GST, and emits their heights.
  mutating func recordStabilisation(core: NodeSet, _ base: inout FactBase) {
    self.core = core
    for node in core {
      let index = allocateIndex(of: node.index)
      let height = heights[index] ?? 0
      heights[index] = height
      base.insert(.coreHeight, FactValues(UInt64(index), height))
    }
  }

  /// Replaces a replica's last executed slot.
  mutating func recordHeight(_ slot: UInt64, of replica: UInt16, _ base: inout FactBase) {
    let index = allocateIndex(of: replica)
    func replace(_ proposition: LedgerProjection.PropositionID) {
      if let old = heights[index] {
        base.revoke(proposition.rawValue, FactValues(UInt64(replica), old))
      }
      base.insert(proposition, FactValues(UInt64(replica), slot))
    }
    replace(.height)
    if core.contains(NodeID(index)) { replace(.coreHeight) }
    heights[index] = slot
  }

  func encode(into writer: inout CanonicalWriter) {
    for height in heights {
      writer.encode(height != nil)
      writer.put(height ?? 0)
    }
    for node in core { writer.put(node.index) }
    writer.put(UInt16(core.count))
  }

  private mutating func allocateIndex(of replica: UInt16) -> Int {
    while heights.count <= Int(replica) { heights.append(nil) }
    return Int(replica)
  }
}
