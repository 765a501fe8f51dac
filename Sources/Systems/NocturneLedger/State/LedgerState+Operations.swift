import NocturneKit

/// The operation of each command kind (rule 9). All checks come before any change, so a rejected
/// command has no partial effect.
extension LedgerState {
  /// Performs a command's operation in the domain with the given index.
  ///
  /// - Returns: The reason for rejecting the command; nil on success.
  mutating func performOperation(
    _ command: Command, in domain: Int?, at logPosition: LogPosition, setup: LedgerSetup,
    crypto: inout some CryptoVerifier & ~Copyable
  ) -> RejectionReason? {
    guard let domain else { return .invariantViolation }
    switch command.kind {
    case .stateTransition: return applyStateOperations(command, domain)
    case .teleport: return moveObject(command, domain, logPosition, setup)
    case .registerKey: return registerKey(command, logPosition, setup, &crypto)
    case .revokeKey: return revokeKey(command, logPosition, setup)
    case .openSession: return openSession(command, &crypto)
    case .closeSession: return closeSession(command, domain)
    case .application: return nil  // See `fold`.
    case .quarantineDomain: return setDomainQuarantine(command, setup, &crypto)
    }
  }

  /// The index of the domain that an `openSession` command names.
  func domainIndexOfNewSession(_ command: Command) -> Int? {
    guard let opening = try? OpenSessionPayload(canonicalBytes: command.payload) else { return nil }
    return domains.firstIndex { $0.name == opening.domain }
  }

  private mutating func applyStateOperations(_ command: Command, _ domain: Int) -> RejectionReason?
  {
    guard let operations = try? [StateOperation](canonicalBytes: command.payload) else {
      return .invariantViolation
    }
    // Check for overflow first. One command may add to the same counter several times.
    var sums: [(key: Name, value: Int64)] = []
    for case .add(let key, let amount) in operations {
      let known = sums.firstIndex { $0.key == key }
      let before =
        known.map { sums[$0].value } ?? domains[domain].counterValue(command.session, key)
      let (sum, overflow) = before.addingReportingOverflow(amount)
      if overflow { return .invariantViolation }
      if let known { sums[known].value = sum } else { sums.append((key, sum)) }
    }
    for operation in operations {
      switch operation {
      case .put(let key, let value):
        domains[domain].entries[.value(command.session, key)] = .value(value)
      case .delete(let key): domains[domain].entries[.value(command.session, key)] = nil
      case .add: break  // Applied below.
      }
    }
    for (key, sum) in sums {
      domains[domain].entries[.counter(command.session, key)] = .counter(sum)
    }
    return nil
  }

  private mutating func moveObject(
    _ command: Command, _ domain: Int, _ logPosition: LogPosition, _ setup: LedgerSetup
  ) -> RejectionReason? {
    guard let order = try? MoveObjectPayload(canonicalBytes: command.payload),
      order.domain == domains[domain].name, order.from != order.to,
      let owner = domains[domain].placement(order.object)
    else { return .invariantViolation }
    let nodes = domains[domain].header.nodes
    guard nodes.contains(order.from), nodes.contains(order.to) else { return .invariantViolation }
    let key = DomainKey.placement(order.object)
    let moved = DomainValue.placement(
      ObjectPlacement(node: order.to, version: owner.version + 1, lastCommand: logPosition.hash))
    if setup.mutant(.movesBeforeCheck) { domains[domain].entries[key] = moved }
    if setup.mutant(.takesBeforeCheck) { domains[domain].entries[key] = nil }
    var isCurrent = owner.version == order.expectedVersion
    if setup.mutant(.skipObjectVersion) { isCurrent = true }
    guard owner.node == order.from else { return .teleportNotOwner }
    guard isCurrent else { return .teleportVersion }
    domains[domain].entries[key] = moved
    return nil
  }

  private mutating func registerKey(
    _ command: Command, _ logPosition: LogPosition, _ setup: LedgerSetup,
    _ crypto: inout some CryptoVerifier & ~Copyable
  ) -> RejectionReason? {
    guard let registration = try? KeyRegistration(canonicalBytes: command.payload),
      keys[registration.key] == nil
    else { return .invariantViolation }
    let isGovernor = setup.genesis.governorKeys.contains(command.client)
    let (signer, _) = keys.findPosition(command.client)
    // A key may be rotated only once, even within one slot.
    guard isGovernor || keys.values[signer].revokedSlot == nil else { return .invariantViolation }
    let proof = KeyRegistration.PossessionProofBody(
      key: registration.key, registrar: command.client)
    guard crypto.verify(registration.signature, of: proof, .keyProof, by: registration.key) else {
      return .forbidden
    }
    if !isGovernor { keys.update(at: signer) { $0.revokedSlot = logPosition.slot } }
    keys[registration.key] = KeyStatus(addedSlot: logPosition.slot)
    return nil
  }

  private mutating func revokeKey(
    _ command: Command, _ logPosition: LogPosition, _ setup: LedgerSetup
  ) -> RejectionReason? {
    guard let key = try? PublicKey(canonicalBytes: command.payload) else {
      return .invariantViolation
    }
    let (position, found) = keys.findPosition(key)
    guard found, keys.values[position].revokedSlot == nil else { return .invariantViolation }
    guard key == command.client || setup.genesis.governorKeys.contains(command.client) else {
      return .forbidden
    }
    keys.update(at: position) { $0.revokedSlot = logPosition.slot }
    return nil
  }

  private mutating func openSession(
    _ command: Command, _ crypto: inout some CryptoVerifier & ~Copyable
  ) -> RejectionReason? {
    guard findSession(command.session) == nil,
      let opening = try? OpenSessionPayload(canonicalBytes: command.payload),
      let domain = domains.firstIndex(where: { $0.name == opening.domain })
    else { return .invariantViolation }
    domains[domain].entries[.session(command.session)] = .session(
      SessionState(
        access: opening.access, head: Self.initialHashChainHead(of: command.session, &crypto)))
    return nil
  }

  private mutating func closeSession(_ command: Command, _ domain: Int) -> RejectionReason? {
    guard command.payload.isEmpty else { return .invariantViolation }
    guard var session = domains[domain].session(command.session) else { return nil }
    session.isOpen = false
    domains[domain].entries[.session(command.session)] = .session(session)
    return nil
  }

  private mutating func setDomainQuarantine(
    _ command: Command, _ setup: LedgerSetup, _ crypto: inout some CryptoVerifier & ~Copyable
  ) -> RejectionReason? {
    guard let order = try? QuarantinePayload(canonicalBytes: command.payload) else {
      return .invariantViolation
    }
    guard let domain = domains.firstIndex(where: { $0.name == order.body.domain }) else {
      return .forbidden
    }
    var header = domains[domain].header
    let governors = setup.genesis.governorKeys
    var valid = 0
    for endorsement in order.endorsements where Int(endorsement.replica) < governors.count {
      let key = governors[Int(endorsement.replica)]
      if keys[key]?.revokedSlot == nil,
        crypto.verify(endorsement.signature, of: order.body, .quarantine, by: key)
      {
        valid += 1
      }
    }
    guard header.version.saturatingSum(with: 1) == order.body.version, valid > 0,
      valid >= Int(setup.genesis.governorThreshold)
    else { return .forbidden }
    header.isQuarantined = order.body.isOn
    header.version = order.body.version
    domains[domain].entries[.header(order.body.domain)] = .header(header)
    return nil
  }
}
