import NocturneKit

/// A process of a program.
package final class GuestProcess {
  /// What `wait` reports of a child.
  enum Change: Equatable {
    /// The value is an exit code in its second byte, or a signal.
    case ended(status: Int)
    case stopped(signal: Int)
    case continued
  }

  package let id: Int
  package var memory: Memory
  /// Those that live. They leave this list when they end.
  package var threads: [GuestThread] = []
  /// Nil for the first process, and for an orphan.
  var parent: GuestProcess?
  var group: Int
  var session: Int
  /// The thread that waits until this child of `vfork` has started a program, or has ended.
  var suspendedThread: GuestThread?
  /// The latest change, until its parent has waited for it.
  var change: Change?
  /// The signal that has stopped it; nil while it may run.
  var stopSignal: Int?
  var exitSignal: Int = SIGCHLD
  /// Whether it has started a program since its `fork`.
  var hasExecuted: Bool = false
  /// The values of `prctl`, each by the option that sets it.
  var settings: [ProcessOption: Int] = [.PR_SET_DUMPABLE: 1, .PR_SET_TIMERSLACK: 50_000]
  var arguments: [String] = []
  var environment: [String] = []
  var descriptors: DescriptorTable = DescriptorTable()
  /// The current folder; nil for the node's home.
  var folder: OpenFile?
  var creationMask: Int = 0o022
  var limits: ResourceLimits = ResourceLimits()
  var actions: [Sigaction] = Array(repeating: Sigaction(), count: Signal.all.upperBound + 1)
  var pendingSignals: [SignalInfo] = []
  /// The timers of `timer_create` by their numbers, and those of `setitimer` by negative ones.
  var timers: [Int: IntervalTimer] = [:]
  /// The requests of each context of `io_setup`, until the program has taken their results.
  var requests: OrderedMap<Int, [AsynchronousRequest]> = OrderedMap()
  /// A monotonic time.
  var startTime: Int = 0
  /// Its own share of the node's CPU time, and that of the children for which it has waited.
  var processorTime: Int = 0
  var processorTimeOfChildren: Int = 0

  init(id: Int, memory: Memory) {
    self.id = id
    self.memory = memory
    group = id
    session = id
  }

  /// Makes a child, which inherits all but the threads, the signals and the timers.
  convenience init(id: Int, memory: Memory, parent: GuestProcess) {
    self.init(id: id, memory: memory)
    self.parent = parent
    group = parent.group
    session = parent.session
    settings = parent.settings
    settings[.PR_SET_PDEATHSIG] = nil
    settings[.PR_SET_CHILD_SUBREAPER] = nil
    arguments = parent.arguments
    environment = parent.environment
    descriptors = parent.descriptors.duplicate()
    folder = parent.folder
    folder?.retain()
    creationMask = parent.creationMask
    limits = parent.limits
    actions = parent.actions
  }

  var hasEnded: Bool { if case .ended = change { true } else { false } }
  var parentID: Int { parent?.id ?? 1 }
}
