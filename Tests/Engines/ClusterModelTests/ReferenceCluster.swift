import ClusterModel
import Cryptography
import Determinism
import Faults
import Machine

/// A naive reference model of a cluster: states are plain values, and no step is cached.
struct ReferenceCluster<N: Node> {
  typealias S = N.S

  struct State: Hashable {
    /// The canonical bytes of each node; nil while the node is down.
    var nodes: [[UInt8]?]
    /// The messages in flight. FIFO links keep the order of sending.
    var network: [Message]
    var timers: [Set<[UInt8]>]
    /// The remaining budgets of drops, duplicates, crashes and restarts.
    var left: [Int]
  }

  struct Message: Hashable {
    var from: Int
    var to: Int
    var bytes: [UInt8]
  }

  let cluster: Cluster<N>
  let bounds: ClusterBounds
  let cryptographer = CryptoProvider(mode: .ideal, seed: 0)

  /// Returns the number of reachable states.
  func count() throws -> Int {
    let blank = State(
      nodes: cluster.members.map { _ in nil }, network: [],
      timers: cluster.members.map { _ in [] },
      left: [bounds.drops, bounds.duplicates, bounds.crashes, bounds.restarts])
    var states = [blank]
    for index in cluster.members.indices {
      states = try states.flatMap { try steps(of: .start(durable: []), at: index, $0) }
    }
    var (seen, waiting) = (Set(states), states)
    while let state = waiting.popLast() {
      for next in try successors(state) where seen.insert(next).inserted { waiting.append(next) }
    }
    return seen.count
  }

  private func successors(_ state: State) throws -> [State] {
    var found: [State] = []
    for (position, message) in state.network.enumerated() {
      var rest = state
      rest.network.remove(at: position)
      if bounds.network == .fifo,
        state.network[..<position].contains(where: {
          $0.from == message.from && $0.to == message.to
        })
      {
        continue
      }
      if state.nodes[message.to] != nil {
        var reader = CanonicalReader(message.bytes)
        let input = Input<S>.received(try reader.decode(), from: NodeID(message.from))
        found += try steps(of: input, at: message.to, bounds.network == .set ? state : rest)
        if state.left[1] > 0 {
          var kept = state
          kept.left[1] -= 1
          found += try steps(of: input, at: message.to, kept)
        }
      }
      if state.left[0] > 0 {
        rest.left[0] -= 1
        found.append(rest)
      }
    }
    for index in cluster.members.indices {
      guard state.nodes[index] != nil else {
        guard state.left[3] > 0 else { continue }
        var restarted = state
        restarted.left[3] -= 1
        found += try steps(of: .start(durable: []), at: index, restarted)
        continue
      }
      for timer in state.timers[index] {
        var rest = state
        rest.timers[index].remove(timer)
        var reader = CanonicalReader(timer)
        found += try steps(of: .timerFired(try reader.decode()), at: index, rest)
      }
      if state.left[2] > 0 {
        var down = state
        down.left[2] -= 1
        down.nodes[index] = nil
        down.timers[index] = []
        found.append(down)
      }
    }
    return found
  }

  private func steps(of input: Input<S>, at index: Int, _ state: State) throws -> [State] {
    var (found, answers): ([State], [[Int]]) = ([], [[]])
    while let given = answers.popLast() {
      var context = Context<S>(
        cryptographer: cryptographer, costs: CostModel(),
        choices: .scripted(answers: given, alternatives: []))
      context.beginStep(
        as: NodeID(index), at: .zero, key: cluster.members[index].key, nextTicket: 0)
      var node = cluster.members[index].node
      if let bytes = state.nodes[index] {
        var reader = CanonicalReader(bytes)
        node = try reader.decode()
      }
      node.step(input, &context)
      if context.alternatives.count > given.count {
        answers += (0..<context.alternatives[given.count]).map { given + [$0] }
        continue
      }
      found.append(after(context.effects, node, at: index, state))
    }
    return found
  }

  private func after(
    _ effects: [Effect<S>], _ node: N, at index: Int, _ state: State
  ) -> State {
    var next = state
    next.nodes[index] = bytes(node)
    for effect in effects {
      switch effect {
      case .send(let message, let to): send(message, from: index, to: to, &next)
      case .broadcast(let message, let all):
        for to in all { send(message, from: index, to: to, &next) }
      case .setTimer(let timer, _): next.timers[index].insert(bytes(timer))
      case .cancelTimer(let timer): next.timers[index].remove(bytes(timer))
      case .observe, .measure, .byzantine, .write, .deleteRecords: break
      }
    }
    return next
  }

  private func send(_ message: S.Message, from index: Int, to: NodeID, _ state: inout State) {
    let message = Message(from: index, to: Int(to.index), bytes: bytes(message))
    if bounds.network == .set, state.network.contains(message) { return }
    state.network.append(message)
    switch bounds.network {
    case .set, .bag:
      state.network.sort {
        ($0.to, $0.from) < ($1.to, $1.from)
          || ($0.to, $0.from) == ($1.to, $1.from) && $0.bytes.lexicographicallyPrecedes($1.bytes)
      }
    case .fifo:
      // Only the order on a link matters.
      let links = Set(state.network.map { [$0.from, $0.to] }).sorted {
        $0.lexicographicallyPrecedes($1)
      }
      state.network = links.flatMap { link in
        state.network.filter { [$0.from, $0.to] == link }
      }
    }
  }

  private func bytes(_ value: some Canonical) -> [UInt8] {
    var writer = CanonicalWriter(capacity: 64)
    writer.encode(value)
    return writer.bytes
  }
}
