import NocturneKit

/// The planted bugs. The scenario `hotstuff-attacks` has an attack on each of the first five.
@Canonical
enum HotStuffMutant: SystemMutant {
  /// Commits after two certified blocks in a row, not three.
  case twoChainCommit
  /// Commits after three certified blocks, even if views between them were skipped.
  case nonConsecutiveCommit
  /// Votes for a block that conflicts with its lock.
  case noLock
  /// Votes for every proposal of a view.
  case votesTwice
  /// Does not restore its lock after a restart.
  case forgetsLock
  /// Votes for requests that it has not received.
  case skipsRequestCheck
  /// Executes a request again if a second block has it.
  case executesTwice
  /// Never gives up a view.
  case neverTimesOut
  /// Goes on to later views alone, even when its timeout no longer grows.
  case runsAhead
  /// Waits for a missing request to come from its client.
  case neverFetchesRequests
  /// Executes the requests of a block in the order in which they have arrived.
  case ordersByArrival

  var breaks: String {
    switch self {
    case .twoChainCommit, .nonConsecutiveCommit, .noLock, .votesTwice, .forgetsLock: "Agreement"
    case .skipsRequestCheck: "Validity"
    case .executesTwice: "AtMostOnce"
    case .ordersByArrival: "SameOrder"
    case .neverTimesOut, .runsAhead, .neverFetchesRequests: "Progress"
    }
  }
}
