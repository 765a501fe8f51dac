// The calls that make and end threads and processes.
extension Kernel {
  static let maxThreads: Int = 4_096
  private static let maxProcesses: Int = 256
  /// All the flags `CLONE_NEW…`.
  private static let namespaceFlags: Int = 0x7E02_0000
  /// A thread shares all these with its process, and a child none.
  private static let sharingFlags: Int = CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD

  func sysFork() throws(Errno) -> Int { try makeThread(flags: SIGCHLD).id }

  func sysVfork() throws(Errno) -> Int {
    try makeThread(flags: SIGCHLD | CLONE_VM | CLONE_VFORK).id
  }

  func sysClone(flags: Int, stack: Int, parentID: Int, childID: Int, segment: Int) throws(Errno)
    -> Int
  {
    if flags.has(Self.namespaceFlags) { throw lack("namespaces", .eperm) }
    if flags.has(CLONE_THREAD), !flags.has(CLONE_VM) { throw .einval }
    guard [0, Self.sharingFlags].contains(flags & Self.sharingFlags),
      !flags.has(CLONE_PIDFD), flags.has(CLONE_THREAD) || !flags.has(CLONE_PARENT)
    else { throw lack("the flags 0x\(flags.asUInt32.hexadecimal) of clone", .einval) }
    if flags.has(CLONE_SETTLS), segment >= Layout.end { throw .eperm }
    let thread: GuestThread = try makeThread(flags: flags)
    if stack != 0 { thread.registers[.rsp] = stack }
    if flags.has(CLONE_SETTLS) { thread.registers[.fsBase] = segment }
    if flags.has(CLONE_CHILD_CLEARTID) { thread.exitAddress = childID }
    // Linux ignores a bad pointer here.
    if flags.has(CLONE_PARENT_SETTID) { _ = try? memory.store(int32: thread.id, at: parentID) }
    if flags.has(CLONE_CHILD_SETTID) {
      _ = try? thread.process.memory.store(int32: thread.id, at: childID)
    }
    return thread.id
  }

  private func makeThread(flags: Int) throws(Errno) -> GuestThread {
    let isThread: Bool = flags.has(CLONE_THREAD)
    guard threads.count < process.limits.soft(.RLIMIT_NPROC) ?? .max else { throw .eagain }
    guard threads.count < Self.maxThreads, isThread || processes.count < Self.maxProcesses else {
      throw lack("room for more threads or processes", .eagain)
    }
    memory.space.saveVectors()
    let id: Int = makeID()
    let thread: GuestThread = GuestThread(
      id: id, in: isThread ? process : try makeChild(id: id, flags), copying: current)
    thread.process.threads.append(thread)
    threads.append(thread)
    if !isThread { thread.signals.inheritStack(from: current.signals) }
    return thread
  }

  private func makeChild(id: Int, _ flags: Int) throws(Errno) -> GuestProcess {
    let own: Memory = flags.has(CLONE_VM) ? memory : try memory.copy()
    let child: GuestProcess = GuestProcess(id: id, memory: own, parent: process)
    child.exitSignal = flags & CSIGNAL
    child.startTime = clock.now
    processes.append(child)
    scheduler.work += Scheduler.weightOfNewProcess
    if flags.has(CLONE_VFORK) {
      child.suspendedThread = current
      current.block(for: .vfork)
    }
    return child
  }

  func sysSetTidAddress(address: Int) -> Int {
    current.exitAddress = address
    return current.id
  }

  func sysSetRobustList(head: Int, size: Int) throws(Errno) -> Int {
    guard size == 24 else { throw .einval }
    current.robustList = head
    return 0
  }

  func sysArchPrctl(option: Int, address: Int) throws(Errno) -> Int {
    if option == ARCH_GET_FS {
      return try memory.store(words: [current.registers[.fsBase]], at: address)
    }
    // The C library asks for the processor's protection of its stack.
    guard option == ARCH_SET_FS else {
      throw lack("the option \(option) of arch_prctl", .einval, isRoutine: true)
    }
    guard address < Layout.end else { throw .eperm }
    current.registers[.fsBase] = address
    return 0
  }

  // MARK: Ends

  func sysExit(code: Int) -> Int {
    guard process.threads.count > 1 else { return sysExitGroup(code: code) }
    end(current)
    return 0
  }

  func sysExitGroup(code: Int) -> Int {
    end(process, status: (code & 0xFF) << 8)
    return 0
  }

  func end(_ thread: GuestThread) {
    precondition(thread.wait != .ended, "a thread ends twice")
    abandonMutexes(of: thread)
    let memory: Memory = thread.process.memory
    if thread.exitAddress != 0, let key = try? FutexKey(thread.exitAddress, in: memory) {
      _ = try? memory.store(int32: 0, at: thread.exitAddress)
      wakeWaiters(on: key, count: 1)
    }
    thread.block(for: .ended)
    thread.endAttempt()
    callLog?.end(of: thread)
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
    sendMappedStores()
    leaveMemory(ended)
    ended.change = .ended(status: status)
    unlockAll(of: ended)
    closeDescriptors(of: ended) { _, _ in true }
    ended.folder.take()?.release()
    deleteTimers(of: ended) { _ in true }
    let ancestors: [GuestProcess] = Array(sequence(first: ended, next: \.parent).dropFirst())
    for child in processes where child.parent === ended {
      child.parent = ancestors.first { $0.settings[.PR_SET_CHILD_SUBREAPER] ?? 0 != 0 }
      child.exitSignal = SIGCHLD
      send(SignalInfo(child.settings[.PR_SET_PDEATHSIG] ?? 0, from: nil), to: child)
      if child.hasEnded { tellParent(of: child) }
    }
    tellParent(of: ended)
    processes.removeAll { $0.hasEnded && $0.parent == nil }
  }

  /// Reports the latest change of a process.
  func tellParent(of child: GuestProcess) {
    wakeThreads(waitingFor: .event)
    guard let parent = child.parent else { return }
    let action: Sigaction = parent.actions[SIGCHLD]
    if child.hasEnded || !action.sa_flags.has(SA_NOCLDSTOP) {
      send(SignalInfo(changeOf: child, user: machine.userID), to: parent)
    }
    if child.hasEnded, action.forgetsChildren { child.parent = nil }
  }

  // MARK: Waiting for children

  /// `__WNOTHREAD`, `__WALL` and `__WCLONE`, which concern only unusual children.
  private static let cloneWaitFlags: Int = -0x2000_0000

  func sysWait4(pid: Int, status: Int, options: Int, usage: Int) throws -> Int {
    try require(options, among: WNOHANG | WSTOPPED | WCONTINUED | Self.cloneWaitFlags)
    guard let (child, info) = try changedChild(pid, options: options | WEXITED, usage: usage) else {
      return 0
    }
    try memory.storeIfWanted(Bytes([info.waitStatus], size: 4), at: status)
    return child.id
  }

  /// - Parameter kind: 0 for all children, 1 for a process, and 2 for a group.
  func sysWaitid(kind: Int, id: Int, info: Int, options: Int, usage: Int) throws -> Int {
    let changes: Int = WEXITED | WSTOPPED | WCONTINUED
    try require(options, among: changes | WNOHANG | WNOWAIT | Self.cloneWaitFlags)
    guard options.has(changes), kind == 0 || kind == 1 && id > 0 || kind == 2 && id >= 0 else {
      throw Errno.einval
    }
    let found: SignalInfo? = try changedChild([-1, id, -id][kind], options: options, usage: usage)?
      .info
    return try memory.storeIfWanted((found?.record ?? Siginfo()).bytes, at: info)
  }

  /// Returns nil if no child has changed, and the thread does not wait.
  ///
  /// - Parameter selector: As the first argument of `waitpid`.
  private func changedChild(_ selector: Int, options: Int, usage: Int) throws
    -> (child: GuestProcess, info: SignalInfo)?
  {
    let children: [GuestProcess] = processes.filter {
      $0.parent === process && (selector == -1 || isSelected($0, by: selector))
    }
    if children.isEmpty { throw Errno.echild }
    let changed: GuestProcess? = children.first {
      switch $0.change {
      case .ended: options.has(WEXITED)
      case .stopped: options.has(WSTOPPED)
      case .continued: options.has(WCONTINUED)
      case nil: false
      }
    }
    guard let child = changed else {
      try wait(
        for: .event, until: options.has(WNOHANG) ? deadline(after: 0) : .never, restarts: true)
      return nil
    }
    let info: SignalInfo = SignalInfo(changeOf: child, user: machine.userID)
    let time: Int = child.processorTime + child.processorTimeOfChildren
    try memory.storeIfWanted(Rusage(time, resident: 0).bytes, at: usage)
    if options.has(WNOWAIT) { return (child, info) }
    if child.hasEnded {
      process.processorTimeOfChildren += time
      processes.removeAll { $0 === child }
    } else {
      child.change = nil
    }
    return (child, info)
  }

  /// A positive number is a process, a negative one a group, and 0 is the caller's group.
  func isSelected(_ other: GuestProcess, by selector: Int) -> Bool {
    selector > 0 ? other.id == selector : other.group == (selector == 0 ? process.group : -selector)
  }
}
