// A run may stop with a liveness obligation open, because a node must ask again for a message.
// Exploring every timing of that request takes too many states. So a state of rest can be GST: the
// run goes on without faults, forgeries and timer budgets, on one schedule. In each round the
// timers that are set fire, and then all messages arrive. The rounds last until a timeout has had
// its turn, and then while an obligation is open.
//
// Source: the global stabilisation time of Dwork, Lynch and Stockmeyer, *Consensus in the Presence
// of Partial Synchrony* (JACM 1988), §2.
extension ClusterSystem {
  private static var maxRounds: UInt32 { 24 }
  /// The maximum number of rounds between two timeouts. In between, nodes only resend.
  private static var roundsPerTimeout: UInt32 { 6 }
  /// The limit that ends a run if the nodes never stop sending.
  private static var maxStepsPerRound: UInt32 { 10_000 }

  /// The index of the state word with the number of rounds and, in its low half, of the round's
  /// steps. It is 0 before GST.
  private var progressWord: Int { width - 2 }
  /// The index of the state word with a hash of the state in which the round began.
  private var roundStartWord: Int { width - 1 }

  /// Both words, for a state's fingerprint.
  func progressAfterGST(in row: Span<UInt32>) -> UInt64 {
    UInt64(row[progressWord]) << 32 | UInt64(row[roundStartWord])
  }

  /// Adds the move that begins a round if one is due, and after GST keeps only the scheduled moves.
  ///
  /// - Returns: Whether the state is after GST.
  mutating func applyRulesAfterGST(
    to enabled: inout EnabledMoves, in row: Span<UInt32>, awaitsGST: Bool
  ) -> Bool {
    let (rounds, steps) = (row[progressWord] >> 16, row[progressWord] & 0xFFFF)
    let fair = enabled.ids.filter { cache.moves[$0].isFair }
    let monitor = cache.monitorSummaries[Int(row[monitorWord])]
    if rounds == 0 {
      if fair.isEmpty, awaitsGST { enabled.ids.append(GlobalMove.round.rawValue) }
      return false
    }
    let timers = fair.filter { cache.moves[$0].kind == .timer }
    let due = timers.first {
      summary(of: cache.moves[$0].input).due == InputSummary.releasedAfterGST
    }
    let hasTimers = awaitsGST || !timers.isEmpty
    if let next = due ?? fair.first(where: { !timers.contains($0) }) {
      // Keep every choice that the node has for this input.
      let first = cache.moves[next]
      enabled.ids = fair.filter { cache.moves[$0].hasSameEvent(as: first) }
      if steps >= Self.maxStepsPerRound { enabled = EnabledMoves(isCut: true) }
    } else if let loss = enabled.ids.first(where: { cache.moves[$0].kind == .lose }) {
      // The receiver stays down. If its messages piled up, no round would ever repeat.
      enabled.ids = [loss]
    } else if hasTimers, rounds < (monitor.isPending ? Self.maxRounds : Self.roundsPerTimeout) {
      enabled.ids = [GlobalMove.round.rawValue]
    } else {
      enabled.ids = monitor.hasPulse ? [GlobalMove.wait.rawValue] : []
      enabled.isCut = enabled.isCut || hasTimers
    }
    return true
  }

  /// Counts a step after GST, or begins a round.
  mutating func advanceAfterGST(_ row: inout [UInt32], by move: Move) {
    guard move.kind == .round else {
      if row[progressWord] > 0 { row[progressWord] += 1 }
      return
    }
    shared { $0.meter.reach(ReachedLimit(.heals)) }
    // A round that changed nothing is not counted, so that a run without progress has a loop.
    let isStuck = row[progressWord] > 0 && row[roundStartWord] == row[sumWord]
    let rounds = row[progressWord] >> 16 + (isStuck ? 0 : 1)
    (row[progressWord], row[roundStartWord]) = (rounds << 16, row[sumWord])
    let before = Array(row[..<nodeCount])
    var after = shared { tables in
      before.map { tables.locals.releasingTimers(of: $0, onlyResends: true) }
    }
    if after == before || isStuck || rounds.isMultiple(of: Self.roundsPerTimeout) {
      after = shared { tables in
        before.map { tables.locals.releasingTimers(of: $0, onlyResends: false) }
      }
    }
    refreshCache()
    row = recomputingFingerprintSum(after + row[nodeCount...])
  }
}
