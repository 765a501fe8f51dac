import NocturneKit

/// A request that a backup expects the primary to order.
@Canonical
struct AwaitedRequest: Canonical {
  let id: RequestID
  let sequence: UInt64
  /// Whether the request timer has started since the request was added.
  var isTimed = false
}

/// The clients' unexecuted requests at one replica: a mempool for a ``ReplicatedApplication``.
///
/// The primary takes its batches from the pool. A backup waits only for the next request of each
/// lane, so a client cannot cause a view change by skipping a number.
@Canonical
public struct RequestPool<Command: LaneCommand>: Canonical {
  public typealias Request = QueuedRequest<Command>
  /// Returns the sequence number of a lane's last executed command; 0 before the first.
  public typealias LastSequenceLookup = (LaneKey) -> UInt64

  package static var maxPerLane: Int { 4 }
  private static var maxWaiting: Int { 1 << 16 }

  private var queue = RequestQueue<Command>()
  /// At most one request for each lane, oldest first.
  private var awaited: [AwaitedRequest] = []

  public init() {}

  // MARK: Receiving requests

  public func request(_ hash: Digest, of lane: LaneKey) -> Request? {
    queue[lane].first { $0.hash == hash }
  }

  /// Whether the pool has this command, with the same signature.
  public func contains(_ command: Command) -> Bool {
    queue.count > 0 && queue[command.laneKey].contains { $0.command == command }
  }

  /// The number of waiting and proposed requests.
  public var count: Int { queue.count }

  public func hasRoom(for lane: LaneKey) -> Bool {
    queue.count < 2 * Self.maxWaiting && queue.waitingCount < Self.maxWaiting
      && queue[lane].count < Self.maxPerLane
  }

  /// - Precondition: The request is authenticated, and not in the pool.
  public mutating func append(_ request: Request) { queue.append(request) }

  /// At a backup, starts to wait for a request's execution, if it has the next sequence number.
  public mutating func awaitExecution(
    of request: Request, _ status: ReplicaStatus, _ lastSequence: LastSequenceLookup
  ) {
    let lane = request.command.laneKey
    let sequence = request.command.sequence
    guard !status.isPrimary, sequence == lastSequence(lane) &+ 1,
      !awaited.contains(where: { $0.id.lane == lane })
    else { return }
    awaited.append(
      AwaitedRequest(id: RequestID(lane: lane, hash: request.hash), sequence: sequence))
  }

  // MARK: Calls from the replica

  public var hasPendingCommands: Bool { queue.waitingCount > 0 }

  public var backlog: Backlog { awaited.isEmpty ? .empty : awaited[0].isTimed ? .timed : .untimed }

  public mutating func takeCommands(_ limit: Int, byteLimit: Int) -> [(
    hash: Digest, command: Command
  )] {
    queue.takeForProposal(limit, byteLimit: byteLimit).map { ($0.hash, $0.command) }
  }

  public mutating func didRepropose(_ commands: [Command], hashes: [Digest]) {
    for (hash, command) in zip(hashes, commands) { queue.markProposed(hash, of: command.laneKey) }
  }

  public mutating func didStartRequestTimer() {
    for index in awaited.indices { awaited[index].isTimed = true }
  }

  /// Queues all proposed requests again. Returns the requests to relay to the new primary.
  public mutating func didEnterView(_ status: ReplicaStatus, _ lastSequence: LastSequenceLookup)
    -> [Request]
  {
    queue.requeueProposedRequests()
    if status.isPrimary { return [] }
    for request in queue.inArrivalOrder { awaitExecution(of: request, status, lastSequence) }
    return awaited.compactMap { request(numbered: $0.sequence, in: $0.id.lane) }
  }

  /// Removes executed commands, and starts to wait for their successors.
  public mutating func didExecute(
    _ commands: [Command], hashes: [Digest], _ status: ReplicaStatus,
    _ lastSequence: LastSequenceLookup
  ) {
    if queue.count == 0, awaited.isEmpty { return }
    for (hash, command) in zip(hashes, commands) { queue.remove(hash, of: command.laneKey) }
    awaited.removeAll { $0.sequence <= lastSequence($0.id.lane) || hashes.contains($0.id.hash) }
    guard !status.isPrimary, queue.count > 0 else { return }
    for command in commands {
      let lane = command.laneKey
      guard let next = request(numbered: lastSequence(lane) &+ 1, in: lane) else { continue }
      awaitExecution(of: next, status, lastSequence)
    }
  }

  /// Removes the requests that a snapshot has executed, and starts to wait for their successors.
  public mutating func didInstallSnapshot(
    _ status: ReplicaStatus, _ lastSequence: LastSequenceLookup
  ) {
    awaited.removeAll { $0.sequence <= lastSequence($0.id.lane) }
    for request in queue.inArrivalOrder {
      let lane = request.command.laneKey
      if request.command.sequence <= lastSequence(lane) { queue.remove(request.hash, of: lane) }
      awaitExecution(of: request, status, lastSequence)
    }
  }

  private func request(numbered sequence: UInt64, in lane: LaneKey) -> Request? {
    queue[lane].first { $0.command.sequence == sequence }
  }
}
