import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// A naive reference model of a cluster: states are plain values, and no step is cached.
///
/// It has no requests, views, budgets by kind of timer or deletion of records, and at most one
/// Byzantine node.
struct ReferenceCluster<N: Node> {
  typealias S = N.S
  typealias Bytes = [UInt8]

  struct Message: Hashable {
    var from: Int
    var to: Int
    var bytes: Bytes
  }

  struct Write: Hashable {
    var ticket: UInt32
    var store: StoreID
    var record: Bytes
  }

  struct Timer: Hashable {
    /// The first tick at which it may fire.
    var tick = 0
    /// Nil if it was set before any delay was rounded, or is never due.
    var delay: Ticks?
    /// The timers with a `delay` that were set in an earlier step.
    var older: Set<Bytes> = []
  }

  struct Member: Hashable {
    /// Nil while the node is down.
    var node: Bytes?
    var timers: [Bytes: Timer] = [:]
    var firings = 0
    var nextTicket: UInt32 = 0
    var pending: [Write] = []
    var durable: Set<Write> = []

    mutating func remove(timer: Bytes) {
      timers[timer] = nil
      for other in timers.keys { timers[other]?.older.remove(timer) }
    }
  }

  struct State: Hashable {
    var members: [Member]
    /// The messages in flight, by link. FIFO links keep the order of sending.
    var network: [Message] = []
    /// The messages that were sent to the Byzantine node.
    var overheard: Set<Message> = []
    var hasRounded = false
    var tick = 0
    var drops = 0, duplicates = 0, crashes = 0, restarts = 0, storeFaults = 0
  }

  let cluster: Cluster<N>
  var bounds: ClusterBounds
  var isFair = false
  /// Lists what the Byzantine node can send, given the overheard messages and the tick.
  var forge: (Set<Message>, Int) throws -> Set<Bytes> = { _, _ in [] }
  let cryptographer = CryptoProvider(mode: .ideal, seed: 0)

  private var correct: [Int] {
    cluster.members.indices.filter { !bounds.adversary.nodes.contains(NodeID($0)) }
  }

  private var lastTick: Int { Int(bounds.clock?.lastTick ?? 0) }

  private var blank: State { State(members: cluster.members.map { _ in Member() }) }

  /// Returns the number of reachable states.
  func count() throws -> Int {
    var states = [blank]
    for index in correct {
      states = try states.flatMap { try steps(of: .start(durable: []), at: index, $0) }
    }
    return try Self.reachable(from: states) { state in
      try arrivals(state) + forgedArrivals(state) + laterTime(state)
        + correct.flatMap { try timeouts(at: $0, state) + writes(at: $0, state) }
        + correct.flatMap { try crashesAndRestarts(at: $0, state) }
    }.count
  }

  private static func reachable(from first: [State], by successors: (State) throws -> [State])
    rethrows -> Set<State>
  {
    var seen = Set(first)
    var waiting = first
    while let state = waiting.popLast() {
      for next in try successors(state) where seen.insert(next).inserted { waiting.append(next) }
    }
    return seen
  }

  private func changed(_ state: State, _ change: (inout State) -> Void) -> State {
    var state = state
    change(&state)
    return state
  }

  // MARK: Events

  private func arrivals(_ state: State) throws -> [State] {
    var found: [State] = []
    for (position, message) in state.network.enumerated() {
      let isBehind = state.network[..<position].contains {
        ($0.from, $0.to) == (message.from, message.to)
      }
      if isBehind, bounds.network == .fifo { continue }
      let rest = changed(state) { $0.network.remove(at: position) }
      guard state.members[message.to].node != nil else {
        if isFair || bounds.network == .fifo { found.append(rest) }
        continue
      }
      found += try deliver(message, bounds.network == .set ? state : rest)
      if message.from == message.to { continue }
      if state.duplicates < bounds.duplicates {
        found += try deliver(message, changed(state) { $0.duplicates += 1 })
      }
      if state.drops < bounds.drops { found.append(changed(rest) { $0.drops += 1 }) }
    }
    return found
  }

  private func forgedArrivals(_ state: State) throws -> [State] {
    guard bounds.adversary.isActive, let sender = bounds.adversary.nodes.first(where: { _ in true })
    else { return [] }
    return try forge(state.overheard, state.tick).flatMap { bytes in
      try correct.filter { state.members[$0].node != nil }.flatMap {
        try deliver(Message(from: Int(sender.index), to: $0, bytes: bytes), state)
      }
    }
  }

  private func laterTime(_ state: State) -> [State] {
    state.tick < lastTick ? [changed(state) { $0.tick += 1 }] : []
  }

  private func timeouts(at index: Int, _ state: State) throws -> [State] {
    guard state.members[index].firings < bounds.timers ?? .max else { return [] }
    let timers = state.members[index].timers
    let next = timers.filter { name, timer in
      timer.tick <= state.tick
        && !timers.values.contains { other in
          guard let delay = timer.delay, let clock = bounds.clock else {
            return other.delay == nil && other.tick < timer.tick
          }
          return !other.older.contains(name)
            && other.delay ?? clock.step * UInt64(other.tick) < delay
        }
    }
    return try next.flatMap { timer, _ in
      var rest = state
      rest.members[index].remove(timer: timer)
      if bounds.timers != nil { rest.members[index].firings += 1 }
      return try steps(of: .timerFired(decode(timer)), at: index, rest)
    }
  }

  /// The oldest write of a store is acknowledged, or fails.
  private func writes(at index: Int, _ state: State) throws -> [State] {
    let pending = state.members[index].pending
    var found: [State] = []
    for write in pending where pending.first(where: { $0.store == write.store }) == write {
      let rest = changed(state) { $0.members[index].pending.removeAll { $0 == write } }
      found += try steps(
        of: .stored(WriteTicket(write.ticket)), at: index,
        changed(rest) { $0.members[index].durable.insert(write) })
      guard state.storeFaults < bounds.storeFaults else { continue }
      found += try steps(
        of: .storeFailed(WriteTicket(write.ticket)), at: index,
        changed(rest) { $0.storeFaults += 1 })
    }
    return found
  }

  private func crashesAndRestarts(at index: Int, _ state: State) throws -> [State] {
    let member = state.members[index]
    guard member.node != nil else {
      guard state.restarts < bounds.restarts else { return [] }
      var next = state
      next.restarts = state.restarts + 1
      next.members[index].firings = 0
      let records: [S.Record] = try member.durable.sorted { $0.ticket < $1.ticket }.map {
        try decode($0.record)
      }
      return try steps(of: .start(durable: records), at: index, next)
    }
    guard state.crashes < bounds.crashes else { return [] }
    // Any subset survives. A lost write that a survivor in its store has overtaken is a fault.
    return (0..<1 << member.pending.count).compactMap { subset in
      let kept = member.pending.indices.filter { subset >> $0 & 1 == 1 }.map { member.pending[$0] }
      var next = state
      next.crashes += 1
      next.storeFaults += member.pending.count { write in
        !kept.contains(write)
          && kept.contains { $0.store == write.store && $0.ticket > write.ticket }
      }
      next.members[index] = Member(
        firings: member.firings, nextTicket: member.nextTicket, durable: member.durable.union(kept))
      if bounds.restarts == 0 { next.network.removeAll { $0.to == index } }
      return next.storeFaults <= bounds.storeFaults ? next : nil
    }
  }

  // MARK: Steps

  private func deliver(_ message: Message, _ state: State) throws -> [State] {
    try steps(
      of: .received(decode(message.bytes), from: NodeID(message.from)), at: message.to, state)
  }

  private func makeContext(at index: Int, _ state: State, answers: [Int] = []) -> Context<S> {
    var context = Context<S>(
      cryptographer: cryptographer, costs: CostModel(),
      choices: .scripted(answers: answers, alternatives: []))
    context.beginStep(
      as: NodeID(index), at: (bounds.clock?.step ?? .zero) * UInt64(state.tick),
      key: cluster.members[index].key, nextTicket: state.members[index].nextTicket)
    return context
  }

  private func steps(of input: Input<S>, at index: Int, _ state: State) throws -> [State] {
    var found: [State] = []
    var answers: [[Int]] = [[]]
    while let given = answers.popLast() {
      var context = makeContext(at: index, state, answers: given)
      var node: N = try state.members[index].node.map(decode) ?? cluster.members[index].node
      node.step(input, &context)
      if context.alternatives.count > given.count {
        answers += (0..<context.alternatives[given.count]).map { given + [$0] }
        continue
      }
      var next = state
      next.members[index].node = node.canonicalBytes
      next.members[index].nextTicket = context.nextTicketNumber
      for case .setTimer(let timer, let delay) in context.effects {
        next.members[index].remove(timer: timer.canonicalBytes)
        if delay.microseconds % (bounds.clock?.step.microseconds ?? 1) != 0 {
          next.hasRounded = true
        }
      }
      let older = Set(next.members[index].timers.filter { $0.value.delay != nil }.keys)
      for effect in context.effects { apply(effect, at: index, &next) }
      let timers = next.members[index].timers
      for (name, timer) in timers where timer.delay != nil && !older.contains(name) {
        next.members[index].timers[name]?.older = older.intersection(timers.keys)
      }
      found.append(next)
    }
    return found
  }

  private func apply(_ effect: Effect<S>, at index: Int, _ state: inout State) {
    switch effect {
    case .send(let message, let to): send(message, from: index, to: to, &state)
    case .broadcast(let message, let all):
      for to in all { send(message, from: index, to: to, &state) }
    case .setTimer(let timer, let delay):
      // All times after the end of the clock are alike.
      let due = bounds.clock.map { clock in
        (state.tick...lastTick).first { clock.step * UInt64($0 - state.tick) >= delay }
          ?? lastTick + 1
      }
      state.members[index].timers[timer.canonicalBytes] = Timer(
        tick: due ?? 0, delay: state.hasRounded && due != lastTick + 1 ? delay : nil)
    case .cancelTimer(let timer): state.members[index].remove(timer: timer.canonicalBytes)
    case .write(let record, let store, let ticket):
      state.members[index].pending.append(
        Write(ticket: ticket.number, store: store, record: record.canonicalBytes))
    case .observe, .measure: break
    case .byzantine, .deleteRecords: preconditionFailure("the reference model lacks \(effect)")
    }
  }

  private func send(_ message: S.Message, from index: Int, to: NodeID, _ state: inout State) {
    let message = Message(from: index, to: Int(to.index), bytes: message.canonicalBytes)
    if bounds.adversary.nodes.contains(to) {
      if bounds.adversary.isActive { state.overheard.insert(message) }
      return
    }
    // The receiver has crashed for good.
    if state.crashes > 0, bounds.restarts == 0, state.members[message.to].node == nil { return }
    if bounds.network == .set, state.network.contains(message) { return }
    let position = state.network.firstIndex { other in
      if (other.from, other.to) != (message.from, message.to) {
        return (other.from, other.to) > (message.from, message.to)
      }
      return bounds.network != .fifo && message.bytes.lexicographicallyPrecedes(other.bytes)
    }
    state.network.insert(message, at: position ?? state.network.count)
  }

  private func decode<Value: Canonical>(_ bytes: Bytes) throws -> Value {
    var reader = CanonicalReader(bytes)
    return try reader.decode()
  }
}

extension ReferenceCluster where N: Forging {
  /// Lets the Byzantine node relay, and send what its honest code can send or sign by now.
  func withAdversary(at index: Int) -> Self {
    // The node runs alone. All that it sends stays on the links, and its timers fire at any time.
    var alone = self
    alone.bounds = ClusterBounds(network: .bag, timers: bounds.timers)
    alone.bounds.clock = bounds.clock
    alone.bounds.storeFaults = bounds.storeFaults
    alone.bounds.restarts = min(bounds.crashes, bounds.restarts)
    alone.bounds.crashes = alone.bounds.restarts
    var known: [Set<Message>: [Int: Set<Bytes>]] = [:]
    var result = self
    result.forge = { [alone] overheard, tick in
      let made = try known[overheard]?[tick] ?? alone.honestMessages(at: index, overheard, tick)
      known[overheard, default: [:]][tick] = made
      return bounds.adversary.relays ? made.union(overheard.map(\.bytes)) : made
    }
    return result
  }

  private func honestMessages(at index: Int, _ overheard: Set<Message>, _ now: Int) throws
    -> Set<Bytes>
  {
    let first = try (0...now).flatMap { tick in
      try steps(of: .start(durable: []), at: index, changed(blank) { $0.tick = tick })
    }
    let states = try Self.reachable(from: first) { state in
      var due = state
      due.members[index].timers = state.members[index].timers.mapValues { _ in Timer() }
      if state.members[index].node == nil { return try crashesAndRestarts(at: index, due) }
      return try overheard.flatMap { try deliver($0, due) } + arrivals(due)
        + timeouts(at: index, due) + writes(at: index, due) + crashesAndRestarts(at: index, due)
        + laterTime(due).filter { $0.tick <= now }
    }
    let observed: [S.Message] = try Set(overheard.map(\.bytes)).map(decode)
    var made = Set<Bytes>()
    for state in states where state.members[index].node != nil {
      var context = makeContext(at: index, state)
      let node: N = try decode(state.members[index].node ?? [])
      made.formUnion(node.signableMessages(given: observed, &context).map(\.canonicalBytes))
      made.formUnion(state.network.map(\.bytes))
    }
    return made
  }
}
