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
    guard votes[value, default: []].insert(voter).inserted else { return }
    if votes[value]?.count == node.quorum { node.emit(.decided(value: value)) }
  }
  func vote(for value: Int) {
    let voted: [Int] = votes.filter { $0.value.contains(node.me) }.map(\.key)
    if node.flag("votesOnce") ? !voted.isEmpty : voted.contains(value) { return }
    node.broadcast(.vote(value: value, signature: node.sign(value, tag: "vote")))
    count(value, of: node.me)
  }
  if node.me == leader {
    // Twins draw different values, so together they equivocate.
    let value: Int = Int.random(in: 0...1)
    node.broadcast(.propose(value: value, signature: node.sign(value, tag: "propose")))
    vote(for: value)
  }
  for await case .message(let message, let sender) in node.inputs {
    switch message {
    case .propose(let value, let signature):
      if node.verify(signature, of: value, tag: "propose", by: leader) { vote(for: value) }
    case .vote(let value, let signature):
      if node.verify(signature, of: value, tag: "vote", by: sender) { count(value, of: sender) }
    }
  }
}

System("signed-vote", parameters: ["votesOnce": true]).serve(main)
