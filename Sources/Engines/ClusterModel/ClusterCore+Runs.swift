import Determinism
import Faults
import Machine

// Partial-order reduction by compound moves: a node's silent moves, followed by one visible move.
//
// A silent move changes only its own node, so it commutes with later moves of other nodes (a right
// mover, in Lipton's terms). It can be postponed until the node's next visible move, or omitted if
// there is none. If the visible move does not need it, it can be postponed further.
extension ClusterCore {
  /// A path of silent moves, identified by the local state at its end.
  private struct Place {
    let local: UInt32
    /// The index of the path that this path extends by `move`; -1 for the empty path.
    let before: Int
    let move: UInt32
    let length: UInt32
    /// The subject of a partly collected quorum. Only votes for this subject may follow.
    var counting: UInt64?
    var key: UInt64 { UInt64(local) }
  }

  /// A candidate compound move: a path of silent moves, and one final move.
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

  /// Returns a node's visible moves, each joined with the silent moves that it needs first.
  private func compoundMoves(from local: UInt32) -> [Move] {
    let (places, left) = silentPlaces(from: local, within: .max)
    var groups: [[Candidate]] = []
    // Paths beyond the search limit become moves of their own, so that no behaviour is lost.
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

  /// Returns the local state without its obsolete messages.
  func timely(_ local: UInt32) -> UInt32 { locked { withoutLate(local) } }

  private func withoutLate(_ local: UInt32) -> UInt32 {
    if hints == nil { return local }
    let (seat, waiting) = (locals[Int(local)].seat, inbox(of: local))
    let timely = waiting.filter { !isMessage($0) || use(of: $0, at: seat) != .late }
    return timely.count == waiting.count ? local : replace(inboxOf: local, with: timely)
  }

  /// Returns the timeliness of the message that a move delivers; `.due` for other moves.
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
    // A Byzantine vote may never arrive, so for liveness it cannot replace a correct node's vote.
    if setting.isFair, isLying(Int(sender)), case .vote(let matter, _, let missing) = use {
      use = .vote(matter: matter, kind: UInt64(input), missing: missing)
    }
    if !mark.mayCrash { return use }
    // A crash can lose a consumed message and so violate liveness. Explore every delivery.
    if hasOneChance { return .due }
    return switch use {
    case .early, .wasted, .late: .wasted
    case .due: .due
    // After a crash it matters whose votes are still in flight. A `set` network keeps all votes.
    case .vote where bounds.network == .set: use
    case .vote(let matter, _, let missing):
      .vote(matter: matter, kind: UInt64(input), missing: missing)
    }
  }

  /// Whether the search must explore the delivery of a message.
  ///
  /// Votes are delivered only when a quorum is available, and then in sender order. The choice of
  /// voters is irrelevant, because the remaining votes become obsolete.
  func matters(_ input: UInt32, for use: Timeliness, in list: MoveList) -> Bool {
    switch use {
    case .due: return true
    case .late: return false
    // A premature message may set a resend timer.
    case .early: return !omissions.contains(.repetition)
    // A discarded message equals an undelivered message, except for liveness and resending.
    case .wasted: return hasOneChance || !omissions.contains(.repetition)
    case .vote(let matter, let kind, let missing):
      // The adversary can add its votes at any time.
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

  /// Whether a move may extend a path. A node that is collecting a quorum must complete it first.
  private func mayFollow(_ number: Int, _ place: Place) -> Bool {
    guard let counting = place.counting else { return true }
    guard case .vote(counting, _, _) = use(of: moves[number], at: place) else { return false }
    return true
  }

  func parts(of run: Move) -> [UInt32] {
    locked { Array(runParts[Int(run.firstPart)..<Int(run.firstPart + run.length)]) }
  }

  /// Extends a path by one move. `position` is the index of the original path.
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

  /// Limits the search of silent moves, which grows exponentially with the size of the inbox.
  private static var maxPlaces: Int { 4_096 }

  /// Finds a shortest silent path to each reachable local state, breadth first.
  ///
  /// - Returns: The paths, and how many of them were expanded before the limit was reached.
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

  /// Whether two moves look the same to other nodes and to properties.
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

  /// Filters candidates with the same visible effect. A candidate is redundant if another, followed
  /// by silent moves, reaches the same local state in no more moves.
  private func needed(_ runs: [Candidate]) -> [Candidate] {
    if runs.count == 1 { return runs }
    var (kept, known) = ([Candidate](), LookupTable<UInt64, UInt32>())
    let longest = runs[runs.count - 1].length
    // The candidates are sorted by length.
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

  /// Creates the compound move for a candidate.
  private func joined(_ run: Candidate, _ places: [Place]) -> Move {
    var (parts, place) = ([run.number], run.place)
    while places[place].before >= 0 {
      parts.append(places[place].move)
      place = places[place].before
    }
    return joined(parts.reversed())
  }

  /// Creates a compound move from a sequence of move IDs.
  private func joined(_ parts: [UInt32]) -> Move {
    var move = moves[Int(parts[parts.count - 1])]
    (move.firstPart, move.length) = (UInt32(runParts.count), UInt32(parts.count))
    runParts += parts
    return move
  }
}
