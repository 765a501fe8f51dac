/// A thread of a program.
package final class GuestThread {
  /// The thing for which a thread waits.
  package enum Wait {
    /// A change of any descriptor, lock or child. The call then looks whether it was its own.
    case event
    case futex, time, disk, start, vfork, pause, stall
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
  private(set) var wakeTime: Int = .never
  /// The signal of a fault, until its handler returns.
  var lastFault: Int?
  /// Nil unless the thread is in a system call.
  var attempt: Attempt?
  /// A measure of the work since its last wait; see ``Scheduler``.
  var busyness: Int = 0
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

  init(id: Int, in process: GuestProcess) {
    self.id = id
    self.process = process
  }

  package var registers: Registers {
    get { context.registers }
    _modify { yield &context.registers }
  }

  func block(for reason: Wait, until time: Int = .never) {
    wait = reason
    wakeTime = time
    if reason == .otherThreads { return }
    busyness = 0
    naps = 0
  }

  /// Lets time pass for a thread that never waits.
  func nap(until time: Int) {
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
