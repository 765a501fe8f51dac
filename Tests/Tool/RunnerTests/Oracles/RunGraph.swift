import NocturneKit

/// All runs of a table's nodes with unlimited timers, built without the model checker.
struct RunGraph {
  struct Edge {
    var target: Int
    /// The bits of the true facts; nil for the loss of a message, which is no step.
    var letter: Int?
    /// The bits of the inputs that are pending before the edge, and that it does not take.
    var neglected: Int
    /// The indices of the state's edges between which a coin decides, or only that of this edge.
    var outcomes: Range<Int>
  }

  private struct Packet: Hashable {
    let from: Int
    let to: Int
    let value: Int

    var link: Int { 3 * from + to }
    var input: Int { 1 << (2 * link + value) }
  }

  private struct State: Hashable {
    /// Nil for a node that is down.
    var modes: [Int?]
    var writes: [Int]
    var packets: [Packet] = []
    /// The input bits of the timers that are set.
    var timers = 0
    var facts = LastingFacts()
    var crashes = 0
    var restarts = 0
    var drops = 0
    /// The number of nodes that have started; -1 before the first letter.
    var started = -1
    var hasEnded = false

    mutating func crash(_ node: Int) {
      modes[node] = nil
      writes[node] = 0
      crashes -= 1
      for timer in 0..<2 { timers &= ~RunGraph.input(timer: timer, of: node) }
      facts.setDown(true, node: node)
    }
  }

  private typealias Move = (state: State, letter: Int?, taken: Int)

  /// The edges of each state. Runs begin in state 0.
  private(set) var edges: [[Edge]] = []
  private let table: Table

  private static func input(timer: Int, of node: Int) -> Int { 1 << (18 + 2 * node + timer) }
  private static func input(writeOf node: Int) -> Int { 1 << (24 + node) }
  private static func input(restartOf node: Int) -> Int { 1 << (27 + node) }

  /// Nil if there are more than `limit` states, or if messages pile up.
  init?(_ table: Table, limit: Int) {
    self.table = table
    var first = State(
      modes: Array(repeating: 0, count: table.nodes),
      writes: Array(repeating: 0, count: table.nodes))
    first.crashes = table.crashes
    first.restarts = table.restarts
    first.drops = table.drops
    var states = [first]
    var numbers = [first: 0]
    while edges.count < states.count {
      let state = states[edges.count]
      guard states.count <= limit, state.packets.count <= 4 else { return nil }
      let (moves, pending) = moves(from: state)
      let outcomes = moves.reduce(into: [Range<Int>]()) {
        $0 += repeatElement($0.count..<$0.count + $1.count, count: $1.count)
      }
      edges.append(
        zip(moves.joined(), outcomes).map { move, outcomes in
          let (next, letter, taken) = move
          let target = numbers[next] ?? states.count
          if target == states.count {
            numbers[next] = target
            states.append(next)
          }
          return Edge(
            target: target, letter: letter, neglected: pending & ~taken, outcomes: outcomes)
        })
    }
  }

  /// Returns the moves, grouped by the event whose outcomes they are.
  private func moves(from state: State) -> (moves: [[Move]], pending: Int) {
    func changed(_ change: (inout State) -> Void) -> State {
      var next = state
      change(&next)
      return next
    }
    if state.hasEnded { return ([[(state, state.facts.letter, 0)]], 0) }
    if state.started < 0 { return ([[(changed { $0.started = 0 }, 0, 0)]], 0) }
    if state.started < state.modes.count {
      return ([steps(of: state.started, .start, in: changed { $0.started += 1 }, taking: 0)], 0)
    }
    var moves: [[Move]] = []
    var pending: Int = 0
    func offer(_ input: Int, to node: Int, _ trigger: Table.Trigger, _ take: (inout State) -> Void)
    {
      pending |= input
      moves += [steps(of: node, trigger, in: changed(take), taking: input)]
    }
    for (index, packet) in state.packets.enumerated() {
      let isDown = state.modes[packet.to] == nil
      if isDown || state.drops > 0 && packet.from != packet.to {
        let next = changed {
          $0.packets.remove(at: index)
          if !isDown { $0.drops -= 1 }
        }
        moves.append([(next, nil, 0)])
      }
      if isDown
        || table.isFIFO && state.packets[..<index].contains(where: { $0.link == packet.link })
      {
        continue
      }
      offer(packet.input, to: packet.to, .message(packet.value)) { $0.packets.remove(at: index) }
    }
    for node in state.modes.indices {
      if state.modes[node] == nil {
        guard state.restarts > 0 else { continue }
        offer(Self.input(restartOf: node), to: node, .start) { $0.restarts -= 1 }
        continue
      }
      let timers = [0, 1].map { Self.input(timer: $0, of: node) }
      for (timer, input) in timers.enumerated() where state.timers & input != 0 {
        offer(input, to: node, .timer(timer)) { $0.timers &= ~input }
      }
      if state.writes[node] > 0 {
        offer(Self.input(writeOf: node), to: node, .stored) { $0.writes[node] -= 1 }
      }
      if state.crashes > 0 {
        let next = changed { $0.crash(node) }
        moves.append([(next, next.facts.letter, 0)])
      }
    }
    if pending == 0 {
      let end = State(modes: [], writes: [], facts: state.facts, hasEnded: true)
      moves.append([(end, state.facts.letter, 0)])
    }
    return (moves, pending)
  }

  private func steps(of node: Int, _ trigger: Table.Trigger, in state: State, taking input: Int)
    -> [Move]
  {
    table.rules(node: node, mode: state.modes[node] ?? 0, trigger).map { rule in
      var next = state
      var pulsed = 0
      var taken = input
      next.modes[node] = rule.mode
      if trigger == .start { next.facts.setDown(false, node: node) }
      for action in rule.actions {
        switch action {
        case .send(let value, let receiver):
          let packet = Packet(from: node, to: receiver, value: value)
          let later = next.packets.firstIndex {
            table.isFIFO ? $0.link > packet.link : $0.input > packet.input
          }
          next.packets.insert(packet, at: later ?? next.packets.count)
        case .set(let timer):
          next.timers |= Self.input(timer: timer, of: node)
          taken |= Self.input(timer: timer, of: node)
        case .cancel(let timer):
          next.timers &= ~Self.input(timer: timer, of: node)
          taken |= Self.input(timer: timer, of: node)
        case .write: next.writes[node] += 1
        case .observe(let fact, .latch): next.facts.emit(fact, at: node, table)
        case .observe(let fact, .unlatch): next.facts.retract(fact)
        case .observe(let fact, .pulse): pulsed |= fact.bit
        }
      }
      return (next, next.facts.letter | pulsed, taken)
    }
  }
}
