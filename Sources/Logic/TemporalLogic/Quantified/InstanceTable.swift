import Determinism

/// The monitor instances of a quantified property, keyed by variable binding.
struct InstanceTable: Sendable {
  /// The monitor state for one binding of the quantified variables.
  struct Instance: Sendable {
    var values: FactValues
    var state: UInt16
    /// The start of the pending obligation; nil if none is pending.
    var openSince: Moment?
    /// A generation number, to detect stale entries in `opened`.
    var stamp: UInt64
    var isLive: Bool
  }

  private(set) var instances: [Instance] = []
  private var heads = LookupTable<UInt64, Int32>()
  private var next: [Int32] = []
  private var free: [Int32] = []
  private var stamps: UInt64 = 0
  /// The number of live instances.
  private(set) var count = 0
  /// A FIFO of pending obligations. It may contain stale entries.
  private var opened: [(place: Int32, stamp: UInt64)] = []
  private var head = 0

  var bytes: Int {
    instances.count * (MemoryLayout<Instance>.stride + 4) + heads.bytes
      + (opened.count - head) * 16
  }

  /// The index of the instance with these values, or -1.
  func find(_ values: FactValues) -> Int32 {
    if count == 0 { return -1 }
    var place = heads[values.hash] ?? -1
    while place >= 0, instances[Int(place)].values != values { place = next[Int(place)] }
    return place
  }

  /// Updates the instance at `known`, or creates an instance if `known` is -1.
  mutating func set(
    _ values: FactValues, at known: Int32, state: UInt16, isOpen: Bool, _ moment: Moment
  ) {
    var place = known
    if place < 0 {
      place = free.popLast() ?? Int32(instances.count)
      stamps += 1
      let instance = Instance(
        values: values, state: state, openSince: nil, stamp: stamps, isLive: true)
      if Int(place) == instances.count {
        instances.append(instance)
        next.append(-1)
      } else {
        instances[Int(place)] = instance
      }
      next[Int(place)] = heads.insert(values.hash, place) ?? -1
      count += 1
    }
    instances[Int(place)].state = state
    if !isOpen {
      instances[Int(place)].openSince = nil
    } else if instances[Int(place)].openSince == nil {
      instances[Int(place)].openSince = moment
      stamps += 1
      instances[Int(place)].stamp = stamps
      opened.append((place, stamps))
      if opened.count - head > 2 * count + 256 { forgetClosed() }
    }
  }

  /// Removes queue entries whose obligation is no longer pending.
  private mutating func forgetClosed() {
    opened = opened[head...].filter { isOpen($0.place, $0.stamp) }
    head = 0
  }

  private func isOpen(_ place: Int32, _ stamp: UInt64) -> Bool {
    let instance = instances[Int(place)]
    return instance.isLive && instance.stamp == stamp && instance.openSince != nil
  }

  mutating func remove(_ place: Int32) {
    let hash = instances[Int(place)].values.hash
    var link = heads[hash] ?? -1
    if link == place {
      if next[Int(place)] >= 0 {
        heads.insert(hash, next[Int(place)])
      } else {
        heads.remove(hash)
      }
    } else {
      while next[Int(link)] != place { link = next[Int(link)] }
      next[Int(link)] = next[Int(place)]
    }
    instances[Int(place)].isLive = false
    instances[Int(place)].openSince = nil
    free.append(place)
    count -= 1
  }

  /// The instance with the oldest pending obligation.
  mutating func oldest() -> Instance? {
    while head < opened.count {
      let (place, stamp) = opened[head]
      if isOpen(place, stamp) { return instances[Int(place)] }
      head += 1
      if head > 256, head * 2 > opened.count {
        opened.removeFirst(head)
        head = 0
      }
    }
    return nil
  }
}
