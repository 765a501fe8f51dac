import NocturneKit

@Canonical
struct RequestID: Canonical {
  let lane: LaneKey
  let hash: Digest
}

/// A FIFO queue of unexecuted requests. If not all fit in a batch, the clients' lanes take turns.
@Canonical
struct RequestQueue<Command: LaneCommand>: Canonical {
  typealias Request = QueuedRequest<Command>

  /// The waiting requests in order, starting at `head`. Executed requests are removed lazily.
  private var order: [RequestID] = []
  private var head = 0
  /// The waiting and proposed requests. Empty lanes stay, because removal would shift the map.
  private var lanes = OrderedMap<LaneKey, [Request]>()
  private var arrivals: UInt64 = 0
  private(set) var waitingCount = 0
  /// The number of waiting and proposed requests.
  private(set) var count = 0

  subscript(lane: LaneKey) -> [Request] { lanes[lane] ?? [] }

  var inArrivalOrder: [Request] { lanes.values.flatMap { $0 }.sorted { $0.arrival < $1.arrival } }

  mutating func append(_ request: Request) {
    let lane = request.command.laneKey
    var request = request
    arrivals += 1
    request.arrival = arrivals
    lanes[lane, default: []].append(request)
    order.append(RequestID(lane: lane, hash: request.hash))
    if !request.isProposed { waitingCount += 1 }
    count += 1
    removeStaleEntries()
  }

  mutating func remove(_ hash: Digest, of lane: LaneKey) {
    guard count > 0, let index = self[lane].firstIndex(where: { $0.hash == hash }) else { return }
    if !lanes[lane, default: []].remove(at: index).isProposed { waitingCount -= 1 }
    count -= 1
  }

  /// Returns the request; nil if it was not waiting.
  @discardableResult
  mutating func markProposed(_ hash: Digest, of lane: LaneKey) -> Request? {
    guard let index = self[lane].firstIndex(where: { $0.hash == hash && !$0.isProposed }) else {
      return nil
    }
    lanes[lane, default: []][index].isProposed = true
    waitingCount -= 1
    return self[lane][index]
  }

  /// Marks up to `limit` requests as proposed. Stops early once large payloads reach `byteLimit`.
  mutating func takeForProposal(_ limit: Int, byteLimit: Int) -> [Request] {
    var bytesLeft = byteLimit
    var taken: [Request] = []
    var deferred: [RequestID] = []
    var servedLanes: [LaneKey] = []
    let allFit = waitingCount <= limit
    var end = head
    // The entries of reproposed requests are dead, and may fill the part that is searched for other
    // lanes. The search must still find one request: backups depose a primary for an empty batch.
    while taken.count < limit, bytesLeft > 0, end < order.count,
      allFit || taken.isEmpty || end < head + 4 * limit
    {
      let id = order[end]
      end += 1
      if servedLanes.contains(id.lane) {
        deferred.append(id)
      } else if let request = markProposed(id.hash, of: id.lane) {
        if !allFit { servedLanes.append(id.lane) }
        taken.append(request)
        bytesLeft -= request.command.largePayloadSize
      }
    }
    var skipped: [RequestID] = []
    for id in deferred {
      if taken.count < limit, bytesLeft > 0, let request = markProposed(id.hash, of: id.lane) {
        taken.append(request)
        bytesLeft -= request.command.largePayloadSize
      } else {
        skipped.append(id)
      }
    }
    // Skipped requests stay at the front.
    head = end - skipped.count
    order.replaceSubrange(head..<end, with: skipped)
    removeStaleEntries()
    return taken
  }

  /// Makes all proposed requests wait again.
  mutating func requeueProposedRequests() {
    for lane in lanes.keys {
      for index in self[lane].indices { lanes[lane, default: []][index].isProposed = false }
    }
    order = inArrivalOrder.map { RequestID(lane: $0.command.laneKey, hash: $0.hash) }
    head = 0
    waitingCount = count
  }

  /// Drops the dead entries of `order` once they are the majority.
  private mutating func removeStaleEntries() {
    if waitingCount == 0 {
      order.removeAll(keepingCapacity: true)
      head = 0
    } else if head > 1_024, head > order.count / 2 {
      order.removeFirst(head)
      head = 0
    } else if order.count - head > max(1_024, 2 * waitingCount) {
      order = order[head...].filter { id in
        self[id.lane].contains { $0.hash == id.hash && !$0.isProposed }
      }
      head = 0
    }
  }
}
