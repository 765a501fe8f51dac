import NocturneKit

/// Systems in which replica 1 traps on its first message.
enum Fragile: System {
  typealias Message = Fact

  @Canonical @Labelled @Facts enum Fact: Facts { case counted(total: UInt8) }

  @Canonical struct Counter: Forging {
    var total: UInt8
    var depth: UInt64 = 0

    mutating func step(_ input: Input<Fragile>, _ context: inout Context<Fragile>) {
      if case .received = input {
        total += recurse(depth)
        context.observe(.counted(total: total))
      } else if context.me.index == 0 {
        context.send(.counted(total: 1), to: NodeID(1))
      }
    }

    private func recurse(_ depth: UInt64) -> UInt8 { depth == 0 ? 1 : recurse(depth - 1) | 1 }

    func signableMessages(given _: [Fragile.Message], _: inout Context<Fragile>) -> [Fragile
      .Message]
    { [] }
  }

  static let systems = [
    SystemEntry(replicated: "restless", about: "Traps after a fault", faultModel: .crash) {
      _, _ in
      Restless.Ticker()
    },
    SystemEntry(replicated: "overflow", about: "Overflows in seeds 17 and 30") { _, keys in
      Counter(total: isUnlucky(keys[0]) ? .max : 0)
    },
    SystemEntry(replicated: "recursion", about: "Exhausts its stack in seeds 17 and 30") {
      _, keys in
      Counter(total: 0, depth: isUnlucky(keys[0]) ? .max : 0)
    },
    SystemEntry(replicated: "small", about: "Overflows with fewer than four replicas") { _, keys in
      Counter(total: keys.count < 4 ? .max : 0)
    },
  ]

  private static func isUnlucky(_ key: PublicKey) -> Bool {
    [UInt64(17), 30].contains { seed in
      let cryptographer = CryptoProvider(mode: .ideal, seed: seed)
      return key == cryptographer.publicKey(of: cryptographer.makeKey(role: "replica", index: 0))
    }
  }
}

/// Replica 0 counts, and forgets its count in a crash. Replica 1 traps at an old count.
enum Restless: System {
  typealias Message = Fragile.Fact
  typealias Fact = Fragile.Fact

  @Canonical @Labelled enum Timer: Labelled { case tick }

  @Canonical struct Ticker: Forging {
    var count: UInt8 = 0

    mutating func step(_ input: Input<Restless>, _ context: inout Context<Restless>) {
      if case .received(.counted(let total), _) = input {
        if total + 4 < count { fatalError("it counts backwards") }
        count = max(count, total)
        return context.observe(.counted(total: 1))
      }
      guard context.me.index == 0, count < 20 else { return }
      count += 1
      context.send(.counted(total: count), to: NodeID(1))
      context.setTimer(.tick, after: .milliseconds(10))
    }

    func signableMessages(given _: [Message], _: inout Context<Restless>) -> [Message] { [] }
  }
}
