// Agreement on one value: the leader proposes, each replica votes once, and a quorum decides.
import NocturneAsync

enum Message: Codable {
  case propose(value: Int, signature: String)
  case vote(value: Int, signature: String)
}

enum Fact: Codable {
  case decided(value: Int)
}

func main(node: Node<Message, Fact>) async throws {
  let leader: Int = 0
  var votes: [Int: Set<Int>] = [:]
  func count(_ value: Int, of voter: Int) {
    func isDecided() -> Bool { node.stake(of: votes[value] ?? []) >= node.quorum }
    if isDecided() { return }
    votes[value, default: []].insert(voter)
    if isDecided() { node.emit(.decided(value: value)) }
  }
  var voted: [Int] = try node.durable(Int.self, in: "votes")
  func vote(for value: Int) async throws {
    if node.flag("votesOnce") ? !voted.isEmpty : voted.contains(value) { return }
    voted.append(value)
    try await node.persist(value, to: "votes")
    node.broadcast(.vote(value: value, signature: node.sign(value, tag: "vote")))
    count(value, of: node.me)
  }
  if node.me == leader {
    // Twins draw different values, so together they equivocate.
    let value: Int = Int.random(in: 0...1)
    node.broadcast(.propose(value: value, signature: node.sign(value, tag: "propose")))
    try await vote(for: value)
  }
  for await case .message(let message, let sender) in node.inputs {
    switch message {
    case .propose(let value, let signature):
      if node.verify(signature, of: value, tag: "propose", by: leader) {
        try await vote(for: value)
      }
    case .vote(let value, let signature):
      if node.verify(signature, of: value, tag: "vote", by: sender) { count(value, of: sender) }
    }
  }
}

System("signed-vote", stores: ["votes"], parameters: ["votesOnce": true]).serve(main)
