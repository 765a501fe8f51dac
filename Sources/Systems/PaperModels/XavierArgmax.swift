public import ModelChecking
import TemporalLogic

/// The Xavier operator's conflict resolution: choose the candidate state with the highest utility,
/// and break ties by the smallest hash.
///
/// As published, each replica decides alone, on the candidates that it has seen. A repaired replica
/// considers only certified candidates with a finite utility, votes once, and decides on a quorum.
///
/// A port of `XavierArgmax.tla`. Claims NOC-003, NOC-044, NOC-045, NOC-069 and NOC-072; flaws FN-04
/// and FN-05 (see `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, the listing of operator Xavier, invariants S5 and I3.
public struct XavierArgmax: CompiledModel {
  /// The algorithm. `noTieBreak` is `repaired` with a planted bug: ties are broken arbitrarily.
  public enum Variant: String, CaseIterable, Sendable {
    case published, repaired, noTieBreak
  }

  /// The candidate states, and the adversary.
  public struct CandidateSettings: Hashable, Sendable {
    /// The hashes of the candidates, from 1 to 3, in ascending order.
    public var candidates = [1, 2, 3]
    /// The candidates that a Byzantine replica has forged. Their utility is 1 or infinite.
    public var forged: [Int] = []
    /// The number of utilities that an honest candidate can have, taken in order from 1, 0 and NaN.
    public var utilities = 2
    /// The number of Byzantine replicas. They vote for every candidate.
    public var byzantine = 0

    public init() {}
  }

  /// The number of correct replicas.
  static let replicas = 3

  public let variant: Variant
  public let proposals: CandidateSettings
  /// The quorum size.
  public let votesNeeded: Int
  /// A lookup table for `isPaperTieBreakSatisfiable`, with one bit per assignment of utilities.
  private(set) var satisfiable: UInt64 = 0
  public let fairness: [ActionFairness]

  public init(
    variant: Variant, proposals: CandidateSettings, votesNeeded: Int = 3, isFair: Bool = true
  ) {
    let candidates = proposals.candidates
    precondition(candidates.allSatisfy { (1...3).contains($0) }, "\(candidates)")
    precondition(proposals.forged.allSatisfy(candidates.contains), "\(proposals.forged)")
    precondition((1...3).contains(proposals.utilities), "\(proposals.utilities) utilities")
    (self.variant, self.proposals, self.votesNeeded) = (variant, proposals, votesNeeded)
    fairness =
      isFair
      ? (0..<Self.replicas).map {
        ActionFairness(.weak("WF Decide r\($0 + 1)"), actions: [4 * $0 + ActionID.decide])
      } : []
    for utilities in 0..<UInt32(64) where isPaperTieBreakSatisfiable(utilities) {
      satisfiable |= 1 << UInt64(utilities)
    }
  }

  enum ActionID {
    static let names = ["Receive", "ByzPropose", "Resolve", "Decide"]
    /// Offsets within a replica's four consecutive action IDs.
    static let (receive, byzPropose, resolve, decide) = (0, 1, 2, 3)
  }

  /// The codes of the utility values. Except for NaN, they are in numeric order.
  enum UtilityCode {
    static let names = ["0", "1", "Inf", "NaN"]
    static let (zero, one, infinite, notANumber): (UInt32, UInt32, UInt32, UInt32) = (0, 1, 2, 3)
  }

  /// The state layout. `utility` is in word 0; the other fields are in each replica's word.
  ///
  /// In a set, candidate `c` is bit `c - 1`. A result or a decision is a candidate, `noCandidate`
  /// or `panic`.
  enum StateBitLayout {
    static let utility = BitField(0, from: 0, bits: 2)
    static let seen = BitField(0, from: 0, bits: 3)
    static let isResolved = BitField(0, from: 3, bits: 1)
    static let from = BitField(0, from: 4, bits: 3)
    static let result = BitField(0, from: 7, bits: 3)
    static let decision = BitField(0, from: 10, bits: 3)
  }

  static let noCandidate: UInt32 = 0
  static let panic: UInt32 = 7

  public var width: Int { 1 + Self.replicas }
  public var actions: [String] {
    (1...Self.replicas).flatMap { replica in ActionID.names.map { "\($0) r\(replica)" } }
  }
  public var mayTerminate: Bool { true }
  public var hasSymmetry: Bool { true }

  /// Emits one initial state for each assignment of utilities.
  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    var words: [UInt32] = [0]
    for candidate in proposals.candidates {
      let utilities =
        proposals.forged.contains(candidate)
        ? [UtilityCode.one, UtilityCode.infinite]
        : Array(
          [UtilityCode.one, UtilityCode.zero, UtilityCode.notANumber].prefix(proposals.utilities))
      let position = UInt32(2 * (candidate - 1))
      words = words.flatMap { word in utilities.map { word | $0 &<< position } }
    }
    let others = [UInt32](repeating: 0, count: Self.replicas)
    for word in words { buffer.emit(0, [word] + others) }
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for replica in 0..<Self.replicas {
      let (word, action) = (row[1 + replica], 4 * replica)
      if StateBitLayout.isResolved.read(word) == 0 {
        let seen = StateBitLayout.seen.read(word)
        for candidate in proposals.candidates where !seen.hasCandidate(candidate) {
          let isForged = proposals.forged.contains(candidate)
          buffer.emit(action + (isForged ? ActionID.byzPropose : ActionID.receive), copying: row) {
            StateBitLayout.seen.write(seen | 1 &<< UInt32(candidate - 1), into: &$0[1 + replica])
          }
        }
        for result in possibleWinningCandidates(seen, row[0]) where result != Self.noCandidate {
          buffer.emit(action + ActionID.resolve, copying: row) {
            StateBitLayout.isResolved.write(1, into: &$0[1 + replica])
            StateBitLayout.from.write(seen, into: &$0[1 + replica])
            StateBitLayout.result.write(result, into: &$0[1 + replica])
            if variant == .published {
              StateBitLayout.decision.write(result, into: &$0[1 + replica])
            }
          }
        }
      }
      if variant != .published, StateBitLayout.decision.read(word) == Self.noCandidate {
        for candidate in proposals.candidates where voteCount(candidate, row) >= votesNeeded {
          buffer.emit(action + ActionID.decide, copying: row) {
            StateBitLayout.decision.write(UInt32(candidate), into: &$0[1 + replica])
          }
        }
      }
    }
  }

  func voteCount(_ candidate: Int, _ row: Span<UInt32>) -> Int {
    proposals.byzantine
      + (1...Self.replicas).count { StateBitLayout.result.read(row[$0]) == candidate }
  }

  /// Symmetry reduction: sorts the replicas by state.
  public func canonicalise(_ row: inout MutableSpan<UInt32>) {
    for last in stride(from: Self.replicas, to: 1, by: -1) {
      for position in 1..<last where row[position] > row[position + 1] {
        row.swapAt(position, position + 1)
      }
    }
  }
}
