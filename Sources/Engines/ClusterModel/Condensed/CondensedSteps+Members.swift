import Determinism

// What members can do as they are: found out once, and kept.
extension CondensedSteps {
  /// What is known of a member as it is.
  struct Condition: Sendable {
    /// The places of those inputs of which it makes a difference when it takes them, or which it cannot take.
    var weighty = InputSet()
    /// The step that it may as well take at once whatever waits for it; -1 for none, -2 where nobody has asked.
    var urgentStep = -2
    /// The places of what was looked at.
    var known = InputSet()
    /// Of these, those that need not wait any longer.
    var gone = InputSet()
    /// Those that it can take, votes aside.
    var due = InputSet()
    var votes = InputSet()
    /// The first of what it may count votes for; -1 for nothing.
    var firstMatter = -1
    var mayCrash: Bool?
  }

  /// What a member may count votes for.
  struct Matter: Sendable {
    let matter: UInt64
    /// How many have to be there before it takes any, besides those that Byzantine nodes can send.
    let missing: Int
    var votes = InputSet()
    /// Its votes of each kind, the first of them.
    var firstKind = -1
    /// Another one of the same member.
    let next: Int
  }

  /// Votes that differ in whose they are only.
  struct Kind: Sendable {
    let kind: UInt64
    var votes: InputSet
    /// Another one for the same matter.
    let next: Int
  }

  /// A step of a member, as far as it does not depend on what else waits.
  struct Step: Sendable {
    let move: Move
    let isRoutine: Bool
    /// The place of what it takes; -1 for nothing that waits.
    let place: Int
    /// Whether that waits no longer.
    let isTaken: Bool
    let isUncertain: Bool
    let use: Use
    /// How many votes for the same matter Byzantine nodes can send, if this is one.
    let voices: Int
    /// Which votes of a Byzantine node exclude each other, if this is one.
    let group: Int
    /// Which timers it stops and sets, among all such changes.
    let change: Int
    /// What it sends, among all.
    let sendings: Part
  }

  /// Timers that a step stops, and those that it sets after that.
  struct TimerChange: Equatable, Sendable {
    var stopped = InputSet()
    var set = InputSet()
  }

  /// Something that is sent: to whom, and its place there.
  struct Delivery: Sendable {
    let member: Int
    let place: Int
  }

  /// Looks at whatever waits for a member and was not looked at.
  @inline(__always)
  mutating func look(at here: Here, of member: Int) {
    let place = Int(here.local)
    if place < conditions.count, here.waiting.isSubset(of: conditions[place].known) { return }
    lookAtNews(here, member)
  }

  @inline(never)
  private mutating func lookAtNews(_ here: Here, _ member: Int) {
    let number = Int(here.local)
    while conditions.count <= number { conditions.append(Condition()) }
    var condition = conditions[number]
    var news = here.waiting - condition.known
    condition.known = condition.known | news
    while let place = news.popFirst() {
      let input = InputSet(place)
      var use = steps.use(posts[member].inputs[place], here.local)
      // One of equal messages is enough.
      if posts[member].copies.contains(place), use != .gone { use = .none }
      if use == .gone {
        condition.gone = condition.gone | input
        continue
      }
      if use == .none || steps.isWeighty(posts[member].inputs[place], here.local) {
        condition.weighty = condition.weighty | input
      }
      switch use {
      case .gone, .none: break
      case .due, .early: condition.due = condition.due | input
      case .vote(let matter, let kind, let missing):
        condition.votes = condition.votes | input
        add(input, matter, kind, missing, to: &condition, here.local, of: member)
      }
    }
    conditions[number] = condition
  }

  private mutating func add(
    _ vote: InputSet, _ matter: UInt64, _ kind: UInt64, _ missing: Int,
    to condition: inout Condition, _ local: UInt32, of member: Int
  ) {
    var place = condition.firstMatter
    while place >= 0, matters[place].matter != matter { place = matters[place].next }
    if place < 0 {
      let lies = traits.hasAdversary ? lies(local, to: member) : Part(first: 0, count: 0)
      let missing =
        missing - (lies.range.first { all[$0].use.matter == matter }.map { all[$0].voices } ?? 0)
      place = matters.count
      matters.append(Matter(matter: matter, missing: missing, next: condition.firstMatter))
      condition.firstMatter = place
    }
    matters[place].votes = matters[place].votes | vote
    var alike = matters[place].firstKind
    while alike >= 0, kinds[alike].kind != kind { alike = kinds[alike].next }
    if alike >= 0 {
      kinds[alike].votes = kinds[alike].votes | vote
    } else {
      kinds.append(Kind(kind: kind, votes: vote, next: matters[place].firstKind))
      matters[place].firstKind = kinds.count - 1
    }
  }

  /// The steps by which a member takes what has some place.
  mutating func answers(_ place: Int, _ local: UInt32, of member: Int) -> Part {
    let key = Self.key(.answer, local, place)
    if let known = parts[key] { return known }
    return keep(steps.answers(posts[member].inputs[place], local), as: key, of: member, place)
  }

  /// The step by which something that waits for a member is lost.
  mutating func loss(of place: Int, _ local: UInt32, for member: Int) -> Part {
    let key = Self.key(.loss, local, place)
    if let known = parts[key] { return known }
    return keep(steps.loss(posts[member].inputs[place], local), as: key, of: member, place)
  }

  /// The steps that a member can take whatever waits for it.
  mutating func ownSteps(_ local: UInt32, of member: Int) -> Part {
    let key = Self.key(.own, local)
    return parts[key] ?? keep(steps.ownMoves(local), as: key, of: member)
  }

  /// What Byzantine nodes can send to a member.
  mutating func lies(_ local: UInt32, to member: Int) -> Part {
    let key = Self.key(.lie, local)
    return parts[key] ?? keep(steps.lies(local), as: key, of: member)
  }

  /// What brings steps about.
  private enum Cause: UInt64 { case answer, loss, own, lie }

  private static func key(_ cause: Cause, _ local: UInt32, _ place: Int = 0) -> UInt64 {
    UInt64(local) << 16 | cause.rawValue << 14 | UInt64(place)
  }

  private mutating func keep(
    _ moves: [SeatMove], as key: UInt64, of member: Int, _ place: Int = -1
  ) -> Part {
    let first = all.count
    for seatMove in moves {
      let move = seatMove.move
      var sendings = seatMove.sendings
      var change = TimerChange()
      for edit in seatMove.edits {
        switch edit {
        case .insert(let input):
          let place = self.place(of: input, for: member)
          if posts[member].messages.contains(place) {
            sendings.append(Sending(place: UInt32(member), input: input))
          } else {
            change.set = change.set | InputSet(place)
          }
        case .remove(let input):
          let place = InputSet(self.place(of: input, for: member))
          (change.stopped, change.set) = (change.stopped | place, change.set - place)
        }
      }
      let begin = deliveries.count
      for sending in sendings {
        let receiver = Int(sending.place)
        deliveries.append(
          Delivery(member: receiver, place: self.place(of: sending.input, for: receiver)))
      }
      all.append(
        Step(
          move: move, isRoutine: seatMove.isRoutine, place: place,
          isTaken: place >= 0 && !seatMove.isKept && move.kind != .duplicate
            && (!traits.isSet || move.kind == .timer),
          isUncertain: seatMove.isUncertain, use: seatMove.use, voices: seatMove.voices,
          group: seatMove.group,
          change: number(of: change),
          sendings: Part(first: UInt32(begin), count: UInt32(deliveries.count - begin))))
    }
    let part = Part(first: UInt32(first), count: UInt32(all.count - first))
    parts.insert(key, part)
    return part
  }

  private mutating func number(of change: TimerChange) -> Int {
    if let known = changes.firstIndex(of: change) { return known }
    changes.append(change)
    return changes.count - 1
  }

  /// The place of an input among all that has ever waited for a member.
  mutating func place(of input: UInt32, for member: Int) -> Int {
    posts[member].place(of: input) { steps.traits(input) }
  }
}
