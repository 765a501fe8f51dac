import Determinism
import ModelChecking

/// Generates successors for the condensed search, which takes commuting steps immediately and
/// delivers a quorum of votes in one step.
///
/// A state holds each node's snapshot and its inbox as a bit set. So a few bit operations find the
/// obsolete, deliverable and commuting inputs. Only one worker may use this type.
struct CondensedSteps: Sendable {
  /// A node's state, with its inbox as a bit set.
  struct Here: Sendable {
    var local: UInt32
    var waiting = InputSet()
  }

  let steps: ClusterSteps
  let members: Int
  let traits: CondensedTraits

  var posts: [Post]
  var conditions: [Condition] = []
  var matters: [Matter] = []
  var kinds: [Kind] = []
  var all: [Step] = []
  var deliveries: [Delivery] = []
  var changes: [TimerChange] = []
  /// Ranges of `steps`, keyed by local state, step category and input.
  var parts = LookupTable<UInt64, Part>()
  /// A stack of the step IDs that remain to be explored.
  var chosen: [UInt32] = []
  /// The deliverable inputs of the current node, sorted by rank.
  var picked: [(rank: UInt64, place: Int)] = []

  private var sets = [InputSet()]
  private var setNumbers = LookupTable<InputSet, UInt32>()
  private var tellings = LookupTable<UInt64, UInt32>()

  /// The successor state under construction.
  private var draft: [Here]
  private(set) var budgets: UInt32 = 0
  private var facts: UInt32 = 0
  /// A bit set of the nodes whose state or inbox has changed.
  private var news: UInt64 = 0
  private var row: [UInt32]
  /// The IDs of the node's steps that make up the current transition.
  private var trail: [UInt32] = []
  /// The index of the successor whose moves are recorded for a trace; -1 during the search.
  private var wanted = -1
  private var told = 0
  private var isNoted = false
  private var noted: [(Move, place: Int)] = []

  init(_ steps: ClusterSteps, members: Int, _ traits: CondensedTraits) {
    (self.steps, self.members, self.traits) = (steps, members, traits)
    posts = Array(repeating: Post(), count: members)
    draft = Array(repeating: Here(local: 0), count: members)
    row = Array(repeating: 0, count: 2 * members + 2)
  }

  /// A row holds a state ID per node, the budgets, the monitor state ID, and an inbox ID per node.
  var width: Int { row.count }

  // MARK: States

  /// Converts a state of the unreduced system to the condensed layout.
  mutating func row(of whole: [UInt32]) -> [UInt32] {
    var row = Array(whole.prefix(members + 2))
    for member in 0..<members {
      let (local, inputs) = steps.parts(whole[member])
      row[member] = local
      var waiting = InputSet()
      for input in inputs { posts[member].insert(place(of: input, for: member), into: &waiting) }
      row.append(number(of: waiting))
    }
    return row
  }

  private mutating func number(of set: InputSet) -> UInt32 {
    if set.isEmpty { return 0 }
    if let known = setNumbers[set] { return known }
    let number = UInt32(sets.count)
    sets.append(set)
    setNumbers.insert(set, number)
    return number
  }

  private func here(_ member: Int, in row: Span<UInt32>) -> Here {
    Here(local: row[member], waiting: sets[Int(row[members + 2 + member])])
  }

  /// Returns each node's state ID and the input IDs in its inbox.
  func parts(of row: Span<UInt32>) -> [(local: UInt32, waiting: [UInt32])] {
    (0..<members).map { member in
      var (here, inputs) = (here(member, in: row), [UInt32]())
      while let place = here.waiting.popFirst() { inputs.append(posts[member].inputs[place]) }
      return (here.local, inputs)
    }
  }

  // MARK: Steps

  /// Emits a state's successors. Reports a failure if a node's `InputTable` has overflowed.
  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    if posts.contains(where: \.isFull) { return buffer.fail() }
    told = 0
    for member in 0..<members {
      follow(here(member, in: row), of: member, counting: nil, row, &buffer)
    }
  }

  /// Returns the single moves of a condensed step in order, each with its node's index.
  mutating func moves(ofStep ordinal: Int, from row: Span<UInt32>) -> [(Move, place: Int)] {
    (wanted, noted) = (ordinal, [])
    defer { wanted = -1 }
    var buffer = SuccessorBuffer(width: width)
    appendSuccessors(of: row, to: &buffer)
    return noted
  }

  /// Emits the successors in which one node moves. Recurses until a started quorum is complete.
  private mutating func follow(
    _ here: Here, of member: Int, counting matter: UInt64?, _ row: Span<UInt32>,
    _ buffer: inout SuccessorBuffer
  ) {
    let first = chosen.count
    choose(from: here, of: member, counting: matter)
    let last = chosen.count
    for place in first..<last {
      let number = Int(chosen[place])
      let mask = all[number].move.cost.mask
      if mask != 0, row[members] & mask == 0 { continue }
      guard let (next, _) = after(number, here, of: member) else { continue }
      trail.append(UInt32(number))
      if all[number].move.isSilent, case .vote(let matter, _, let missing) = all[number].use,
        missing > 1
      {
        follow(next, of: member, counting: matter, row, &buffer)
      } else {
        tell(number, to: next, of: member, row, &buffer)
      }
      trail.removeLast()
    }
    chosen.removeLast(last - first)
  }

  /// Applies a step and all commuting steps that follow it, then emits the resulting state.
  private mutating func tell(
    _ number: Int, to next: Here, of member: Int, _ before: Span<UInt32>,
    _ buffer: inout SuccessorBuffer
  ) {
    isNoted = told == wanted
    for other in 0..<members { draft[other] = here(other, in: before) }
    if isNoted { for step in trail { note(Int(step), of: member) } }
    (budgets, facts) = (before[members], before[members + 1])
    take(number, to: next, of: member)
    settle()
    for other in 0..<members {
      row[other] = draft[other].local
      let set = before[members + 2 + other]
      row[members + 2 + other] =
        sets[Int(set)] == draft[other].waiting ? set : self.number(of: draft[other].waiting)
    }
    (row[members], row[members + 1]) = (budgets, facts)
    // Label a quorum that needs a Byzantine vote with that vote, so that fairness cannot force it.
    let owner = trail.last { all[Int($0)].isUncertain }.map { Int($0) } ?? number
    buffer.emit(Int(all[owner].move.action), length: trail.count, copying: row.span) { _ in }
    isNoted = false
    told += 1
  }

  /// Applies a step to `draft`, and marks the node and its receivers as changed.
  private mutating func take(_ number: Int, to next: Here, of member: Int) {
    draft[member] = next
    news |= 1 << UInt64(member)
    budgets = (budgets &- all[number].move.cost.price) | all[number].move.overheard
    if all[number].move.told != 0 { facts = telling(all[number].move.told) }
    for index in all[number].sendings.range {
      let (receiver, place) = (deliveries[index].member, deliveries[index].place)
      if traits.isSet {
        draft[receiver].waiting = draft[receiver].waiting | InputSet(place)
      } else {
        posts[receiver].insert(place, into: &draft[receiver].waiting)
      }
      news |= 1 << UInt64(receiver)
    }
  }

  /// Discards obsolete inputs and takes commuting steps, until no node has either.
  private mutating func settle() {
    while news != 0 {
      let member = news.trailingZeroBitCount
      if isCalm(draft[member]) {
        news &= ~(1 << UInt64(member))
        continue
      }
      look(at: draft[member], of: member)
      let gone = conditions[Int(draft[member].local)].gone
      draft[member].waiting = draft[member].waiting - gone
      if let (number, next) = urgent(from: draft[member], of: member) {
        if isNoted { note(number, of: member) }
        take(number, to: next, of: member)
      } else {
        news &= ~(1 << UInt64(member))
      }
    }
  }

  /// Records a step for the trace, unless it only discards a message that a `set` network keeps.
  private mutating func note(_ number: Int, of member: Int) {
    let (step, move) = (all[number], all[number].move)
    let isForgotten =
      traits.isSet && move.kind == .deliver && move.local == draft[member].local
      && step.sendings.count == 0 && move.told == 0
    if !isForgotten { noted.append((move, member)) }
  }

  private mutating func telling(_ told: UInt32) -> UInt32 {
    let key = UInt64(facts) << 32 | UInt64(told)
    if let known = tellings[key] { return known }
    let after = steps.telling(told, facts)
    tellings.insert(key, after)
    return after
  }
}

/// The fixed parameters of a condensed search.
struct CondensedTraits: Sendable {
  /// Whether the network is a `set`, which can deliver a message any number of times.
  let isSet: Bool
  /// Whether an adversary can forge votes.
  let hasAdversary: Bool
  /// Whether messages may be lost.
  let mayLose: Bool
}
