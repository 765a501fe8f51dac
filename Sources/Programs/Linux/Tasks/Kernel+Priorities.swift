// The calls on cores and priorities. The values are kept, but the seed alone decides who runs.
extension Kernel {
  func sysGetcpu(core: Int, node: Int) throws(Errno) -> Int {
    for address in [core, node] { try memory.storeIfWanted(Bytes(zeros: 4), at: address) }
    return 0
  }

  func sysGetaffinity(pid: Int, size: Int, mask: Int) throws(Errno) -> Int {
    guard size >= 8, size.isMultiple(of: 8) else { throw .einval }
    _ = try findThread(pid)
    try memory.store(words: [1], at: mask)
    return 8
  }

  func sysSetaffinity(pid: Int, size: Int, mask: Int) throws(Errno) -> Int {
    let first: Bytes = try memory.read(min(size.asUInt32, 1), at: mask)
    _ = try findThread(pid)
    guard first.number(at: 0).has(1) else { throw .einval }
    return 0
  }

  private func scheduledThread(_ pid: Int) throws(Errno) -> GuestThread {
    guard pid >= 0 else { throw .einval }
    return try findThread(pid)
  }

  func sysGetparam(pid: Int, parameters: Int) throws(Errno) -> Int {
    _ = try scheduledThread(pid)
    guard parameters != 0 else { throw .einval }
    return try memory.store(int32: 0, at: parameters)
  }

  /// The time slice of an ordinary thread.
  func sysGetInterval(pid: Int, interval: Int) throws(Errno) -> Int {
    _ = try scheduledThread(pid)
    return try memory.store(Timespec(tv_nsec: 4_000_000), at: interval)
  }

  func sysSetparam(pid: Int, parameters: Int) throws(Errno) -> Int {
    try sysSetscheduler(pid: pid, policy: sysGetscheduler(pid: pid), parameters: parameters)
  }

  func sysGetscheduler(pid: Int) throws(Errno) -> Int { try scheduledThread(pid).policy.rawValue }

  func sysSetscheduler(pid: Int, policy number: Int, parameters: Int) throws(Errno) -> Int {
    let resetsOnFork: Int = 1 << 30
    let thread: GuestThread = try scheduledThread(pid)
    guard let policy = SchedulingPolicy(rawValue: number & ~resetsOnFork), parameters != 0,
      try (policy.isRealTime ? 1...99 : 0...0) ~= memory.int32(at: parameters)
    else { throw .einval }
    if policy.isRealTime { throw lack("real-time priorities", .eperm) }
    thread.policy = policy
    return 0
  }

  func sysGetPriorityMin(policy: Int) throws(Errno) -> Int {
    min(try sysGetPriorityMax(policy: policy), 1)
  }

  func sysGetPriorityMax(policy: Int) throws(Errno) -> Int {
    guard let policy = SchedulingPolicy(rawValue: policy) else { throw .einval }
    return policy.isRealTime ? 99 : 0
  }

  /// - Parameter which: 0 for a thread, 1 for a group of processes, and 2 for a user.
  private func selectThreads(which: Int, who: Int) throws(Errno) -> [GuestThread] {
    let all: [GuestThread] =
      switch which {
      case 0: [try findThread(who)]
      case 1: threads.filter { $0.process.group == (who == 0 ? process.group : who) }
      case 2: who == 0 || who == machine.userID ? threads : []
      default: throw .einval
      }
    guard !all.isEmpty else { throw .esrch }
    return all
  }

  /// The result is never negative, and so it is 20 minus the niceness.
  func sysGetpriority(which: Int, who: Int) throws(Errno) -> Int {
    20 - (try selectThreads(which: which, who: who).map(\.niceness).min() ?? 0)
  }

  func sysSetpriority(which: Int, who: Int, niceness given: Int) throws(Errno) -> Int {
    let niceness: Int = min(max(given, -20), 19)
    for thread in try selectThreads(which: which, who: who) {
      guard niceness >= thread.niceness else { throw .eacces }
      thread.niceness = niceness
    }
    return 0
  }

  func sysIoprioGet(which: Int, who: Int) throws(Errno) -> Int {
    try selectThreads(which: which - 1, who: who)[0].diskPriority
  }

  /// The upper bits are a class, of which 1 is that of real time.
  func sysIoprioSet(which: Int, who: Int, priority: Int) throws(Errno) -> Int {
    guard 0...3 ~= priority >> 13 else { throw .einval }
    if priority >> 13 == 1 { throw lack("real-time priorities", .eperm) }
    for thread in try selectThreads(which: which - 1, who: who) { thread.diskPriority = priority }
    return 0
  }
}
