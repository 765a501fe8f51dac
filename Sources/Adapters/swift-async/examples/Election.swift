// Elects one leader in each term. It has a planted bug, which `./nocturne hunt election` finds.
import NocturneAsync

enum Message: Codable {
  case ask(term: Int)
  case vote(term: Int)
}

enum Fact: Codable {
  case elected(replica: Int, term: Int)
}

typealias Replica = Node<Message, Fact>

/// Gives at most one vote in each term, even across a restart.
actor Voter {
  private let node: Replica
  private(set) var lastTerm: Int

  init(_ node: Replica) throws {
    self.node = node
    lastTerm = try node.durable(Int.self, in: "votes").max() ?? 0
  }

  func grantsVote(in term: Int) async throws -> Bool {
    guard term > lastTerm else { return false }
    try await node.persist(term, to: "votes")
    lastTerm = max(lastTerm, term)
    return true
  }
}

/// Asks for votes, and counts them.
actor Candidate {
  private let node: Replica
  private var term: Int = 0
  private var votes: Set<Int> = []

  init(_ node: Replica) { self.node = node }

  func campaign(with voter: Voter) async throws {
    while true {
      try await Task.sleep(for: .milliseconds(Int.random(in: 100...300)))
      let next: Int = await voter.lastTerm + 1
      guard try await voter.grantsVote(in: next) else { continue }
      term = next
      votes = []
      count(voteOf: node.me, in: term)
      node.broadcast(.ask(term: term))
    }
  }

  func count(voteOf sender: Int, in term: Int) {
    guard term == self.term, node.stake(of: votes) < node.quorum else { return }
    votes.insert(sender)
    if node.stake(of: votes) >= node.quorum {
      node.emit(.elected(replica: node.me, term: term))
    }
  }
}

func main(node: Replica) async throws {
  let voter: Voter = try Voter(node)
  let candidate: Candidate = Candidate(node)
  node.spawn { try await candidate.campaign(with: voter) }
  for await case .message(let message, let sender) in node.inputs {
    node.spawn {
      switch message {
      case .ask(let term):
        if try await voter.grantsVote(in: term) { node.send(.vote(term: term), to: sender) }
      case .vote(let term): await candidate.count(voteOf: sender, in: term)
      }
    }
  }
}

System("election", about: "Elections among actors", faultModel: .crash, stores: ["votes"])
  .serve(main)
