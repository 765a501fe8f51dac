import NocturneKit

/// Agreement on one value: the leader proposes, each replica votes once, and a quorum decides.
enum Voting: System {
  @Canonical @Labelled("PROPOSE", "VOTE")
  enum Message: Labelled {
    case propose(value: UInt8, Signature)
    case vote(value: UInt8, Signature)
  }

  /// The events that formulas can name.
  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case decided(value: UInt8)
  }
}

/// A node is a value that changes only in `step`. So it can be simulated, copied and explored.
@Canonical
struct Replica: Node {
  static let leader = NodeID(0)

  let keys: [PublicKey]
  let quorum: UInt16
  /// False in the scenario's case `broken`, where a replica votes for every proposal.
  let votesOnce: Bool

  var hasVoted = false
  var hasDecided = false
  /// The replicas that have voted, by value (0 or 1).
  var votes: [NodeSet] = [[], []]

  mutating func step(_ input: Input<Voting>, _ context: inout Context<Voting>) {
    let everyone = NodeSet(keys.indices)
    switch input {
    case .start where context.me == Self.leader:
      context.broadcast(propose(0, &context), to: everyone)

    case .received(.propose(let value, let signature), from: Self.leader) where value <= 1:
      guard context.verify(signature, of: value, Tag("propose"), by: keys[0]) else { return }
      if votesOnce ? hasVoted : votes[Int(value)].contains(context.me) { return }
      hasVoted = true
      context.broadcast(vote(value, &context), to: everyone.subtracting([context.me]))
      countVote(value, by: context.me, &context)

    case .received(.vote(let value, let signature), from: let voter)
    where value <= 1 && !hasDecided:
      let key = keys[Int(voter.index)]
      guard context.verify(signature, of: value, Tag("vote"), by: key) else { return }
      countVote(value, by: voter, &context)

    default: break
    }
  }

  mutating func countVote(_ value: UInt8, by voter: NodeID, _ context: inout Context<Voting>) {
    votes[Int(value)].insert(voter)
    guard !hasDecided, votes[Int(value)].count >= quorum else { return }
    hasDecided = true
    context.observe(.decided(value: value))
  }

  // The tag keeps a signed proposal from passing for a signed vote.
  func propose(_ value: UInt8, _ context: inout Context<Voting>) -> Voting.Message {
    .propose(value: value, context.sign(value, Tag("propose")))
  }

  func vote(_ value: UInt8, _ context: inout Context<Voting>) -> Voting.Message {
    .vote(value: value, context.sign(value, Tag("vote")))
  }
}

extension Replica: Forging {
  /// The messages that a Byzantine replica can sign. `run` samples them; `check` tries them all.
  func signableMessages(
    given _: [Voting.Message], _ context: inout Context<Voting>
  ) -> [Voting.Message] {
    [0, 1].flatMap { value in [propose(value, &context), vote(value, &context)] }
  }
}

extension SystemEntry {
  /// Makes the replicas that a scenario file describes.
  public static let signedVote = SystemEntry(
    replicated: "signed-vote", about: "One round of signed votes on a leader's proposal",
    parameters: [.init("votesOnce", .boolean, "true", about: "whether a replica votes only once")],
    implements: [.quorum]
  ) { scenario, keys in
    Replica(
      keys: keys, quorum: UInt16(scenario.cluster.quorum),
      votesOnce: scenario.parameters.boolean("votesOnce") == true)
  }.withSpec(.voteOnce())
}
