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

  enum Phase {
    static let names = ["idle", "read", "written", "done", "refused", "crashed"]
    static let (idle, read, written): (UInt32, UInt32, UInt32) = (0, 1, 2)
    static let (done, refused, crashed): (UInt32, UInt32, UInt32) = (3, 4, 5)
  }

  enum Layout {
    /// One ``HeldObjects`` per node.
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
    /// An array of ``Effect`` values, three per word, of length `effectCount`.
    static let effects = BitField(3, from: 0, bits: 10)
    static let effectCount = BitField(1, from: 24, bits: 3)
  }

  public var width: Int { 5 }
  public var actions: [String] {
    ActionID.names.flatMap { name in Self.ops.map { "\(name) \($0)" } } + ["Update", "Replay"]
  }
  public var mayTerminate: Bool { true }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(0, copying: [HeldObjects.initial, 0, 0, 0, 0].span) {
      $0[Layout.updates] = UInt32(budget.updates)
      ($0[Layout.retries], $0[Layout.replays]) = (UInt32(budget.retries), UInt32(budget.replays))
    }
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for op in Self.ops.indices {
      switch row[Layout.pc[op]] {
      case Phase.idle: appendReads(op, of: row, to: &buffer)
      case Phase.read:
        if isRepaired {
          appendExecute(op, of: row, to: &buffer)
        } else {
          appendWrite(op, of: row, to: &buffer)
        }
        appendCrash(op, of: row, to: &buffer)
      case Phase.written:
        emitStep(ActionID.log + op, of: row, to: &buffer) {
          let request = Request(op, of: row)
          TeleportProof(op: op, to: request.to, state: request.read).append(to: &$0)
          $0[Layout.pc[op]] = Phase.done
        }
        appendCrash(op, of: row, to: &buffer)
      case Phase.done, Phase.crashed: appendRetry(op, of: row, to: &buffer)
      default: break  // A refused operation is not retried.
      }
    }
    if row[Layout.updates] > 0 { appendUpdates(of: row, to: &buffer) }
    if !isRepaired, row[Layout.replays] > 0 { appendReplays(of: row, to: &buffer) }
  }

  /// Emits a successor state, with the propositions that hold on the transition.
  private func emitStep(
    _ action: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer,
    _ change: (inout MutableSpan<UInt32>) -> Void
  ) {
    var next = row.indices.map { row[$0] }
    var draft = next.mutableSpan
    change(&draft)
    buffer.emit(action, next, pulses: transitionPropositions(from: row, to: next.span))
  }

  /// Starts an operation. A retry keeps the original source, target and object.
  private func appendReads(_ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let known = row[Layout.request[op]] == 0 ? nil : Request(op, of: row)
    for from in Self.nodes.indices {
      let state = HeldObjects(row[Layout.holds[from]])
      for to in Self.nodes.indices where to != from {
        for object in Self.objects.indices where state[object] != nil {
          let request = Request(from: from, to: to, object: object, read: state)
          if let known, !request.hasSameArguments(as: known) { continue }
          emitStep(ActionID.read + op, of: row, to: &buffer) {
            $0[Layout.request[op]] = request.code
            $0[Layout.pc[op]] = Phase.read
          }
        }
      }
    }
  }

  // MARK: The steps of a teleport

  private func appendWrite(_ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let request = Request(op, of: row)
    emitStep(ActionID.write + op, of: row, to: &buffer) {
      $0[Layout.holds[request.to]] = request.read.code
      $0[Layout.applied[op]] += 1
      Effect.overwrite(from: request.from, to: request.to).append(to: &$0)
      $0[Layout.pc[op]] = Phase.written
    }
  }

  /// The repaired teleport: checks the version and moves the object atomically. A duplicate
  /// succeeds without effect.
  private func appendExecute(_ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let request = Request(op, of: row)
    let isExecuted = TeleportProof.decodeAll(from: row).contains { $0.op == op }
    let isExpected = HeldObjects(row[Layout.holds[request.from]]).contains(request.expected)
    emitStep(ActionID.execute + op, of: row, to: &buffer) {
      if isExecuted || !isExpected {
        $0[Layout.pc[op]] = isExecuted ? Phase.done : Phase.refused
        return
      }
      let move = Effect.move(from: request.from, to: request.to, object: request.object)
      move.apply(to: &$0[0])
      move.append(to: &$0)
      TeleportProof(op: op, to: request.to, state: request.expected).append(to: &$0)
      $0[Layout.applied[op]] += 1
      $0[Layout.pc[op]] = Phase.done
    }
  }

  private func appendCrash(_ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    emitStep(ActionID.crash + op, of: row, to: &buffer) { $0[Layout.pc[op]] = Phase.crashed }
  }

  /// The client retries after a crash or a lost reply.
  private func appendRetry(_ op: Int, of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    if row[Layout.retries] == 0 { return }
    emitStep(ActionID.retry + op, of: row, to: &buffer) {
      $0[Layout.pc[op]] = Phase.idle
      $0[Layout.retries] -= 1
    }
  }

  // MARK: The environment

  private func appendUpdates(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for node in Self.nodes.indices {
      let state = HeldObjects(row[Layout.holds[node]])
      for object in Self.objects.indices where state[object] != nil {
        let update = Effect.update(node: node, object: object)
        emitStep(ActionID.update, of: row, to: &buffer) {
          update.apply(to: &$0[0])
          update.append(to: &$0)
          $0[Layout.updates] -= 1
        }
      }
    }
  }

  /// A replay attack: a proof does not name its target, so any node accepts it.
  private func appendReplays(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for proof in TeleportProof.decodeAll(from: row) {
      for node in Self.nodes.indices where node != proof.to {
        emitStep(ActionID.replay, of: row, to: &buffer) {
          $0[Layout.holds[node]] = proof.state.code
          $0[Layout.applied[proof.op]] += 1
          Effect.replay(to: node, state: proof.state).append(to: &$0)
          $0[Layout.replays] -= 1
        }
      }
    }
  }
}
