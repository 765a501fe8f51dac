/// The pending timers of all nodes. Their names are with the nodes, under the same indices.
///
/// Deletion is lazy: a cancelled or replaced timer leaves its entry in the event queue. That
/// entry's `order` no longer matches, so it is skipped.
struct TimerTable {
  /// The `order` of each timer's queue entry; 0 if the index is free.
  private(set) var orders: ContiguousArray<UInt64> = []
  private var free: ContiguousArray<UInt32> = []
  /// The indices of each host's pending timers.
  private(set) var active: ContiguousArray<ContiguousArray<UInt32>>
  /// The number of event queue entries whose timers were cancelled or replaced.
  var staleCount = 0

  init(hosts: Int) { active = ContiguousArray(repeating: [], count: hosts) }

  /// Sets or replaces a timer, and returns its index. `order` identifies its event queue entry.
  mutating func set(replacing old: UInt32?, host: Int, order: UInt64) -> UInt32 {
    let index = old ?? free.popLast() ?? UInt32(orders.count)
    if index == orders.count { orders.append(order) } else { orders[Int(index)] = order }
    if old == nil { active[host].append(index) } else { staleCount += 1 }
    return index
  }

  /// Whether a queue entry's timer has been neither cancelled nor replaced.
  func isStillPending(_ index: UInt32, order: UInt64) -> Bool { orders[Int(index)] == order }

  mutating func cancel(_ index: UInt32, host: Int) {
    staleCount += 1
    remove(index, host: host)
  }

  mutating func removeAll(host: Int) {
    while let index = active[host].last { cancel(index, host: host) }
  }

  mutating func remove(_ index: UInt32, host: Int) {
    guard let position = active[host].lastIndex(of: index) else { return }
    orders[Int(index)] = 0
    free.append(index)
    active[host].swapAt(position, active[host].count - 1)
    active[host].removeLast()
  }
}
