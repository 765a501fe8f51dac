import Determinism
import Faults
import Machine

// Moves of one member in a row, of which others can notice the last one only.
//
// A silent move changes the member alone, so that whatever others do next they can do before it as well: it can be put
// off until the member's next move that is not silent, and if there is none it can be left out (Lipton: silent moves are
// right movers). A run of silent moves and one noticeable move is one step then. Most runs need not be taken either: where
// a silent move is not needed for what comes at the end of the run, it can be put off further, until after the run.
extension ClusterCore {
  /// A member as it is after silent moves.
  private struct Place {
    let local: UInt32
    /// The place before it, and the move that leads from there; none for where runs begin.
    let before: Int
    let move: UInt32
    let length: UInt32
    /// What it has taken some votes for, but not enough of those that wait: nothing else is looked at before.
    var counting: UInt64?
    var key: UInt64 { UInt64(local) }
  }

  /// A run: the place that it is taken to by silent moves, and the noticeable move from there.
  private struct Candidate {
    let place: Int
    let number: UInt32
    let length: UInt32
  }

  func runs(of local: UInt32) -> Part {
    locked {
      if let known = runsOf[UInt64(local)] { return known }
      let part = keep(compoundMoves(from: local))
      runsOf.insert(UInt64(local), part)
      return part
    }
  }

  private func keep(_ runs: [Move]) -> Part {
    moves += runs
    return Part(first: UInt32(moves.count - runs.count), count: UInt32(runs.count))
  }

  /// The noticeable moves of a member, each with the silent ones that it needs before it.
  private func compoundMoves(from local: UInt32) -> [Move] {
    let (places, left) = silentPlaces(from: local, within: .max)
    var groups: [[Candidate]] = []
    // Where there are too many, the run ends with a silent move, and goes on from there.
    let ended = places[left...].map {
      Candidate(place: $0.before, number: $0.move, length: $0.length)
    }
    if !ended.isEmpty { groups.append(ended) }
    for (index, place) in places[..<left].enumerated() {
      for number in singleMoves(of: place.local).range
      where !moves[number].isSilent && mayFollow(number, place) {
        let run = Candidate(place: index, number: UInt32(number), length: place.length + 1)
        let group = groups.firstIndex { areNoticedAlike(moves[Int($0[0].number)], moves[number]) }
        if let group { groups[group].append(run) } else { groups.append([run]) }
      }
    }
    return groups.flatMap(needed).map { joined($0, places) }
  }

  /// A member without what comes too late for it.
  func timely(_ local: UInt32) -> UInt32 { locked { withoutLate(local) } }

  private func withoutLate(_ local: UInt32) -> UInt32 {
    if hints == nil { return local }
    let (seat, waiting) = (locals[Int(local)].seat, inbox(of: local))
    let timely = waiting.filter { !isMessage($0) || use(of: $0, at: seat) != .late }
    return timely.count == waiting.count ? local : replace(inboxOf: local, with: timely)
  }

  /// Whether a member has a use for what arrives by a move; other moves are due.
  private func use(of move: Move, at place: Place) -> Timeliness {
    move.kind == .deliver ? use(of: move.input, at: locals[Int(place.local)].seat) : .due
  }

  func use(of input: UInt32, at seat: UInt32) -> Timeliness {
    let key = UInt64(seat) << 32 | UInt64(input)
    if let known = uses[key] { return known }
    let use = useNow(of: input, at: seat)
    uses.insert(key, use)
    return use
  }

  func useNow(of input: UInt32, at seat: UInt32) -> Timeliness {
    let mark = seatMarks[Int(seat)]
    guard let hints, mark.isUp, !isLying(mark.place),
      let node = seats[seat].node, case .message(let message, let sender) = inputs[input],
      !isLying(Int(sender)) || canConstruct(sender)
    else { return .due }
    var use = checked(
      hints.timeliness(node, message, routes.identity(Int(sender)), mark.isInLastView),
      of: input, at: seat)
    // A Byzantine node's vote may not come in the end, so that it cannot stand for those of others.
    if setting.isFair, isLying(Int(sender)), case .vote(let matter, _, let missing) = use {
      use = .vote(matter: matter, kind: UInt64(input), missing: missing)
    }
    if !mark.mayCrash { return use }
    // What has to come in the end may fail to, because of what a crash has lost.
    if hasOneChance { return .due }
    return switch use {
    case .early, .wasted, .late: .wasted
    case .due: .due
    // Whose votes are left after a crash may matter; all are in a `set`.
    case .vote where bounds.network == .set: use
    case .vote(let matter, _, let missing):
      .vote(matter: matter, kind: UInt64(input), missing: missing)
    }
  }

  /// Whether a member has to look at a message, given the use that it has for it.
  ///
  /// Of votes for the same it looks at those of the first voters, if there are enough: it does
  /// not matter whose they are, as the others come too late then.
  func matters(_ input: UInt32, for use: Timeliness, in list: MoveList) -> Bool {
    switch use {
    case .due: return true
    case .late: return false
    // It may have set a timer by which the member says again what it has said.
    case .early: return !omissions.contains(.repetition)
    // What is never taken does no more than what was wasted, unless it has to be taken in the end.
    case .wasted: return hasOneChance || !omissions.contains(.repetition)
    case .vote(let matter, let kind, let missing):
      // Others can be constructed at any time.
      let more = voices(for: matter, at: list.number)
      var (found, isMet) = (0, canConstruct(sender(input)))
      for other in list.inbox where isMessage(other) {
        guard case .vote(matter, let otherKind, _) = self.use(of: other, at: list.number) else {
          continue
        }
        if other == input { isMet = true }
        if !isMet, otherKind == kind { return false }
        found += 1
      }
      return found + more >= missing
    }
  }

  /// Whether a move may be next where a member is counting votes: it takes them all, before anything else.
  private func mayFollow(_ number: Int, _ place: Place) -> Bool {
    guard let counting = place.counting else { return true }
    guard case .vote(counting, _, _) = use(of: moves[number], at: place) else { return false }
    return true
  }

  func parts(of run: Move) -> [UInt32] {
    locked { Array(runParts[Int(run.firstPart)..<Int(run.firstPart + run.length)]) }
  }

  /// What a member is after a move; it stands at some position among others.
  private func place(after move: UInt32, from place: Place, at position: Int) -> Place {
    let taken = moves[Int(move)]
    var after = Place(
      local: withoutLate(taken.local), before: position, move: move, length: place.length + 1)
    if taken.isSilent, case .vote(let matter, _, let missing) = use(of: taken, at: place),
      missing > 1
    {
      after.counting = matter
    }
    return after
  }

  /// So many places at most are looked at before a run has to end: one of many messages has very many.
  private static var maxPlaces: Int { 4_096 }

  /// All that a member can become by silent moves, by the least number of them; those from `left` on were not left, since
  /// there are too many.
  private func silentPlaces(
    from local: UInt32, within length: UInt32
  ) -> (places: [Place], left: Int) {
    var places = [Place(local: local, before: -1, move: 0, length: 0)]
    var known = LookupTable<UInt64, Bool>()
    known.insert(places[0].key, true)
    var next = 0
    while next < places.count, places.count < Self.maxPlaces {
      let place = places[next]
      if place.length < length {
        for number in singleMoves(of: place.local).range
        where moves[number].isSilent && mayFollow(number, place) {
          let after = self.place(after: UInt32(number), from: place, at: next)
          let isComplete = after.counting == nil
          let before = known[after.key]
          if before == nil || isComplete && before == false {
            known.insert(after.key, isComplete)
            places.append(after)
          }
        }
      }
      next += 1
    }
    return (places, next)
  }

  /// Whether others cannot tell two moves apart.
  private func areNoticedAlike(_ move: Move, _ other: Move) -> Bool {
    if move.cost != other.cost || move.told != other.told || move.sendCount != other.sendCount
      || move.overheard != other.overheard
      || localLetters[Int(move.local)] != localLetters[Int(other.local)]
    {
      return false
    }
    return (0..<Int(move.sendCount)).allSatisfy {
      let (sent, otherSent) = (
        sendings[Int(move.firstSend) + $0], sendings[Int(other.firstSend) + $0]
      )
      return sent.place == otherSent.place && sent.input == otherSent.input
    }
  }

  /// Those of some runs, noticed alike, to which no other leads by silent moves after it without being longer.
  private func needed(_ runs: [Candidate]) -> [Candidate] {
    if runs.count == 1 { return runs }
    var (kept, known) = ([Candidate](), LookupTable<UInt64, UInt32>())
    let longest = runs[runs.count - 1].length
    // They stand in the order of their lengths.
    for run in runs {
      let move = moves[Int(run.number)]
      if let length = known[UInt64(move.local)], length <= run.length { continue }
      kept.append(run)
      let places = silentPlaces(from: move.local, within: longest - run.length)
      for place in places.places {
        let length = run.length + place.length
        if known[place.key].map({ $0 > length }) ?? true { known.insert(place.key, length) }
      }
    }
    return kept
  }

  /// A run, from the first place on.
  private func joined(_ run: Candidate, _ places: [Place]) -> Move {
    var (parts, place) = ([run.number], run.place)
    while places[place].before >= 0 {
      parts.append(places[place].move)
      place = places[place].before
    }
    return joined(parts.reversed())
  }

  /// Moves in a row as one.
  private func joined(_ parts: [UInt32]) -> Move {
    var move = moves[Int(parts[parts.count - 1])]
    (move.firstPart, move.length) = (UInt32(runParts.count), UInt32(parts.count))
    runParts += parts
    return move
  }
}
