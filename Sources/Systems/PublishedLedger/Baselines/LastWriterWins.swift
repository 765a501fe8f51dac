import NocturneKit

/// A replica of a last-writer-wins register, a state-based CRDT.
///
/// - Source: Shapiro et al., *A comprehensive study of Convergent and Commutative Replicated Data
///   Types* (2011), §3.2.1.
@Canonical
struct RegisterReplica: Forging {
  let replicas: Int
  /// A Lamport timestamp. Modulo the number of replicas, it is the writer's index.
  var stamp: UInt64 = 0
  var value: UInt64 = 0
  var writes = OrderedMap<WriteTicket, Acknowledgement>()
  /// The highest stamp that the replica has given to a write, durable or not.
  var issued: UInt64 = 0

  mutating func step(_ input: Input<Baseline>, _ context: inout Context<Baseline>) {
    switch input {
    case .start(let durable):
      for case .write(let stamp, let value) in durable { merge(stamp, value, &context) }
      context.setTimer(.gossip, after: .seconds(1))
    case .received(.request(let request), let client):
      issued = stampAfter(max(stamp, issued), by: context.me)
      let ticket = context.write(.write(sequence: issued, value: request), to: StoreID(0))
      writes[ticket] = Acknowledgement(client: client, request: request, stamp: issued)
    case .stored(let ticket):
      guard let write = writes.remove(ticket) else { return }
      merge(write.stamp, write.request, &context)
      context.send(.reply(request: write.request, sequence: write.stamp), to: write.client)
      gossip(&context)
    case .storeFailed(let ticket): writes.remove(ticket)
    case .received(.update(let stamp, let value), _): merge(stamp, value, &context)
    case .timerFired(.gossip):
      gossip(&context)
      context.setTimer(.gossip, after: .seconds(1))
    default: break
    }
  }

  private func stampAfter(_ stamp: UInt64, by writer: NodeID) -> UInt64 {
    (stamp / UInt64(replicas) &+ 1) &* UInt64(replicas) &+ UInt64(writer.index)
  }

  private mutating func merge(_ stamp: UInt64, _ value: UInt64, _ context: inout Context<Baseline>)
  {
    guard stamp > self.stamp else { return }
    self.stamp = stamp
    self.value = value
    context.observe(.bound(sequence: stamp, event: value))
  }

  private func gossip(_ context: inout Context<Baseline>) {
    guard stamp > 0 else { return }
    context.broadcast(
      .update(sequence: stamp, value: value), to: NodeSet(0..<replicas).subtracting([context.me]))
  }

  /// Two values with the same timestamp. Replicas that accept different ones never converge.
  func signableMessages(
    given _: [Baseline.Message], _ context: inout Context<Baseline>
  ) -> [Baseline.Message] {
    let stamp = stamp > 0 ? stamp : stampAfter(0, by: context.me)
    return [value, ~value].map { .update(sequence: stamp, value: $0) }
  }
}

extension SystemEntry {
  /// The paper's first baseline: a last-writer-wins register that replicas merge by gossip.
  package static let lastWriterWins = Baseline.entry(
    about: "A baseline: a last-writer-wins CRDT", check: { _ in [] },
    replica: { RegisterReplica(replicas: $0.replicas.count) })
}
