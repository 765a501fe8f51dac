import NocturneKit

/// A random protocol that uses everything a node can use, for the oracle of the engines' rules.
enum RandomProtocol: System {
  @Canonical @Labelled
  enum Message: Labelled {
    case note(value: UInt8)
    case vote(value: UInt8, signer: UInt8, Signature)
    /// Another node's vote, which only a node that has heard it can pass on.
    case proof(value: UInt8, signer: UInt8, Signature, remark: UInt8)
  }

  @Canonical @Labelled
  enum Timer: Labelled {
    case alarm(number: UInt8)
    case deadline
  }

  @Canonical @Labelled enum Record: Labelled { case entry(value: UInt8) }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    /// A step, with the node's whole history. Equal facts thus mean equal runs.
    case stepped(node: UInt8, history: UInt32, residue: UInt8)
    case recovered(records: UInt8)
    case failed
    case proved(remark: UInt8)
    case readClock(tick: UInt8)
    case fired

    static let pulsed = ["stepped"]
  }

  /// What a node does in a step. The seed, the node, its mode and the kind of input decide it.
  struct Rule {
    enum Action: Equatable {
      case note(UInt8, to: Int)
      case vote(UInt8, to: Int)
      case prove(to: Int)
      case set(Timer, ticks: UInt64)
      case cancel(Timer)
      case write(UInt8, store: UInt8)
      /// Deletes a store's records up to the node's latest write, or the one before.
      case delete(store: UInt8, sparing: UInt32)
      case readClock, choose
    }

    static let inputs = [
      "start", "restart", "note 0", "note 1", "vote 0", "vote 1", "proof", "alarm 0", "alarm 1",
      "deadline", "stored", "failed",
    ]

    let mode: UInt8
    private(set) var actions: [Action] = []

    init(seed: UInt64, nodes: Int, node: Int, mode: UInt8, input: String) {
      var dice = Dice(seed, node, Int(mode), Self.inputs.firstIndex(of: input) ?? 0)
      self.mode = UInt8(dice.below(3))
      for _ in 0..<(input.hasSuffix("start") ? 3 : 1) + dice.below(3) {
        let bit = UInt8(dice.below(2))
        let receiver = dice.below(nodes)
        let timer = dice.pick([Timer.alarm(number: 0), .alarm(number: 1), .deadline])
        let write = Action.write(UInt8(dice.below(4)), store: UInt8(dice.below(3) / 2))
        let set = Action.set(timer, ticks: UInt64(dice.below(4)))
        actions.append(
          dice.pick([
            .note(bit, to: receiver), .note(bit, to: receiver), .vote(bit, to: receiver),
            .vote(bit, to: receiver), set, set, .cancel(timer), write, write, write,
            .delete(store: bit, sparing: UInt32(dice.below(2))), .readClock, .choose,
          ]))
      }
      // A Byzantine node 0 can forge a proof only if it hears a vote in its few steps.
      if input == "start", node == 1, dice.chance(60) { actions.insert(.vote(0, to: 0), at: 0) }
      if input.hasPrefix("vote"), dice.chance(80) { actions.append(.prove(to: dice.below(nodes))) }
    }
  }

  @Canonical
  struct Replica: Forging {
    /// A hash of all inputs, clock readings and choices. It is first, so that no print omits it.
    var history: UInt32 = 0
    var steps: UInt8 = 0
    var mode: UInt8 = 0
    var lastTicket: UInt32?
    let seed: UInt64
    let keys: [PublicKey]
    /// Whether node 0 keeps no history. The checker runs a Byzantine node on all orders of inputs.
    let isFirstForgetful: Bool

    /// After these steps a node only listens, and after twice as many it ignores all inputs.
    private static let activeSteps: UInt8 = 4

    mutating func step(_ input: Input<RandomProtocol>, _ context: inout Context<RandomProtocol>) {
      let node = Int(context.me.index)
      let isForgetful = isFirstForgetful && node == 0
      guard steps < (isForgetful ? 3 : 2 * Self.activeSteps), let name = read(input, &context)
      else { return }
      if steps < Self.activeSteps {
        let rule = Rule(seed: seed, nodes: keys.count, node: node, mode: mode, input: name)
        mode = rule.mode
        for action in rule.actions { perform(action, after: input, &context) }
      }
      // Further steps after a restart would square the states of its code.
      steps += isForgetful && name == "restart" ? 3 : 1
      if isForgetful { history = 0 }
      context.observe(
        .stepped(node: UInt8(node), history: history, residue: UInt8(history % 8)), .pulse)
    }

    private mutating func remember(_ numbers: any BinaryInteger...) {
      for number in numbers {
        history = UInt32(truncatingIfNeeded: mix64(UInt64(history) << 32 | UInt64(number) + 1))
      }
    }

    /// Adds an input to the history, and returns its name; nil if its signature is invalid.
    private mutating func read(_ input: Input<S>, _ context: inout Context<S>) -> String? {
      switch input {
      case .start(let records):
        remember(0)
        for case .entry(let value) in records { remember(value) }
        if !records.isEmpty { context.observe(.recovered(records: UInt8(records.count))) }
        return records.isEmpty ? "start" : "restart"
      case .received(.note(let value), let sender):
        remember(1, value, sender.index)
        return "note \(value)"
      case .received(.vote(let value, let signer, let signature), let sender):
        guard isValid(signature, value, signer, &context) else { return nil }
        remember(2, value, signer, sender.index)
        return "vote \(value)"
      case .received(.proof(let value, let signer, let signature, let remark), let sender):
        guard isValid(signature, value, signer, &context) else { return nil }
        remember(3, value, signer, remark, sender.index)
        context.observe(.proved(remark: remark))
        return "proof"
      case .timerFired(let timer):
        context.observe(.fired)
        guard case .alarm(let number) = timer else {
          remember(4)
          return "deadline"
        }
        remember(5, number)
        return "alarm \(number)"
      case .stored(let ticket):
        remember(6, ticket.number)
        return "stored"
      case .storeFailed(let ticket):
        remember(7, ticket.number)
        context.observe(.failed)
        return "failed"
      }
    }

    private func isValid(
      _ signature: Signature, _ value: UInt8, _ signer: UInt8, _ context: inout Context<S>
    ) -> Bool {
      context.verify(signature, of: value, Tag("vote"), by: keys[Int(signer)])
    }

    private mutating func perform(
      _ action: Rule.Action, after input: Input<S>, _ context: inout Context<S>
    ) {
      switch action {
      case .note(let value, let receiver): context.send(.note(value: value), to: NodeID(receiver))
      case .vote(let value, let receiver): context.send(vote(value, &context), to: NodeID(receiver))
      case .prove(let receiver):
        guard case .received(.vote(let value, let signer, let signature), _) = input else { return }
        context.send(
          .proof(value: value, signer: signer, signature, remark: 0), to: NodeID(receiver))
      case .set(let timer, let ticks): context.setTimer(timer, after: Ticks(ticks * tick))
      case .cancel(let timer): context.cancelTimer(timer)
      case .write(let value, let store):
        lastTicket = context.write(.entry(value: value), to: StoreID(store)).number
      case .delete(let store, let spared):
        guard let lastTicket, lastTicket >= spared else { return }
        context.deleteRecords(upTo: WriteTicket(lastTicket - spared), in: StoreID(store))
      case .readClock:
        let now = context.now.microseconds / tick
        remember(now)
        mode = (mode + UInt8(now % 3)) % 3
        context.observe(.readClock(tick: UInt8(clamping: now)))
      case .choose:
        let choice = context.choose(2)
        remember(choice)
        mode = (mode + UInt8(choice)) % 3
      }
    }

    private func vote(_ value: UInt8, _ context: inout Context<S>) -> Message {
      .vote(value: value, signer: UInt8(context.me.index), context.sign(value, Tag("vote")))
    }

    /// Only some modes allow each forgery, and only an overheard vote allows a proof.
    func signableMessages(given observed: [Message], _ context: inout Context<S>) -> [Message] {
      var messages = mode == 1 ? [] : [vote(0, &context), vote(1, &context)]
      if mode > 0 { messages += [.note(value: 0), .note(value: 1)] }
      for case .vote(let value, let signer, let signature) in observed {
        messages += [0, 1].map { .proof(value: value, signer: signer, signature, remark: $0) }
      }
      return messages
    }
  }

  /// The step of the clock, in microseconds.
  static let tick: UInt64 = 10_000

  static func entry(seed: UInt64, hasByzantineNode: Bool) -> SystemEntry {
    SystemEntry(replicated: "random", about: "Follows random rules", stores: ["log", "disk"]) {
      _, keys in Replica(seed: seed, keys: keys, isFirstForgetful: hasByzantineNode)
    }
  }

  /// All rules, one on each line.
  static func text(seed: UInt64, nodes: Int) -> String {
    var lines: [String] = []
    for node in 0..<nodes {
      for mode: UInt8 in 0..<3 {
        for input in Rule.inputs where mode == 0 || !input.hasSuffix("start") {
          let rule = Rule(seed: seed, nodes: nodes, node: node, mode: mode, input: input)
          let actions = rule.actions.map { ", \($0)" }.joined()
          lines.append("node \(node), mode \(mode), \(input): mode \(rule.mode)\(actions)")
        }
      }
    }
    return lines.joined(separator: "\n").replacing(#/\w+\.RandomProtocol\.Timer\./#, with: "")
  }
}
