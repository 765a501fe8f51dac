import NocturneCryptography
import NocturneMachine

@Canonical
private enum Change: Canonical {
  case put(Identifier, [UInt8])
  case delete(Identifier)
  case add(Identifier, Int64)
}

@Canonical
private struct Teleport: Canonical {
  let domain: Identifier
  let object: Identifier
  let from: Identifier
  let to: Identifier
  let version: UInt64
}

@Canonical
private struct NewKey: Canonical {
  let key: PublicKey
  let proof: Signature
}

/// The payload that opens a session.
@Canonical
struct Opening: Canonical {
  let domain: Identifier
  let access: SortedList<PublicKey>
}

@Canonical
private struct QuarantineOrder: Canonical {
  let domain: Identifier
  let isOn: Bool
  let version: UInt64
  let governors: SortedList<Endorsement>
}

// Rule 9. Each function returns the reason for a receipt, or changes the state and returns nil.
extension AuditedState {
  mutating func perform(_ request: Request, hash: Digest, in domain: Int?) -> Refusal.Reason? {
    guard let domain else { return .invariantViolation }
    let payload = request.payload
    do throws(CanonicalError) {
      switch request.kind {
      case .stateTransition:
        return apply(try [Change](canonicalBytes: payload), to: request.session, in: domain)
      case .teleport: return move(try Teleport(canonicalBytes: payload), in: domain, command: hash)
      case .registerKey: return register(try NewKey(canonicalBytes: payload), by: request.client)
      case .revokeKey: return revoke(try PublicKey(canonicalBytes: payload), by: request.client)
      case .quarantine: return quarantine(try QuarantineOrder(canonicalBytes: payload))
      case .application: break  // See `fold`.
      case .openSession:
        guard domainOfSession[request.session] == nil else { return .invariantViolation }
        openSession(
          request.session, in: domain, access: try Opening(canonicalBytes: payload).access)
      case .closeSession:
        guard payload.isEmpty else { return .invariantViolation }
        updateSession(request.session) { $0.isOpen = false }
      }
      return nil
    } catch {
      return .invariantViolation
    }
  }

  private mutating func apply(_ changes: [Change], to session: Identifier, in domain: Int)
    -> Refusal.Reason?
  {
    var replaced: [(key: EntryKey, value: EntryValue?)] = []
    for change in changes {
      let key: EntryKey
      var value: EntryValue?
      switch change {
      case .put(let name, let bytes):
        key = .value(session: session, name)
        value = .value(bytes)
      case .delete(let name): key = .value(session: session, name)
      case .add(let name, _): key = .counter(session: session, name)
      }
      let old = domains[domain][key]
      if case .add(_, let amount) = change {
        let count: Int64 = if case .counter(let count) = old { count } else { 0 }
        let (sum, overflow) = count.addingReportingOverflow(amount)
        if overflow {
          for (key, value) in replaced.reversed() { domains[domain][key] = value }
          return .invariantViolation
        }
        value = .counter(sum)
      }
      if changes.count > 1 { replaced.append((key, old)) }
      domains[domain][key] = value
    }
    return nil
  }

  private mutating func move(_ order: Teleport, in domain: Int, command: Digest) -> Refusal.Reason?
  {
    let declared = genesis.domains.items[domain]
    guard order.domain == declared.name, order.from != order.to,
      declared.nodes.contains(order.from), declared.nodes.contains(order.to),
      case .object(let node, let version, _) = domains[domain][.object(order.object)]
    else { return .invariantViolation }
    guard node == order.from else { return .teleportNotOwner }
    guard version == order.version else { return .teleportVersion }
    domains[domain][.object(order.object)] = .object(
      node: order.to, version: version + 1, movedBy: command)
    return nil
  }

  private mutating func register(_ new: NewKey, by sender: PublicKey) -> Refusal.Reason? {
    let isRotation = !genesis.governorKeys.contains(sender)
    guard keys[new.key] == nil, !isRotation || keys[sender]?.revokedSlot == nil else {
      return .invariantViolation
    }
    hasher.prepare(Tag("rk")) { $0.encode(all: new.key, sender) }
    guard SignatureBatch.verify(new.proof, of: hasher.input, by: new.key) else { return .forbidden }
    if isRotation { keys[sender]?.revokedSlot = slot }
    keys[new.key] = KeyEntry(addedSlot: slot)
    return nil
  }

  private mutating func revoke(_ key: PublicKey, by sender: PublicKey) -> Refusal.Reason? {
    guard let entry = keys[key], entry.revokedSlot == nil else { return .invariantViolation }
    guard key == sender || genesis.governorKeys.contains(sender) else { return .forbidden }
    keys[key]?.revokedSlot = slot
    return nil
  }

  private mutating func quarantine(_ order: QuarantineOrder) -> Refusal.Reason? {
    guard let domain = genesis.domains.position(of: order.domain),
      case .header(let nodes, let lag, _, let version) = domains[domain].values[0],
      order.version == version + 1
    else { return .forbidden }
    hasher.prepare(Tag("qd")) { $0.encode(all: order.domain, order.isOn, order.version) }
    let valid = order.governors.items.count { endorsement in
      guard endorsement.signer < genesis.governorKeys.count else { return false }
      let key = genesis.governorKeys[Int(endorsement.signer)]
      return keys[key]?.revokedSlot == nil
        && SignatureBatch.verify(endorsement.signature, of: hasher.input, by: key)
    }
    guard valid >= genesis.governorQuorum else { return .forbidden }
    domains[domain][.header(domain: order.domain)] = .header(
      nodes: nodes, lag: lag, isQuarantined: order.isOn, version: order.version)
    return nil
  }
}
