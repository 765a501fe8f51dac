import NocturneKit

/// The signed part of a MODEVOTE.
@Canonical
package struct ModeVote: Hashable, Canonical {
  /// A replica's opinion of its own health. A vote also counts for the earlier kinds.
  package enum Kind: UInt8, Canonical {
    case alive
    /// Healthy enough for SYNC_FV.
    case readyToVerify
    /// Healthy enough for SYNC_WS.
    case readyForNormal
  }

  package var epoch: UInt32
  package var kind: Kind
  /// Increases with each vote of a replica, so that a replayed vote does not count again.
  package var tick: UInt64
  package var replica: UInt16
}

/// Decides a replica's mode from its health and its peers' votes (`Protocol.md`, "Modes").
@Canonical
struct ModeController: Canonical {
  @Canonical
  struct ReceivedVote: Canonical {
    let kind: ModeVote.Kind
    let tick: UInt64
    /// The number of the receiver's ticks for which the vote still counts.
    var lifetime = ModeSettings.voteLifetime
  }

  let settings: ModeSettings
  var health: HealthWindow
  var stopwatch = StoreStopwatch()
  /// Whether the log has passed verification since the last change of mode.
  var isLogVerified = false
  /// The latest vote of each replica, including this one.
  private(set) var votes = OrderedMap<UInt16, ReceivedVote>()
  // These count ticks, and stop at the value that a transition needs.
  private(set) var ticksInMode: UInt16 = 0
  private(set) var ticksBelowThreshold: UInt16 = 0
  private(set) var ticksWithoutFailure: UInt16 = 0
  private(set) var ticksSinceStart: UInt8 = 0

  init(_ settings: ModeSettings) {
    self.settings = settings
    health = HealthWindow(ticks: settings.window)
  }

  // MARK: Votes

  func lastTick(of replica: UInt16) -> UInt64 { votes[replica]?.tick ?? 0 }

  /// Whether a vote is no replay. A replica that restarts with an earlier clock has lower ticks, so
  /// its own link is trusted once its last vote has expired.
  func isNew(_ vote: ModeVote, isFromAuthor: Bool) -> Bool {
    vote.tick > lastTick(of: vote.replica) || isFromAuthor && votes[vote.replica]?.lifetime == 0
  }

  mutating func record(_ vote: ModeVote) {
    votes[vote.replica] = ReceivedVote(kind: vote.kind, tick: vote.tick)
  }

  private func freshVotes(atLeast kind: ModeVote.Kind) -> Int {
    votes.count { $0.value.lifetime > 0 && $0.value.kind.rawValue >= kind.rawValue }
  }

  /// The kind of the next MODEVOTE. Healthy replicas vote too; otherwise a single degraded replica
  /// would never get a quorum.
  func opinion(in mode: ReplicaMode, isStoreReachable: Bool) -> ModeVote.Kind {
    guard health.weight <= settings.recoverAt, isStoreReachable else { return .alive }
    let isVerified = mode == .normal || mode == .verifying && isLogVerified
    return isVerified && ticksWithoutFailure >= settings.normalAfter
      ? .readyForNormal : .readyToVerify
  }

  // MARK: Ticks

  /// Adds the failures that only a tick can detect, and counts the tick.
  mutating func beginTick(quorum: Int) {
    if stopwatch.takeSpike() { health.record(.latencySpike) }
    // Just after a start, the peers have had no time to vote.
    if ticksSinceStart < ModeSettings.voteLifetime {
      ticksSinceStart += 1
    } else if freshVotes(atLeast: .alive) < quorum {
      health.record(.quorumSilent)
    }
    let weight = health.weight
    ticksInMode = min(ticksInMode + 1, settings.hold)
    ticksBelowThreshold =
      weight <= settings.recoverAt ? min(ticksBelowThreshold + 1, settings.recoverAfter) : 0
    ticksWithoutFailure = weight == 0 ? min(ticksWithoutFailure + 1, settings.normalAfter) : 0
  }

  /// The transition table, apart from halting and resuming.
  func nextMode(after mode: ReplicaMode, _ xavier: Xavier) -> ReplicaMode {
    var isHeld = ticksInMode < settings.hold
    if xavier.application.setup.mutant(.noHold) { isHeld = false }
    if isHeld { return mode }
    let quorum = xavier.configuration.quorum
    switch mode {
    case .normal: return health.weight >= settings.degradeAt ? .degraded : mode
    case .degraded:
      let hasRecovered = ticksBelowThreshold >= settings.recoverAfter && !xavier.hasFailedWrites
      return hasRecovered && freshVotes(atLeast: .readyToVerify) >= quorum ? .verifying : mode
    case .verifying:
      if health.weight >= settings.degradeAt { return .degraded }
      let isReady =
        isLogVerified && !xavier.isBehindCheckpoint && ticksWithoutFailure >= settings.normalAfter
      return isReady && freshVotes(atLeast: .readyForNormal) >= quorum ? .normal : mode
    case .halted: return mode
    }
  }

  /// Ages the failures and the votes.
  mutating func endTick() {
    health.advance()
    for vote in votes where vote.value.lifetime > 0 { votes[vote.key]?.lifetime -= 1 }
  }

  mutating func didChangeMode() {
    ticksInMode = 0
    isLogVerified = false
  }
}
