import Determinism

// Caches the steps of each node snapshot, and the classification of its inputs.
extension CondensedSteps {
  /// The classification of inputs for one node snapshot. It grows as new inputs appear.
  struct Condition: Sendable {
    /// The inputs that cannot be delivered immediately: their timing matters, or the node ignores
    /// them.
    var weighty = InputSet()
    /// The first commuting step that needs no inbox entry; -1 for none, -2 if not yet computed.
    var urgentStep = -2
    /// The inputs classified so far.
    var known = InputSet()
    /// The inputs that can be discarded.
    var gone = InputSet()
    /// The deliverable inputs, except votes.
    var due = InputSet()
    var votes = InputSet()
    /// The head of this snapshot's linked list in `tallies`; -1 if the list is empty.
    var firstMatter = -1
    var mayCrash: Bool?
  }

  /// The votes for one subject that a node can receive.
  struct Matter: Sendable {
    let matter: UInt64
    /// The number of votes still needed for a quorum, after counting those the adversary can forge.
    let missing: Int
    var votes = InputSet()
    /// The head of this tally's linked list in `voteGroups`; -1 if the list is empty.
    var firstKind = -1
    /// The index of the snapshot's next tally; -1 at the end.
    let next: Int
  }

  /// Votes that differ only in their sender.
  struct Kind: Sendable {
    let kind: UInt64
    var votes: InputSet
    /// The index of the tally's next group; -1 at the end.
    let next: Int
  }

  /// A cached node step. It does not depend on the rest of the inbox.
  struct Step: Sendable {
    let move: Move
    let isRoutine: Bool
    /// The index of the step's input in the node's `InputTable`; -1 if it needs no inbox entry.
    let place: Int
    /// Whether the step removes its input from the inbox.
    let isTaken: Bool
    let isUncertain: Bool
    let use: Use
    /// For a forged vote, the number of votes for its subject that the adversary can forge.
    let voices: Int
    /// For a forged vote, the ID that it shares with the sender's conflicting votes.
    let group: Int
    /// An index into `timerChanges`.
    let change: Int
    /// The sent messages, as a range of `deliveries`.
    let sendings: Part
  }

  /// The timers that a step cancels, and the timers that it then sets.
  struct TimerChange: Equatable, Sendable {
    var stopped = InputSet()
    var set = InputSet()
  }

  /// A sent message: the receiver, and the message's index in the receiver's `InputTable`.
  struct Delivery: Sendable {
    let member: Int
    let place: Int
  }

  /// Classifies the inbox entries that are new to this snapshot.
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
      // Among identical messages, only the first copy is deliverable.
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

  /// Returns the steps that deliver a message or fire a timer.
  mutating func answers(_ place: Int, _ local: UInt32, of member: Int) -> Part {
    let key = Self.key(.answer, local, place)
    if let known = parts[key] { return known }
    return keep(steps.answers(posts[member].inputs[place], local), as: key, of: member, place)
  }

  /// Returns the step that drops a message, if that step is allowed.
  mutating func loss(of place: Int, _ local: UInt32, for member: Int) -> Part {
    let key = Self.key(.loss, local, place)
    if let known = parts[key] { return known }
    return keep(steps.loss(posts[member].inputs[place], local), as: key, of: member, place)
  }

  /// Returns the steps that need no inbox entry: storage events, requests, crashes and restarts.
  mutating func ownSteps(_ local: UInt32, of member: Int) -> Part {
    let key = Self.key(.own, local)
    return parts[key] ?? keep(steps.ownMoves(local), as: key, of: member)
  }

  /// Returns the steps that deliver a forged message to a node.
  mutating func lies(_ local: UInt32, to member: Int) -> Part {
    let key = Self.key(.lie, local)
    return parts[key] ?? keep(steps.lies(local), as: key, of: member)
  }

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

  /// Returns an input's index in the node's `InputTable`, and adds the input if it is new.
  mutating func place(of input: UInt32, for member: Int) -> Int {
    posts[member].place(of: input) { steps.traits(input) }
  }
}
