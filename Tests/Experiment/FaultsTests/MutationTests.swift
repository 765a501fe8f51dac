import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneTestScale
import Testing

@testable import NocturneFaults

@Canonical
private struct Ballot: Canonical {
  var round: UInt32
  var block: Digest
  var voters: [UInt8?]
}

private enum Voting: System {
  @Canonical @Labelled
  enum Message: Labelled {
    case vote(Ballot, Signature)
    case other(round: UInt32, count: UInt32, Digest)
    case commit(Ballot, Signature)

    var view: UInt32 { if case .vote(let ballot, _) = self { ballot.round } else { 0 } }
  }
  typealias Fact = NoTimerOrRecord
}

@Canonical
private struct Order: Canonical {
  var name = "bob"
  var price = 1.5
  var delay = Duration.seconds(1)
  var owner: NodeID? = NodeID(1)
  var items: [Int16] = [1, 2]
  var shares = [NodeID(1): 7]
}

private enum Ordering: System {
  @Canonical @Labelled
  enum Message: Labelled {
    case order(Order)

    var order: Order {
      switch self {
      case .order(let order): order
      }
    }
  }
  typealias Fact = NoTimerOrRecord
}

/// Answers every message with the same signed vote.
@Canonical
private struct Voter: Forging {
  static let ballot = Ballot(round: 256, block: .zero, voters: [5])

  mutating func step(_ input: Input<Voting>, _ context: inout Context<Voting>) {
    context.broadcast(
      .vote(Self.ballot, context.sign(Self.ballot, Tag("vote"))), to: NodeSet(1..<4))
  }

  func signableMessages(given _: [Voting.Message], _: inout Context<Voting>) -> [Voting.Message] {
    []
  }

  func signedForInjection(
    _ message: Voting.Message, given observed: [Voting.Message], _ context: inout Context<Voting>
  ) -> Voting.Message? {
    guard case .vote(let ballot, _) = message else { return nil }
    return .vote(ballot, context.sign(ballot, Tag("vote")))
  }
}

@Suite("Small-scope mutations")
struct MutationTests {
  private let earlier = Hashing.blake2b([1])

  /// Returns the changed ballots of many seeds. Each must have a valid signature.
  private func forgedBallots(_ mutator: MessageMutator<Voting>, seeds: UInt64 = 600) -> [(
    ballot: Ballot, to: NodeSet
  )] {
    let provider = CryptoProvider(mode: .ideal, seed: 1)
    let key = provider.makeKey(role: "voter", index: 0)
    var forged: [(Ballot, NodeSet)] = []
    for seed in 1...seeds {
      var node = ByzantineWrapper(
        Voter(), behaviours: [Behaviour(.mutate(mutator), number: BehaviourSet(0))])
      var context = Context<Voting>(
        cryptographer: provider, costs: CostModel(), choices: .randomPerNode(seed: seed, nodes: 1))
      context.beginStep(as: NodeID(0), at: .zero, key: key, nextTicket: 0)
      node.step(.received(.other(round: 9, count: 77, earlier), from: NodeID(1)), &context)
      for case .byzantine(let effects) in context.effects {
        for case .message(.vote(let ballot, let signature), let receivers, _, _) in effects {
          let isValid = context.verify(
            signature, of: ballot, Tag("vote"), by: provider.publicKey(of: key))
          #expect(isValid)
          forged.append((ballot, receivers))
        }
      }
    }
    return forged
  }

  @Test("One or two fields change: a number, the items of a list, or an earlier value")
  func changes() {
    let expected = [
      Ballot(round: 255, block: .zero, voters: [5]), Ballot(round: 257, block: .zero, voters: [5]),
      Ballot(round: 9, block: .zero, voters: [5]), Ballot(round: 256, block: earlier, voters: [5]),
      Ballot(round: 256, block: .zero, voters: []), Ballot(round: 256, block: .zero, voters: [4]),
      Ballot(round: 256, block: .zero, voters: [6]),
      Ballot(round: 256, block: .zero, voters: [5, 5]),
      Ballot(round: .max, block: .zero, voters: [5]),
    ]
    let forged = forgedBallots(MessageMutator(chance: .always))
    let seen = Set(forged.map(\.ballot.canonicalBytes))
    #expect(seen.isSuperset(of: expected.map(\.canonicalBytes)))
    let changedFields: [Int] = forged.map(\.ballot).map { (ballot: Ballot) in
      let changes: [Bool] = [ballot.round != 256, ballot.block != .zero, ballot.voters != [5]]
      return changes.count { $0 }
    }
    #expect(Set(changedFields) == [1, 2])
    #expect(Set(forged.map(\.to)).count == 7)
  }

  @Test("Each type gets its hostile values")
  func hostileValues() {
    var mutator = MessageMutator<Ordering>(chance: .always)
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let message = Ordering.Message.order(Order())
    let orders = (0..<3_000).compactMap { _ in
      mutator.drawChange(of: message, FieldTree(of: message), &random).map { $0.message.order }
    }
    let wanted: [(Order) -> Bool] = [
      { $0.name == "unknown" }, { $0.name.isEmpty }, { $0.price.isNaN }, { $0.delay < .zero },
      { $0.owner == NodeID(1_000) }, { $0.owner == nil }, { $0.items.isEmpty },
      { $0.items.count > 100 }, { $0.shares.isEmpty }, { $0.shares[NodeID(1)] == Int.min },
    ]
    for (index, isWanted) in wanted.enumerated() {
      #expect(orders.contains(where: isWanted), "\(index)")
    }
  }

  @Test("The original comes before its changed copies in some runs, and after them in others")
  func orderOfCopies() {
    var mutator = MessageMutator<Voting>(chance: .always)
    mutator.keepsOriginals = true
    let provider = CryptoProvider(mode: .ideal, seed: 1)
    let originalIsFirst = (1...20 as ClosedRange<UInt64>).map { seed in
      var node = ByzantineWrapper(
        Voter(), behaviours: [Behaviour(.mutate(mutator), number: BehaviourSet(0))])
      var context = Context<Voting>(
        cryptographer: provider, costs: CostModel(), choices: .randomPerNode(seed: seed, nodes: 1))
      context.beginStep(
        as: NodeID(0), at: .zero, key: provider.makeKey(role: "voter", index: 0), nextTicket: 0)
      node.step(.start(durable: []), &context)
      let sent = context.effects.flatMap(\.sentMessages).map(\.message)
      return if case .vote(Voter.ballot, _) = sent[0] { true } else { false }
    }
    #expect(Set(originalIsFirst) == [true, false])
  }

  @Test("An attacker uses the values that its accomplice has received")
  func accomplices() {
    let provider = CryptoProvider(mode: .ideal, seed: 1)
    func blocks(isAccomplice: Bool) -> [Digest] {
      (1...100 as ClosedRange<UInt64>).flatMap { seed in
        var context = Context<Voting>(
          cryptographer: provider, costs: CostModel(), choices: .randomPerNode(seed: seed, nodes: 9)
        )
        if isAccomplice {
          for (one, other) in [(0, 8), (8, 0)] {
            context.addAccomplice(NodeID(one), of: NodeID(other))
          }
        }
        let overheard = Input<Voting>.received(
          .other(round: 9, count: 77, earlier), from: NodeID(1))
        for (me, input) in [(8, overheard), (0, .start(durable: []))] {
          _ = context.removeEffects(since: 0)
          var node = ByzantineWrapper(
            Voter(),
            behaviours: [
              Behaviour(.mutate(MessageMutator(chance: .always)), number: BehaviourSet(0))
            ])
          context.beginStep(
            as: NodeID(me), at: .zero, key: provider.makeKey(role: "voter", index: 0), nextTicket: 0
          )
          node.step(input, &context)
        }
        return context.effects.flatMap(\.sentMessages).compactMap {
          if case .vote(let ballot, _) = $0.message { ballot.block } else { nil }
        }
      }
    }
    #expect(
      blocks(isAccomplice: true).contains(earlier) && !blocks(isAccomplice: false).contains(earlier)
    )
  }

  @Test("A vote becomes a commit, and an old vote returns in the current round")
  func wholeMessages() {
    var mutator = MessageMutator<Voting>(chance: .always)
    var old = Ballot(round: 3, block: earlier, voters: [1, 2])
    mutator.record(.received(.vote(old, .zero), from: NodeID(1)), at: NodeID(0))
    var random = RandomStream(seed: 1, name: "test", index: 0)
    let message = Voting.Message.vote(Voter.ballot, .zero)
    let changes = (0..<100).compactMap { _ in
      mutator.drawChange(of: message, FieldTree(of: message), &random)
    }
    old.round = 256
    #expect(changes.contains { $0.message == .commit(Voter.ballot, .zero) })
    #expect(changes.contains { $0.message == .vote(old, .zero) && $0.description.hasSuffix("3") })
  }

  @Test("A node overhears the latest different messages of others, and sorts them")
  func overheard() {
    func message(_ round: UInt32) -> Voting.Message { .other(round: round, count: 0, .zero) }
    func heard(_ rounds: [UInt32]) -> OverheardMessages<Voting> {
      var overheard = OverheardMessages<Voting>()
      overheard.record(.received(message(1_000), from: NodeID(0)), at: NodeID(0))
      for round in rounds {
        overheard.record(.received(message(round), from: NodeID(1)), at: NodeID(0))
      }
      return overheard
    }
    #expect(heard([2, 1, 2]).messages == [message(1), message(2)])
    #expect(heard([2, 1]) == heard([1, 2]))
    #expect(heard((0..<100).reversed()).messages == (0..<32).map(message))
  }

  @Test("The options choose the share, the type and the receivers")
  func options() {
    let seeds: UInt64 = TestScale.count(600, quick: 60)
    #expect(forgedBallots(MessageMutator(chance: .never), seeds: seeds).isEmpty)
    #expect(forgedBallots(MessageMutator(chance: .always, label: 1), seeds: seeds).isEmpty)
    let forged = forgedBallots(
      MessageMutator(chance: .always, label: 0, to: [NodeID(2)]), seeds: seeds)
    #expect(Set(forged.map(\.to)) == [[NodeID(2)]])
  }
}
