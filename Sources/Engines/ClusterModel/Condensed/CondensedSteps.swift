import Determinism
import ModelChecking

/// The steps of a cluster in which whatever makes no difference to anybody happens as soon as it can, and votes are taken
/// together.
///
/// A state tells of each member what it is by itself, and what waits for it, as a set of places. So what comes too late, what
/// is due and what may as well happen at once are found by a few words of bits, and little has to be kept of a state; a node
/// takes one step for each of its states and each input. One worker explores.
struct CondensedSteps: Sendable {
  /// A member as it is, with what waits for it.
  struct Here: Sendable {
    var local: UInt32
    var waiting = InputSet()
  }

  let steps: ClusterSteps
  let members: Int
  let traits: CondensedTraits

  // What members can do, see `choose`.
  var posts: [Post]
  var conditions: [Condition] = []
  var matters: [Matter] = []
  var kinds: [Kind] = []
  var all: [Step] = []
  var deliveries: [Delivery] = []
  var changes: [TimerChange] = []
  /// Which steps come of what.
  var parts = LookupTable<UInt64, Part>()
  /// Steps that were chosen, by number.
  var chosen: [UInt32] = []
  /// The places of what a member can take, by ranks.
  var picked: [(rank: UInt64, place: Int)] = []

  private var sets = [InputSet()]
  private var setNumbers = LookupTable<InputSet, UInt32>()
  private var tellings = LookupTable<UInt64, UInt32>()

  /// The state that a step leads to, as far as it was taken.
  private var draft: [Here]
  private(set) var budgets: UInt32 = 0
  private var facts: UInt32 = 0
  /// The members for whom something is new.
  private var news: UInt64 = 0
  private var row: [UInt32]
  /// The steps of a member on the way to the present one.
  private var trail: [UInt32] = []
  /// Which of a state's steps is to be written down, and how it went.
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

  /// Members by themselves, budgets and facts, and the numbers of what waits.
  var width: Int { row.count }

  // MARK: States

  /// The state of a row that says what members are together with what waits for them.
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

  /// The members of a state, each with what waits for it.
  func parts(of row: Span<UInt32>) -> [(local: UInt32, waiting: [UInt32])] {
    (0..<members).map { member in
      var (here, inputs) = (here(member, in: row), [UInt32]())
      while let place = here.waiting.popFirst() { inputs.append(posts[member].inputs[place]) }
      return (here.local, inputs)
    }
  }

  // MARK: Steps

  /// Tells the steps of a state, or that more has waited for a member than there is room for.
  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    if posts.contains(where: \.isFull) { return buffer.fail() }
    told = 0
    for member in 0..<members {
      follow(here(member, in: row), of: member, counting: nil, row, &buffer)
    }
  }

  /// The moves that one of a state's steps stands for, in turn, with whose they are.
  mutating func moves(ofStep ordinal: Int, from row: Span<UInt32>) -> [(Move, place: Int)] {
    (wanted, noted) = (ordinal, [])
    defer { wanted = -1 }
    var buffer = SuccessorBuffer(width: width)
    appendSuccessors(of: row, to: &buffer)
    return noted
  }

  /// Tells what a member can do next; where it is counting votes it takes them all, before anything else.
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

  /// Tells a step, with all that may as well happen at once then.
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
    // What takes a Byzantine node's vote is the Byzantine node's step, whoever votes last.
    let owner = trail.last { all[Int($0)].isUncertain }.map { Int($0) } ?? number
    buffer.emit(Int(all[owner].move.action), length: trail.count, copying: row.span) { _ in }
    isNoted = false
    told += 1
  }

  /// Takes a step, and notes for whom something new waits then.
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

  /// Forgets what comes too late for members, and lets happen what makes no difference to anybody.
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

  /// Writes down a step that is about to be taken, unless all that it does is to forget a message that stays in a `set`.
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

/// What does not change while a cluster is explored in condensed steps.
struct CondensedTraits: Sendable {
  /// Whether what was sent can be delivered again and again.
  let isSet: Bool
  /// Whether a vote can be constructed at any time.
  let hasAdversary: Bool
  /// Whether messages may be lost.
  let mayLose: Bool
}
