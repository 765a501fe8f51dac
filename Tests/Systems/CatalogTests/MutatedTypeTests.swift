import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneClassics
@testable import NocturneComputeMarket
@testable import NocturneFaults
@testable import NocturneFlatnet
@testable import NocturneHotStuff
@testable import NocturneLedger
@testable import NocturnePBFT
@testable import NocturnePublishedLedger
@testable import NocturneReplicatedCounter
@testable import NocturneSignedVote
@testable import NocturneTendermint

@Suite("Mutations of every message type")
struct MutatedTypeTests {
  /// Returns a message whose bytes are mostly zero. It repairs them where decoding fails.
  private func sample<Message: Labelled>(_ random: inout RandomStream) -> Message? {
    let tags = UInt64(Message.labels.count)
    var bytes = [UInt8](repeating: 0, count: 2_000)
    for _ in 0..<random.randomBelow(4) {
      bytes[Int(random.randomBelow(2 << random.randomBelow(7)))] = UInt8(1 + random.randomBelow(3))
    }
    bytes[0] = UInt8(random.randomBelow(tags))
    if random.randomBelow(2) == 0 { bytes[1] = UInt8(random.randomBelow(tags)) }
    var reached = 0
    var repaired = bytes
    for _ in 0..<40 {
      var reader = CanonicalReader(repaired)
      if let message = try? reader.decode(Message.self) { return message }
      if reader.offset > reached {
        bytes = repaired
        reached = reader.offset
      }
      guard (2..<1_000).contains(reached) else { return nil }
      repaired = bytes
      if random.randomBelow(4) == 0 {
        // A name must not be empty: give it the length 1 and a letter.
        repaired.replaceSubrange(reached - 1...reached, with: [1, 97])
      } else {
        // Some numbers must not be 0.
        repaired[1 + Int(random.randomBelow(UInt64(reached - 1)))] = 1
      }
    }
    return nil
  }

  /// Returns the types in which `mutate` changes no field, although they have one.
  private func unchangedTypes<S: System>(of _: S.Type, except: String? = nil) -> [String] {
    var random = RandomStream(seed: 1, name: "samples", index: 0)
    var mutator = MessageMutator<S>(chance: .always)
    var open = Set(S.Message.labels.indices.filter { S.Message.labels[$0] != except })
    for _ in 0..<2_000_000 where !open.isEmpty {
      guard let message: S.Message = sample(&random), open.contains(Int(message.label))
      else { continue }
      let changed = mutator.drawChange(of: message, FieldTree(of: message), &random)?.message
      if message.canonicalBytes.count == 1 || changed?.label == message.label && changed != message
      {
        open.remove(Int(message.label))
      }
      mutator.record(.received(message, from: NodeID(1)), at: NodeID(0))
    }
    return open.sorted().map { S.Message.labels[$0] }
  }

  @Test("`mutate` can change a field in every message of every system")
  func everyType() {
    #expect(unchangedTypes(of: HotStuff.self) == [])
    #expect(unchangedTypes(of: Consensus.self) == [])
    #expect(unchangedTypes(of: Voting.self) == [])
    #expect(unchangedTypes(of: ThreePhase.self) == [])
    #expect(unchangedTypes(of: AtomicCommit.self) == [])
  }

  @Test("The same holds for the systems with large messages", .needsFullScale)
  func largeTypes() {
    #expect(unchangedTypes(of: Ledger.self) == [])
    #expect(unchangedTypes(of: Published.self) == [])
    #expect(unchangedTypes(of: Baseline.self) == [])
    #expect(unchangedTypes(of: Flatnet.self) == [])
    #expect(unchangedTypes(of: Market.self, except: "WATCH") == [])  // It has no field.
    #expect(unchangedTypes(of: ReplicatedService<Counter>.self) == [])
  }
}
