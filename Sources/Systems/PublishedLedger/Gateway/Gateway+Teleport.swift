import NocturneKit

/// A copy of one virtual node's state, on its way to the other node.
@Canonical
struct Teleport: Canonical {
  let client: NodeID
  let request: UInt64
  /// Whether the source is the second of the two nodes.
  let source: Bool
  let value: UInt64
  /// The hash of the value and the time. As in the listing, it covers nothing else.
  let proof: Digest
}

/// Nightcrawler's listing (§6.1). It holds no lock between its three steps.
extension Gateway {
  mutating func readSource(
    _ source: Bool, request: UInt64, for client: NodeID, _ context: inout Context<Published>
  ) {
    if interpretation.answersRetransmissions,
      let known = teleports.first(where: { $0.client == client && $0.request == request })
    {
      let isLogged =
        !timers.contains(.teleport(known))
        && !writes.values.contains { $0.record == .teleport(known) }
      if isLogged { context.send(.teleported(request: request), to: client) }
      return
    }
    let value = ledger.registers[source ? 1 : 0]
    let proof = context.hash([value, context.now.microseconds], .state)
    let teleport = Teleport(
      client: client, request: request, source: source, value: value, proof: proof)
    teleports.append(teleport)
    setTimerOnce(.teleport(teleport), after: interpretation.proofTime, &context)
  }

  mutating func writeTarget(_ teleport: Teleport, _ context: inout Context<Published>) {
    context.observe(
      .transferred(
        request: teleport.request, proof: teleport.proof, value: teleport.value,
        source: ledger.registers[teleport.source ? 1 : 0]))
    ledger.registers[teleport.source ? 0 : 1] = teleport.value
    observeState(&context)
    write(.teleport(teleport), for: teleport.client, &context)
  }

  mutating func recover(_ teleport: Teleport, _ context: inout Context<Published>) {
    ledger.registers[teleport.source ? 0 : 1] = teleport.value
    teleports.append(teleport)
    context.observe(.logged(proof: teleport.proof))
  }
}
