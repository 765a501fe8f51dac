import NocturneKit

/// One trusted server that orders all writes, as in operational transformation.
///
/// The writes replace a value, so no operation needs to be transformed.
@Canonical
struct CentralServer: Forging {
  let clients: Int
  /// The sequence number of each durable write, by request.
  var places = OrderedMap<UInt64, UInt64>()
  /// The highest sequence number given to a write, durable or not.
  var last: UInt64 = 0
  var writes = OrderedMap<WriteTicket, Acknowledgement>()

  mutating func step(_ input: Input<Baseline>, _ context: inout Context<Baseline>) {
    switch input {
    case .start(let durable):
      for case .write(let place, let request) in durable {
        places[request] = place
        last = max(last, place)
      }
    case .received(.request(let request), let client):
      if let place = places[request] {
        return context.send(.reply(request: request, sequence: place), to: client)
      }
      guard !writes.values.contains(where: { $0.request == request }) else { return }
      last &+= 1
      let ticket = context.write(.write(sequence: last, value: request), to: StoreID(0))
      writes[ticket] = .init(client: client, request: request, stamp: last)
    case .stored(let ticket):
      guard let write = writes.remove(ticket) else { return }
      places[write.request] = write.stamp
      context.send(.reply(request: write.request, sequence: write.stamp), to: write.client)
    case .storeFailed(let ticket): writes.remove(ticket)
    default: break
    }
  }

  /// Replies with the first two sequence numbers, for each known request and each client's first.
  func signableMessages(
    given _: [Baseline.Message], _ context: inout Context<Baseline>
  ) -> [Baseline.Message] {
    let firsts = (0..<clients).map { ClientLoad(.open, client: UInt16($0)).requestID(1) }
    return (places.keys + firsts.filter { places[$0] == nil }).flatMap { request in
      [1, 2].map { .reply(request: request, sequence: $0) }
    }
  }
}

extension SystemEntry {
  /// The paper's second baseline: a central server with a durable log.
  package static let centralServer = Baseline.entry(
    about: "A baseline: one central server",
    check: {
      $0.cluster.replicas == 1
        ? [] : [.init("n", "there is only one central server", hint: "write 'n: 1'")]
    }, replica: { CentralServer(clients: $0.clients.count) })
}
