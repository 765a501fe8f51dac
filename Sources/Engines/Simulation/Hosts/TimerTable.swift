import Determinism
public import Machine

/// The pending timers of all nodes.
///
/// Deletion is lazy: a cancelled or replaced timer leaves its entry in the event queue. That
/// entry's `order` no longer matches, so it is skipped.
@frozen
@usableFromInline
struct TimerTable<Timer: Labelled> {
  @frozen
  @usableFromInline
  struct Slot {
    @usableFromInline
    var timer: Timer
    @usableFromInline
    var order: UInt64
    @usableFromInline
    var due: UInt64

    @inlinable
    init(timer: Timer, order: UInt64, due: UInt64) {
      self.timer = timer
      self.order = order
      self.due = due
    }
  }

  /// The timer storage. An `order` of 0 marks a free slot.
  @usableFromInline
  var slots: ContiguousArray<Slot> = []
  @usableFromInline
  var free: ContiguousArray<UInt32> = []
  /// The indices of each host's pending timers.
  @usableFromInline
  var active: ContiguousArray<ContiguousArray<UInt32>>
  /// The number of event queue entries whose timers were cancelled or replaced.
  @usableFromInline
  var staleCount = 0

  @inlinable
  init(hosts: Int) { active = ContiguousArray(repeating: [], count: hosts) }

  /// Sets or replaces a timer, and returns its index. `order` identifies its event queue entry.
  @inlinable
  mutating func set(_ timer: Timer, host: Int, order: UInt64, due: UInt64) -> UInt32 {
    for number in active[host] where slots[Int(number)].timer == timer {
      staleCount += 1
      slots[Int(number)].order = order
      slots[Int(number)].due = due
      return number
    }
    let number: UInt32
    if let reused = free.popLast() {
      number = reused
      slots[Int(number)] = Slot(timer: timer, order: order, due: due)
    } else {
      number = UInt32(slots.count)
      slots.append(Slot(timer: timer, order: order, due: due))
    }
    active[host].append(number)
    return number
  }

  /// Whether a queue entry's timer has been neither cancelled nor replaced.
  @inlinable
  func isStillPending(_ number: UInt32, order: UInt64) -> Bool { slots[Int(number)].order == order }

  @inlinable
  mutating func cancel(_ timer: Timer, host: Int) {
    for (index, number) in active[host].enumerated() where slots[Int(number)].timer == timer {
      staleCount += 1
      remove(at: index, host: host)
      return
    }
  }

  @inlinable
  mutating func removeFired(_ number: UInt32, host: Int) -> Timer {
    let timer = slots[Int(number)].timer
    for (index, other) in active[host].enumerated() where other == number {
      remove(at: index, host: host)
      break
    }
    return timer
  }

  @inlinable
  mutating func removeAll(host: Int) {
    staleCount += active[host].count
    while !active[host].isEmpty { remove(at: active[host].count - 1, host: host) }
  }

  @inlinable
  mutating func remove(at index: Int, host: Int) {
    let number = active[host][index]
    slots[Int(number)].order = 0
    free.append(number)
    active[host].swapAt(index, active[host].count - 1)
    active[host].removeLast()
  }
}
