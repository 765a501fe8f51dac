import NocturneKit

/// The router's deadlines, as a binary heap. An entry may be obsolete by the time that it is due.
@Canonical
struct DeadlineQueue: Canonical {
  @Canonical
  enum Event: Comparable, Canonical {
    case silence(worker: Int)
    case challenge
    case period
    case task(lane: Int)
  }

  @Canonical
  struct Entry: Canonical {
    let time: Ticks
    let event: Event

    func precedes(_ other: Entry) -> Bool {
      time == other.time ? event < other.event : time < other.time
    }
  }

  private var heap: [Entry] = []

  var first: Entry? { heap.first }

  mutating func insert(_ event: Event, at time: Ticks) {
    var index = heap.count
    heap.append(Entry(time: time, event: event))
    while index > 0, heap[index].precedes(heap[(index - 1) / 2]) {
      heap.swapAt(index, (index - 1) / 2)
      index = (index - 1) / 2
    }
  }

  /// - Precondition: The queue is not empty.
  mutating func removeFirst() {
    heap.swapAt(0, heap.count - 1)
    heap.removeLast()
    var index = 0
    while 2 * index + 1 < heap.count {
      var child = 2 * index + 1
      if child + 1 < heap.count, heap[child + 1].precedes(heap[child]) { child += 1 }
      guard heap[child].precedes(heap[index]) else { return }
      heap.swapAt(index, child)
      index = child
    }
  }
}
