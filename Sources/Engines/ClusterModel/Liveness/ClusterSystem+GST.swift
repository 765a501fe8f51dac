import NocturneDeterminism

// A run may stop with a liveness obligation open, because a node must ask again for a message.
// Exploring every timing of that request takes too many states. So a state of rest can be GST: the
// run goes on without faults, forgeries and timer budgets, on one schedule. Messages take no
// time. When all have arrived, time passes until the next timers are due. At GST each timer has its
// whole delay left. A round lasts until each timer that was set at its start has fired, or was set
// again or cancelled. So even the longest timeout has its turn in each round.
//
// Source: the global stabilisation time of Dwork, Lynch and Stockmeyer, *Consensus in the Presence
// of Partial Synchrony* (JACM 1988), §2.
extension ClusterSystem {
  /// The number of rounds while an obligation is open, and otherwise.
  private static var maxRounds: UInt32 { 24 }
  private static var minRounds: UInt32 { 6 }
  /// The limit that ends a run if the nodes never stop sending.
  private static var maxStepsPerRound: UInt32 { 10_000 }

  /// The index of the state word with the number of rounds and, in its low half, of the round's
  /// steps. It is 0 before GST.
  private var progressWord: Int { width - 2 }
  /// The index of the state word with a hash of the state in which the round began.
  private var roundStartWord: Int { width - 1 }
  /// The same for the latest round whose number is a power of two, as in Brent's cycle detection.
  private var anchorWord: Int { width - 3 }

  /// These words, for a state's fingerprint.
  func progressAfterGST(in row: Span<UInt32>) -> UInt64 {
    (UInt64(row[progressWord]) << 32 | UInt64(row[roundStartWord])) &+ UInt64(row[anchorWord])
      &* 0x9E37_79B9_7F4A_7C15
  }

  private func isUnlimitedTimer(_ move: Move) -> Bool {
    move.kind == .timer && bounds.timers == nil && bounds.timerKinds == nil
  }

  /// Whether a move fires a timer regardless of its deadline, which GST ends at some point.
  func endsAtGST(_ move: Move) -> Bool {
    stabilises && !move.isIdle && isUnlimitedTimer(move)
      && summary(of: move.input).deadline != .releasedAfterGST
  }

  /// Adds the move that lets time pass if it is due, and after GST keeps only the scheduled moves.
  ///
  /// - Returns: Whether the state is after GST.
  mutating func applyRulesAfterGST(
    to enabled: inout EnabledMoves, in row: Span<UInt32>, awaitsGST: Bool
  ) -> Bool {
    let rounds = row[progressWord] >> 16
    let steps = row[progressWord] & 0xFFFF
    let fair = enabled.ids.filter { cache.moves[$0].isFair }
    let monitor = cache.monitorSummaries[Int(row[monitorWord])]
    if rounds == 0 {
      // Timers without a budget may never rest, so GST can also come before they fire.
      let isAtRest =
        fair.isEmpty ? awaitsGST : fair.allSatisfy { isUnlimitedTimer(cache.moves[$0]) }
      if isAtRest { enabled.ids.append(GlobalMove.round.rawValue) }
      return false
    }
    let timers = fair.filter { cache.moves[$0].kind == .timer }
    let due = timers.first {
      summary(of: cache.moves[$0].input).deadline == .releasedAfterGST
    }
    let hasTimers = awaitsGST || !timers.isEmpty
    if let next = due ?? fair.first(where: { !timers.contains($0) }) {
      // Keep every choice that the node has for this input.
      let first = cache.moves[next]
      enabled.ids = fair.filter { cache.moves[$0].hasSameEvent(as: first) }
      if steps >= Self.maxStepsPerRound {
        enabled = EnabledMoves(isCut: true)
        if isRoundOpen(in: row) { shared { $0.meter.reach(ReachedLimit(.longRound)) } }
      }
    } else if let loss = enabled.ids.first(where: { cache.moves[$0].kind == .lose }) {
      // The receiver stays down. If its messages piled up, no round would ever repeat.
      enabled.ids = [loss]
    } else if hasTimers,
      rounds < (monitor.isPending ? Self.maxRounds : Self.minRounds) || isRoundOpen(in: row)
    {
      enabled.ids = [GlobalMove.round.rawValue]
    } else {
      enabled.ids = monitor.hasPulse ? [GlobalMove.wait.rawValue] : []
      enabled.isCut = enabled.isCut || hasTimers
    }
    return true
  }

  private func deadlines(in row: Span<UInt32>) -> [Deadline] {
    let locals = (0..<nodeCount).map { row[$0] }
    return shared { tables in
      locals.flatMap(tables.locals.timersAfterGST).map { tables.inputs[$0].deadline }
    }
  }

  private func isRoundOpen(in row: Span<UInt32>) -> Bool {
    deadlines(in: row).contains(where: \.isAwaited)
  }

  /// Returns a state with each local state replaced.
  private mutating func changingLocalStates(
    of row: [UInt32], _ change: (LocalStates, UInt32) -> UInt32
  ) -> [UInt32] {
    let after = shared { tables in row[..<nodeCount].map { change(tables.locals, $0) } }
    refreshCache()
    return recomputingFingerprintSum(after + row[nodeCount...])
  }

  /// Rounds that changed only deadlines are not counted, so that a run without progress has a loop.
  private mutating func countRound(in row: inout [UInt32]) {
    let untimed = changingLocalStates(of: row) {
      $0.replaceInbox(of: $1, with: $0.identities(in: $1))
    }
    let hash = untimed[sumWord]
    var rounds = row[progressWord] >> 16
    if rounds > 0, row[anchorWord] == hash {
      rounds = 1 << (31 - rounds.leadingZeroBitCount)
    } else if rounds == 0 || row[roundStartWord] != hash {
      rounds += 1
      if rounds.nonzeroBitCount == 1 { row[anchorWord] = hash }
    }
    row[progressWord] = rounds << 16
    row[roundStartWord] = hash
  }

  /// Counts a step after GST, or lets time pass.
  mutating func advanceAfterGST(_ row: inout [UInt32], by move: Move) {
    guard move.kind == .round else {
      if row[progressWord] > 0 { row[progressWord] += 1 }
      return
    }
    shared { $0.meter.reach(ReachedLimit(.heals)) }
    let beginsRound = !isRoundOpen(in: row.span)
    if beginsRound { countRound(in: &row) }
    let time = deadlines(in: row.span).map(\.delay).min() ?? .zero
    row = changingLocalStates(of: row) { $0.passing(time, in: $1, beginsRound: beginsRound) }
  }
}
