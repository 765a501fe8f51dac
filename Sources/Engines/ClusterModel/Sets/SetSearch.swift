import NocturneDeterminism
import NocturneFaults
import NocturneModelChecking
import NocturneOutcomes

/// A search for safety in which a state has, for each node, the set of its possible local states.
///
/// A silent move changes only its own node, and takes nothing away from the others. So every
/// combination of the sets' members is reachable, and only a new output is a step. A fact is an
/// output too, unless the search has ``LatchedFacts``.
///
/// - Source: Guerraoui and Yabandeh, *Model checking a networked system without the network* (NSDI
///   2011), keep one set for each node in the whole search. Here each sequence of outputs has its
///   own sets, so that no combination is spurious.
final class SetSearch: StepTableUser {
  /// The part of a state that the outputs so far determine.
  struct Observed {
    var histories: [UInt32]
    var budgets: Budgets
    var monitor: UInt32
    /// The environment of the initial state. The histories have what the adversary learnt since.
    let firstEnvironment: UInt32

    var key: Fingerprint128 {
      Fingerprint128(of: histories + [budgets.word, monitor, firstEnvironment])
    }
  }

  /// The states that differ only in their sets.
  struct Group {
    let observed: Observed
    let environment: UInt32
    /// The place in the queue. It grows with the outputs, so that most states of a group are known
    /// before the first is expanded.
    let rank: Int
    /// The states that no other one contains.
    var states: [UInt32] = []
  }

  struct State {
    enum Origin {
      case initial(UInt32)
      case step(from: UInt32, node: UInt16, Closures.Exit)
      case union(UInt32, UInt32)
    }

    let group: UInt32
    /// The closure of each node.
    var closures: [UInt32]
    var origin: Origin
    let depth: UInt32
    var isQueued = true
  }

  struct Violation {
    let state: UInt32
    /// The combination of ``LatchedFacts`` that violates the property; nil if any does.
    let facts: UInt32?
  }

  let tables: SearchTables
  let closures: Closures
  var steps: StepTable { tables.steps }
  var traffic: Traffic { closures.graph.traffic }
  private(set) var states: [State] = []
  /// For each initial state, each node's set with its one vertex.
  private(set) var initialSeeds: [[UInt32]] = []
  /// The first state that violates each property.
  private(set) var violations = OrderedMap<Int, Violation>()
  private(set) var counts: ExplorationCounts
  private(set) var limit: SearchLimits.Reason?
  private let options: SearchOptions
  private var groups: [Group] = []
  private var groupIDs = LookupTable<Fingerprint128, UInt32>()
  private var queue = OrderedMap<Int, [UInt32]>()
  private var laterMonitors = LookupTable<UInt64, UInt32>()
  private var laterEnvironments = LookupTable<UInt64, UInt32>()
  private var forgedOffers = LookupTable<UInt64, UInt32>()
  /// The families of ``LatchedFacts`` that were tested, and their sets, each with a monitor state.
  private var testedFamilies = LookupTable<UInt64, Bool>()
  private var testedFacts = LookupTable<UInt64, Bool>()
  private var polls = 0

  init(_ tables: SearchTables, _ delivery: SetDelivery, _ options: SearchOptions) {
    self.tables = tables
    self.options = options
    closures = Closures(LocalGraph(tables.moves, Traffic(tables.steps, delivery)))
    counts = ExplorationCounts(actions: tables.rules.actionTable.names)
    tables.steps.setDelivery = delivery
  }

  /// Whether the search has stopped before its end.
  var isCut: Bool {
    limit != nil || meter.isStopped || meter.obstacle != nil
      || options.stopsAtViolation && !violations.isEmpty
  }

  /// Adds a state of the plain search. Its messages in flight count as sent.
  func addInitialState(_ row: [UInt32], budgets: Budgets, monitor: UInt32, environment: UInt32) {
    var observed = Observed(
      histories: row.map { _ in 0 }, budgets: budgets, monitor: monitor,
      firstEnvironment: environment)
    let seeds = row.enumerated().map { node, local in
      var own: [UInt32] = []
      for input in locals.inbox(of: local) {
        let sender = Int(inputs[input].sender)
        guard inputs[input].isMessage, sender != node else {
          own.append(input)
          continue
        }
        observed.histories[sender] = traffic.history(
          observed.histories[sender], adding: [SentMessage(receiver: UInt32(node), input: input)])
      }
      let vertex = LocalGraph.Vertex(local: locals.replaceInbox(of: local, with: own), consumed: 0)
      return closures.sets.intern([closures.graph.intern(vertex)])
    }
    let group = group(of: observed, rank: 0) { environment }
    add(seeds, to: group, .initial(UInt32(initialSeeds.count)), depth: 1)
    initialSeeds.append(seeds)
    counts.initial = counts.distinct
  }

  func run() {
    while let rank = queue.elements.first?.key, !mustStop() {
      let ids = queue[rank] ?? []
      queue[rank] = nil
      for id in ids where states[Int(id)].isQueued && !mustStop() { expand(id) }
    }
    measure()
  }

  private func mustStop() -> Bool {
    polls += 1
    if polls & 0x3F == 0, limit == nil {
      measure()
      meter.onWork?()
      options.limits.onProgress(counts.distinct)
      limit = options.limits.firstExceededLimit(
        states: max(counts.distinct, closures.graph.vertices.count),
        bytes: counts.bytes + tables.memoryBytes)
    }
    return isCut
  }

  private func measure() {
    meter.size = StateGrowth.Size(
      states: counts.distinct, groups: groups.count, vertices: closures.graph.vertices.count)
    let rowBytes = 48 + 4 * rules.nodeIndices.count
    counts.tableBytes =
      closures.memoryBytes + closures.graph.memoryBytes + traffic.memoryBytes + groupIDs.bytes
      + groups.count * (rowBytes + 120) + states.count * (rowBytes + 64) + laterMonitors.bytes
      + laterEnvironments.bytes + testedFamilies.bytes + testedFacts.bytes
  }

  // MARK: Steps

  private func expand(_ id: UInt32) {
    states[Int(id)].isQueued = false
    let state = states[Int(id)]
    if let facts = closures.graph.facts { testCombinations(of: facts, in: id) }
    let budgets = groups[Int(state.group)].observed.budgets
    var exits: [(node: Int, exit: Closures.Exit)] = []
    for (node, closure) in state.closures.enumerated() {
      for exit in closures[closure].exits {
        let move = traffic.outputs[exit.output].move
        if budgets.covers(move.cost) {
          exits.append((node, exit))
        } else if move.kind == .request {
          meter.reach(ReachedLimit(.commands))
        }
      }
    }
    if let free = exits.first(where: { losesNothing($1, from: state.closures[$0]) }) {
      exits = [free]
    }
    if exits.isEmpty { counts.deadlocks += 1 }
    for (node, exit) in exits where !isCut { take(exit, at: node, from: id) }
  }

  /// Whether an exit only adds messages, and keeps all local states. Its successor can then do
  /// everything that the state can, so the other exits can wait.
  private func losesNothing(_ exit: Closures.Exit, from closure: UInt32) -> Bool {
    guard traffic.delivery == .repeated, traffic.outputs[exit.output].onlySends else {
      return false
    }
    let before = closures[closure]
    let after = closures.close(
      exit.targets, history: traffic.history(before.history, after: exit.output),
      offers: before.offers, mustStop: mustStop)
    return closures.sets.isSubset(before.members, of: closures[after].members)
  }

  private func take(_ exit: Closures.Exit, at node: Int, from id: UInt32) {
    let state = states[Int(id)]
    let move = traffic.outputs[exit.output].move
    let before = groups[Int(state.group)]
    var observed = before.observed
    observed.histories[node] = traffic.history(observed.histories[node], after: exit.output)
    observed.budgets.word -= move.cost.word
    if move.factBatch != 0 {
      let key = pair(observed.monitor, move.factBatch)
      observed.monitor =
        laterMonitors[key]
        ?? laterMonitors.getOrInsert(
          key, tables.typed.observeFacts(move.factBatch, observed.monitor))
    }
    let sent = [observed, before.observed].map { traffic.histories[$0.histories[node]].count }
    let rank = before.rank + sent[0] - sent[1] + (traffic.outputs[exit.output].onlySends ? 0 : 1)
    let group = group(of: observed, rank: rank) {
      let key = pair(before.environment, move.overheard)
      return laterEnvironments[key]
        ?? laterEnvironments.getOrInsert(
          key, tables.environment(after: move, in: before.environment))
    }
    var seeds = state.closures.map { closures[$0].members }
    seeds[node] = exit.targets
    let isNew = add(
      seeds, to: group, .step(from: id, node: UInt16(node), exit), depth: state.depth + 1)
    counts.actions[Int(move.action)].taken += 1
    counts.actions[Int(move.action)].distinct += isNew ? 1 : 0
  }

  // MARK: Violations

  private func testCombinations(of facts: LatchedFacts, in id: UInt32) {
    let state = states[Int(id)]
    let monitor = groups[Int(state.group)].observed.monitor
    let family = facts.combinations(
      of: state.closures.map { closures[$0].members }, in: closures, mustStop: mustStop)
    guard testedFamilies.insert(pair(monitor, family), true) == nil else { return }
    for set in facts.smallestFirst(family)
    where testedFacts.insert(pair(monitor, set), true) == nil && !mustStop() {
      let batch = tables.typed.monitors.batch(ofFacts: facts.sets[set])
      note(Violation(state: id, facts: set), ofMonitor: tables.typed.observeFacts(batch, monitor))
    }
  }

  /// Records the properties that a monitor state is the first to violate.
  private func note(_ violation: Violation, ofMonitor id: UInt32) {
    let monitor = tables.typed.monitors.summaries[Int(id)]
    if monitor.hasPulse { meter.obstacle = .lastingPulse }
    for property in 0..<64 - monitor.violations.leadingZeroBitCount
    where monitor.violations >> property & 1 == 1 && violations[property] == nil {
      violations[property] = violation
    }
  }

  // MARK: States

  private func group(of observed: Observed, rank: Int, environment: () -> UInt32) -> Int {
    let id = Int(groupIDs.getOrInsert(observed.key, UInt32(groups.count)))
    if id == groups.count {
      groups.append(Group(observed: observed, environment: environment(), rank: rank))
    }
    return id
  }

  private func offers(to node: Int, in group: Group) -> UInt32 {
    let conditions =
      rules.isByzantine(node) ? 0 : tables.environments.conditionIDs[Int(group.environment)]
    if forgedOffers[UInt64(conditions)] == nil {
      let forged = tables.environments.conditions[conditions].forgeries
      let set = traffic.intern(forged.map { Offer(input: $0, position: nil) })
      forgedOffers.insert(
        UInt64(conditions), traffic.offerSets.intern([0] + traffic.offerSets[set]))
    }
    let sent = group.observed.histories.reduce(0) {
      traffic.offerSets.union($0, traffic.offers(in: $1, to: node))
    }
    return traffic.offerSets.union(forgedOffers[UInt64(conditions)] ?? 0, sent)
  }

  /// Adds the state with the closures of `seeds`. Returns false if a known state contains it.
  @discardableResult
  private func add(_ seeds: [UInt32], to group: Int, _ origin: State.Origin, depth: UInt32) -> Bool
  {
    counts.generated += 1
    for known in groups[group].states
    where zip(seeds, states[Int(known)].closures).allSatisfy({
      closures.sets.isSubset($0, of: closures[$1].members)
    }) {
      return false
    }
    note(
      Violation(state: UInt32(states.count), facts: nil), ofMonitor: groups[group].observed.monitor)
    let closed = seeds.indices.map { close(seeds[$0], of: $0, in: groups[group]) }
    insert(State(group: UInt32(group), closures: closed, origin: origin, depth: depth))
    counts.depth = max(counts.depth, Int(depth))
    return true
  }

  private func close(_ seeds: UInt32, of node: Int, in group: Group) -> UInt32 {
    closures.close(
      seeds, history: group.observed.histories[node], offers: offers(to: node, in: group),
      mustStop: mustStop)
  }

  /// Replaces the states that a new one contains. Joins it with one that differs in one node only.
  private func insert(_ state: State) {
    let id = UInt32(states.count)
    let group = Int(state.group)
    states.append(state)
    for known in groups[group].states {
      let old = states[Int(known)].closures
      let differing = old.indices.lazy.filter { old[$0] != state.closures[$0] }
      func members(_ node: Int) -> (old: UInt32, new: UInt32) {
        (closures[old[node]].members, closures[state.closures[node]].members)
      }
      if differing.allSatisfy({ closures.sets.isSubset(members($0).old, of: members($0).new) }) {
        states[Int(known)].isQueued = false
        groups[group].states.removeAll { $0 == known }
        counts.distinct -= 1
      } else if states[Int(known)].isQueued, differing.count == 1, let node = differing.first,
        !isCut
      {
        var joined = state
        joined.origin = .union(known, id)
        joined.closures[node] = close(
          closures.sets.union(members(node).old, members(node).new), of: node, in: groups[group])
        return insert(joined)
      }
    }
    groups[group].states.append(id)
    queue[groups[group].rank, default: []].append(id)
    counts.distinct += 1
  }
}
