import NocturneDeterminism
import NocturneModelChecking
import NocturneTemporalLogic

/// The state graph of a cluster, with the letters of one formula instance.
///
/// Vertex 0 is a root. From it, a chain of vertices leads to each initial state, with the letters
/// of the nodes' starts and of the prefix. Fairness is per pending input.
struct RunGraph: FairGraph {
  fileprivate struct Vertex {
    /// The index of the vertex's entry in `letters`.
    var letter: UInt32
    /// Whether a limit withholds an input here. A vertex that was not expanded counts as cut.
    var isCut = true
    /// Whether nothing is pending, so that a run may end here.
    var mayEnd = true
  }

  private struct Edge {
    let target: UInt32
    /// The move's ID. In a chain, the index of the initial state.
    let move: UInt32
  }

  /// The names of the bits of a letter. The last is true where a limit has shaped the run.
  var propositions: [String] = []
  /// The letters, indexed by ``Vertex/letter``.
  var letters: [UInt64] = []
  /// Whether a loop counts as cut if it fires timers, and never comes to GST.
  var cutsLoopsBeforeGST = false
  let fairness: [Fairness] = []
  let initialStates = [0]
  var hasPendingInputs: Bool { true }
  private(set) var hasRandomChoices = false

  private var system: ClusterSystem
  private var vertices = [Vertex(letter: 0)]
  /// The offset of each expanded vertex's edges, followed by the end offset.
  private var starts = [0]
  private var edges: [Edge] = []
  /// The first vertex that is a state of the system.
  private var firstState = 0
  /// For each letter, the monitor state and the true state predicates.
  private(set) var labels = Interner<(monitor: UInt32, predicates: UInt64)>()
  private var inputsOfMoves = LookupTable<UInt64, FairInputs>()
  private(set) var counts: ExplorationCounts
  private(set) var limit: SearchLimits.Reason?

  /// Finds all states breadth first, or as many as the limits allow.
  init(of system: ClusterSystem, _ limits: SearchLimits) {
    self.system = system
    counts = ExplorationCounts(actions: system.actions)
    self.system.emitsIdleMoves = true
    var ids = LookupTable<Fingerprint128, UInt32>()
    var level = addInitialStates(&ids)
    counts.initial = level.count / system.width
    counts.generated = level.count / system.width
    while !level.isEmpty, limit == nil {
      counts.depth += 1
      if counts.depth >= limits.depth { limit = .depth }
      var next: [UInt32] = []
      for offset in stride(from: 0, to: level.count, by: system.width) where limit == nil {
        expand(Array(level[offset..<offset + system.width]), &ids, &next)
        counts.distinct = vertices.count - firstState
        guard starts.count & 0xFF == 0 || counts.distinct > limits.states else { continue }
        counts.tableBytes = ids.bytes
        counts.frontierBytes = 4 * (level.count + next.count)
        counts.linkBytes = 16 * vertices.count + 8 * edges.count
        limits.onProgress(counts.distinct)
        limit = limits.firstExceededLimit(
          states: counts.distinct, bytes: counts.bytes + self.system.memoryBytes)
      }
      level = next
    }
    counts.distinct = vertices.count - firstState
  }

  /// Adds the root, the chains and the initial states. Returns the rows of those states.
  private mutating func addInitialStates(_ ids: inout LookupTable<Fingerprint128, UInt32>)
    -> [UInt32]
  {
    let runs = system.initialRuns
    // A chain has the letter before each step. State predicates begin in the initial state.
    var heads: [UInt32] = []
    for run in runs {
      heads.append(UInt32(vertices.count))
      let predicates = system.truePropositions(in: run.row.span)
      for traced in run.moves {
        vertices.append(Vertex(letter: label(traced.monitorBefore, predicates), mayEnd: false))
      }
    }
    firstState = vertices.count
    vertices[0].mayEnd = false
    edges = heads.enumerated().map { Edge(target: $1, move: UInt32($0)) }
    starts.append(edges.count)
    var rows: [UInt32] = []
    for (head, run) in zip(heads, runs) {
      let last = vertex(of: run.row, &ids, &rows)
      for index in run.moves.indices {
        let isLast = index == run.moves.count - 1
        edges.append(Edge(target: isLast ? last : head + UInt32(index) + 1, move: 0))
        starts.append(edges.count)
      }
    }
    return rows
  }

  private mutating func label(_ monitor: UInt32, _ predicates: UInt64) -> UInt32 {
    labels.intern(bytes: [UInt64(monitor), predicates].canonicalBytes) { (monitor, predicates) }
  }

  /// Returns the vertex of a state. A new state is added to `queue`.
  private mutating func vertex(
    of row: [UInt32], _ ids: inout LookupTable<Fingerprint128, UInt32>, _ queue: inout [UInt32]
  ) -> UInt32 {
    let id = ids.getOrInsert(system.fingerprint128(of: row.span), UInt32(vertices.count))
    if id == vertices.count {
      let letter = label(row[system.monitorWord], system.truePropositions(in: row.span))
      vertices.append(Vertex(letter: letter))
      queue += row
    }
    return id
  }

  /// Adds the edges of the next vertex.
  private mutating func expand(
    _ row: [UInt32], _ ids: inout LookupTable<Fingerprint128, UInt32>, _ queue: inout [UInt32]
  ) {
    let source = starts.count - 1
    let enabled = system.enabledMoves(from: row.span)
    vertices[source].isCut = enabled.isCut
    counts.generated += enabled.ids.count
    if enabled.ids.isEmpty { counts.deadlocks += 1 }
    for id in enabled.ids {
      let move = system.cache.moves[id]
      let known = vertices.count
      let target = vertex(of: system.successor(of: row, by: move), &ids, &queue)
      edges.append(Edge(target: target, move: UInt32(id)))
      if move.isRandom { hasRandomChoices = true }
      if move.isFair { vertices[source].mayEnd = false }
      counts.actions[Int(move.action)].taken += 1
      counts.actions[Int(move.action)].distinct += vertices.count - known
    }
    starts.append(edges.count)
  }

  private func edgeIndices(of vertex: Int) -> Range<Int> {
    vertex + 1 < starts.count ? starts[vertex]..<starts[vertex + 1] : 0..<0
  }

  /// Real time passes in a loop, so a step that reads the clock cannot repeat for ever.
  private func canRepeat(_ move: Move) -> Bool {
    !move.readsClock && !(cutsLoopsBeforeGST && system.endsAtGST(move))
  }

  private var cutBit: UInt64 { 1 << UInt64(propositions.count - 1) }

  /// Converts a lasso to a path of the system. If its cycle has no move, the path stutters.
  mutating func path(of lasso: LassoPath) throws(ExplorationError) -> StatePath {
    func ordinals(_ steps: [LassoPath.Step]) -> [Int?] {
      steps.filter { !$0.isStutter && $0.source >= firstState }.map { Int($0.step.ordinal) }
    }
    let stem = ordinals(lasso.stem)
    let cycle = ordinals(lasso.cycle)
    var path = try StatePath(
      replaying: stem + (cycle.isEmpty ? [nil] : cycle), from: Int(lasso.stem[0].step.ordinal),
      on: &system)
    path.stem = stem.count
    return path
  }

  /// Whether random choices can change the order of the letters in a lasso's loop.
  mutating func isOrderRandom(inLoopOf lasso: LassoPath) -> Bool {
    lasso.cycle.contains { $0.step.letter != lasso.cycle[0].step.letter }
      && lasso.cycle.contains { !$0.isStutter && randomChoice(of: $0.step, from: $0.source) != nil }
  }

  // MARK: FairGraph

  mutating func appendSteps(of state: Int, to steps: inout [GraphStep]) {
    let indices = edgeIndices(of: state)
    let isState = state >= firstState
    for index in indices {
      let edge = edges[index]
      let isCut =
        isState && (vertices[state].isCut || !canRepeat(system.cache.moves[Int(edge.move)]))
      let letter = letters[Int(vertices[Int(edge.target)].letter)] | (isCut ? cutBit : 0)
      steps.append(
        GraphStep(to: Int(edge.target), letter: letter, ordinal: index - indices.lowerBound))
    }
  }

  mutating func enabledActions(in state: Int) -> UInt64 { 0 }

  mutating func propositionsWhileStuttering(in state: Int) -> UInt64? {
    let vertex = vertices[state]
    return vertex.mayEnd ? letters[Int(vertex.letter)] | (vertex.isCut ? cutBit : 0) : nil
  }

  mutating func inputsLeftWaiting(by step: GraphStep, from state: Int) -> [UInt64] {
    if vertices[state].mayEnd || state < firstState { return [] }
    let moves = edges[edgeIndices(of: state)].map(\.move)
    let taken = fairInputs(of: moves[Int(step.ordinal)]).taken
    return moves.compactMap { fairInputs(of: $0).own }.filter { !taken.contains($0) }
  }

  mutating func randomChoice(of step: GraphStep, from state: Int) -> RandomChoice? {
    guard hasRandomChoices, state >= firstState else { return nil }
    let indices = edgeIndices(of: state)
    let move = system.cache.moves[Int(edges[indices.lowerBound + step.ordinal].move)]
    guard move.isRandom else { return nil }
    // A file call that fails is a fault, and fairness demands no fault.
    let outcomes = indices.filter {
      let other = system.cache.moves[Int(edges[$0].move)]
      return other.hasSameEvent(as: move) && other.cost == move.cost
    }
    return RandomChoice(first: outcomes[0] - indices.lowerBound, outcomeCount: outcomes.count)
  }

  private mutating func fairInputs(of move: UInt32) -> FairInputs {
    if let known = inputsOfMoves[UInt64(move)] { return known }
    let inputs = system.shared { $0.moves.fairInputs(of: $0.moves.all[Int(move)]) }
    inputsOfMoves.insert(UInt64(move), inputs)
    return inputs
  }
}

/// The pending inputs that a move concerns. Each number identifies a node and one of its inputs.
struct FairInputs: Sendable {
  /// The move's input; nil if fairness does not demand it.
  var own: UInt64?
  /// The inputs that the move ends: its own, and the timers that it sets again or cancels.
  var taken: [UInt64]
}

extension MoveTable {
  func fairInputs(of move: Move) -> FairInputs {
    func key(_ kind: ActionTable.Kind, _ detail: UInt32) -> UInt64 {
      UInt64(move.node) << 40 | UInt64(kind.rawValue) << 32 | UInt64(detail)
    }
    let detail = move.input == .max ? UInt32(move.store) : inputs[move.input].identity
    let edits = move.result == .max ? [] : steps.results[Int(move.result)].edits
    let timers = edits.filter { !inputs[$0.input].isMessage }.map { key(.timer, $0.input) }
    let own = key(move.kind, detail)
    return FairInputs(own: move.isFair ? own : nil, taken: [own] + timers)
  }
}
