import Determinism
import Faults
import Machine

// Partial-order reduction by compound moves: a node's silent moves, followed by one visible move.
//
// A silent move changes only its own node, so it commutes with later moves of other nodes (a right
// mover, in Lipton's terms). It can be postponed until the node's next visible move, or omitted if
// there is none. If the visible move does not need it, it can be postponed further.
extension ClusterCore {
  /// A sequence of one node's moves that other nodes and properties cannot observe.
  private struct InvisibleMovePath {
    let local: UInt32
    /// The index of the path that this path extends by `move`; -1 for the empty path.
    let parent: Int
    let move: UInt32
    let length: UInt32
    /// The proposal whose quorum is partly delivered. Only votes for this proposal may follow.
    var quorumSubject: UInt64?
    var key: UInt64 { UInt64(local) }
  }

  /// A candidate compound move: a path of silent moves, and one final move.
  private struct CandidateMove {
    let path: Int
    let move: UInt32
    let length: UInt32
  }

  func compoundMoves(of local: UInt32) -> IndexRange {
    withLock {
      if let known = compoundMoveCache[UInt64(local)] { return known }
      let moveIDs = cacheMoves(computeCompoundMoves(from: local), as: nil)
      compoundMoveCache.insert(UInt64(local), moveIDs)
      return moveIDs
    }
  }

  /// Returns a node's visible moves, each joined with the silent moves that it needs first.
  private func computeCompoundMoves(from local: UInt32) -> [Move] {
    let (paths, expanded) = invisibleMovePaths(from: local, within: .max)
    var groups: [[CandidateMove]] = []
    // Paths beyond the search limit become moves of their own, so that no behaviour is lost.
    let ended = paths[expanded...].map {
      CandidateMove(path: $0.parent, move: $0.move, length: $0.length)
    }
    if !ended.isEmpty { groups.append(ended) }
    for (index, path) in paths[..<expanded].enumerated() {
      for moveID in singleMoves(of: path.local).range
      where !moves[moveID].isSilent && canAppendMoveToPath(moveID, path) {
        let candidate = CandidateMove(path: index, move: UInt32(moveID), length: path.length + 1)
        let group = groups.firstIndex {
          haveSameVisibleEffect(moves[Int($0[0].move)], moves[moveID])
        }
        if let group { groups[group].append(candidate) } else { groups.append([candidate]) }
      }
    }
    return groups.flatMap(removingRedundantMoves).map { makeCompoundMove($0, paths) }
  }

  func droppingObsoleteMessages(_ local: UInt32) -> UInt32 {
    withLock { removingObsoleteMessages(local) }
  }

  private func removingObsoleteMessages(_ local: UInt32) -> UInt32 {
    if hints == nil { return local }
    let (snapshot, waiting) = (locals[Int(local)].snapshot, inbox(of: local))
    let timely = waiting.filter {
      !isMessage($0) || messageRelevance(of: $0, at: snapshot) != .obsolete
    }
    return timely.count == waiting.count ? local : replaceInbox(of: local, with: timely)
  }

  /// Returns the relevance of the message that a move delivers; `.actionable` for other moves.
  private func messageRelevance(of move: Move, at path: InvisibleMovePath) -> MessageRelevance {
    move.kind == .deliver
      ? messageRelevance(of: move.input, at: locals[Int(path.local)].snapshot) : .actionable
  }

  func messageRelevance(of input: UInt32, at snapshot: UInt32) -> MessageRelevance {
    let key = UInt64(snapshot) << 32 | UInt64(input)
    if let known = relevanceCache[key] { return known }
    let hint = computeMessageRelevance(of: input, at: snapshot)
    relevanceCache.insert(key, hint)
    return hint
  }

  func computeMessageRelevance(of input: UInt32, at snapshot: UInt32) -> MessageRelevance {
    let summary = snapshotSummaries[Int(snapshot)]
    guard let hints, summary.isUp, !isByzantine(summary.nodeIndex),
      let node = snapshots[snapshot].node, case .message(let message, let sender) = inputs[input],
      !isByzantine(Int(sender)) || isAdversary(sender)
    else { return .actionable }
    var hint = verifyRelevanceHint(
      hints.relevance(node, message, routes.nodeID(Int(sender)), summary.isInLastView),
      of: input, at: snapshot)
    // A Byzantine vote may never arrive, so for liveness it cannot replace a correct node's vote.
    if setting.isFair, isByzantine(Int(sender)), case .vote(let subject, _, let missing) = hint {
      hint = .vote(subject: subject, kind: UInt64(input), missing: missing)
    }
    if !summary.mayCrash { return hint }
    // A crash can lose a consumed message and so violate liveness. Explore every delivery.
    if mustConsumeMessages { return .actionable }
    return switch hint {
    case .buffered, .discarded, .obsolete: .discarded
    case .actionable: .actionable
    // After a crash it matters whose votes are still in flight. A `set` network keeps all votes.
    case .vote where bounds.network == .set: hint
    case .vote(let subject, _, let missing):
      .vote(subject: subject, kind: UInt64(input), missing: missing)
    }
  }

  /// Whether the search must explore the delivery of a message.
  ///
  /// Votes are delivered only when a quorum is available, and then in sender order. The choice of
  /// voters is irrelevant, because the remaining votes become obsolete.
  func mustExploreDelivery(_ input: UInt32, for hint: MessageRelevance, in list: MoveList) -> Bool {
    switch hint {
    case .actionable: return true
    case .obsolete: return false
    // A premature message may set a resend timer.
    case .buffered: return !omissions.contains(.retransmissionState)
    // Delivering a message that the node drops matters only for liveness and resending.
    case .discarded: return mustConsumeMessages || !omissions.contains(.retransmissionState)
    case .vote(let subject, let kind, let missing):
      // The adversary can add its votes at any time.
      let forgeable = forgeableVoteCount(for: subject, at: list.snapshot)
      var (found, isReached) = (0, isAdversary(senderOfInput(input)))
      for other in list.inbox where isMessage(other) {
        guard
          case .vote(subject, let otherKind, _) = self.messageRelevance(
            of: other, at: list.snapshot)
        else {
          continue
        }
        if other == input { isReached = true }
        if !isReached, otherKind == kind { return false }
        found += 1
      }
      return found + forgeable >= missing
    }
  }

  /// Whether a move may extend a path. A node that is collecting a quorum must complete it first.
  private func canAppendMoveToPath(_ moveID: Int, _ path: InvisibleMovePath) -> Bool {
    guard let subject = path.quorumSubject else { return true }
    guard case .vote(subject, _, _) = messageRelevance(of: moves[moveID], at: path) else {
      return false
    }
    return true
  }

  func componentMoves(of candidate: Move) -> [UInt32] {
    withLock {
      Array(compoundParts[Int(candidate.firstPart)..<Int(candidate.firstPart + candidate.length)])
    }
  }

  /// Extends a path by one move. `position` is the index of the original path.
  private func extendPath(by move: UInt32, from path: InvisibleMovePath, at position: Int)
    -> InvisibleMovePath
  {
    let taken = moves[Int(move)]
    var after = InvisibleMovePath(
      local: removingObsoleteMessages(taken.local), parent: position, move: move,
      length: path.length + 1)
    if taken.isSilent,
      case .vote(let subject, _, let missing) = messageRelevance(of: taken, at: path),
      missing > 1
    {
      after.quorumSubject = subject
    }
    return after
  }

  /// Limits the search of silent moves, which grows exponentially with the size of the inbox.
  private static var maxSilentPaths: Int { 4_096 }

  /// Finds a shortest silent path to each reachable local state, breadth first.
  ///
  /// - Returns: The paths, and how many of them were expanded before the limit was reached.
  private func invisibleMovePaths(
    from local: UInt32, within length: UInt32
  ) -> (paths: [InvisibleMovePath], expanded: Int) {
    var paths = [InvisibleMovePath(local: local, parent: -1, move: 0, length: 0)]
    var known = LookupTable<UInt64, Bool>()
    known.insert(paths[0].key, true)
    var next = 0
    while next < paths.count, paths.count < Self.maxSilentPaths {
      let path = paths[next]
      if path.length < length {
        for moveID in singleMoves(of: path.local).range
        where moves[moveID].isSilent && canAppendMoveToPath(moveID, path) {
          let after = self.extendPath(by: UInt32(moveID), from: path, at: next)
          let isComplete = after.quorumSubject == nil
          let before = known[after.key]
          if before == nil || isComplete && before == false {
            known.insert(after.key, isComplete)
            paths.append(after)
          }
        }
      }
      next += 1
    }
    return (paths, next)
  }

  /// Whether two moves look the same to other nodes and to properties.
  private func haveSameVisibleEffect(_ move: Move, _ other: Move) -> Bool {
    move.cost == other.cost && move.factBatch == other.factBatch
      && move.overheard == other.overheard
      && localLetters[Int(move.local)] == localLetters[Int(other.local)]
      && sentMessages[move.sends] == sentMessages[other.sends]
  }

  /// Filters candidates with the same visible effect. A candidate is redundant if another, followed
  /// by silent moves, reaches the same local state in no more moves.
  private func removingRedundantMoves(_ candidates: [CandidateMove]) -> [CandidateMove] {
    if candidates.count == 1 { return candidates }
    var (kept, known) = ([CandidateMove](), LookupTable<UInt64, UInt32>())
    let longest = candidates[candidates.count - 1].length
    // The candidates are sorted by length.
    for candidate in candidates {
      let move = moves[Int(candidate.move)]
      if let length = known[UInt64(move.local)], length <= candidate.length { continue }
      kept.append(candidate)
      let paths = invisibleMovePaths(from: move.local, within: longest - candidate.length)
      for path in paths.paths {
        let length = candidate.length + path.length
        if known[path.key].map({ $0 > length }) ?? true { known.insert(path.key, length) }
      }
    }
    return kept
  }

  private func makeCompoundMove(_ candidate: CandidateMove, _ paths: [InvisibleMovePath]) -> Move {
    var (parts, path) = ([candidate.move], candidate.path)
    while paths[path].parent >= 0 {
      parts.append(paths[path].move)
      path = paths[path].parent
    }
    var move = moves[Int(candidate.move)]
    (move.firstPart, move.length) = (UInt32(compoundParts.count), UInt32(parts.count))
    compoundParts += parts.reversed()
    return move
  }
}
