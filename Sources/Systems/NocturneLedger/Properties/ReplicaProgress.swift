import NocturneKit

/// Tracks each replica's last executed slot, and the core: the replicas that are synchronous after
/// GST.
struct ReplicaProgress: Sendable {
  /// The last executed slot, by replica; nil until the replica reports one.
  private var heights: [UInt64?] = []
  private var core = NodeSet()

  /// Records which replicas are synchronous after GST.
  mutating func setSynchronousReplicas(_ core: NodeSet) {
    self.core = core
    for node in core where (heights.element(at: Int(node.index)) ?? nil) == nil {
      _ = replaceLastExecutedSlot(of: UInt16(node.index), to: 0)
    }
  }

  /// The last executed slot of each replica that is synchronous after GST.
  var coreHeights: [(replica: UInt64, height: UInt64)] {
    core.map { node in (UInt64(node.index), heights[Int(node.index)] ?? 0) }
  }

  func encode(into writer: inout CanonicalWriter) {
    for height in heights {
      writer.encode(height != nil)
      writer.put(height ?? 0)
    }
    for node in core { writer.put(node.index) }
    writer.put(UInt16(core.count))
  }

  func isSynchronous(_ replica: UInt16) -> Bool { core.contains(NodeID(Int(replica))) }

  /// Records a replica's last executed slot, and returns the previous value.
  mutating func replaceLastExecutedSlot(of replica: UInt16, to slot: UInt64) -> UInt64? {
    while heights.count <= Int(replica) { heights.append(nil) }
    defer { heights[Int(replica)] = slot }
    return heights[Int(replica)]
  }
}
