public import ModelChecking
import TemporalLogic

/// The teleport of the Nightcrawler operator, which moves state between nodes. The model has three
/// nodes, two objects and two teleports.
///
/// As published, a teleport reads the source's whole state, overwrites the target's, and logs a
/// proof that can be replayed. The repaired teleport is an atomic ledger command on one object,
/// with an expected version.
///
/// A port of `Teleport.tla`. Claims NOC-002 and NOC-056 to NOC-061; flaw FN-08 (see
/// `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, §6.1 and invariant I1.
public struct Teleport: CompiledModel {
  static let nodes = ["a", "b", "c"]
  static let objects = ["A", "B"]
  static let ops = ["o1", "o2"]

  /// The bounds on the environment's actions.
  public struct EnvironmentBounds: Hashable, Sendable {
    /// The maximum number of concurrent writes to objects, from 0 to 2.
    public var updates: Int
    /// The maximum numbers of client retries and of replayed proofs, each 0 or 1.
    public var retries, replays: Int

    public init(updates: Int, retries: Int, replays: Int) {
      (self.updates, self.retries, self.replays) = (updates, retries, replays)
    }
  }

  public let budget: EnvironmentBounds
  public let isRepaired: Bool
  public let fairness: [ActionFairness]

  public init(budget: EnvironmentBounds, isRepaired: Bool, isFair: Bool = true) {
    precondition((0...2).contains(budget.updates), "\(budget)")
    precondition([budget.retries, budget.replays].allSatisfy { (0...1).contains($0) }, "\(budget)")
    (self.budget, self.isRepaired) = (budget, isRepaired)
    fairness =
      isFair
      ? Self.ops.indices.map { op in
        ActionFairness(
          .weak("WF Proceed \(Self.ops[op])"),
          actions: [ActionID.write, ActionID.log, ActionID.execute].map { $0 + op })
      } : []
  }

  enum ActionID {
    static let names = ["Read", "Write", "Log", "Execute", "Crash", "Retry"]
    /// The action IDs for operation 0. Add 1 for operation 1.
    static let (read, write, log, execute, crash, retry) = (0, 2, 4, 6, 8, 10)
    static let (update, replay) = (12, 13)
  }

  enum OperationPhase {
    static let names = ["idle", "read", "written", "done", "refused", "crashed"]
    static let (idle, read, written): (UInt32, UInt32, UInt32) = (0, 1, 2)
    static let (done, refused, crashed): (UInt32, UInt32, UInt32) = (3, 4, 5)
  }

  enum StateBitLayout {
    /// One ``NodeObjectVersions`` per node.
    static let holds = BitField(0, from: 0, bits: 6)
    static let pc = BitField(0, from: 18, bits: 3)
    static let applied = BitField(0, from: 24, bits: 2)
    static let updates = BitField(0, from: 28, bits: 2)
    static let retries = BitField(0, from: 30, bits: 1)
    static let replays = BitField(0, from: 31, bits: 1)
    /// One ``Request`` per operation; 0 before the operation starts.
    static let request = BitField(1, from: 0, bits: 12)
    /// An array of ``TeleportProof`` values, of length `logCount`.
    static let log = BitField(2, from: 0, bits: 9)
    static let logCount = BitField(2, from: 27, bits: 2)
    /// An array of ``TransactionEffect`` values, three per word, of length `effectCount`.
    static let effects = BitField(3, from: 0, bits: 10)
    static let effectCount = BitField(1, from: 24, bits: 3)
  }

  public var width: Int { 5 }
  public var actions: [String] {
    ActionID.names.flatMap { name in Self.ops.map { "\(name) \($0)" } } + ["Update", "Replay"]
  }
  public var mayTerminate: Bool { true }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(0, copying: [NodeObjectVersions.initial, 0, 0, 0, 0].span) {
      $0[StateBitLayout.updates] = UInt32(budget.updates)
      ($0[StateBitLayout.retries], $0[StateBitLayout.replays]) = (
        UInt32(budget.retries), UInt32(budget.replays)
      )
    }
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for op in Self.ops.indices {
      switch row[StateBitLayout.pc[op]] {
      case OperationPhase.idle: appendReadSourceSteps(op, of: row, to: &buffer)
      case OperationPhase.read:
        if isRepaired {
          appendAtomicMoveStep(op, of: row, to: &buffer)
        } else {
          appendWriteTargetStep(op, of: row, to: &buffer)
        }
        appendCrashStep(op, of: row, to: &buffer)
      case OperationPhase.written:
        emitSuccessor(ActionID.log + op, of: row, to: &buffer) {
          let request = Request(op, of: row)
          TeleportProof(op: op, to: request.to, state: request.read).append(toState: &$0)
          $0[StateBitLayout.pc[op]] = OperationPhase.done
        }
        appendCrashStep(op, of: row, to: &buffer)
      case OperationPhase.done, OperationPhase.crashed: appendRetryStep(op, of: row, to: &buffer)
      default: break  // A refused operation is not retried.
      }
    }
    if row[StateBitLayout.updates] > 0 { appendObjectUpdateSteps(of: row, to: &buffer) }
    if !isRepaired, row[StateBitLayout.replays] > 0 {
      appendReplayAttackSteps(of: row, to: &buffer)
    }
  }

  /// Emits a successor state, with the propositions that hold on the transition.
  private func emitSuccessor(
    _ action: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer,
    _ change: (inout MutableSpan<UInt32>) -> Void
  ) {
    var next = row.indices.map { row[$0] }
    var draft = next.mutableSpan
    change(&draft)
    buffer.emit(action, next, pulses: transitionPropositions(from: row, to: next.span))
  }

  /// Starts an operation. A retry keeps the original source, target and object.
  private func appendReadSourceSteps(
    _ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer
  ) {
    let known = row[StateBitLayout.request[op]] == 0 ? nil : Request(op, of: row)
    for from in Self.nodes.indices {
      let state = NodeObjectVersions(row[StateBitLayout.holds[from]])
      for to in Self.nodes.indices where to != from {
        for object in Self.objects.indices where state[object] != nil {
          let request = Request(from: from, to: to, object: object, read: state)
          if let known, !request.hasSameArguments(as: known) { continue }
          emitSuccessor(ActionID.read + op, of: row, to: &buffer) {
            $0[StateBitLayout.request[op]] = request.code
            $0[StateBitLayout.pc[op]] = OperationPhase.read
          }
        }
      }
    }
  }

  // MARK: The steps of a teleport

  private func appendWriteTargetStep(
    _ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer
  ) {
    let request = Request(op, of: row)
    emitSuccessor(ActionID.write + op, of: row, to: &buffer) {
      $0[StateBitLayout.holds[request.to]] = request.read.code
      $0[StateBitLayout.applied[op]] += 1
      TransactionEffect.overwrite(from: request.from, to: request.to).append(toState: &$0)
      $0[StateBitLayout.pc[op]] = OperationPhase.written
    }
  }

  /// The repaired teleport: checks the version and moves the object atomically. A duplicate
  /// succeeds without effect.
  private func appendAtomicMoveStep(
    _ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer
  ) {
    let request = Request(op, of: row)
    let isExecuted = TeleportProof.decodeAll(fromState: row).contains { $0.op == op }
    let isExpected = NodeObjectVersions(row[StateBitLayout.holds[request.from]]).contains(
      request.expected)
    emitSuccessor(ActionID.execute + op, of: row, to: &buffer) {
      if isExecuted || !isExpected {
        $0[StateBitLayout.pc[op]] = isExecuted ? OperationPhase.done : OperationPhase.refused
        return
      }
      let move = TransactionEffect.move(from: request.from, to: request.to, object: request.object)
      move.apply(toNodeStates: &$0[0])
      move.append(toState: &$0)
      TeleportProof(op: op, to: request.to, state: request.expected).append(toState: &$0)
      $0[StateBitLayout.applied[op]] += 1
      $0[StateBitLayout.pc[op]] = OperationPhase.done
    }
  }

  private func appendCrashStep(_ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    emitSuccessor(ActionID.crash + op, of: row, to: &buffer) {
      $0[StateBitLayout.pc[op]] = OperationPhase.crashed
    }
  }

  /// The client retries after a crash or a lost reply.
  private func appendRetryStep(_ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    if row[StateBitLayout.retries] == 0 { return }
    emitSuccessor(ActionID.retry + op, of: row, to: &buffer) {
      $0[StateBitLayout.pc[op]] = OperationPhase.idle
      $0[StateBitLayout.retries] -= 1
    }
  }

  // MARK: The environment

  private func appendObjectUpdateSteps(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for node in Self.nodes.indices {
      let state = NodeObjectVersions(row[StateBitLayout.holds[node]])
      for object in Self.objects.indices where state[object] != nil {
        let update = TransactionEffect.update(node: node, object: object)
        emitSuccessor(ActionID.update, of: row, to: &buffer) {
          update.apply(toNodeStates: &$0[0])
          update.append(toState: &$0)
          $0[StateBitLayout.updates] -= 1
        }
      }
    }
  }

  /// A replay attack: a proof does not name its target, so any node accepts it.
  private func appendReplayAttackSteps(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for proof in TeleportProof.decodeAll(fromState: row) {
      for node in Self.nodes.indices where node != proof.to {
        emitSuccessor(ActionID.replay, of: row, to: &buffer) {
          $0[StateBitLayout.holds[node]] = proof.state.code
          $0[StateBitLayout.applied[proof.op]] += 1
          TransactionEffect.replay(to: node, state: proof.state).append(toState: &$0)
          $0[StateBitLayout.replays] -= 1
        }
      }
    }
  }
}
