import NocturneKit

/// Unverified proposals and votes for slots above the high water mark.
///
/// Windows advance at different moments, and nobody resends while the cluster makes progress. Each
/// peer has its own buffer, so a Byzantine peer can evict only its own messages.
@Canonical
struct FutureMessageBuffer<S: PBFTSystem>: Canonical {
  private(set) var byPeer: [[PBFTMessage<S>]]

  init(replicaCount: Int) { byPeer = Array(repeating: [], count: replicaCount) }

  mutating func bufferMessage(_ message: PBFTMessage<S>, from sender: NodeID, windowSize: Int) {
    switch message {
    case .prePrepare, .prepare, .commit, .anchor, .checkpoint: break
    case .viewChange, .newView, .fetchBatch, .batch, .fetch, .slots, .state, .have, .want: return
    }
    let peer = Int(sender.index)
    let slot = message.slot
    guard peer < byPeer.count, !byPeer[peer].contains(where: { $0.slot == slot && $0 == message })
    else { return }
    // Keep the latest two windows, at four messages for each slot.
    if byPeer[peer].count >= 8 * windowSize { byPeer[peer].removeFirst() }
    byPeer[peer].append(message)
  }

  mutating func removeMessages(from peer: Int, through slot: UInt64) -> [PBFTMessage<S>] {
    let taken = byPeer[peer].filter { $0.slot <= slot }
    if !taken.isEmpty { byPeer[peer].removeAll { $0.slot <= slot } }
    return taken
  }
}

extension PBFTReplica {
  /// Handles the buffered messages that the window has reached.
  mutating func replayFutureMessages(_ context: inout Context<S>) {
    let highMark = window.highMark
    let primary = Int(configuration.primary(of: view))
    // Start with the primary. Otherwise peers could finish a slot before this replica votes.
    for offset in 0..<configuration.replicaCount {
      let peer = (primary + offset) % configuration.replicaCount
      for message in futureMessages.removeMessages(from: peer, through: highMark)
      where message.slot > window.lowMark {
        if case .prePrepare = message, message.slot <= log.lastExecuted { continue }
        receive(message, from: NodeID(peer), &context)
      }
    }
    if window.highMark > highMark { replayFutureMessages(&context) }
  }
}
