/// One thing that a node has done, such as sending a message or emitting a fact.
struct Action {
  /// The lower ones give way first if there is too little room.
  enum Weight: Comparable {
    /// It only keeps the order of the others.
    case hidden
    case minor
    /// A change of state, or a write.
    case detail
    case plain, deviation, conflict
  }

  let node: String
  let step: UInt64
  var position: Position
  var weight = Weight.plain
  /// The verb for one node and for several; empty for a fact.
  var verb = (one: "", many: "")
  var text: String
  /// The content in full. Nodes that do the same with equal contents share an entry.
  var content: [TraceValue] = []
  /// For a message, the other nodes to which it went, and those that got it.
  var receivers: Set<String> = []
  var reached: Set<String> = []
  /// Those that got it in a step that the story leaves out.
  var reachedUnseen: Set<String> = []
  /// The word before the nodes that got a Byzantine node's message. Its other receivers do not
  /// matter.
  var preposition: String?
  /// The words that follow the receivers.
  var ending = ""
  /// Whether its text is that of a message, which leaves the view to the row.
  var isAboutMessage = false
  /// Whether it is a client's call or return, which the check of a history orders by time.
  var isOfHistory = false
  /// The earlier actions of other nodes that have led to it, by index.
  var causes: [Int] = []
}

/// The equal actions of several nodes.
struct Entry {
  var actions: [Action]
  /// The first column, such as `view 3` or `hop 2`.
  var row = ""
  /// Whether it is about a view before that of its row.
  var isOfOlderView = false

  var weight: Action.Weight { actions[0].weight }
  var step: UInt64 { actions.map(\.step).max() ?? 0 }
  var firstStep: UInt64 { actions.map(\.step).min() ?? 0 }
  /// Whether it is what begins a step, and not what the step does.
  var isInput: Bool { ["gets", "has", "times out"].contains(actions[0].verb.one) }

  func subject(_ cast: Cast) -> String {
    actions[0].node == "network" ? "" : cast.list(actions.map(\.node))
  }

  func predicate(_ cast: Cast) -> String {
    let first = actions[0]
    let verb = actions.count == 1 ? first.verb.one : first.verb.many
    let reached = Set(actions.flatMap(\.reached))
    let arrived = reached.union(actions.flatMap(\.reachedUnseen))
    let missed = Set(actions.flatMap(\.receivers)).subtracting(arrived.map(Cast.identity))
    var text = (verb.isEmpty ? "" : verb + " ") + first.text
    if actions.count > 1, text.hasSuffix(" to itself") { text = text.dropLast(6) + "themselves" }
    if let preposition = first.preposition {
      let reached = reached.subtracting([first.node])
      let isAll =
        reached.count > 1
        && cast.servers.allSatisfy { reached.contains($0) || cast.isByzantine($0) }
      if !isAll || first.weight > .plain { text += " \(preposition) \(cast.list(reached))" }
    } else if missed.contains(where: { !cast.isByzantine($0) }) {
      let others = arrived.subtracting(actions.count == 1 ? [first.node] : [])
      let list = arrived.isEmpty ? "nobody" : others.isEmpty ? "only itself" : cast.list(others)
      let isAlike = actions.allSatisfy {
        $0.reached.union($0.reachedUnseen).union([$0.node]).isSuperset(of: arrived)
      }
      text += " (\(isAlike ? "reaches" : "some reach") \(list))"
    }
    if isOfOlderView { text += " [view \(first.position.view)]" }
    return text + first.ending
  }
}

/// Puts actions into rows, in the order in which they begin. A later action joins an equal one,
/// unless it would pass its cause, an earlier action of its node, or one whose time matters.
struct RowOrder {
  private struct Likeness: Hashable {
    let position: Position
    let texts: [String]
    let content: [TraceValue]

    init(_ action: Action) {
      position = action.position
      texts = [
        action.verb.one, action.text, action.ending, action.preposition ?? "", "\(action.weight)",
        "\(action.isOfHistory)",
      ]
      content = action.content
    }
  }

  private let actions: [Action]
  private let lowest: Action.Weight
  /// Equal actions have equal numbers.
  private let kinds: [Int]
  private var queues: [ArraySlice<Int>]
  /// For each action that has a row, the number of its hop.
  private var hops: [Int?]
  /// The step of each node's last action that has a row.
  private var begun: [String: UInt64] = [:]

  /// Returns the entries in order, without those below the weight `lowest`.
  static func entries(of actions: [Action], lowest: Action.Weight, hasViewZero: Bool) -> [Entry] {
    var order = RowOrder(actions, lowest: lowest)
    let hasViews = actions.contains { $0.position.view > 0 }
    let hasRounds = actions.contains { $0.position != Position() }
    var entries: [Entry] = []
    var hop = 1
    var position = Position()
    while case let group = order.nextGroup(), !group.isEmpty {
      let causes = group.flatMap { actions[$0].causes }
      if causes.contains(where: { order.hops[$0] == hop }) { hop += 1 }
      order.place(group, in: hop)
      var entry = Entry(actions: group.map { actions[$0] })
      let own = entry.actions[0].position
      // The rows only move on, although a late message or a restarted node may be behind.
      if own.isOlder(than: position) || own == Position() {
        entry.isOfOlderView = entry.actions[0].isAboutMessage && own.view < position.view
      } else {
        position = own
      }
      let view = hasViews || position.slot == 0 ? ["view \(position.view)"] : []
      let row = view + (position.slot > 0 ? ["slot \(position.slot)"] : [])
      entry.row =
        !hasRounds
        ? "hop \(hop)"
        : position == Position() && !hasViewZero ? "start" : row.joined(separator: " ")
      entries.append(entry)
    }
    return entries
  }

  private init(_ actions: [Action], lowest: Action.Weight) {
    self.actions = actions
    self.lowest = lowest
    var numbers: [Likeness: Int] = [:]
    kinds = actions.map { action in
      let likeness = Likeness(action)
      numbers[likeness] = numbers[likeness] ?? numbers.count
      return numbers[likeness] ?? 0
    }
    queues = Dictionary(grouping: actions.indices) { actions[$0].node }.sorted { $0.key < $1.key }
      .map { $0.value[...] }
    hops = actions.map { _ in nil }
  }

  private var enabled: [Int] {
    queues.compactMap(\.first).filter { actions[$0].causes.allSatisfy { hops[$0] != nil } }
  }

  /// The earliest action without a row, and the equal ones that can join it.
  private mutating func nextGroup() -> [Int] {
    while let hidden = enabled.first(where: { actions[$0].weight < lowest }) {
      place([hidden], in: actions[hidden].causes.compactMap { hops[$0] }.max() ?? 0)
    }
    let ready = enabled.sorted()
    guard let earliest = ready.first else { return [] }
    func keepsTime(_ index: Int) -> Bool {
      actions[index].weight >= .deviation || actions[index].isOfHistory
    }
    /// The first action without a row that those of this group may not pass.
    func barrier(before group: [Int]) -> Int {
      (earliest...group[group.count - 1]).first {
        hops[$0] == nil && actions[$0].weight >= lowest && !group.contains($0)
          && (keepsTime($0) || keepsTime(group[0]))
      } ?? .max
    }
    // A step that has joined an earlier row goes on at once.
    let first =
      ready.first {
        begun[actions[$0].node] == actions[$0].step
          && barrier(before: [$0]) == .max
      } ?? earliest
    let equal = ready.filter { kinds[$0] == kinds[first] }
    let limit = barrier(before: equal)
    let group = equal.filter { $0 < limit }
    for index in group { begun[actions[index].node] = actions[index].step }
    return group
  }

  private mutating func place(_ group: [Int], in hop: Int) {
    for index in group {
      hops[index] = hop
    }
    for queue in queues.indices where queues[queue].first.map(group.contains) == true {
      queues[queue].removeFirst()
    }
  }
}
