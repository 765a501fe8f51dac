import NocturneCryptography
import NocturneDeterminism
import NocturneTestScale
import Testing

@testable import NocturneLedger

@Suite("The replicated state")
struct LedgerStateTests {
  @Test("Events of a session are chained, numbered and timed")
  func chain() throws {
    var fixture = StateFixture()
    var previous = try #require(fixture.state.latestEvent(of: fixture.name("s")))
    #expect(previous.hash == fixture.crypto.hash(fixture.name("s"), Tag("session")))
    var time: UInt64 = 0
    for slot in 0..<5 {
      let commands = (0..<3).map { fixture.command(UInt64(slot) + 1, lane: UInt16($0)) }
      // The proposer's clock goes backwards; the slots' times must not.
      let events = fixture.execute(slot: commands, time: UInt64(100 - 10 * slot)).compactMap {
        if case .event(let event) = $0 { event } else { nil }
      }.sorted { $0.sequence < $1.sequence }
      #expect(events.count == 3)
      for event in events {
        #expect(event.previous == previous.hash)
        #expect(event.sequence == previous.sequence + 1)
        #expect(event.time > time)
        previous = LatestSessionEvent(
          sequence: event.sequence, hash: fixture.crypto.hash(event, Tag("event")))
        time = event.time
      }
    }
    #expect(fixture.state.latestEvent(of: fixture.name("s")) == previous)
  }

  @Test("A batch's time is its clock, or one above the last event's")
  func effectiveTime() {
    var fixture = StateFixture()
    func time(_ sequence: UInt64, _ clock: UInt64) -> UInt64 {
      guard case .event(let event) = fixture.execute(fixture.command(sequence), time: clock)[0]
      else {
        return 0
      }
      return event.time
    }
    #expect(time(1, 500) == 500)
    // One event at 500, so lastTime = 501.
    #expect(time(2, 20) == 502)
    fixture.pass(1)  // A null slot takes 504 and counts no event.
    #expect(time(3, 20) == 505)
    #expect(time(4, .max) == .max, "saturates and does not trap")
    #expect(time(5, 0) == .max)
  }

  @Test("A checkpoint raises floors and prunes executed commands, but keeps the last outcome")
  func pruning() throws {
    var fixture = StateFixture()
    let command = fixture.command(1)
    let outOfOrder = fixture.command(9, lane: 1)
    let outcome = try #require(fixture.execute(command, outOfOrder)[0])
    #expect(fixture.state.executedCommands.count == 2)
    fixture.pass(15)
    #expect(fixture.state.slot == 16)
    #expect(
      fixture.state.executedCommands.map(\.sequence) == [9], "only what is above its lane's floor")
    let lane = try #require(fixture.state.lanes[LaneKey(command)])
    #expect(lane.floor == 1)
    #expect(lane.lastOutcome == outcome)
    #expect(fixture.verdict(command) == "none")
    #expect(fixture.verdict(outOfOrder) == "none")
  }

  @Test("Equal histories give equal states and digests; another order another digest")
  func determinism() {
    func run(_ lanes: [UInt16]) -> (Digest, LedgerState) {
      var fixture = StateFixture()
      for lane in lanes { _ = fixture.execute(fixture.command(1, lane: lane)) }
      return (fixture.state.digest(setup: fixture.setup, crypto: &fixture.crypto), fixture.state)
    }
    let first = run([0, 1, 2])
    let second = run([0, 1, 2])
    let other = run([1, 0, 2])
    #expect(first.0 == second.0)
    #expect(first.1 == second.1)
    #expect(first.0 != other.0)
  }

  /// A freshly decoded state has no cached hashes, so it would reveal stale ones.
  @Test(
    "The incremental digest equals that of the decoded state",
    arguments: 0..<TestScale.count(UInt64(6), quick: 1))
  func incrementalDigest(seed: UInt64) throws {
    var fixture = StateFixture()
    var stream = RandomStream(seed: seed, name: "test", index: 0)
    var sequences = [UInt64](repeating: 0, count: 16)
    for _ in 0..<40 {
      var commands: [Command] = []
      for lane in 0..<16 where stream.randomBelow(3) == 0 {
        sequences[lane] += 1
        let key = fixture.name("k\(stream.randomBelow(30))")
        let operation: StateOperation =
          switch stream.randomBelow(3) {
          case 0: .put(key, [UInt8(stream.randomBelow(256))])
          case 1: .delete(key)
          default: .add(key, 3)
          }
        commands.append(
          fixture.command(sequences[lane], lane: UInt16(lane), payload: [operation].canonicalBytes))
      }
      _ = fixture.execute(slot: commands)
      let kept = fixture.state.digest(setup: fixture.setup, crypto: &fixture.crypto)
      var fresh = try LedgerState(canonicalBytes: fixture.state.canonicalBytes)
      #expect(fresh == fixture.state)
      #expect(fresh.digest(setup: fixture.setup, crypto: &fixture.crypto) == kept)
    }
  }

  /// The slow oracle: a tree built anew over all entries.
  @Test("A Merkle map's root is that of a tree over its entries", arguments: 0..<UInt64(20))
  func merkleMap(seed: UInt64) {
    var crypto = CryptoProvider(mode: .ideal, seed: 1)
    let empty = DomainSeparator().hash(encoded: [], Tag("empty"))
    var stream = RandomStream(seed: seed, name: "test", index: 0)
    var map = MerkleMap<UInt16, UInt64>()
    for _ in 0..<60 {
      for _ in 0..<stream.randomBelow(4) {
        let key = UInt16(stream.randomBelow(24))
        map[key] = stream.randomBelow(3) == 0 ? nil : stream.next()
      }
      let entries = zip(map.keys, map.values).map { key, value in
        var writer = CanonicalWriter()
        writer.put(key)
        writer.put(value)
        return DomainSeparator().hash(encoded: writer.bytes, Tag("entry"))
      }
      #expect(
        map.computeRootHash(&crypto, empty: empty)
          == MerkleTree(of: entries, in: DomainSeparator()).root)
      #expect(map.keys == map.keys.sorted())
    }
  }
}
