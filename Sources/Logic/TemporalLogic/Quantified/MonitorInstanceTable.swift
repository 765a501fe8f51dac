import NocturneDeterminism

/// The monitor instances of a quantified property, keyed by variable binding.
struct MonitorInstanceTable: Sendable {
  /// The monitor state for one binding of the quantified variables.
  struct MonitorInstance: Sendable {
    var values: FactValues
    var state: UInt16
    /// The point at which the instance began to wait for a goal such as `F p`; nil if not waiting.
    var openSince: RunPosition?
    /// A generation number, to detect stale entries in `pendingQueue`.
    var stamp: UInt64
    var isLive: Bool
  }

  private(set) var instances: [MonitorInstance] = []
  private var heads = LookupTable<UInt64, Int32>()
  private var next: [Int32] = []
  private var free: [Int32] = []
  private var stamps: UInt64 = 0
  /// The number of live instances.
  private(set) var count = 0
  /// The instances that wait for a goal, oldest first. Some entries may be stale.
  private var pendingQueue: [(index: Int32, stamp: UInt64)] = []
  private var head = 0

  var bytes: Int {
    instances.count * (MemoryLayout<MonitorInstance>.stride + 4) + heads.bytes
      + (pendingQueue.count - head) * 16
  }

  /// The index of the instance with these values, or -1.
  func indexOfInstance(_ values: FactValues) -> Int32 {
    if count == 0 { return -1 }
    var index = heads[values.hash] ?? -1
    while index >= 0, instances[Int(index)].values != values { index = next[Int(index)] }
    return index
  }

  /// Updates the instance at `known`, or creates an instance if `known` is -1.
  mutating func insertOrUpdate(
    _ values: FactValues, at known: Int32, state: UInt16, isPending: Bool, _ moment: RunPosition
  ) {
    var index = known
    if index < 0 {
      index = free.popLast() ?? Int32(instances.count)
      stamps += 1
      let instance = MonitorInstance(
        values: values, state: state, openSince: nil, stamp: stamps, isLive: true)
      if Int(index) == instances.count {
        instances.append(instance)
        next.append(-1)
      } else {
        instances[Int(index)] = instance
      }
      next[Int(index)] = heads.insert(values.hash, index) ?? -1
      count += 1
    }
    instances[Int(index)].state = state
    if !isPending {
      instances[Int(index)].openSince = nil
    } else if instances[Int(index)].openSince == nil {
      instances[Int(index)].openSince = moment
      stamps += 1
      instances[Int(index)].stamp = stamps
      pendingQueue.append((index, stamps))
      if pendingQueue.count - head > 2 * count + 256 { compactPendingQueue() }
    }
  }

  /// Removes queue entries whose obligation is no longer pending.
  private mutating func compactPendingQueue() {
    pendingQueue = pendingQueue[head...].filter { isStillPending($0.index, $0.stamp) }
    head = 0
  }

  private func isStillPending(_ index: Int32, _ stamp: UInt64) -> Bool {
    let instance = instances[Int(index)]
    return instance.isLive && instance.stamp == stamp && instance.openSince != nil
  }

  mutating func remove(_ index: Int32) {
    let hash = instances[Int(index)].values.hash
    var link = heads[hash] ?? -1
    if link == index {
      if next[Int(index)] >= 0 {
        heads.insert(hash, next[Int(index)])
      } else {
        heads.remove(hash)
      }
    } else {
      while next[Int(link)] != index { link = next[Int(link)] }
      next[Int(link)] = next[Int(index)]
    }
    instances[Int(index)].isLive = false
    instances[Int(index)].openSince = nil
    free.append(index)
    count -= 1
  }

  mutating func oldestPendingInstance() -> MonitorInstance? {
    while head < pendingQueue.count {
      let (index, stamp) = pendingQueue[head]
      if isStillPending(index, stamp) { return instances[Int(index)] }
      head += 1
      if head > 256, head * 2 > pendingQueue.count {
        pendingQueue.removeFirst(head)
        head = 0
      }
    }
    return nil
  }
}
