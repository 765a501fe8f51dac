import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import Testing

@testable import NocturneLedger
@testable import NocturnePBFT

@Suite("The state of attacks")
struct ForgeryTests {
  @Test("Attacks survive an encoding round trip")
  func roundTrip() throws {
    var spam = RequestSpam(every: .milliseconds(1))
    _ = spam.consumeDueRequestCount(at: .milliseconds(7))
    var claimed = OrderedMap<UInt64, Batch<Ledger>>()
    claimed[1] = .null(slot: 1, epoch: 0)
    let consensus: [PBFTAttack<LedgerNode>] = [
      .equivocate(.init(side: [NodeID(1)], swap: .seconds(1))), .doublePrepare(.init()),
      .doubleCommit(.init()), .wrongDigest(.init()), .forgeTransfers,
      .reorderBatch(favouring: [NodeID(4)]), .hidePrepared, .staleCheckpoint(first: nil),
      .spamViewChange(.init(minInterval: .seconds(1))), .forgeNewView,
      .claimPrepared(claimed: claimed), .proposeAsBackup, .equivocateNewView(.init()),
    ]
    let own: [LedgerAttack] = [.forgeReceipt, .spamRequests(spam), .doubleSubmit]
    for attack in own + consensus.map(LedgerAttack.consensus) {
      #expect(try LedgerAttack(canonicalBytes: attack.canonicalBytes) == attack)
    }
    #expect(throws: CanonicalError.self) { try LedgerAttack(canonicalBytes: [15]) }
  }

  @Test("A flood with an interval of zero is finite")
  func zeroInterval() {
    var spam = RequestSpam(every: .zero)
    #expect(spam.consumeDueRequestCount(at: Ticks(5)) == 5)
  }

  @Test("A flood keeps its rate, and limits the burst after a long pause")
  func rate() {
    var spam = RequestSpam(every: .milliseconds(3))
    #expect(spam.consumeDueRequestCount(at: .milliseconds(2)) == 0)
    #expect(spam.consumeDueRequestCount(at: .milliseconds(7)) == 2)
    #expect(spam.consumeDueRequestCount(at: .milliseconds(8)) == 0)
    #expect(spam.consumeDueRequestCount(at: .milliseconds(9)) == 1)
    #expect(spam.consumeDueRequestCount(at: .seconds(60)) == RequestSpam.maxBurst)
    #expect(spam.consumeDueRequestCount(at: .seconds(60)) == 0)
  }
}
