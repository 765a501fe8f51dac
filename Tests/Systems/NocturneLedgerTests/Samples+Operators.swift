import NocturneCryptography
import NocturneDeterminism
import NocturneQuorums

@testable import NocturneLedger
@testable import NocturnePBFT

/// Random messages about modes, halts and epochs.
extension Samples {
  mutating func operatorMessage(_ name: String) -> OperatorMessage {
    switch name {
    case "MODEVOTE":
      let vote = ModeVote(epoch: epoch(), kind: .readyToVerify, tick: number(), replica: number())
      return .modeVote(Signed(body: vote, signature: signature()), stable: flag() ? proof() : nil)
    case "COMPARE":
      return .compare(list(3) { $0.quorumCertificate() }, viewChanges: list(2) { $0.viewChange() })
    case "HALTPROOF": return .haltProof(forkProof())
    case "REPORT":
      return .report(
        HaltReport(
          proof: forkProof(), snapshot: flag() ? snapshot() : nil, records: list(2) { $0.record() },
          viewChanges: list(2) { $0.viewChange() }))
    case "DRAFT": return .draft(resumption())
    case "ENDORSE":
      return .endorse(
        resumption().body, ReplicaSignature(replica: number(), signature: signature()))
    case "RESUME": return .resume(resumption())
    case "ASKEPOCH": return .askEpoch(epoch())
    case "NEWEPOCH": return .newEpoch(resumption().certificate)
    default:
      return .status(
        ObservedStatus(
          mode: ReplicaMode.allCases[below(4)], epoch: epoch(), view: number(), height: number(),
          execution: digest(), lastFinal: number(), failures: number(), queuedRequests: below(9)),
        checksum: number())
    }
  }

  mutating func forkProof() -> ForkProof {
    ForkProof(quorumCertificate(), quorumCertificate(), viewChanges: list(2) { $0.viewChange() })
  }

  mutating func resumption() -> Resumption {
    let body = ResumeBody(
      epoch: epoch(), baseSlot: number(), baseExecution: digest(), cut: number(),
      cutExecution: digest(), batch: digest(), removed: list(3) { $0.number() })
    return Resumption(
      certificate: ResumeCertificate(body: body, endorsements: endorsements()), proof: forkProof(),
      base: flag() ? snapshot() : nil, records: list(2) { $0.record() })
  }

  /// Mostly 0 or 1, so that a node does not drop the message at once.
  private mutating func epoch() -> UInt32 { below(4) == 0 ? number() : UInt32(below(2)) }

  private mutating func quorumCertificate() -> SlotCertificate {
    SlotCertificate(
      kind: [.commits, .anchors, .checkpoints][below(3)], epoch: epoch(),
      slot: flag() ? 1 : number(), digest: digest(), view: number(), state: digest(),
      endorsements: endorsements())
  }
}
