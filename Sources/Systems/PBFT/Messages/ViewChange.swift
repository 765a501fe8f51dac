import NocturneKit

/// A VIEWCHANGE: a replica stops voting in earlier views, and reports what it has prepared.
public typealias ViewChange = Signed<ViewChangeBody>

/// The signed part of a VIEWCHANGE.
public struct ViewChangeBody: Hashable, Canonical {
  public var epoch: UInt32
  public var newView: UInt32
  /// The replica's stable checkpoint; nil before the first.
  public var checkpoint: CheckpointProof?
  /// The certificate of the highest view for each prepared slot above the checkpoint, ascending.
  public var prepared: [PreparedCertificate]
  public var replica: UInt16

  package var stableSlot: UInt64 { checkpoint?.slot ?? 0 }
}

extension ViewChangeBody {
  public static var untrustedType: Any.Type? { nil }

  public func encode(into writer: inout CanonicalWriter) {
    writer.put(epoch)
    writer.put(newView)
    writer.put(stableSlot)
    writer.encode(checkpoint)
    writer.encode(prepared)
    writer.put(replica)
  }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    epoch = try reader.take()
    newView = try reader.take()
    let start = reader.offset
    let stable: UInt64 = try reader.take()
    checkpoint = try reader.decode()
    guard stable == checkpoint?.slot ?? 0 else {
      throw .notCanonical("a stable slot without its proof", at: start)
    }
    prepared = try reader.decode()
    guard prepared.isStrictlyAscending(by: { $0.body.slot }) else {
      throw .notCanonical("certificates out of order", at: start)
    }
    replica = try reader.take()
  }
}

extension [ViewChange] {
  var highestCheckpoint: CheckpointProof? {
    compactMap { $0.body.checkpoint }.max { $0.slot < $1.slot }
  }
}

/// A NEWVIEW: the new primary proves that a quorum has left the earlier views.
public typealias NewView = Signed<NewViewBody>

/// The signed part of a NEWVIEW.
@Canonical
public struct NewViewBody: Hashable, Canonical {
  public var epoch: UInt32
  public var newView: UInt32
  /// The VIEWCHANGEs of a quorum, ascending by replica.
  public var viewChanges: [ViewChange]
  /// PREPREPAREs without batches for the slots that may be decided, ascending by slot.
  public var proposals: [Signed<ProposalBody>]

  func validate() throws(InvalidValue) {
    try viewChanges.requireAscending("view changes", by: \.body.replica)
    try proposals.requireAscending("proposals", by: \.body.slot)
  }
}
