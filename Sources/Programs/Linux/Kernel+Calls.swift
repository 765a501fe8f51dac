/// What a system call remembers while its thread waits.
///
/// A call that must wait throws ``Errno/blocked``, and starts from its beginning when the thread
/// wakes. So it must do nothing twice that it has done before the wait.
struct Attempt {
  /// Nil for the start of the node's program.
  let call: Call?
  /// The end of its wait, from its first try.
  var deadline: Int?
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
  /// The engine's answers to its calls on files, and how many the current try has used.
  var answers: [Engine.Answer] = []
  var usedAnswers: Int = 0

  init(_ call: Call?) { self.call = call }

  /// Begins a further part of the work, for which the earlier answers do not count.
  mutating func forgetAnswers() {
    answers = []
    usedAnswers = 0
  }
}

extension Kernel {
  /// The attempt of the current thread, which must be in a system call.
  var attempt: Attempt {
    get { current.attempt ?? Attempt(nil) }
    _modify {
      var attempt: Attempt = current.attempt.take() ?? Attempt(nil)
      defer { current.attempt = attempt }
      yield &attempt
    }
  }

  /// Begins the call at which the current thread has stopped.
  package func beginCall() { current.attempt = Attempt(Call(current.registers)) }

  /// Tries the current thread's call. Afterwards the thread has its result, or waits.
  package func continueCall() {
    let thread: GuestThread = current
    guard let call = thread.attempt?.call else { return startProgram() }
    attempt.usedAnswers = 0
    var error: Errno?
    do { thread.registers[.rax] = try perform(call) } catch let failure {
      if failure == .blocked { return }
      error = failure
      thread.registers[.rax] = -failure.rawValue
    }
    if error == .eintr, thread.attempt?.isRestartable == true, thread.restartsAfterSignal {
      let instructionLength: Int = 2
      thread.registers[.rax] = call.number
      thread.registers[.rip] -= instructionLength
    }
    evidence.note(call, error: error)
    thread.endAttempt()
  }

  private func perform(_ call: Call) throws(Errno) -> Int {
    guard let kind = call.kind else { throw .enosys }
    if let result = try transferCall(kind, call) { return result }
    if let result = try pollCall(kind, call) { return result }
    if kind == .futex { return try futex(call) }
    if let result = try timeCall(kind, call) { return result }
    if let result = try descriptorCall(kind, call) { return result }
    if let result = try socketCall(kind, call) { return result }
    if let result = try memoryCall(kind, call) { return result }
    if let result = try openFileCall(kind, call) { return result }
    if let result = try pathCall(kind, call) { return result }
    if let result = try nameCall(kind, call) { return result }
    if let result = try signalCall(kind, call) { return result }
    if let result = try processCall(kind, call) { return result }
    if let result = try identityCall(kind, call) { return result }
    if let result = try timerCall(kind, call) { return result }
    if let result = try asynchronousCall(kind, call) { return result }
    if let result = try machineCall(kind, call) { return result }
    throw lack(
      "the system call \(kind.name)", .enosys, isListed: !Self.optionalCalls.contains(kind))
  }

  /// Libraries try these, and have an older way for a kernel without them.
  private static let optionalCalls: [SystemCall] = [
    .clone3, .rseq, .statx, .faccessat2, .openat2, .copyFileRange, .splice, .pidfdOpen,
    .getMempolicy, .setMempolicy, .mbind, .pkeyAlloc, .schedGetattr, .capget,
  ]

  /// Returns the error for something that the machine does not have.
  ///
  /// - Parameter isListed: False if programs ask for it by routine. Then only a failure names it.
  func lack(_ thing: String, _ error: Errno, isListed: Bool = true) -> Errno {
    if isListed { engine.report(lack: thing) }
    evidence.note(lack: thing)
    return error
  }

  /// Returns only if the deadline has passed. The first try of a call decides the deadline.
  ///
  /// - Parameter restarts: Whether a handler with `SA_RESTART` lets the call start again.
  func wait(for reason: GuestThread.Wait, until deadline: Int = .never, restarts: Bool = false)
    throws(Errno)
  {
    let isFirst: Bool = attempt.deadline == nil
    let end: Int = attempt.deadline ?? deadline
    attempt.deadline = end
    if end <= clock.now {
      if isFirst { current.busyness += Scheduler.weightOfIdlePoll }
      return
    }
    attempt.isRestartable = restarts && end == .never
    while let signal = current.nextSignal {
      guard process.actions[signal].ignores(signal) else { throw .eintr }
      _ = current.takeSignal(among: Signal.set(of: signal))
    }
    current.block(for: reason, until: end)
    throw .blocked
  }

  func deadline(after duration: Int) -> Int { clock.now + duration }

  /// The deadline for a `timespec` that may be null, and that is absolute if it has a clock.
  func deadline(at address: Int, of kind: Clock.Kind? = nil) throws(Errno) -> Int {
    if address == 0 { return .never }
    let time: Int = try memory.time(at: address)
    return kind.map { clock.deadline(at: time, of: $0) } ?? deadline(after: time)
  }
}
