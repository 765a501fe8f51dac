import NocturneDeterminism
import Testing

/// Wraps the noncopyable queue, because `#expect` copies its operands.
private final class Queue {
  private var queue: EventQueue

  init(capacity: Int = 64) { queue = EventQueue(capacity: capacity) }

  var count: Int { queue.count }
  var isEmpty: Bool { count == 0 }
  var peek: EventQueue.Entry? { queue.peek }
  func push(_ entry: EventQueue.Entry) { queue.push(entry) }
  func pop() -> EventQueue.Entry? { queue.pop() }
  func removeAll(where isRemoved: (EventQueue.Entry) -> Bool) {
    queue.removeAll(where: isRemoved)
  }
}

@Suite("Event queue")
struct EventQueueTests {
  /// An entry whose other fields follow from its insertion number, so that a mix-up shows.
  static func entry(_ time: UInt64, _ insertion: UInt64, class: UInt8 = 0) -> EventQueue.Entry {
    EventQueue.Entry(
      time: time, order: UInt64(`class`) << 56 | insertion,
      slot: UInt32(insertion &* 2_654_435_761 & 0xFFFF_FFFF),
      to: UInt16(insertion & 0xFFFF), from: UInt16((insertion >> 3) & 0xFFFF))
  }

  @Test("An entry takes 24 bytes")
  func size() {
    #expect(MemoryLayout<EventQueue.Entry>.stride == 24)
  }

  @Test("Time comes first, then the class, then the insertion")
  func order() {
    let queue = Queue()
    let sorted = [
      Self.entry(5, 9, class: 7), Self.entry(6, 4, class: 0), Self.entry(6, 5, class: 0),
      Self.entry(6, 2, class: 1), Self.entry(6, 3, class: 255), Self.entry(.max, 0, class: 0),
      EventQueue.Entry(time: .max, order: .max, slot: 1, to: 2, from: 3),
    ]
    for entry in sorted.reversed() { queue.push(entry) }
    #expect(queue.count == sorted.count)
    var popped: [EventQueue.Entry] = []
    while let entry = queue.pop() { popped.append(entry) }
    #expect(popped == sorted)
    #expect(queue.isEmpty)
  }

  @Test("An empty queue returns nil, before and after use")
  func empty() {
    let queue = Queue(capacity: 0)
    #expect(queue.peek == nil)
    #expect(queue.pop() == nil)
    queue.push(Self.entry(1, 1))
    #expect(queue.peek == Self.entry(1, 1))
    #expect(queue.pop() == Self.entry(1, 1))
    #expect(queue.count == 0)
    #expect(queue.isEmpty)
    #expect(queue.peek == nil)
    #expect(queue.pop() == nil)
    queue.removeAll { _ in true }
    queue.push(Self.entry(2, 2))
    #expect(queue.count == 1)
    #expect(queue.pop() == Self.entry(2, 2))
  }

  /// Few distinct times make many ties; the two queues must agree after every operation.
  @Test(
    "Agrees with a sorted array under random operations",
    arguments: 0..<12 as Range<UInt64>, [1, 4, 40, 1_000_000] as [UInt64])
  func differential(seed: UInt64, times: UInt64) {
    var stream = RandomStream(seed: seed, name: "queue", index: times)
    let queue = Queue(capacity: 1)
    // Sorted, the next event last.
    var oracle: [EventQueue.Entry] = []
    var insertion: UInt64 = 0
    // Some histories mostly grow, some mostly shrink.
    let pushes = 3 + stream.randomBelow(5)
    for _ in 0..<400 {
      switch stream.randomBelow(10) {
      case 0..<pushes:
        for _ in 0...stream.randomBelow(3) {
          let entry = Self.entry(
            stream.randomBelow(times), insertion, class: UInt8(stream.randomBelow(3)))
          queue.push(entry)
          let offset = oracle.firstIndex { ($0.time, $0.order) < (entry.time, entry.order) }
          oracle.insert(entry, at: offset ?? oracle.count)
          insertion += 1
        }
      case 9 where stream.randomBelow(8) == 0:
        let remainder = stream.randomBelow(3)
        queue.removeAll { UInt64($0.to) % 3 == remainder }
        oracle.removeAll { UInt64($0.to) % 3 == remainder }
      default:
        let entry = queue.pop()
        let expected = oracle.popLast()
        #expect(entry == expected, "seed \(seed), times \(times), insertion \(insertion)")
      }
      let next = queue.peek
      #expect(next == oracle.last, "seed \(seed), times \(times), insertion \(insertion)")
      #expect(queue.count == oracle.count)
    }
    while let entry = queue.pop() {
      let expected = oracle.popLast()
      #expect(entry == expected)
    }
    #expect(oracle.isEmpty)
  }

  @Test("Pops in sorted order for any push order", arguments: [5, 341, 342, 2_000])
  func sorting(count: Int) {
    let sorted = (0..<count).map { Self.entry(UInt64($0 / 3), UInt64($0)) }
    var shuffled = sorted
    var stream = RandomStream(seed: 1, name: "sorting", index: UInt64(count))
    for _ in 0..<4 {
      stream.shuffle(&shuffled)
      let queue = Queue()
      for entry in shuffled { queue.push(entry) }
      var popped: [EventQueue.Entry] = []
      while let entry = queue.pop() { popped.append(entry) }
      #expect(popped == sorted)
    }
  }

  @Test("Removing nothing or everything keeps the queue usable")
  func removal() {
    let queue = Queue()
    for insertion in 0..<100 as Range<UInt64> { queue.push(Self.entry(insertion % 10, insertion)) }
    #expect(queue.pop() == Self.entry(0, 0))
    queue.removeAll { _ in false }
    #expect(queue.count == 99)
    #expect(queue.pop() == Self.entry(0, 10))
    queue.removeAll { $0.time != 4 }
    #expect(queue.count == 10)
    #expect(queue.peek == Self.entry(4, 4))
    queue.removeAll { _ in true }
    #expect(queue.isEmpty)
    queue.push(Self.entry(3, 200))
    #expect(queue.pop() == Self.entry(3, 200))
  }
}
