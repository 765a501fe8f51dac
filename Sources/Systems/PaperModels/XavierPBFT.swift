public import ModelChecking
import TemporalLogic

/// An abstract model of PBFT: PREPREPARE, PREPARE, COMMIT, and view changes with prepared
/// certificates.
///
/// Sent messages stay available for ever, so a replica's votes and view determine its messages.
/// Byzantine replicas have no state: every message that they can sign is always available.
///
/// A port of `XavierPBFT.tla`. Claims NOC-003, NOC-010, NOC-017, NOC-018, NOC-125 and NOC-126;
/// flaws FN-20, FN-23 and FN-28 (see `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, operator Xavier; Castro and Liskov, *Practical Byzantine Fault
///   Tolerance* (OSDI 1999), §4.
@frozen
public struct XavierPBFT: CompiledModel {
  /// The published protocol, the repaired protocol, or a version with one planted bug.
  public enum Variant: String, CaseIterable, Sendable {
    /// The paper's consensus, which has no view change.
    case published
    /// A new primary proposes the value of the highest prepared certificate in a quorum of
    /// VIEWCHANGEs.
    case repaired
    /// A new primary ignores the prepared certificates.
    case noPreparedCarry
    /// A new primary uses any prepared certificate instead of the highest.
    case anyCert
    /// Replicas do not verify the clients' signatures in a batch.
    case noSignatures
  }

  /// The bounds of the model, and its faulty replicas.
  public struct Bounds: Hashable, Sendable {
    /// The number of replicas, from 1 to 5.
    public var replicas = 4
    /// F: the number of Byzantine replicas that the protocol tolerates.
    public var faults = 1
    public var quorum = 3
    /// The bit set of Byzantine replicas.
    public var byzantine: UInt32 = 1
    /// The bit set of replicas without a write-ahead log. They forget their votes in a crash.
    public var forgetful: UInt32 = 0
    /// The number of views. `views * slots` must not exceed 4.
    public var views = 2
    /// The number of slots, 1 or 2.
    public var slots = 1
    /// The number of batches, 1 or 2.
    public var batches = 2
    /// The number of batches that clients have signed. The remaining batches are forged.
    public var submitted = 2

    public init() {}
  }

  public let size: Bounds
  public let variant: Variant
  public let fairness: [ActionFairness]
  public let hasSymmetry: Bool
  /// Whether any two quorums share F + 1 replicas.
  @usableFromInline let quorumsIntersect: Bool

  /// Creates the model. `isSymmetric` makes the two batches interchangeable; both must be
  /// submitted.
  public init(_ size: Bounds, variant: Variant, isSymmetric: Bool = false) {
    precondition(
      (1...5).contains(size.replicas) && (1...4).contains(size.views)
        && (1...2).contains(size.slots) && size.views * size.slots <= 4
        && (1...2).contains(size.batches) && (0...size.batches).contains(size.submitted)
        && (size.byzantine | size.forgetful) >> UInt32(size.replicas) == 0
        && size.byzantine & size.forgetful == 0 && (variant != .published || size.views == 1)
        && (!isSymmetric || size.submitted == 2), "\(size), \(variant)")
    (self.size, self.variant, hasSymmetry) = (size, variant, isSymmetric)
    quorumsIntersect = 2 * size.quorum - size.replicas > size.faults || size.quorum > size.replicas
    let actionsPerReplica = 3 + 3 * size.slots
    let correct = (0..<size.replicas).filter { size.byzantine >> UInt32($0) & 1 == 0 }
    fairness = correct.enumerated().flatMap { rank, replica in
      [
        ActionFairness(
          .weak("WF Unaided(\(replica))"),
          actions: (1..<actionsPerReplica).map { actionsPerReplica * rank + $0 }),
        ActionFairness(.weak("WF Timeout(\(replica))"), actions: [actionsPerReplica * rank]),
      ]
    }
  }

  // State layout. A vote is the bit `3 * (slot * views + view) + value`; value 2 is the empty
  // batch.
  // - One word per replica (0 if Byzantine): its PREPARE votes (12 bits), its COMMIT votes (12
  //   bits), its view (2 bits), and whether it is active in that view.
  // - The last word: the views with a NEWVIEW from a correct primary (4 bits), then 4 bits per
  //   NEWVIEW. Each slot has 2 of them: 0 if it is free, otherwise the value plus 1.
  @inlinable public var width: Int { size.replicas + 1 }
  public var actions: [String] {
    let replicas = 0..<size.replicas
    let each = replicas.filter { !isByzantine($0) }.flatMap { replica in
      ["Timeout", "NewView", "FollowNewView"].map { "\($0)(\(replica))" }
        + (1...size.slots).flatMap { slot in
          ["PrePrepare", "Prepare", "Commit"].map { "\($0)(\(replica), \(slot))" }
        }
    }
    return each + replicas.filter { losesVotesOnCrash($0) }.map { "Forget(\($0))" }
  }
  public var propositions: [String] {
    [
      "agreement", "validity", "certUnique", "quorumIntersection", "orderedAfterChange", "carried",
      "emptyOrdered", "viewFalls", "setsBack", "allOrdered", "submittedOrdered",
    ]
  }
  /// The bits of the propositions that describe transitions rather than states.
  @inlinable public var pulses: UInt64 { 3 << 7 }
  public var mayTerminate: Bool { true }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(0, (0..<size.replicas).map { isByzantine($0) ? 0 : 1 << 26 } + [0])
  }

  // MARK: State accessors

  @inlinable
  @inline(__always)
  func isByzantine(_ replica: Int) -> Bool { size.byzantine >> UInt32(replica) & 1 == 1 }

  @inlinable
  @inline(__always)
  func losesVotesOnCrash(_ replica: Int) -> Bool { size.forgetful >> UInt32(replica) & 1 == 1 }

  /// The number of actions per correct replica.
  @inlinable var actionsPerReplica: Int { 3 + 3 * size.slots }

  /// The index of `replica` within the bit set `replicas`.
  @inlinable
  @inline(__always)
  func indexOfReplica(_ replica: Int, among replicas: UInt32) -> Int {
    (replicas & (1 << UInt32(replica) - 1)).nonzeroBitCount
  }

  @inlinable
  @inline(__always)
  func primary(_ view: Int) -> Int { view % size.replicas }

  @inlinable
  @inline(__always)
  func currentView(_ word: UInt32) -> Int { Int(word >> 24 & 3) }

  @inlinable
  @inline(__always)
  func isViewActive(_ word: UInt32) -> Bool { word >> 26 & 1 == 1 }

  /// The bit offset of the votes for a view and a zero-based slot.
  @inlinable
  @inline(__always)
  func voteBitOffset(_ view: Int, _ slot: Int) -> UInt32 { UInt32(3 * (slot * size.views + view)) }

  /// The contents of the NEWVIEW that a correct primary sent for `view`; 16 if there is none.
  @inlinable
  @inline(__always)
  func sentNewViewContents(_ row: Span<UInt32>, _ view: Int) -> UInt32 {
    let word = row[size.replicas]
    return word >> UInt32(view) & 1 == 0 ? 16 : word >> UInt32(4 + 4 * view) & 15
  }

  /// The votes that at least `count` correct replicas have cast. `bit` is 0 for PREPARE, 12 for
  /// COMMIT.
  @inlinable
  func votesCast(_ row: Span<UInt32>, atBitOffset bit: UInt32, byAtLeast count: Int) -> UInt32 {
    if count <= 0 { return 0xFFF }
    if count > 5 { return 0 }
    // A bit-sliced 3-bit counter for each vote.
    var (ones, twos, fours): (UInt32, UInt32, UInt32) = (0, 0, 0)
    for replica in 0..<size.replicas {
      let votes = row[replica] >> bit & 0xFFF
      let carry = ones & votes
      ones ^= votes
      fours |= twos & carry
      twos ^= carry
    }
    switch count {
    case 1: return ones | twos | fours
    case 2: return twos | fours
    case 3: return ones & twos | fours
    case 4: return fours
    default: return fours & ones
    }
  }

  /// The votes that have a prepared certificate, assuming that Byzantine replicas sign everything.
  @inlinable
  func preparedCertificates(_ row: Span<UInt32>) -> UInt32 {
    var proposed: UInt32 = 0
    for view in 0..<size.views {
      let number = primary(view)
      let mask = voteMask(of: view)
      proposed |= isByzantine(number) ? mask : row[number] & mask
    }
    return proposed
      & votesCast(row, atBitOffset: 0, byAtLeast: size.quorum - size.byzantine.nonzeroBitCount)
  }

  /// The bit mask of all votes in a view.
  @inlinable
  func voteMask(of view: Int) -> UInt32 {
    var mask: UInt32 = 0
    for slot in 0..<size.slots { mask |= 7 << voteBitOffset(view, slot) }
    return mask
  }
}
