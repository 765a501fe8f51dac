// The calls that make and end threads and processes.
extension Kernel {
  private static let maxThreads: Int = 4_096
  private static let maxProcesses: Int = 256

  func processCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    switch kind {
    case .clone: return try clone(call.long(0), call)
    case .fork: return try clone(Signal.child, nil)
    case .vfork:
      return try clone(Signal.child | CloneFlag.sharesMemory | CloneFlag.suspendsParent, nil)
    case .execve:
      try execute(
        memory.string(at: call[0]), arguments: memory.strings(at: call[1]),
        environment: memory.strings(at: call[2]))
    case .exit where process.threads.count > 1: end(current)
    case .exit, .exitGroup: end(process, status: (call.int(0) & 0xFF) << 8)
    case .wait4: return try waitForChild(call)
    case .waitid: try waitForChildWithInfo(call)
    case .setTidAddress:
      current.exitAddress = call[0]
      return current.id
    case .archPrctl:
      let setSegment: Int = 0x1002
      let getSegment: Int = 0x1003
      if call.int(0) == getSegment {
        return try memory.store(words: [current.registers[.fsBase]], at: call[1])
      }
      guard call.int(0) == setSegment else { throw .einval }
      guard call[1] < Layout.end else { throw .eperm }
      current.registers[.fsBase] = call[1]
    case .setRobustList: current.robustList = call[0]
    case .schedYield: break
    default: return nil
    }
    return 0
  }

  /// - Parameter call: Nil for `fork` and `vfork`, which have no arguments.
  private func clone(_ flags: Int, _ call: Call?) throws(Errno) -> Int {
    if flags.has(CloneFlag.namespaces) { throw lack("namespaces", .eperm) }
    let isThread: Bool = flags.has(CloneFlag.thread)
    if isThread, !flags.has(CloneFlag.sharesMemory) { throw .einval }
    if flags.has(CloneFlag.setsSegment), call?[4] ?? 0 >= Layout.end { throw .eperm }
    guard threads.count < Self.maxThreads, isThread || processes.count < Self.maxProcesses else {
      throw lack("room for more threads or processes", .eagain)
    }
    memory.space.saveVectors()
    let id: Int = makeID()
    let thread = GuestThread(id: id, in: isThread ? process : try makeChild(id: id, flags))
    thread.process.threads.append(thread)
    threads.append(thread)
    thread.registers = current.registers
    thread.registers[.rax] = 0
    thread.context.vectors = current.context.vectors
    thread.name = current.name
    thread.signals.mask = current.signals.mask
    if !isThread { thread.signals.inheritStack(from: current.signals) }
    guard let call else { return id }
    if call[1] != 0 { thread.registers[.rsp] = call[1] }
    if flags.has(CloneFlag.setsSegment) { thread.registers[.fsBase] = call[4] }
    if flags.has(CloneFlag.clearsIDAtExit) { thread.exitAddress = call[3] }
    // Linux ignores a bad pointer here.
    if flags.has(CloneFlag.storesIDInParent) { _ = try? memory.store(int32: id, at: call[2]) }
    if flags.has(CloneFlag.storesIDInChild) {
      _ = try? thread.process.memory.store(int32: id, at: call[3])
    }
    return id
  }

  private func makeChild(id: Int, _ flags: Int) throws(Errno) -> GuestProcess {
    let own: Memory = flags.has(CloneFlag.sharesMemory) ? memory : try memory.copy()
    let child: GuestProcess = GuestProcess(id: id, memory: own, parent: process)
    child.exitSignal = flags & CloneFlag.exitSignal
    processes.append(child)
    scheduler.busyness += Scheduler.weightOfNewProcess
    if flags.has(CloneFlag.suspendsParent) {
      child.suspendedThread = current
      current.block(for: .vfork)
    }
    return child
  }

  // MARK: Ends

  func end(_ thread: GuestThread) {
    abandonMutexes(of: thread)
    if thread.exitAddress != 0, let key = try? futexKey(at: thread.exitAddress) {
      _ = try? thread.process.memory.store(int32: 0, at: thread.exitAddress)
      wakeWaiters(on: key, count: 1)
    }
    thread.block(for: .ended)
    thread.endAttempt()
    threads.removeAll { $0 === thread }
    thread.process.threads.removeAll { $0 === thread }
    wakeForSignals(thread.process)
  }

  /// Takes a process out of its memory, because it ends or starts another program.
  func leaveMemory(_ process: GuestProcess) {
    process.suspendedThread.take()?.wake()
    let isShared: Bool = processes.contains {
      $0 !== process && !$0.hasEnded && $0.memory === process.memory
    }
    if !isShared { process.memory.end() }
    disk.mayHaveUnusedCopies = true
  }

  /// - Parameter status: The result of `wait`: an exit code in its second byte, or a signal.
  func end(_ ended: GuestProcess, status: Int) {
    // The memory of the first process stays, for a debugger.
    if ended === processes[0] { return endProgram(status: status) }
    reportAnyCrash(ofChild: ended, status: status)
    for thread in ended.threads {
      thread.exitAddress = 0
      end(thread)
    }
    leaveMemory(ended)
    ended.status = status
    closeDescriptors(of: ended) { _, _ in true }
    ended.folder.take()?.release()
    deleteTimers(of: ended) { _ in true }
    for child in processes where child.parent === ended {
      child.parent = nil
      send(SignalInfo(child.signalAtParentsEnd, from: nil), to: child)
    }
    if let parent = ended.parent {
      send(SignalInfo(endOf: ended, user: machine.userID), to: parent)
      if parent.actions[Signal.child].forgetsChildren { ended.parent = nil }
    }
    processes.removeAll { $0.hasEnded && $0.parent == nil }
    wakeThreads(waitingFor: .event)
  }

  // MARK: Waiting for children

  private enum WaitOption {
    static let noHang: Int = 1
    static let exited: Int = 4
    static let keepsChild: Int = 0x100_0000
  }

  /// Returns nil if the children live, and the thread does not wait.
  ///
  /// - Parameter selector: As the first argument of `waitpid`.
  private func endedChild(_ selector: Int, options: Int) throws(Errno) -> GuestProcess? {
    let children: [GuestProcess] = processes.filter {
      $0.parent === process && (selector == -1 || isSelected($0, by: selector))
    }
    if children.isEmpty { throw .echild }
    guard let child = children.first(where: \.hasEnded) else {
      try wait(for: .event, until: options.has(WaitOption.noHang) ? 0 : .never, restarts: true)
      return nil
    }
    if !options.has(WaitOption.keepsChild) { processes.removeAll { $0 === child } }
    return child
  }

  /// A positive number is a process, a negative one a group, and 0 is the caller's group.
  func isSelected(_ other: GuestProcess, by selector: Int) -> Bool {
    selector > 0 ? other.id == selector : other.group == (selector == 0 ? process.group : -selector)
  }

  private func waitForChild(_ call: Call) throws(Errno) -> Int {
    guard let child = try endedChild(call.int(0), options: call.int(2)) else { return 0 }
    if call[1] != 0 { try memory.store(int32: child.status ?? 0, at: call[1]) }
    try memory.storeIfWanted(Self.emptyUsage, at: call[3])
    return child.id
  }

  private func waitForChildWithInfo(_ call: Call) throws(Errno) {
    let selectors: [Int] = [-1, call.int(1), -call.int(1)]
    guard selectors.indices.contains(call.int(0)), call.int(3).has(WaitOption.exited) else {
      throw .einval
    }
    let child: GuestProcess? = try endedChild(selectors[call.int(0)], options: call.int(3))
    let info: SignalInfo? = child.map { SignalInfo(endOf: $0, user: machine.userID) }
    try memory.storeIfWanted(info?.bytes ?? Bytes(zeros: SignalInfo.size), at: call[2])
    try memory.storeIfWanted(Self.emptyUsage, at: call[4])
  }

  /// A `rusage`.
  static let emptyUsage: Bytes = Bytes(zeros: 144)
}
