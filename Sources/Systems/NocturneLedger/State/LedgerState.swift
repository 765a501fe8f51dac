import NocturneKit

/// The replicated state machine. It changes only by ``apply(_:hashes:setup:crypto:)``.
@Canonical
package struct LedgerState: Canonical {
  package internal(set) var epoch: UInt32 = 0
  /// The last slot that was applied; 0 before the first.
  package internal(set) var slot: UInt64 = 0
  /// The last timestamp used, in microseconds. Later events get greater timestamps.
  package internal(set) var lastTime: UInt64 = 0
  /// Sorted by name.
  var domains: [DomainState] = []
  var keys = MerkleMap<PublicKey, KeyStatus>()
  var lanes = MerkleMap<LaneKey, LaneExecutionState>()
  /// The executed commands that could still be submitted again, sorted by hash.
  var executedCommands: [ExecutedCommand] = []
  /// A hash chain over the executed commands. It restarts at each checkpoint.
  var executedDigest = Digest.zero

  /// The state before slot 1.
  package init(setup: LedgerSetup, crypto: inout some CryptoVerifier & ~Copyable) {
    let genesis = setup.genesis
    for domain in genesis.domains {
      var state = DomainState(name: domain.name)
      state.entries[.header(domain.name)] = .header(
        DomainHeader(nodes: domain.nodes, lag: domain.lag))
      for placement in domain.objects {
        state.entries[.placement(placement.object)] = .placement(
          ObjectPlacement(node: placement.node, version: 0, lastCommand: .zero))
      }
      for session in genesis.sessions where session.domain == domain.name {
        state.entries[.session(session.name)] = .session(
          SessionState(
            access: session.access, head: Self.initialHashChainHead(of: session.name, &crypto)))
      }
      domains.append(state)
    }
    for key in genesis.clientKeys + genesis.governorKeys { keys[key] = KeyStatus(addedSlot: 0) }
  }

  /// The head of a session before its first event.
  static func initialHashChainHead(
    of session: Name, _ crypto: inout some CryptoVerifier & ~Copyable
  ) -> LatestSessionEvent {
    LatestSessionEvent(sequence: 0, hash: crypto.hash(session, .session))
  }

  /// Returns a session and the index of its domain.
  func findSession(_ name: Name) -> (domain: Int, session: SessionState)? {
    for index in domains.indices {
      if let session = domains[index].session(name) { return (index, session) }
    }
    return nil
  }

  /// Looks up an executed command; nil if it is unknown or was pruned.
  func findExecutedCommand(_ hash: Digest) -> ExecutedCommand? {
    let position = executedCommands.prefixCount(where: { $0.hash < hash })
    return position < executedCommands.count && executedCommands[position].hash == hash
      ? executedCommands[position] : nil
  }

  /// The state digest: the Merkle root over the roots of the domains, keys and lanes, and a hash of
  /// the remaining fields.
  mutating func digest(
    setup: LedgerSetup, crypto: inout some CryptoVerifier & ~Copyable
  ) -> Digest { merkleTree(setup: setup, crypto: &crypto).root }

  /// The number of leaves of ``merkleTree(setup:crypto:)`` that follow those of the domains.
  static let partsAfterDomains = 3

  mutating func merkleTree(
    setup: LedgerSetup, crypto: inout some CryptoVerifier & ~Copyable
  ) -> MerkleTree {
    let empty = setup.emptyTree
    var parts: [Digest] = []
    parts.reserveCapacity(domains.count + Self.partsAfterDomains)
    for index in domains.indices {
      parts.append(domains[index].computeRootHash(&crypto, empty: empty))
    }
    parts.append(keys.computeRootHash(&crypto, empty: empty))
    parts.append(lanes.computeRootHash(&crypto, empty: empty))
    let rest = GlobalStateHashInput(
      epoch: epoch, lastTime: lastTime, executedCommands: executedDigest)
    parts.append(crypto.hash(rest, .global))
    return MerkleTree(of: parts, in: DomainSeparator(chain: setup.chain), crypto.hashCache)
  }

}

/// The fields of the state that are outside the Merkle maps, for hashing.
@Canonical
private struct GlobalStateHashInput: Canonical {
  let epoch: UInt32
  let lastTime: UInt64
  let executedCommands: Digest
}
