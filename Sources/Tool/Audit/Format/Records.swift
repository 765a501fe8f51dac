import NocturneKit

/// The genesis file.
struct GenesisFile {
  @Canonical
  struct Application: Canonical {
    /// Nil if the ledger accepts every event.
    let name: String?
    let clients: [String]
  }

  @Canonical
  struct Session: Keyed {
    let name: Identifier
    let domain: Identifier
    let access: SortedList<PublicKey>

    var sortKey: Identifier { name }
  }

  @Canonical
  struct Object: Keyed {
    let name: Identifier
    let node: Identifier

    var sortKey: Identifier { name }
  }

  @Canonical
  struct Domain: Keyed {
    let name: Identifier
    let nodes: SortedList<Identifier>
    let objects: SortedList<Object>
    let lag: UInt32

    var sortKey: Identifier { name }
  }

  let version: UInt32
  let replicas: UInt16
  let faults: UInt16
  let replicaKeys: [PublicKey]
  let clientKeys: [PublicKey]
  let governorKeys: [PublicKey]
  let governorThreshold: UInt16
  let sessions: SortedList<Session>
  let domains: SortedList<Domain>
  let window: UInt32
  let batchLimit: UInt32
  let checkpointInterval: UInt32
  let lanes: UInt16
  let receiptLimit: UInt16
  let clockTolerance: UInt64
  /// Nil in version 1.
  let application: Application?

  /// Nil if the key may not submit events to the application.
  func name(ofClient key: PublicKey) -> String? {
    zip(clientKeys, application?.clients ?? []).first { $0.0 == key }?.1
  }

  /// The number of governors that must sign an order.
  var governorQuorum: Int { max(1, Int(governorThreshold)) }

  /// The reason why no ledger can have this genesis; nil if there is none.
  var defect: String? {
    if !(1...3).contains(version) { return "has the unknown version \(version)" }
    if checkpointInterval == 0 { return "has a checkpoint interval of 0" }
    if replicaKeys.count != replicas || Set(replicaKeys).count != replicas {
      return "does not have one distinct key for each replica"
    }
    return Set(governorKeys).count == governorKeys.count ? nil : "lists a governor twice"
  }
}

// Written by hand, because the version decides about the last field.
extension GenesisFile: Canonical {
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    version = try reader.take()
    replicas = try reader.take()
    faults = try reader.take()
    replicaKeys = try reader.decode()
    clientKeys = try reader.decode()
    governorKeys = try reader.decode()
    governorThreshold = try reader.take()
    sessions = try reader.decode()
    domains = try reader.decode()
    window = try reader.take()
    batchLimit = try reader.take()
    checkpointInterval = try reader.take()
    lanes = try reader.take()
    receiptLimit = try reader.take()
    clockTolerance = try reader.take()
    application = version > 1 ? try reader.decode(Application.self) : nil
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.encode(all: version, replicas, faults, replicaKeys, clientKeys, governorKeys)
    writer.encode(all: governorThreshold, sessions, domains, window, batchLimit)
    writer.encode(all: checkpointInterval, lanes, receiptLimit, clockTolerance)
    if let application { writer.encode(application) }
  }
}

/// A record of a segment file.
@Canonical
enum Record: Canonical {
  /// The first record of each segment.
  case start(version: UInt32, chain: Digest, segment: UInt32)
  case slot(StoredSlot)
  /// A quorum's ANCHORs for the slot before this record.
  case anchors(slot: UInt64, SortedList<Endorsement>)
  /// A quorum's CHECKPOINTs for the slot before this record.
  case checkpoint(slot: UInt64, SortedList<Endorsement>)
  /// The governors' RESUME, which starts an epoch. Its resume slot follows.
  case resume(ResumeOrder, SortedList<Endorsement>)
  case rejections(Rejections, Signature)
  /// The last record of the ledger.
  case seal(Seal, Signature)
  /// The application's results for the events of the next slot.
  case results([ApplicationEffect.Result])
}

/// An executed slot: the batch, its commit certificate and its results.
@Canonical
struct StoredSlot: Canonical {
  @Canonical
  struct Batch: Canonical {
    let slot: UInt64
    /// The primary's clock in microseconds.
    let time: UInt64
    let epoch: UInt32
    let commands: [SignedRequest]
  }

  @Canonical
  struct Header: Canonical {
    let epoch: UInt32
    let slot: UInt64
    let previous: Digest
    let batch: Digest
    let outcomes: Digest
    let state: Digest
  }

  let batch: Batch
  let view: UInt32
  let commits: SortedList<Endorsement>
  let outcomes: [OutcomeHash]
  let header: Header
}

@Canonical
struct SignedRequest: Canonical {
  let request: Request
  let signature: Signature
}

/// A client's command.
@Canonical
struct Request: Canonical {
  enum Kind: UInt8, Canonical {
    case stateTransition, teleport, registerKey, revokeKey, openSession, closeSession, quarantine
    case application
  }

  let lane: Lane
  let sequence: UInt64
  let session: Identifier
  let kind: Kind
  let payload: [UInt8]
  let expectedHead: SessionHead?
  let expireSlot: UInt64?
  let clientTime: UInt64

  var client: PublicKey { lane.client }
}

@Canonical
struct Lane: Comparable, Canonical {
  let client: PublicKey
  let number: UInt16

  static func < (left: Self, right: Self) -> Bool {
    left.client == right.client ? left.number < right.number : left.client < right.client
  }
}

/// The number and the hash of a session's latest event.
@Canonical
struct SessionHead: Canonical {
  let sequence: UInt64
  let hash: Digest
}

@Canonical
struct OutcomeHash: Canonical {
  enum Kind: UInt8, Canonical {
    case none, event, receipt
  }

  let kind: Kind
  let hash: Digest

  static var skipped: Self { Self(kind: .none, hash: .zero) }
}

@Canonical
struct ResumeOrder: Canonical {
  /// The new epoch.
  let epoch: UInt32
  let baseSlot: UInt64
  let baseExecution: Digest
  /// The last slot that the new epoch keeps.
  let cut: UInt64
  let cutExecution: Digest
  /// The digest of the resume slot's batch.
  let batch: Digest
  /// The replicas that this and all earlier RESUMEs have removed.
  let removed: SortedList<UInt16>
}

/// A replica's summary of the unauthenticated requests in one interval.
@Canonical
struct Rejections: Canonical {
  let epoch: UInt32
  let replica: UInt16
  let interval: UInt64
  let count: UInt64
  let root: Digest
}

/// A replica's statement of where its copy of the ledger ends.
@Canonical
struct Seal: Canonical {
  let slot: UInt64
  /// The hash chain over all earlier records.
  let records: Digest
  let replica: UInt16
}
