import NocturneKit

/// Nodes that follow a random table, for the oracle of formulas.
enum TableSystem: System {
  @Canonical @Labelled enum Message: Labelled { case token(value: UInt8) }
  @Canonical @Labelled enum Timer: Labelled { case alarm(number: UInt8) }
  @Canonical @Labelled enum Record: Labelled { case entry }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case done
    case seen(v: UInt8)
    case up
    case held(v: UInt8)
    case ping
    case sent(v: UInt8)

    static let revocable = ["up", "held"]
    /// The kind of the engines' proposition `crashed`.
    static let crashed = 6
    static let pulsed = ["ping", "sent"]
    static let all: [Fact] = [
      .done, .seen(v: 0), .seen(v: 1), .up, .held(v: 0), .held(v: 1), .ping, .sent(v: 0),
      .sent(v: 1),
    ]

    /// The fact's bit in a letter.
    var bit: Int { Self.bit(Int(label), value: Int(value)) }

    /// The bit of a kind of fact with a value. Each kind has room for the values 0 to 2.
    static func bit(_ kind: Int, value: Int) -> Int { 1 << (3 * kind + value) }
    static func hasField(_ kind: Int) -> Bool { kind % 2 == 1 }

    private var value: UInt8 {
      switch self {
      case .seen(let value), .held(let value), .sent(let value): value
      case .done, .up, .ping: 0
      }
    }
  }

  @Canonical
  struct Replica: Forging {
    let table: Table
    var mode: UInt8 = 0

    mutating func step(_ input: Input<TableSystem>, _ context: inout Context<TableSystem>) {
      let trigger: Table.Trigger =
        switch input {
        case .start: .start
        case .received(.token(let value), _): .message(Int(value))
        case .timerFired(.alarm(let number)): .timer(Int(number))
        case .stored, .storeFailed: .stored
        }
      let rules = table.rules(node: Int(context.me.index), mode: Int(mode), trigger)
      let rule = rules[rules.count > 1 ? context.choose(rules.count) : 0]
      mode = UInt8(rule.mode)
      for action in rule.actions {
        switch action {
        case .send(let value, let node): context.send(.token(value: UInt8(value)), to: NodeID(node))
        case .set(let timer): context.setTimer(.alarm(number: UInt8(timer)), after: Ticks(1_000))
        case .cancel(let timer): context.cancelTimer(.alarm(number: UInt8(timer)))
        case .write: _ = context.write(.entry, to: StoreID(0))
        case .observe(let fact, let change): context.observe(fact, change)
        }
      }
    }

    func signableMessages(given _: [Message], _: inout Context<TableSystem>) -> [Message] { [] }
  }

  static func entry(_ table: Table) -> SystemEntry {
    SystemEntry(replicated: "table", about: "Follows a table", stores: ["log"]) { _, _ in
      Replica(table: table)
    }
  }
}

/// The facts that last longer than a step, and the nodes that are down.
struct LastingFacts: Hashable {
  private var emitted = [0, 0, 0]

  var letter: Int { emitted.reduce(0, |) }

  mutating func emit(_ fact: TableSystem.Fact, at node: Int, _ table: Table) {
    // It matters only for a crash who has emitted a fact.
    emitted[table.crashes > 0 && fact.label >= 2 ? node : 0] |= fact.bit
  }

  mutating func retract(_ fact: TableSystem.Fact) { emitted = emitted.map { $0 & ~fact.bit } }

  mutating func setDown(_ isDown: Bool, node: Int) {
    emitted[node] &= TableSystem.Fact.bit(2, value: 0) - 1
    if isDown { emitted[node] |= TableSystem.Fact.bit(TableSystem.Fact.crashed, value: node) }
  }
}

/// The rules of all nodes and the bounds of their search. The seed decides everything.
@Canonical
struct Table: Canonical {
  enum Trigger: Equatable {
    case start, stored
    case message(Int)
    case timer(Int)

    static let all: [Self] = [.start, .stored, .message(0), .message(1), .timer(0), .timer(1)]
  }

  enum Action {
    case send(Int, to: Int)
    case set(timer: Int)
    case cancel(timer: Int)
    case write
    case observe(TableSystem.Fact, FactChange)
  }

  struct Rule {
    var mode: Int
    var actions: [Action] = []
  }

  let seed: UInt64

  private func draw(_ purpose: Int, below bound: Int) -> Int {
    var dice = Dice(seed, purpose)
    return dice.below(bound)
  }

  var nodes: Int { 2 + draw(0, below: 3) / 2 }
  var modes: Int { 1 + draw(1, below: 3) }
  var hasTimers: Bool { draw(2, below: 4) > 0 }
  var isFIFO: Bool { draw(3, below: 3) == 0 }
  var crashes: Int { draw(4, below: 3) == 0 ? 1 : 0 }
  var restarts: Int { draw(5, below: 4) > 0 ? crashes : 0 }
  var drops: Int { draw(6, below: 6) == 0 ? 1 : 0 }
  /// The kinds of facts that the nodes emit: one of each lifetime.
  var kinds: [Int] { (0..<3).map { 2 * $0 + draw(7 + $0, below: 2) } }

  /// The rules among which a node chooses.
  func rules(node: Int, mode: Int, _ trigger: Trigger) -> [Rule] {
    var dice = Dice(seed, node, mode, Trigger.all.firstIndex(of: trigger) ?? 0)
    return (0..<(dice.chance(25) ? 2 : 1)).map { _ in rule(for: trigger, &dice) }
  }

  private func rule(for trigger: Trigger, _ dice: inout Dice) -> Rule {
    var rule = Rule(mode: dice.below(modes))
    let (sendChances, timerChance) =
      switch trigger {
      case .start: ([65, 45], 45)
      case .message: ([80, 3], 20)
      case .timer: ([12], 15)
      case .stored: ([40], 20)
      }
    let receiver = dice.below(nodes)
    for chance in sendChances where dice.chance(chance) {
      rule.actions.append(.send(dice.below(2), to: receiver))
    }
    if hasTimers {
      if case .timer(let own) = trigger, dice.chance(65) { rule.actions.append(.set(timer: own)) }
      if dice.chance(timerChance) { rule.actions.append(.set(timer: dice.below(3) / 2)) }
      if dice.chance(8) { rule.actions.append(.cancel(timer: dice.below(2))) }
    }
    // Writes in a loop would fill the store, and so make the state space infinite.
    if trigger == .start, dice.chance(15) { rule.actions.append(.write) }
    for (kind, chance) in zip(kinds, [15, 45, 35]) where dice.chance(chance) {
      let fact = dice.pick(TableSystem.Fact.all.filter { $0.label == kind })
      let change: FactChange = kind >= 4 ? .pulse : kind >= 2 && dice.chance(45) ? .unlatch : .latch
      rule.actions.append(.observe(fact, change))
    }
    return rule
  }

  /// The scenario. Its formulas are named P0, P1 and so on, and take the last lines.
  func scenario(timers: String, _ formulas: [String]) -> String {
    """
    name: table
    system: table
    n: \(nodes)
    check:
      network: \(isFIFO ? "fifo" : "bag")
      timers: \(timers)
      budgets: {crash: \(crashes), restart: \(restarts), drop: \(drops), duplicate: 0}
    formulas:
    """ + formulas.enumerated().map { "\n  P\($0): \"\($1)\"" }.joined()
  }

  /// All rules, one on each line.
  var text: String {
    var lines: [String] = []
    for node in 0..<nodes {
      for mode in 0..<modes {
        for trigger in Trigger.all where trigger != .start || mode == 0 {
          let choices = rules(node: node, mode: mode, trigger).map { rule in
            (["mode \(rule.mode)"] + rule.actions.map { "\($0)" }).joined(separator: ", ")
          }
          lines.append(
            "node \(node), mode \(mode), \(trigger): \(choices.joined(separator: " OR "))")
        }
      }
    }
    return lines.joined(separator: "\n").replacing(
      #/\w+\.(TableSystem\.Fact|FactChange)\./#, with: "")
  }
}
