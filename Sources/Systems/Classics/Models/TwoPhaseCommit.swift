import NocturneModelChecking
import NocturneTemporalLogic

/// Two-phase commit. The network is a set, so a message can be received any number of times.
///
/// - Source: Gray and Lamport, *Consensus on transaction commit* (TODS 31, 2006), module
///   `TwoPhase`.
@frozen
public struct TwoPhaseCommit: CompiledModel {
  /// The number of resource managers, from 1 to 10.
  public let managers: Int
  /// The number of PREPARED votes required to commit. Fewer than `managers` is a planted bug.
  public let preparedNeeded: Int
  public let fairness: [ActionFairness]
  public let hasSymmetry: Bool

  package init(
    managers: Int, preparedNeeded: Int? = nil, isFair: Bool = true, isSymmetric: Bool = false
  ) {
    precondition((1...10).contains(managers), "\(managers) managers")
    self.managers = managers
    self.preparedNeeded = preparedNeeded ?? managers
    hasSymmetry = isSymmetric
    let coordinator = ActionFairness(.weak("WF coordinator"), actions: Array(0..<(2 + managers)))
    let ofManagers = (0..<managers).map { manager in
      ActionFairness(
        .weak("WF manager \(manager)"), actions: (1...4).map { 2 + $0 * managers + manager })
    }
    fairness = isFair ? [coordinator] + ofManagers : []
  }

  // State layout:
  // - Word 0: 2 bits per manager (working, prepared, committed, aborted), the coordinator's state
  //   (bits 20–21: undecided, committed, aborted), and whether COMMIT (22) and ABORT (23) were
  //   sent.
  // - Word 1: the managers whose PREPARED was received (from bit 0) and sent (from bit 16).
  @inlinable public var width: Int { 2 }

  public var actions: [String] {
    ["commit", "abort"]
      + ["receivePrepared", "prepare", "chooseAbort", "receiveCommit", "receiveAbort"]
      .flatMap { name in (0..<managers).map { "\(name) \($0)" } }
  }

  public var propositions: [String] { ["consistent", "allCommitted", "allAborted", "settled"] }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "Consistent", .always, "consistent", about: "no manager commits if another one aborts"),
      ModelProperty("AllCommit", .sometimes, "allCommitted", about: "all managers can commit"),
      ModelProperty("AllAbort", .sometimes, "allAborted", about: "all managers can abort"),
      ModelProperty(
        "Settled", .temporal, "F G settled", about: "each manager eventually commits or aborts"),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0, 0]) }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let states = row[0]
    let messages = row[1]
    if states >> 20 & 3 == 0 {
      if (messages & 0xFFFF).nonzeroBitCount >= preparedNeeded {
        buffer.emit(0, copying: row) { $0[0] |= 1 << 20 | 1 << 22 }
      }
      buffer.emit(1, copying: row) { $0[0] |= 2 << 20 | 1 << 23 }
      for manager in 0..<UInt32(managers) where messages >> (16 + manager) & 1 == 1 {
        buffer.emit(2 + Int(manager), copying: row) { $0[1] |= 1 << manager }
      }
    }
    for manager in 0..<UInt32(managers) {
      let shift = 2 * manager
      let action = 2 + managers + Int(manager)
      if states >> shift & 3 == 0 {
        buffer.emit(action, copying: row) {
          $0[0] |= 1 << shift
          $0[1] |= 1 << (16 + manager)
        }
        buffer.emit(action + managers, copying: row) { $0[0] |= 3 << shift }
      }
      if states >> 22 & 1 == 1 {
        buffer.emit(action + 2 * managers, copying: row) {
          $0[0] = $0[0] & ~(3 << shift) | 2 << shift
        }
      }
      if states >> 23 & 1 == 1 {
        buffer.emit(action + 3 * managers, copying: row) { $0[0] |= 3 << shift }
      }
    }
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let mask: UInt32 = 0x55555 & (1 << (2 * UInt32(managers)) - 1)
    let low = row[0] & mask
    let high = row[0] >> 1 & mask
    let committed = high & ~low
    let aborted = high & low
    return (committed == 0 || aborted == 0 ? 1 : 0) | (committed == mask ? 2 : 0)
      | (aborted == mask ? 4 : 0) | (high == mask ? 8 : 0)
  }

  /// Symmetry reduction: sorts the managers.
  public func canonicalise(_ row: inout MutableSpan<UInt32>) {
    // A manager's sort key is its state, and whether its PREPARED was received and sent.
    var sorted: UInt64 = 0
    for manager in 0..<UInt32(managers) {
      let key =
        row[0] >> (2 * manager) & 3 | (row[1] >> manager & 1) << 2
        | (row[1] >> (16 + manager) & 1) << 3
      // Insertion sort on 4-bit keys, with the largest key in the highest bits.
      var position: UInt64 = 0
      while position < UInt64(manager), UInt32(sorted >> (4 * position) & 15) < key {
        position += 1
      }
      let below = sorted & (1 << (4 * position) - 1)
      sorted = below | UInt64(key) << (4 * position) | (sorted ^ below) << 4
    }
    var states = row[0] & ~(1 << 20 - 1)
    var messages = 0 as UInt32
    for manager in 0..<UInt32(managers) {
      let key = UInt32(sorted >> UInt64(4 * manager) & 15)
      states |= (key & 3) << (2 * manager)
      messages |= (key >> 2 & 1) << manager | (key >> 3) << (16 + manager)
    }
    row[0] = states
    row[1] = messages
  }

  public func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    row[0] == next[0] && row[1] == next[1] ? 0 : fairnessBit(of: action)
  }

  /// The fairness constraint that an action belongs to, as a bit; 0 without fairness.
  func fairnessBit(of action: Int) -> UInt64 {
    if fairness.isEmpty { return 0 }
    return action < 2 + managers ? 1 : 2 << UInt64((action - 2) % managers)
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    describeParticipants(of: row)
      + [
        ModelVariable("prepared", formatBitSet(row[1] & 0xFFFF)),
        ModelVariable(
          "sent",
          "prepared of " + formatBitSet(row[1] >> 16)
            + (row[0] >> 22 & 1 == 1 ? ", commit" : "") + (row[0] >> 23 & 1 == 1 ? ", abort" : "")),
      ]
  }

  func describeParticipants(of row: Span<UInt32>) -> [ModelVariable] {
    let coordinator = ["undecided", "committed", "aborted"][Int(row[0] >> 20 & 3)]
    let names = ["working", "prepared", "committed", "aborted"]
    return [ModelVariable("coordinator", coordinator)]
      + (0..<managers).map {
        ModelVariable("manager \($0)", names[Int(row[0] >> UInt32(2 * $0) & 3)])
      }
  }
}
