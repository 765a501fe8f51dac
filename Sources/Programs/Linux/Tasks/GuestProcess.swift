/// A process of a program.
package final class GuestProcess {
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
  /// The result of `wait`; nil while the process lives.
  var status: Int?
  var exitSignal: Int = Signal.child
  var signalAtParentsEnd: Int = 0
  var arguments: [String] = []
  var descriptors: DescriptorTable = DescriptorTable()
  /// The current folder; nil for the node's home.
  var folder: OpenFile?
  var creationMask: Int = 0o022
  var limits: ResourceLimits = ResourceLimits()
  var actions: [SignalAction] = Array(repeating: SignalAction(), count: Signal.all.upperBound + 1)
  var pendingSignals: [SignalInfo] = []
  /// The timers of `timer_create` by their numbers, and that of `alarm`.
  var timers: [Int: IntervalTimer] = [:]
  /// The finished requests of each context of `io_setup`.
  var completions: [Int: [Bytes]] = [:]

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
    arguments = parent.arguments
    descriptors = parent.descriptors.duplicate()
    folder = parent.folder
    folder?.retain()
    creationMask = parent.creationMask
    limits = parent.limits
    actions = parent.actions
  }

  var hasEnded: Bool { status != nil }
}

/// The values of `getrlimit`. Only the limit on descriptors has an effect.
struct ResourceLimits {
  static let stack: Int = 3
  static let descriptors: Int = 7
  static let unlimited: Int = -1
  static let maxDescriptors: Int = 16_384

  /// The soft and the hard limit of each resource.
  var values: [[Int]] = (0..<16).map {
    switch $0 {
    case stack: [Layout.stackSize, unlimited]
    case descriptors: [maxDescriptors, maxDescriptors]
    default: [unlimited, unlimited]
    }
  }
}
