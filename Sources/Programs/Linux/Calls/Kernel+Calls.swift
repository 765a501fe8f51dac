/// The current thread waits. Its call starts from its beginning when the thread wakes.
struct Blocked: Error {}

/// What a system call remembers while its thread waits.
///
/// A call that has thrown ``Blocked`` must do nothing twice that it has done before the wait.
struct Attempt {
  /// Nil for the start of the node's program.
  let call: Call?
  /// The end of its wait, from its first try.
  var deadline: Deadline?
  /// The bytes or messages that it has transferred.
  var progress: Int = 0
  /// Whether it has done the part before its wait.
  var hasBegun: Bool = false
  /// Whether a handler with `SA_RESTART` lets it start again.
  var isRestartable: Bool = false
  /// The last file that an `execve` has opened.
  var executable: String = ""
  /// The file on which it works. Another thread may close the descriptor meanwhile.
  var file: OpenFile?
  /// The lock for which it waits.
  var wantedLock: FileLocks.Lock?

  init(_ call: Call?) { self.call = call }
}

extension Kernel {
  /// The attempt of the current thread.
  var attempt: Attempt {
    get {
      guard let attempt = current.attempt else { preconditionFailure("the thread is in no call") }
      return attempt
    }
    _modify {
      guard var attempt = current.attempt.take() else {
        preconditionFailure("the thread is in no call")
      }
      defer { current.attempt = attempt }
      yield &attempt
    }
  }

  /// Begins the call at which the current thread has stopped.
  package func beginCall() {
    precondition(current.attempt == nil, "a thread that waits in a call has run")
    let call: Call = Call(current.registers)
    current.attempt = Attempt(call)
    callLog?.begin(call, table[call], of: current)
  }

  /// Tries the current thread's call. Afterwards the thread has its result, or waits.
  package func continueCall() {
    let thread: GuestThread = current
    precondition(thread.wait == nil, "a call goes on while its thread waits")
    guard let call = attempt.call else { return startProgram() }
    var error: Errno?
    do { thread.registers[.rax] = try perform(call) } catch let failure as Errno {
      error = failure
      thread.registers[.rax] = -failure.rawValue
    } catch {
      precondition(error is Blocked && thread.wait != nil, "nothing would wake a blocked call")
      callLog?.noteWait(of: thread)
      return
    }
    precondition(current === thread, "a call has changed the current thread")
    evidence.note(call, error: error)
    let restarts: Bool = thread.attempt?.isRestartable == true && thread.restartsAfterSignal
    thread.endAttempt()
    // The call has had its effect. But it returns only when the disk has got its changes.
    if thread.wait == nil, !thread.awaitedChanges.isEmpty {
      thread.block(for: .disk)
    } else {
      callLog?.end(of: thread)
    }
    guard error == .eintr, restarts else { return }
    let instructionLength: Int = 2
    thread.registers[.rax] = call.number
    thread.registers[.rip] -= instructionLength
  }

  private func perform(_ call: Call) throws -> Int {
    // Programs expect that a kernel lacks the calls which are newer than it.
    guard let kind = call.kind else { throw Errno.enosys }
    guard let row = table[call] else { throw lack("the system call \(kind.name)", .enosys) }
    return try row.perform(self, call)
  }

  /// Returns the error for something that the machine does not have.
  ///
  /// - Parameter isRoutine: Whether libraries ask for it in most programs, and have another way.
  ///   Then only a failure names it.
  func lack(_ thing: String, _ error: Errno, isRoutine: Bool = false) -> Errno {
    if !isRoutine { engine.report(lack: thing) }
    evidence.note(lack: thing)
    return error
  }

  /// Fails with `EINVAL` if a call has other flags than these.
  func require(_ flags: Int, among known: Int) throws(Errno) {
    if flags.has(~known) { throw .einval }
  }

  /// Returns only if the deadline has passed. The first try of a call decides the deadline.
  ///
  /// - Parameter restarts: Whether a handler with `SA_RESTART` lets the call start again.
  func wait(for reason: GuestThread.Wait, until deadline: Deadline = .never, restarts: Bool = false)
    throws
  {
    let isFirst: Bool = attempt.deadline == nil
    let end: Deadline = attempt.deadline ?? deadline
    attempt.deadline = end
    if clock.monotonicTime(of: end) <= clock.now {
      if isFirst { current.work += Scheduler.weightOfIdlePoll }
      return
    }
    attempt.isRestartable = restarts && end == .never
    while let signal = current.nextSignal {
      guard takeWithoutInterrupting(signal) else { throw Errno.eintr }
    }
    current.block(for: reason, until: end)
    throw Blocked()
  }

  func deadline(after duration: Int) -> Deadline { Deadline(clock.now + duration, on: .monotonic) }

  /// The deadline for a `timespec` that may be null, and that is absolute if it has a clock.
  func deadline(at address: Int, of kind: Clock.Kind? = nil) throws(Errno) -> Deadline {
    if address == 0 { return .never }
    let time: Int = try memory.load(Timespec.self, at: address).duration()
    return kind.map { Deadline(time, on: $0) } ?? deadline(after: time)
  }

  /// The rest of the current call's wait.
  var remainingTime: Int { max(clock.monotonicTime(of: attempt.deadline ?? .never) - clock.now, 0) }
}
