public import ModelChecking
import TemporalLogic

/// A CQRS read model of the ledger: a projector, its store, and a query cache.
///
/// As published, the projector commits its view and its cursor separately, skips unknown events,
/// stops at a store error, and never invalidates the cache. The repaired projector fixes all four,
/// and a query waits for the slot that it names.
///
/// A port of `Projection.tla`. Claims NOC-094 to NOC-096 and NOC-138; flaw FN-21 (see
/// `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, §8.3.
public struct ReadModelProjector: CompiledModel {
  /// The number of slots to commit, from 1 to 6.
  public let slots: Int
  /// The slots whose event type the projector does not know.
  public let unknown: [Int]
  /// The maximum numbers of projector crashes (0 to 2) and of store errors (0 to 3).
  public let crashes, errors: Int
  public let isRepaired: Bool
  public let fairness: [ActionFairness]

  public init(slots: Int, unknown: [Int], crashes: Int, errors: Int, isRepaired: Bool) {
    precondition((1...6).contains(slots), "\(slots) slots")
    precondition((0...2).contains(crashes) && (0...3).contains(errors), "\(crashes), \(errors)")
    (self.slots, self.unknown, self.isRepaired) = (slots, unknown, isRepaired)
    (self.crashes, self.errors) = (crashes, errors)
    fairness = [ActionID.apply, ActionID.persist, ActionID.ack, ActionID.restart].map {
      ActionFairness(.weak("WF \(ActionID.names[$0])"), actions: [$0])
    }
  }

  enum ActionID {
    static let names = [
      "Commit", "Apply", "Persist", "PersistFails", "Ack", "Crash", "Restart", "Query",
    ]
    static let (commit, apply, persist, persistFails) = (0, 1, 2, 3)
    static let (ack, crash, restart, query) = (4, 5, 6, 7)
  }

  enum StateBitLayout {
    static let head = BitField(0, from: 0, bits: 3)
    static let pc = BitField(0, from: 3, bits: 2)
    static let up = BitField(0, from: 5, bits: 1)
    static let looping = BitField(0, from: 6, bits: 1)
    static let cur = BitField(0, from: 7, bits: 3)
    /// The slot of the cached answer plus 1; 0 if the cache is empty.
    static let cached = BitField(0, from: 10, bits: 3)
    static let min = BitField(0, from: 13, bits: 3)
    static let at = BitField(0, from: 16, bits: 3)
    static let crashes = BitField(0, from: 19, bits: 2)
    static let errors = BitField(0, from: 21, bits: 2)
    static let durableCur = BitField(0, from: 23, bits: 3)
    /// The number of times that each slot was applied.
    static let view = BitField(1, from: 0, bits: 2)
    static let passed = BitField(1, from: 16, bits: 1)
    static let durableView = BitField(2, from: 0, bits: 2)
  }

  enum ProgramCounter {
    static let names = ["next", "applied", "persisted"]
    static let (next, applied, persisted): (UInt32, UInt32, UInt32) = (0, 1, 2)
  }

  public var width: Int { 3 }
  public var actions: [String] { ActionID.names }
  public var mayTerminate: Bool { true }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(ActionID.commit, copying: [0, 0, 0].span) {
      ($0[StateBitLayout.up], $0[StateBitLayout.looping]) = (1, 1)
      ($0[StateBitLayout.crashes], $0[StateBitLayout.errors]) = (UInt32(crashes), UInt32(errors))
    }
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    if row[StateBitLayout.head] < slots {
      buffer.emit(ActionID.commit, copying: row) { $0[StateBitLayout.head] += 1 }
    }
    if row[StateBitLayout.up] == 1 {
      if row[StateBitLayout.looping] == 1 { appendProjectorSteps(of: row, to: &buffer) }
      if row[StateBitLayout.crashes] > 0 {
        buffer.emit(ActionID.crash, copying: row) {
          $0[StateBitLayout.up] = 0
          $0[StateBitLayout.crashes] -= 1
        }
      }
      appendClientQuerySteps(of: row, to: &buffer)
    } else {
      buffer.emit(ActionID.restart, copying: row) {
        ($0[StateBitLayout.up], $0[StateBitLayout.looping], $0[StateBitLayout.pc]) = (
          1, 1, ProgramCounter.next
        )
        $0[StateBitLayout.cur] = row[StateBitLayout.durableCur]
        $0[1] = row[2]
      }
    }
  }

  private func appendProjectorSteps(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let slot = Int(row[StateBitLayout.cur])  // The zero-based index of the next slot to apply.
    switch row[StateBitLayout.pc] {
    case ProgramCounter.next where row[StateBitLayout.cur] < row[StateBitLayout.head]:
      buffer.emit(ActionID.apply, copying: row) {
        if !unknown.contains(slot + 1) {
          $0[StateBitLayout.view[slot]] += 1
        } else if isRepaired {
          $0[StateBitLayout.passed[slot]] = 1
        }
        $0[StateBitLayout.pc] = ProgramCounter.applied
      }
    case ProgramCounter.applied:
      buffer.emit(ActionID.persist, copying: row) {
        isRepaired ? persistReadModelAndCursor(&$0) : persistReadModel(&$0)
      }
      if row[StateBitLayout.errors] > 0 {
        buffer.emit(ActionID.persistFails, copying: row) {
          $0[StateBitLayout.looping] = isRepaired ? 1 : 0
          $0[StateBitLayout.errors] -= 1
        }
      }
    case ProgramCounter.persisted:
      buffer.emit(ActionID.ack, copying: row) {
        $0[StateBitLayout.cur] += 1
        $0[StateBitLayout.durableCur] = row[StateBitLayout.cur] + 1
        $0[StateBitLayout.pc] = ProgramCounter.next
      }
    default: break  // The projector has caught up.
    }
  }

  private func persistReadModel(_ row: inout MutableSpan<UInt32>) {
    for slot in 0..<slots { row[StateBitLayout.durableView[slot]] = row[StateBitLayout.view[slot]] }
    row[StateBitLayout.pc] = ProgramCounter.persisted
  }

  private func persistReadModelAndCursor(_ row: inout MutableSpan<UInt32>) {
    row[StateBitLayout.cur] += 1
    row[StateBitLayout.durableCur] = row[StateBitLayout.cur]
    row[2] = row[1]
    row[StateBitLayout.cached] = 0
    row[StateBitLayout.pc] = ProgramCounter.next
  }

  /// A client queries the read model, and expects it to include a given committed slot.
  private func appendClientQuerySteps(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for slot in 0..<row[StateBitLayout.head]
    where !isRepaired || row[StateBitLayout.durableCur] > slot {
      let fresh = isRepaired ? row[StateBitLayout.durableCur] : row[StateBitLayout.cur]
      let seen = row[StateBitLayout.cached] > 0 ? row[StateBitLayout.cached] - 1 : fresh
      buffer.emit(ActionID.query, copying: row) {
        ($0[StateBitLayout.min], $0[StateBitLayout.at]) = (slot + 1, seen)
        $0[StateBitLayout.cached] = seen + 1
      }
    }
  }
}
