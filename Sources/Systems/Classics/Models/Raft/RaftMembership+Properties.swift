public import ModelChecking
import TemporalLogic

extension RaftMembership {
  public var propositions: [String] {
    ["oneLeader", "logsMatch", "leadersComplete", "committedAgree", "changed"]
  }

  public var properties: [ModelProperty] {
    RaftInvariant.properties(tlaModule: "RaftMembership") + [
      ModelProperty(
        "Changed", .sometimes, "changed", about: "a membership change can be committed",
        tla: "RaftMembership!NeverChanged")
    ]
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    var bits: UInt64 = 0b1111
    for first in 0..<Self.servers {
      let own = RaftMembershipServer(row[first])
      if own.configuration(at: own.commitIndex) != RaftMembershipServer.all { bits |= 1 << 4 }
      for second in 0..<Self.servers where second != first {
        bits &= ~violatedInvariants(own, RaftMembershipServer(row[second]))
      }
    }
    return bits
  }

  private func violatedInvariants(_ own: RaftMembershipServer, _ other: RaftMembershipServer)
    -> UInt64
  {
    var bits: UInt64 = 0
    if own.isLeader {
      if other.isLeader, own.term == other.term { bits |= RaftInvariant.electionSafety }
      let index = other.commitIndex
      if own.term >= other.term, own.logPrefix(index) != other.logPrefix(index) {
        bits |= RaftInvariant.leaderCompleteness
      }
    }
    for index in 1...entries where own.term(at: index) == other.term(at: index) {
      if own.term(at: index) != 0, own.logPrefix(index) != other.logPrefix(index) {
        bits |= RaftInvariant.logMatching
      }
    }
    let index = min(own.commitIndex, other.commitIndex)
    if own.logPrefix(index) != other.logPrefix(index) { bits |= RaftInvariant.stateMachineSafety }
    return bits
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    (0..<Self.servers).map { number in
      let own = RaftMembershipServer(row[number])
      let entries = (0..<own.count).map { position in
        "\(own.term(at: position + 1)): \(formatBitSet(own.configuration(at: position + 1), from: 1))"
      }
      return ModelVariable(
        "server \(number + 1)",
        "\(own.isLeader ? "leader" : "follower") in term \(own.term), log <"
          + entries.joined(separator: ", ") + ">, commit index \(own.commitIndex)")
    }
  }

}
