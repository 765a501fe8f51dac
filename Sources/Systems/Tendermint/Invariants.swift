import NocturneKit

extension Replica {
  /// How far a replica has come. Within a height, no step may lower any part.
  struct Position {
    let height: UInt64
    let round, lockedRound, validRound: UInt32
    let step: Step

    init(of replica: Replica) {
      height = replica.height
      round = replica.round
      step = replica.step
      lockedRound = replica.locked?.round ?? 0
      validRound = replica.valid?.vote.round ?? 0
    }
  }

  /// Traps at the first wrong step, long before a fork would show it. No message of a Byzantine
  /// replica can break these rules.
  func assertInvariants(since before: Position) {
    let now = Position(of: self)
    precondition(now.height >= before.height, "the height has gone back")
    precondition(locked?.height ?? height == height, "the lock is from another height")
    precondition(valid?.vote.height ?? height == height, "the valid value is from another height")
    precondition(now.lockedRound <= now.validRound, "the valid value is older than the lock")
    precondition(now.validRound <= round, "the valid value is from a future round")
    precondition(log.first?.key ?? height >= height, "the log has messages of a decided height")
    guard now.height == before.height else { return }
    precondition(
      (round, step) >= (before.round, before.step), "the round or its step has gone back")
    precondition(now.lockedRound >= before.lockedRound, "the lock has gone back")
    precondition(now.validRound >= before.validRound, "the valid value has gone back")
  }
}
