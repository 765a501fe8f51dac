import NocturneModelChecking
import NocturneTemporalLogic

/// ``TwoPhaseCommit`` over a network that is a multiset: receiving a message consumes it.
///
/// After its decision, the coordinator discards the messages that it receives.
///
/// - Source: Gray and Lamport, *Consensus on transaction commit* (TODS 31, 2006).
@frozen
public struct TwoPhaseCommitBag: CompiledModel {
  /// The model over a set of messages. It has the same parameters, actions and properties.
  @usableFromInline let original: TwoPhaseCommit

  package init(managers: Int, preparedNeeded: Int? = nil, isFair: Bool = true) {
    original = TwoPhaseCommit(managers: managers, preparedNeeded: preparedNeeded, isFair: isFair)
  }

  // State layout:
  // - Word 0: the states of the managers and the coordinator, as in `TwoPhaseCommit`.
  // - Word 1: the managers whose PREPARED was received (from bit 0) or is in flight (from bit 16).
  // - Word 2: the managers with a COMMIT (from bit 0) or an ABORT (from bit 16) in flight.
  @inlinable public var width: Int { 3 }
  public var actions: [String] { original.actions }
  public var fairness: [ActionFairness] { original.fairness }
  public var propositions: [String] { original.propositions }
  public var properties: [ModelProperty] { original.properties }
  public var mayTerminate: Bool { true }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0, 0, 0]) }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let managers = original.managers
    let all: UInt32 = 1 << UInt32(managers) - 1
    let isOpen = row[0] >> 20 & 3 == 0
    if isOpen {
      if (row[1] & 0xFFFF).nonzeroBitCount >= original.preparedNeeded {
        buffer.emit(0, copying: row) {
          $0[0] |= 1 << 20
          $0[2] |= all
        }
      }
      buffer.emit(1, copying: row) {
        $0[0] |= 2 << 20
        $0[2] |= all << 16
      }
    }
    for manager in 0..<UInt32(managers) {
      let shift = 2 * manager
      let action = 2 + Int(manager)
      if row[1] >> (16 + manager) & 1 == 1 {
        buffer.emit(action, copying: row) {
          $0[1] &= ~(1 << (16 + manager))
          if isOpen { $0[1] |= 1 << manager }
        }
      }
      if row[0] >> shift & 3 == 0 {
        buffer.emit(action + managers, copying: row) {
          $0[0] |= 1 << shift
          $0[1] |= 1 << (16 + manager)
        }
        buffer.emit(action + 2 * managers, copying: row) { $0[0] |= 3 << shift }
      }
      if row[2] >> manager & 1 == 1 {
        buffer.emit(action + 3 * managers, copying: row) {
          $0[0] = $0[0] & ~(3 << shift) | 2 << shift
          $0[2] &= ~(1 << manager)
        }
      }
      if row[2] >> (16 + manager) & 1 == 1 {
        buffer.emit(action + 4 * managers, copying: row) {
          $0[0] |= 3 << shift
          $0[2] &= ~(1 << (16 + manager))
        }
      }
    }
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    original.truePropositions(in: row)
  }

  public func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    original.fairnessBit(of: action)
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let lists = [
      ("prepared", row[1] & 0xFFFF), ("prepared waits of", row[1] >> 16),
      ("commit waits for", row[2] & 0xFFFF), ("abort waits for", row[2] >> 16),
    ]
    return original.describeParticipants(of: row)
      + lists.map { ModelVariable($0, formatBitSet($1)) }
  }
}
