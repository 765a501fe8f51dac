/// A thread of a program.
package final class GuestThread {
  /// The thing for which a thread waits.
  package enum Wait {
    /// A change of any descriptor, lock or child. The call then looks whether it was its own.
    case event
    case futex, time, disk, start, vfork, pause, stall
    /// A signal has stopped its process.
    case stopped
    /// It spins, so only another thread or a signal can help it.
    case otherThreads
    case ended

    var endsAtSignal: Bool { [.event, .futex, .time, .stall, .otherThreads].contains(self) }
  }

  package let id: Int
  package let process: GuestProcess
  package let context: ThreadContext = ThreadContext()
  package var name: String = ""
  /// Nil if the thread can run.
  package private(set) var wait: Wait?
  private(set) var wakeTime: Deadline = .never
  /// The signal of a fault, until its handler returns.
  var lastFault: Int?
  /// Nil unless the thread is in a system call.
  var attempt: Attempt?
  /// Its weighted count of calls since its last wait; see ``Scheduler``.
  var work: Int = 0
  /// How often it was made to rest since it last waited by itself.
  private(set) var naps: Int = 0
  /// The functions of the loop in which it spins.
  var loop: String = ""
  var futex: FutexWait?
  /// The address of its ID, which becomes 0 when it ends.
  var exitAddress: Int = 0
  /// The address of its list of robust mutexes.
  var robustList: Int = 0
  var signals: ThreadSignals = ThreadSignals()
  /// The changes of files that the engine must have stored before the current call returns.
  var awaitedChanges: Set<Int> = []
  /// These are only kept.
  var policy: SchedulingPolicy = .SCHED_OTHER
  var niceness: Int = 0
  var diskPriority: Int = 0

  init(id: Int, in process: GuestProcess) {
    self.id = id
    self.process = process
  }

  /// Makes the thread that returns from another one's `clone` with the result 0.
  convenience init(id: Int, in process: GuestProcess, copying other: GuestThread) {
    self.init(id: id, in: process)
    registers = other.registers
    registers[.rax] = 0
    context.vectors = other.context.vectors
    name = other.name
    signals.mask = other.signals.mask
    (policy, niceness, diskPriority) = (other.policy, other.niceness, other.diskPriority)
  }

  /// Linux keeps 15 bytes of a name.
  func rename(to bytes: Bytes) { name = bytes.resized(to: 15).text() }

  package var registers: Registers {
    get { context.registers }
    _modify { yield &context.registers }
  }

  func block(for reason: Wait, until time: Deadline = .never) {
    precondition(wait != .ended, "a thread that has ended waits")
    wait = reason
    wakeTime = time
    if reason == .otherThreads { return }
    work = 0
    naps = 0
  }

  /// Lets time pass for a thread that never waits.
  func nap(until time: Deadline) {
    let count: Int = naps + 1
    block(for: .time, until: time)
    naps = count
  }

  func wake() {
    if wait == .ended { return }
    wait = nil
    wakeTime = .never
  }

  func endAttempt() {
    futex = nil
    attempt.take()?.file?.release()
  }
}
