import NocturneDeterminism
import Testing

@testable import NocturneModelChecking

@Suite("Disk-backed data structures")
struct SpilledDataTests {
  /// Generates sorted, distinct keys.
  private static func keys(_ random: inout RandomStream, below: UInt64) -> [UInt64] {
    Set((0..<random.randomBelow(60)).map { _ in random.randomBelow(below) }).sorted()
  }

  @Test("A key set finds exactly the keys merged into it")
  func runs() throws {
    for seed in UInt64(1)...200 {
      var random = RandomStream(seed: seed, name: "runs", index: 0)
      let scratch = SpilledBlockStore(MemoryScratch())
      var run = DiskKeySet<UInt64>()
      var all = Set<UInt64>()
      let below = 1 + random.randomBelow(300)
      let blockKeys = 1 + Int(random.randomBelow(9))
      for _ in 0..<6 {
        let added = Self.keys(&random, below: below)
        try run.merge(added, blockKeys: blockKeys, in: scratch)
        all.formUnion(added)
        #expect(scratch.bytes == 8 * all.count)
        let wanted = Self.keys(&random, below: below + 5)
        var found: [UInt64] = []
        try run.forEachKeyFoundOnDisk(wanted, in: scratch) { found.append(wanted[$0]) }
        #expect(found == wanted.filter { all.contains($0) }, "seed \(seed)")
      }
    }
  }

  @Test("A lookup reads only the blocks it needs")
  func fences() throws {
    let store = MemoryScratch()
    let scratch = SpilledBlockStore(store)
    var run = DiskKeySet<UInt64>()
    try run.merge((0..<1_000).map { 2 * $0 }, blockKeys: 10, in: scratch)
    store.intactReads = 1_000
    var found = 0
    try run.forEachKeyFoundOnDisk([4, 6, 777, 1_998, 5_000], in: scratch) { _ in found += 1 }
    #expect(found == 3 && store.intactReads == 997)
  }

  @Test("A queue returns its rows in order, and skips discarded rows")
  func spools() throws {
    for seed in UInt64(1)...200 {
      var random = RandomStream(seed: seed, name: "spool", index: 0)
      let scratch = SpilledBlockStore(MemoryScratch())
      let width = 1 + Int(random.randomBelow(3))
      let spool = DiskQueue(width: width, blockBytes: 64 << Int(random.randomBelow(3)))
      var left: [UInt32] = []
      for number in 0..<UInt32(random.randomBelow(200)) {
        spool.append([UInt32](repeating: number, count: width).span)
        left.append(number)
        if random.randomBelow(20) == 0 { try spool.spillFullBlocks(to: scratch) }
        if random.randomBelow(3) == 0 {
          let index = Int(random.randomBelow(UInt64(number) + 1))
          if !spool.isDiscarded(index) {
            spool.markDiscarded(index)
            left.removeAll { $0 == UInt32(index) }
          }
        }
      }
      var taken: [UInt32] = []
      while spool.count > 0 {
        #expect(spool.count == left.count - taken.count)
        let rows = StateVectorList(width: width)
        try spool.dequeue(1 + Int(random.randomBelow(30)), into: rows, from: scratch)
        for index in 0..<rows.count { taken.append(rows.withState(index) { $0[width - 1] }) }
        if random.randomBelow(2) == 0 { try spool.spillFullBlocks(to: scratch) }
      }
      #expect(taken == left, "seed \(seed)")
    }
  }

  @Test("A log returns the same words from memory and from disk")
  func logs() throws {
    let scratch = SpilledBlockStore(MemoryScratch())
    var log = SpillableList<UInt64>(blockBytes: 64)
    for word in UInt64(0)..<100 {
      log.append(word * word)
      if word == 30 || word == 77 { try log.spillFullBlocks(to: scratch) }
    }
    #expect(scratch.bytes == 72 * 8 && log.bytes == 32 * 8)
    for index in 0..<100 {
      #expect(try log.readWord(index, from: scratch) == UInt64(index * index))
    }
  }
}
