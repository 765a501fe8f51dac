import NocturneKit

/// The constants that the properties need. No node acts on the time bounds.
@Canonical
struct MarketConstants: Canonical, CustomStringConvertible {
  let rules: MarketRules
  /// The time from which progress is required; `never` if the liveness phase decides that.
  let stableFrom: Ticks
  /// False if a schedule may delay anything. A missed bound would then prove nothing.
  let hasTimeBounds: Bool
  /// The time within which a task must end.
  let completion: Ticks
  /// The longest time from a worker's last heartbeat until its tasks have new leases, T_fo.
  let failover: Ticks
  let highestCost: Tokens

  var description: String { "workers: \(rules.roles.workerCount)" }
}

/// An event of the exchange. Times are the router's.
@Canonical @Labelled
enum RouterEvent: Labelled {
  case heard(worker: NodeID, at: Ticks)
  case challenged(nonce: UInt64, at: Ticks)
  /// The router takes this for the answer to the latest challenge, perhaps a late one.
  case answered(worker: NodeID, proof: UInt64, at: Ticks)
  case attested(worker: NodeID, until: Ticks, at: Ticks)
  case priced(Tokens)
  case opened(task: TaskID, realm: Realm, limit: Tokens)
  /// The task's limit is in escrow.
  case admitted(task: TaskID, at: Ticks)
  /// The router will refuse the task, because it has waited too long.
  case overdue(task: TaskID, at: Ticks)
  case leased(task: TaskID, epoch: UInt16, worker: NodeID, isAudit: Bool, price: Tokens, at: Ticks)
  case returned(task: TaskID, epoch: UInt16)
  /// The router has stopped waiting for the lease holder. `isRevoked`: its claim has ended too.
  case expired(task: TaskID, isRevoked: Bool, at: Ticks)
  case paid(task: TaskID, epoch: UInt16, worker: NodeID, value: UInt64, price: Tokens)
  case closed(task: TaskID, TaskOutcome)
  /// A transfer. `left` and `reached` are the new balances of `from` and `to`.
  case moved(from: Account, left: Tokens, to: Account, reached: Tokens)
}

@Canonical @Labelled
enum MarketFact: Labelled {
  indirect case configured(MarketConstants)

  // From routers.
  case router(RouterEvent)
  /// The router events that follow belong to this slot of PBFT.
  case executing(slot: UInt64)
  case executed(slot: UInt64, state: Digest)

  // From workers.
  case joined(cost: Tokens, realms: [Realm])
  case beat
  case proved
  case started(task: TaskID, epoch: UInt16)
  case computed(task: TaskID, value: UInt64)

  // From clients.
  case submitted(task: TaskID, realm: Realm, limit: Tokens)
  case accepted(task: TaskID, TaskOutcome)
  /// The client has stopped for good with this task open.
  case abandoned(task: TaskID)

  /// A client or worker uses a session key for `peer`. `sharedWith` is the node that has the key.
  case session(task: TaskID, peer: NodeID, sharedWith: NodeID)
}
