import Classics
import NocturneLedger
public import NocturneKit
import ReplicatedCounter
import SignedVote

/// The built-in systems. To add a system, list its entry in ``all``.
public enum Systems {
  /// All systems, in the order in which `list` shows them.
  public static let all: [SystemEntry] = [.nocturne, .threePhase, .signedVote, .replicatedCounter]

  public static func schemas(_ entries: [SystemEntry]) -> [SystemSchema] { entries.map(\.schema) }
}
