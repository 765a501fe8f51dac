import NocturneKit

/// A double auction with one price for all trades.
enum CallMarket {
  /// An offer to buy one task.
  struct Order: Equatable {
    let limit: Tokens
    let id: UInt64
  }

  /// Matches the highest bids with the lowest asks. Lower IDs win ties.
  ///
  /// - Returns: The winning bids, and the midpoint of the last matched pair, rounded down. Without
  ///   a match the price is the lowest ask. Nil if there is no ask.
  static func clear(bids: [Order], asks: [Tokens]) -> (price: Tokens, winners: [Order])? {
    let bids = bids.sorted { ($1.limit, $0.id) < ($0.limit, $1.id) }
    let asks = asks.sorted()
    guard let lowest = asks.first else { return nil }
    let count = zip(bids, asks).prefix { $0.limit >= $1 }.count
    let price = count == 0 ? lowest : (bids[count - 1].limit + asks[count - 1]) / 2
    return (price, Array(bids[..<count]))
  }
}

/// A price that follows the excess demand. It converges if κ < 2 / (ε_s + ε_d), where ε_s and ε_d
/// are the elasticities of supply and demand.
enum PostedPrice {
  /// Returns p + p·κ·(D − S) / S; nil if the supply is zero.
  static func adjust(_ price: Tokens, gainPercent: Int, demand: Int, supply: Int128) -> Tokens? {
    guard supply > 0 else { return nil }
    let change = Int128(price) * Int128(gainPercent) * (Int128(demand) - supply) / (100 * supply)
    return Tokens(clamping: Int128(price) + change)
  }
}

// The end of a period costs time in proportion to the workers, like one heartbeat from each.
extension Exchange {
  mutating func endPeriod(_ context: inout Context<Market>) {
    if rules.isCallMarket {
      for realm in Realm.allCases { holdAuction(realm, &context) }
      for lane in tasks.indices where tasks[lane].stage == .bidding {
        refuseIfOverdue(lane, &context)
      }
    } else {
      adjustPostedPrice()
      if let price { context.emit(.router(.priced(price))) }
    }
    if let price { context.measure(.gauge("price", UInt64(clamping: price))) }
    deadlines.insert(.period, at: now + rules.period)
  }

  private mutating func adjustPostedPrice() {
    guard let old = price else { return }
    let sellers = workers.indices.count { registry.workers[$0].cost <= old && isUsable($0) }
    // Thousandths of a task, rounded up: a task that outlasts the period is still supply.
    let service = Int128(max(rules.service.microseconds, 1_000))
    let time = Int128(1_000 * sellers * rules.capacity) * Int128(rules.period.microseconds)
    let supply = (time + service - 1) / service
    let new = PostedPrice.adjust(
      old, gainPercent: rules.gainPercent, demand: 1_000 * demand, supply: supply)
    demand = 0
    price =
      rules.isPublished(.pricing)
      ? new : min(max(new ?? rules.ceiling, rules.floor), rules.ceiling)
  }

  /// A losing bid below the price is declined. Other losing bids wait for the next auction.
  private mutating func holdAuction(_ realm: Realm, _ context: inout Context<Market>) {
    let bidders = tasks.indices.filter { tasks[$0].stage == .bidding && tasks[$0].realm == realm }
    if bidders.isEmpty { return }
    var asks: [Tokens] = []
    for index in workers.indices
    where isUsable(index) && registry.workers[index].realms.contains(realm) {
      let room = rules.capacity - workers[index].lanes.count
      asks += repeatElement(registry.workers[index].cost, count: room)
    }
    let bids = bidders.map { CallMarket.Order(limit: tasks[$0].limit, id: tasks[$0].id) }
    guard let (cleared, winners) = CallMarket.clear(bids: bids, asks: asks) else { return }
    price = cleared
    context.emit(.router(.priced(cleared)))
    for winner in winners {
      let lane = rules.roles.lane(of: winner.id)
      tasks[lane].price = cleared
      dispatch(lane, &context)
    }
    for lane in bidders where tasks[lane].stage == .bidding && tasks[lane].limit < cleared {
      close(lane, .declined(price: cleared), &context)
    }
  }
}
