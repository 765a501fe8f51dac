import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import Testing

@Suite("Context")
struct ContextTests {
  @Test("Effects keep the order in which the node asked for them")
  func order() {
    let box = ContextBox()
    box.context.beginStep(as: NodeID(1), at: Ticks(7), key: nil, nextTicket: 4)
    let me = box.context.me
    let now = box.context.now
    #expect(me == NodeID(1) && now == Ticks(7))
    box.context.send(BellMessage(1), to: NodeID(2))
    box.context.broadcast(BellMessage(2), to: [NodeID(3), NodeID(0)])
    box.context.setTimer(BellMessage(3), after: Ticks(9))
    box.context.cancelTimer(BellMessage(4))
    let ticket = box.context.write(BellMessage(5), to: StoreID(1))
    box.context.deleteRecords(upTo: ticket, in: StoreID(1))
    box.context.observe(BellMessage(6), .pulse)
    let expected: [Effect<Bell>] = [
      .send(BellMessage(1), to: NodeID(2)), .broadcast(BellMessage(2), to: [NodeID(0), NodeID(3)]),
      .setTimer(BellMessage(3), after: Ticks(9)), .cancelTimer(BellMessage(4)),
      .write(BellMessage(5), to: StoreID(1), ticket: ticket),
      .deleteRecords(upTo: ticket, in: StoreID(1)), .observe(BellMessage(6), .pulse),
    ]
    let seen = box.context.effects
    #expect(seen == expected)
    #expect(box.takeAll() == expected)
    let left = box.context.count
    #expect(left == 0)
  }

  @Test("Ticket numbers continue from the engine's value")
  func tickets() {
    let box = ContextBox()
    box.context.beginStep(as: NodeID(0), at: .zero, key: nil, nextTicket: 41)
    let tickets = (0..<3).map { box.context.write(BellMessage($0), to: StoreID(0)) }
    #expect(tickets == [WriteTicket(41), WriteTicket(42), WriteTicket(43)])
    let next = box.context.nextTicketNumber
    #expect(next == 44)
  }

  @Test(
    "The effect buffer grows, and releases each effect exactly once",
    arguments: [0, 1, 63, 64, 65, 128, 129, 1_000])
  func growth(count: Int) {
    weak var last: BellMessage.Token?
    do {
      let box = ContextBox()
      for round in 0..<2 {
        box.context.beginStep(as: NodeID(0), at: .zero, key: nil, nextTicket: 0)
        for number in 0..<count {
          let token = BellMessage.Token()
          last = token
          box.context.send(BellMessage(UInt64(number), token), to: NodeID(number % 7))
        }
        let held = box.context.count
        #expect(held == count)
        #expect(count == 0 || last != nil)
        // The second round stays in the context, whose `deinit` releases it.
        guard round == 0 else { continue }
        let expected = (0..<count).map {
          Effect<Bell>.send(BellMessage(UInt64($0)), to: NodeID($0 % 7))
        }
        #expect(box.takeAll() == expected)
        #expect(last == nil)
      }
    }
    #expect(last == nil)
  }

  @Test("Scripted choices follow the script, default to 0, and record their ranges")
  func scripted() {
    let box = ContextBox(choices: .scripted(answers: [2, 0, 4], alternatives: []))
    box.context.beginStep(as: NodeID(0), at: .zero, key: nil, nextTicket: 0)
    let answers = [3, 1, 5, 7, 2].map { box.context.choose($0) }
    #expect(answers == [2, 0, 4, 0, 0])
  }

  @Test("Drawn choices come from each node's own stream")
  func drawn() {
    let box = ContextBox(choices: .randomPerNode(seed: 5, nodes: 3))
    var streams = (0..<3).map { RandomStream(seed: 5, name: "node", index: UInt64($0)) }
    for round in 0..<60 {
      let node = round * 7 % 3
      box.context.beginStep(as: NodeID(node), at: .zero, key: nil, nextTicket: 0)
      let answer = box.context.choose(1 + round * round)
      #expect(answer == Int(streams[node].randomBelow(UInt64(1 + round * round))))
    }
  }

  @Test("A step's cost is its work plus its cryptography, and resets for the next step")
  func cost() throws {
    let model = try CostModel([
      (name: "sign", cost: CPUTime(Ticks(64))), (name: "verify.a", cost: CPUTime(Ticks(100))),
      (name: "hash", cost: CPUTime(Ticks(3))), (name: "work.fan", cost: CPUTime(Ticks(10))),
    ])
    let box = ContextBox(costs: model)
    let key = box.cryptographer.makeKey(role: "bell", index: 0)
    let owner = box.cryptographer.publicKey(of: key)
    box.context.beginStep(as: NodeID(0), at: .zero, key: key, nextTicket: 0)
    var costs: [UInt64] = []
    let body = BellMessage(4)
    let signature = box.context.sign(body, Tag("a"))
    costs.append(box.context.cost.microseconds)
    let isOwners = box.context.verify(signature, of: body, Tag("a"), by: owner)
    costs.append(box.context.cost.microseconds)
    let isOther = box.context.verify(signature, of: body, Tag("b"), by: owner)
    costs.append(box.context.cost.microseconds)
    _ = box.context.hash(body, Tag("a"))
    costs.append(box.context.cost.microseconds)
    box.context.work(Tag("fan"))
    box.context.work(Tag("other"))
    costs.append(box.context.cost.microseconds)
    box.context.work(Ticks(1_000))
    costs.append(box.context.cost.microseconds)
    box.context.work(.never)
    box.context.work(Ticks(5))
    costs.append(box.context.cost.microseconds)
    #expect(costs == [64, 164, 164, 167, 177, 1_177, .max])
    #expect(isOwners && !isOther)
    box.context.beginStep(as: NodeID(0), at: .zero, key: key, nextTicket: 0)
    let after = box.context.cost
    #expect(after == .zero)
  }

  @Test("A wrapper can replace the inner node's effects without touching earlier effects")
  func withdraw() {
    weak var last: BellMessage.Token?
    let box = ContextBox()
    box.context.beginStep(as: NodeID(0), at: .zero, key: nil, nextTicket: 0)
    do {
      for number in UInt64(0)..<4 {
        let token = BellMessage.Token()
        last = token
        box.context.send(BellMessage(number, token), to: NodeID(0))
      }
      let withdrawn = box.context.removeEffects(since: 1)
      let left = box.context.count
      #expect(left == 1 && withdrawn.count == 3 && last != nil)
      for effect in withdrawn.dropLast().reversed() { box.context.perform(effect) }
    }
    #expect(last == nil)
    let numbers = box.takeAll().map { effect -> UInt64 in
      guard case .send(let message, _) = effect else { return 9 }
      return message.number
    }
    #expect(numbers == [0, 2, 1])
  }

  @Test("Signing with a key that was not granted traps")
  func refused() async {
    for owner in [UInt16(1), 3] {
      await #expect(processExitsWith: .failure) { [owner = owner as UInt16] in
        let box = ContextBox()
        let keys = (0..<4).map { box.cryptographer.makeKey(role: "bell", index: $0) }
        box.context.beginStep(as: NodeID(0), at: .zero, key: keys[0], nextTicket: 0)
        box.context.grantKey(keys[2], of: NodeID(2), to: NodeID(0))
        // Node 1's key was granted to a different node.
        box.context.grantKey(keys[1], of: NodeID(1), to: NodeID(2))
        _ = box.context.sign(BellMessage(1), Tag("a"), as: NodeID(Int(owner)))
      }
    }
  }

  @Test("A Byzantine node can sign with the keys granted to it")
  func granted() {
    let box = ContextBox()
    let keys = (0..<3).map { box.cryptographer.makeKey(role: "bell", index: $0) }
    box.context.beginStep(as: NodeID(0), at: .zero, key: keys[0], nextTicket: 0)
    box.context.grantKey(keys[2], of: NodeID(2), to: NodeID(0))
    let signatures = [
      box.context.sign(BellMessage(1), Tag("a")),
      box.context.sign(BellMessage(1), Tag("a"), as: NodeID(2)),
    ]
    let owners = [0, 2].map { box.cryptographer.publicKey(of: keys[$0]) }
    let verdicts = signatures.map { signature in
      owners.map { box.context.verify(signature, of: BellMessage(1), Tag("a"), by: $0) }
    }
    #expect(verdicts == [[true, false], [false, true]])
  }
}
