import Cryptography
public import Determinism
import Machine

/// The votes that a Byzantine node has lately given to single peers: what they say again, and what other Byzantine nodes
/// answer, must not make it answer for ever.
@Canonical
public struct Answers: Hashable, Canonical {
  /// A vote for a digest, given to a peer.
  @Canonical
  struct Answer: Hashable, Canonical {
    let peer: NodeID
    let view: UInt32
    let slot: UInt64
    let digest: Digest
    /// When it was given last.
    var time: Ticks
    /// How often it was given.
    var count: UInt8

    init(peer: NodeID, view: UInt32, slot: UInt64, digest: Digest, time: Ticks) {
      self.peer = peer
      self.view = view
      self.slot = slot
      self.digest = digest
      self.time = time
      count = 1
    }

    func isFor(_ peer: NodeID, _ view: UInt32, _ slot: UInt64, _ digest: Digest) -> Bool {
      self.slot == slot && self.peer == peer && self.view == view && self.digest == digest
    }
  }

  /// The latest, in the order in which they were first given.
  private var answers: [Answer] = []

  /// How many it remembers.
  static let limit = 512
  /// How often it gives one.
  static let most: UInt8 = 16
  /// How long it waits before it gives one again.
  static let pause = Ticks.milliseconds(100)

  /// None yet.
  public init() {}

  /// Whether a vote is to be given now, to be remembered then.
  mutating func isDue(
    to peer: NodeID, view: UInt32, slot: UInt64, digest: Digest, at now: Ticks
  ) -> Bool {
    guard let place = answers.lastIndex(where: { $0.isFor(peer, view, slot, digest) }) else {
      if answers.count == Self.limit { answers.removeFirst() }
      answers.append(Answer(peer: peer, view: view, slot: slot, digest: digest, time: now))
      return true
    }
    guard answers[place].count < Self.most, now - answers[place].time >= Self.pause else {
      return false
    }
    answers[place].time = now
    answers[place].count += 1
    return true
  }
}
