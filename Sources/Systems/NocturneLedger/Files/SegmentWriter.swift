import NocturneKit

/// A record of a ledger's segment file. `TheLedger.md` describes the format.
@Canonical
enum SegmentRecord: Canonical {
  case start(version: UInt32, chain: Digest, segment: UInt32)
  case slot(SlotRecord<Ledger>, ExecutionHeader)
  case anchors(slot: UInt64, [ReplicaSignature])
  case checkpoint(slot: UInt64, [ReplicaSignature])
  case resume(ResumeCertificate)
  case rejections(RejectionSummary)
  case seal(SealBody, Signature)
  case results([ApplicationEffect.Result])
}

/// A replica's statement of where its copy of the ledger ends.
@Canonical
struct SealBody: Canonical {
  var slot: UInt64
  /// The hash chain over all earlier records.
  var records: Digest
  var replica: UInt16
}

/// Appends records to the segment files of a ledger.
package struct SegmentWriter {
  /// The size in bytes after which the next record starts a new segment.
  var segmentSize = 1 << 20
  /// The complete files. A caller may take them out to save memory.
  package var files: [(path: String, bytes: [UInt8])]
  private let chain: Digest
  private var segment: [UInt8] = []
  private var segmentCount: UInt32 = 0
  private var records = Digest.zero

  init(_ genesis: Genesis) {
    files = [("genesis", genesis.canonicalBytes)]
    chain = genesis.chain
  }

  mutating func append(_ record: SegmentRecord) {
    if segment.isEmpty { openSegment() }
    frame(record)
    if segment.count >= segmentSize { closeSegment() }
  }

  /// Ends the ledger with a replica's signature over all records.
  mutating func seal(slot: UInt64, replica: UInt16, key: SigningKey, _ crypto: CryptoProvider) {
    if segment.isEmpty { openSegment() }
    let body = SealBody(slot: slot, records: records, replica: replica)
    frame(.seal(body, crypto.sign(body, Tag("seal"), with: key)))
    closeSegment()
  }

  private mutating func openSegment() {
    segmentCount += 1
    frame(.start(version: 1, chain: chain, segment: segmentCount))
  }

  private mutating func frame(_ record: SegmentRecord) {
    let body = record.canonicalBytes
    let hash = Hashing.blake2b(body).bytes
    segment += UInt32(body.count).canonicalBytes + body + hash[..<8]
    records = Hashing.blake2b(records.bytes + hash)
  }

  private mutating func closeSegment() {
    let padding = String(repeating: "0", count: max(0, 6 - "\(segmentCount)".count))
    files.append(("\(padding)\(segmentCount).segment", segment))
    segment = []
  }
}
