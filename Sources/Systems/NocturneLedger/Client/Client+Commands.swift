import NocturneKit

/// A client's belief about an object. Another client may have moved the object since.
@Canonical
struct KnownPlacement: Canonical {
  let node: Name
  let version: UInt64
}

// The commands of a workload. Every client takes the objects of a domain in the same order, and
// moves each to the next virtual node. So clients contend, and a stale teleport gets a receipt.
extension Client {
  /// The command that the client sends now, without its lane.
  func makeCommand(seed: UInt64) -> Command {
    let number = load.sent
    if let events = setup.application.events.element(at: Int(index)), !events.isEmpty {
      let event = events[Int((number - 1) % UInt64(events.count))]
      return Command(
        client: key, lane: 0, sequence: 0, session: Name(known: event.session), kind: .application,
        payload: EventPayload(type: Name(known: event.type), payload: event.payload).canonicalBytes)
    }
    let session = workload.sessions[Int((number - 1) % UInt64(workload.sessions.count))]
    var command = Command(
      client: key, lane: 0, sequence: 0, session: session, kind: .stateTransition, payload: [])
    if number.isMultiple(of: UInt64(workload.openEvery)), let domain = domain(of: session) {
      command.kind = .openSession
      command.session = Name(known: "opened-\(index)-\(number)")
      command.payload = OpenSessionPayload(domain: domain.name).canonicalBytes
    } else if number.isMultiple(of: UInt64(workload.teleportEvery)),
      let (session, order) = makeTeleport(number / UInt64(workload.teleportEvery) - 1)
    {
      command.session = session
      command.kind = .teleport
      command.payload = order.canonicalBytes
    } else {
      command.payload = workload.payload(number: number, seed: seed)
    }
    return command
  }

  private func domain(of session: Name) -> GenesisDomain? {
    let name = setup.genesis.sessions.first { $0.name == session }?.domain
    return setup.genesis.domains.first { $0.name == name }
  }

  /// The client's teleport with this number, from 0. Teleports cycle through the sessions, and each
  /// full cycle takes the next object.
  private func makeTeleport(_ number: UInt64) -> (session: Name, order: MoveObjectPayload)? {
    let (round, turn) = number.quotientAndRemainder(dividingBy: UInt64(workload.sessions.count))
    let session = workload.sessions[Int(turn)]
    guard let domain = domain(of: session), !domain.objects.isEmpty else { return nil }
    let initial = domain.objects[Int(round % UInt64(domain.objects.count))]
    let known =
      placements[Item(kind: .object, scope: domain.name, name: initial.object)]
      ?? KnownPlacement(node: initial.node, version: 0)
    let next = ((domain.nodes.firstIndex(of: known.node) ?? 0) + 1) % domain.nodes.count
    let order = MoveObjectPayload(
      domain: domain.name, object: initial.object, from: known.node, to: domain.nodes[next],
      expectedVersion: known.version)
    return (session, order)
  }

  /// Learns from a teleport's final outcome. A receipt for a stale teleport shows that another
  /// client has made the same move.
  mutating func learnPlacement(from outcome: Outcome, of order: MoveObjectPayload) {
    if case .receipt(let receipt) = outcome,
      receipt.reason != .teleportNotOwner, receipt.reason != .teleportVersion
    {
      return
    }
    guard order.expectedVersion >= placements[order.item]?.version ?? 0 else { return }
    placements[order.item] = KnownPlacement(
      node: order.to, version: order.expectedVersion.saturatingSum(with: 1))
  }
}
