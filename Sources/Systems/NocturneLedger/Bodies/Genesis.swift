import NocturneKit

/// The initial configuration of a ledger. Its hash is the chain ID.
package struct Genesis: Canonical {
  /// The number of replicas n.
  package var replicas: UInt16
  /// The number of Byzantine replicas that the ledger tolerates, f.
  package var faults: UInt16
  package var replicaKeys: [PublicKey]
  package var clientKeys: [PublicKey]
  /// The keys of the governors, who may register and revoke keys and quarantine domains.
  package var governorKeys: [PublicKey]
  /// The number of governor signatures that a quarantine order needs.
  package var governorThreshold: UInt16
  /// The sessions that are open from the start, ascending by name.
  package var sessions: [GenesisSession]
  /// The domains, ascending by name.
  package var domains: [GenesisDomain]
  package var parameters: GenesisParameters
  /// Set in version 3 of the encoding, and nil in version 1.
  package var application: GenesisApplication?

  /// The chain identifier: SHA-256 of the canonical bytes.
  package var chain: Digest { Hashing.sha256(canonicalBytes) }

  package static var untrustedType: Any.Type? { nil }

  package func encode(into writer: inout CanonicalWriter) {
    writer.put(UInt32(application == nil ? 1 : 3))
    writer.put(replicas)
    writer.put(faults)
    writer.encode(replicaKeys)
    writer.encode(clientKeys)
    writer.encode(governorKeys)
    writer.put(governorThreshold)
    writer.encode(sessions)
    writer.encode(domains)
    writer.encode(parameters)
    if let application { writer.encode(application) }
  }
}

extension Genesis {
  /// - Throws: `CanonicalError`, also for another version or unsorted names.
  package init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let version: UInt32 = try reader.take()
    guard version == 1 || version == 3 else {
      throw .unknownTag(UInt64(version), at: reader.offset - 4)
    }
    replicas = try reader.take()
    faults = try reader.take()
    replicaKeys = try reader.decode()
    clientKeys = try reader.decode()
    governorKeys = try reader.decode()
    governorThreshold = try reader.take()
    let start = reader.offset
    sessions = try reader.decode()
    domains = try reader.decode()
    guard sessions.isStrictlyAscending(by: \.name),
      domains.isStrictlyAscending(by: \.name)
    else { throw .notCanonical("names out of order", at: start) }
    parameters = try reader.decode()
    if version == 3 { application = try reader.decode(GenesisApplication.self) }
  }
}

/// A session that is open from the start.
@Canonical
package struct GenesisSession: Canonical {
  package var name: Name
  package var domain: Name
  /// The keys that may use the session, sorted. If empty, every key may.
  package var access: [PublicKey] = []

  func validate() throws(InvalidValue) {
    try access.requireAscending("keys", by: \.self)
  }
}

/// A domain: a set of virtual nodes, and the initial placement of objects on them.
@Canonical
package struct GenesisDomain: Canonical {
  /// An object and the virtual node on which it starts.
  @Canonical
  package struct InitialObjectPlacement: Canonical {
    package var object: Name
    package var node: Name
  }

  package var name: Name
  /// The virtual nodes, strictly ascending.
  package var nodes: [Name] = []
  /// The objects, strictly ascending.
  package var objects: [InitialObjectPlacement] = []
  /// The number of slots by which a replica may stay behind another (Λ in the paper).
  package var lag: UInt32 = 16

  func validate() throws(InvalidValue) {
    try nodes.requireAscending("nodes", by: \.self)
    try objects.requireAscending("objects", by: \.object)
  }
}

/// The limits that all replicas must share.
@Canonical
package struct GenesisParameters: Hashable, Canonical {
  /// The distance between PBFT's low and high watermarks, W.
  package var window: UInt32 = 64
  /// The maximum number of commands in a new batch.
  package var batchLimit: UInt32 = 64
  /// The number of slots between checkpoints, K.
  package var checkpointInterval: UInt32 = 16
  /// The maximum number of lanes (independent command streams) of a client.
  package var lanes: UInt16 = 16
  /// The maximum number of rejection receipts that a client gets for wrong sequence numbers, in one
  /// checkpoint interval.
  package var receiptLimit: UInt16 = 64
  /// The maximum difference between a new proposal's timestamp and a backup's clock, in
  /// microseconds.
  package var clockTolerance: UInt64 = 2_000_000
}
