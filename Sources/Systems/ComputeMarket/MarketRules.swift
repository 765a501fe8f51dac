import NocturneKit

/// A part of the design that the paper gets wrong or leaves out. `variant:` chooses each one.
@Canonical @Labelled
enum Flaw: Labelled, CaseIterable {
  /// §5.2: the paper relies on the KEM alone against a man in the middle. Nothing is signed.
  case handshake
  /// §5.2: a static hardware fingerprint identifies a worker. No challenge, and no re-execution.
  case attestation
  /// §1.1: a failed worker's task is routed again, but nothing ends the first worker's claim.
  case leases
  /// §4.2: no standby tunnel, so a takeover starts a tunnel first.
  case tunnels
  /// §1.1: no escrow. The client pays after the work.
  case escrow
  /// §1.1: the price has no bounds, and is undefined once the supply is zero.
  case pricing
}

/// The node IDs of each role: routers, then relays, workers and clients.
@Canonical
struct Roles: Canonical {
  let routerCount: Int
  let relayCount: Int
  let workerCount: Int
  let clientCount: Int
  /// The number of tasks that one client may have open.
  let lanesPerClient: Int

  var firstWorker: Int { routerCount + relayCount }
  var firstClient: Int { firstWorker + workerCount }
  var nodeCount: Int { firstClient + clientCount }
  var laneCount: Int { max(clientCount, 1) * lanesPerClient }

  func worker(_ index: Int) -> NodeID { NodeID(firstWorker + index) }
  func isWorker(_ node: NodeID) -> Bool { (firstWorker..<firstClient).contains(Int(node.index)) }
  func index(ofWorker node: NodeID) -> Int { Int(node.index) - firstWorker }
  func lane(of task: TaskID) -> Int { Int(task % UInt64(laneCount)) }
  func client(of task: TaskID) -> NodeID { NodeID(firstClient + lane(of: task) / lanesPerClient) }
}

/// The constants that all nodes share. `MarketParameters.swift` describes each one.
///
/// It holds no list of nodes, so that a node's size does not grow with the cluster.
@Canonical
struct MarketRules: Canonical {
  let roles: Roles
  /// The number of Byzantine routers to tolerate, f.
  let faults: Int
  let publishedFlaws: UInt8
  let plantedBug: MarketMutant?

  var capacity = 0
  var service = Ticks.zero
  var slo = Ticks.zero

  var isCallMarket = false
  var period = Ticks.zero
  var gainPercent = 0
  var initialPrice: Tokens = 0
  var floor: Tokens = 0
  var ceiling: Tokens = 0
  var funds: Tokens = 0
  var stake: Tokens = 0
  var penalty: Tokens = 0

  var heartbeat = Ticks.zero
  /// The time without a heartbeat after which the router suspects a worker, k·h.
  let suspectAfter: Ticks
  var reroute = Ticks.zero
  var maxWait = Ticks.zero
  var leaseTime = Ticks.zero
  var attempts = 0
  var retry = Ticks.zero

  var attestEvery = Ticks.zero
  var proofDeadline = Ticks.zero
  var auditPartsPerBillion: UInt32 = 0
  var tunnelStart = Ticks.zero
  var rotation = Ticks.zero

  func isPublished(_ flaw: Flaw) -> Bool { publishedFlaws >> flaw.label & 1 == 1 }
  func mutant(_ bug: MarketMutant) -> Bool { plantedBug == bug }
}
