public import Determinism
public import Machine

/// The reasons why a node cannot handle an input now. Empty if the node is ready.
@frozen
@usableFromInline
struct BlockingReasons: OptionSet {
  @usableFromInline
  let rawValue: UInt8

  @inlinable
  init(rawValue: UInt8) { self.rawValue = rawValue }

  /// The node has crashed or has not started.
  @inlinable
  static var down: BlockingReasons { BlockingReasons(rawValue: 1) }
  @inlinable
  static var paused: BlockingReasons { BlockingReasons(rawValue: 2) }
  /// All the node's CPU cores are in use.
  @inlinable
  static var busy: BlockingReasons { BlockingReasons(rawValue: 4) }
}

/// The simulated machine that runs one node: CPU cores, input queue, crashes and pauses.
///
/// Host i runs node i. The second copies of Twins nodes run on additional hosts.
@frozen
@usableFromInline
struct HostState {
  @usableFromInline
  var blockedBy: BlockingReasons = .down
  @usableFromInline
  var cores: UInt16
  @usableFromInline
  var busyCores: UInt16 = 0
  /// The CPU time below 1 µs that earlier steps have left to the next one, in nanoseconds.
  var carriedNanoseconds: UInt16 = 0
  /// Incremented on every start and crash. Work and writes of earlier incarnations are discarded.
  @usableFromInline
  var incarnation: UInt32 = 0
  @usableFromInline
  var nextTicket: UInt32 = 0
  /// The last sequence number before the latest start. Older messages may have been lost.
  var sequenceAtStart: UInt64 = 0
  /// The number of overlapping planned crashes that keep the node down.
  var crashes: UInt32 = 0
  /// The number of overlapping pauses that are active.
  @usableFromInline
  var pauses: UInt32 = 0
  /// The start of the current pause, in microseconds.
  @usableFromInline
  var pausedSince: UInt64 = 0
  @usableFromInline
  var totalPausedTime: UInt64 = 0
  /// Whether the current pause has delayed an input or a step.
  @usableFromInline
  var pauseHadEffect = false
  /// The completion events of steps whose CPU time ended during the current pause.
  @usableFromInline
  var pausedCompletions: ContiguousArray<EventQueue.Entry> = []
  /// False for a Byzantine node, whose facts are not checked.
  @usableFromInline
  var isCorrect = true
  /// The Byzantine behaviours that have changed something here.
  var injected: BehaviourSet = []
  /// The ID of the node on this host. Both copies of a Twins node have the same ID.
  @usableFromInline
  var identity: NodeID
  @usableFromInline
  var inputQueue = InputQueue()

}

/// The FIFO queue of inputs that wait for a busy or paused node.
@frozen
@usableFromInline
struct InputQueue {
  @usableFromInline
  var entries: ContiguousArray<EventQueue.Entry> = []
  @usableFromInline
  var head = 0

  /// The maximum queue length. Reaching it ends the run as inconclusive.
  @usableFromInline
  static var limit: Int { 1 << 22 }

  @inlinable
  init() {}

  @inlinable
  var count: Int { entries.count - head }

  @inlinable
  mutating func append(_ entry: EventQueue.Entry) { entries.append(entry) }

  @inlinable
  mutating func popFirst() -> EventQueue.Entry? {
    guard head < entries.count else { return nil }
    let entry = entries[head]
    head += 1
    if head == entries.count {
      entries.removeAll(keepingCapacity: true)
      head = 0
    } else if head > 1_024, head * 2 > entries.count {
      entries.removeFirst(head)
      head = 0
    }
    return entry
  }
}

/// The effects of a step, deferred until the step's CPU time has elapsed.
@frozen
@usableFromInline
struct DeferredEffects<S: System> {
  @usableFromInline
  var effects: ContiguousArray<Effect<S>>
  @usableFromInline
  var incarnation: UInt32
  /// When the input of the step was due, in microseconds.
  @usableFromInline
  var due: UInt64
  /// The step's event number.
  @usableFromInline
  var step: UInt64
  /// The node's total paused time when the step began, in microseconds.
  @usableFromInline
  var totalPausedTime: UInt64
  /// The number of cores that become free.
  var cores: UInt16 = 1
  var host = 0
  var hasUncheckedFacts = true
}
