import NocturneKit
import NocturneTestScale
import Testing

/// Tests the adversary of `check` against random runs with a frozen clock, in which the Byzantine
/// node runs its honest code.
struct AdversaryRun<N: Forging> {
  typealias Message = N.S.Message

  let crypto = CryptoProvider(mode: .ideal, seed: 1)
  let cluster: Cluster<N>
  var views: UInt32 = 2
  var lastSlot: UInt64 = 2
  /// One step in so many fires a timer, although other inputs are pending.
  var timerRarity: UInt64 = 30
  /// The messages that the network loses.
  var isLost: (Message) -> Bool = { _ in false }
  /// The timers that never fire.
  var isLate: (N.S.Timer) -> Bool = { _ in false }
  /// The listed messages that together have the effect of an honest message.
  var equivalents: (Message, inout Context<N.S>) -> [Message] = { message, _ in [message] }

  init(
    _ system: SystemEntry, _ fields: String,
    cluster: (Scenario, CryptoProvider) throws -> Cluster<N>
  ) throws {
    let text = "name: test\nsystem: \(system.schema.name)\n" + fields
    let file = ScenarioFile.load(
      SourceText(name: "test.yaml", text: text), systems: [system.schema])
    let scenario = try #require(file.cases.first, "\(file.diagnostics)").scenario
    self.cluster = try cluster(scenario, crypto)
  }

  private func context(of node: NodeID, nextTicket: UInt32 = 0) -> Context<N.S> {
    var context = Context<N.S>(
      cryptographer: crypto, costs: CostModel(), choices: .scripted(answers: [], alternatives: []))
    context.beginStep(
      as: node, at: .zero, key: cluster.members[Int(node.index)].key, nextTicket: nextTicket)
    return context
  }

  func forgeries(of node: NodeID, given messages: [Message]) throws -> Forgeries<N.S> {
    var context = context(of: node)
    let knowledge = AdversaryKnowledge<N.S>(
      messages, colluders: [node], views: views, lastSlot: lastSlot)
    let forgeries = cluster.members[Int(node.index)].node.forgeries(from: knowledge, &context)
    return try #require(forgeries)
  }

  /// Returns the types of the honest messages that were compared with the list.
  @discardableResult
  func verify(byzantine: [Int], seeds: ClosedRange<UInt64> = 1...TestScale.count(2, quick: 1))
    throws -> Set<String>
  {
    var types: Set<String> = []
    for node in byzantine.map({ NodeID($0) }) {
      for seed in seeds {
        var random = SplitMix64(state: seed)
        let (received, sent) = run(tapping: node, &random)
        try verifyMonotonicity(of: node, received, &random)
        try verifyForgetting(of: node, received, &random)
        types.formUnion(try verifyHonestMessages(sent, of: node, received))
      }
    }
    return types
  }

  private func verifyMonotonicity(
    of node: NodeID, _ received: [Message], _ random: inout SplitMix64
  ) throws {
    var known = received.map { (random.next(), $0) }.sorted { $0.0 < $1.0 }.map(\.1)
    var larger = try forgeries(of: node, given: known)
    let ordered = try forgeries(of: node, given: received)
    #expect(ordered.messages == larger.messages)
    #expect(Self.bytes(ordered.badlySigned) == Self.bytes(larger.badlySigned))
    while !known.isEmpty {
      known.removeLast((known.count + 2) / 3)
      let smaller = try forgeries(of: node, given: known)
      #expect(Self.bytes(smaller.messages).subtracting(Self.bytes(larger.messages)).count == 0)
      #expect(
        Self.bytes(smaller.badlySigned).subtracting(Self.bytes(larger.badlySigned)).count == 0)
      larger = smaller
    }
  }

  /// The messages that a search forgets by `knownPartCount` must not matter later.
  private func verifyForgetting(of node: NodeID, _ received: [Message], _ random: inout SplitMix64)
    throws
  {
    var kept = [Message]()
    var known = try forgeries(of: node, given: [])
    guard known.knownPartCount != nil else { return }
    let some = received.map { (random.next(), $0) }.sorted { $0.0 < $1.0 }.prefix(16).map(\.1)
    func list(_ forgeries: Forgeries<N.S>) -> Set<[UInt8]> {
      Self.bytes(forgeries.messages + forgeries.badlySigned)
    }
    for message in some {
      let next = try forgeries(of: node, given: kept + [message])
      if next.knownPartCount == known.knownPartCount, list(next) == list(known) { continue }
      kept = kept + [message]
      known = next
    }
    let later = received.filter { !some.contains($0) }
    for more in [[], later] {
      let all = try forgeries(of: node, given: some + more)
      #expect(list(try forgeries(of: node, given: kept + more)) == list(all))
    }
  }

  private func verifyHonestMessages(
    _ sent: [(message: Message, received: Int)], of node: NodeID, _ received: [Message]
  ) throws -> [String] {
    var known = -1
    var listed = Set<[UInt8]>()
    var types = [String]()
    var context = context(of: node)
    for (honest, count) in sent {
      for message in equivalents(honest, &context)
      where message.view < views && message.slot <= lastSlot {
        // The list only grows, so an earlier one is enough if it has the message.
        if !listed.contains(message.canonicalBytes), known < count {
          let overheard = Array(received.prefix(count))
          // The checker also relays the overheard messages.
          listed = Self.bytes(try forgeries(of: node, given: overheard).messages + overheard)
          known = count
        }
        let isListed = listed.contains(message.canonicalBytes)
        #expect(isListed, "node \(node): \(message.labelText) of view \(message.view)")
        types.append(message.labelText)
      }
    }
    return types
  }

  private static func bytes(_ messages: [Message]) -> Set<[UInt8]> {
    Set(messages.map(\.canonicalBytes))
  }

  /// The distinct messages that a node receives, and those that it sends after so many of them.
  private func run(tapping tapped: NodeID, _ random: inout SplitMix64)
    -> (received: [Message], sent: [(message: Message, received: Int)])
  {
    var nodes = cluster.members.map(\.node)
    var tickets = nodes.map { _ in UInt32(0) }
    var pending = nodes.indices.map { (NodeID($0), Input<N.S>.start(durable: [])) }
    var timers: [(node: NodeID, timer: N.S.Timer)] = []
    var received = [Message]()
    var sent = [(message: Message, received: Int)]()
    for step in 0..<400 where pending.count + timers.count > 0 {
      var position = step < nodes.count ? 0 : Int(random.next() % UInt64(max(1, pending.count)))
      if step >= nodes.count, !timers.isEmpty, pending.isEmpty || random.next() % timerRarity == 0 {
        let due = timers.remove(at: Int(random.next() % UInt64(timers.count)))
        position = pending.count
        pending.append((due.node, .timerFired(due.timer)))
      }
      // A store acknowledges its writes in order.
      if case (let owner, .stored) = pending[position] {
        position =
          pending.firstIndex { if case .stored = $0.1 { $0.0 == owner } else { false } } ?? position
      }
      let (node, input) = pending.remove(at: position)
      if node == tapped, case .received(let message, _) = input, !received.contains(message) {
        received.append(message)
      }
      var context = context(of: node, nextTicket: tickets[Int(node.index)])
      nodes[Int(node.index)].step(input, &context)
      tickets[Int(node.index)] = context.nextTicketNumber
      func send(_ message: Message, to receivers: NodeSet) {
        if node == tapped { sent.append((message, received.count)) }
        // Like the checker, this leaves out the later views.
        if message.view < views, !isLost(message) {
          pending += receivers.map { ($0, .received(message, from: node)) }
        }
      }
      for effect in context.effects {
        switch effect {
        case .send(let message, let receiver): send(message, to: [receiver])
        case .broadcast(let message, let receivers): send(message, to: receivers)
        case .setTimer(let timer, _) where !isLate(timer):
          if !timers.contains(where: { $0 == (node, timer) }) { timers.append((node, timer)) }
        case .cancelTimer(let timer): timers.removeAll { $0 == (node, timer) }
        case .write(_, _, let ticket): pending.append((node, .stored(ticket)))
        default: break
        }
      }
    }
    return (received, sent)
  }
}
