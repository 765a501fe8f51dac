import NocturneKit

extension Replica {
  /// The views that a replica remembers. No step may lower one of them.
  struct Views {
    let current, voted, locked, highest, committed: UInt32

    init(of replica: Replica) {
      current = replica.pacemaker.view
      committed = replica.pacemaker.lastProgress
      voted = replica.lastVoted
      locked = replica.locked.view
      highest = replica.highest.body.view
    }
  }

  /// Traps at the first wrong step, long before a fork would show it. No message of a Byzantine
  /// replica can break these rules.
  func assertInvariants(since before: Views) {
    let now = Views(of: self)
    precondition(now.current >= before.current, "the view has gone back")
    precondition(now.voted >= before.voted, "the last vote has gone back")
    precondition(now.locked >= before.locked, "the lock has gone back")
    precondition(now.highest >= before.highest, "the highest certificate has gone back")
    precondition(now.committed >= before.committed, "the last commit has gone back")
    precondition(now.voted < now.current, "the replica is in a view that it has voted in")
    precondition(
      min(now.highest, settings.lastView) < now.current,
      "the replica is in a view that is certified")
    precondition(pacemaker.lastProposed <= now.current, "a proposal is for a future view")
  }
}
