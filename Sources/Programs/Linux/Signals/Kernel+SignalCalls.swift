// The calls on signals.
extension Kernel {
  /// The size of a set of signals.
  private static let setSize: Int = 8

  // MARK: Sending

  private var sender: (pid: Int, uid: Int) { (process.id, machine.userID) }

  /// Sends the current thread a signal that its own call has caused.
  func raise(_ signal: Int) { send(SignalInfo(signal, from: sender), to: process, thread: current) }

  /// The number 0 only asks whether the receiver exists.
  private func checked(signal number: Int) throws(Errno) -> Int {
    guard number == 0 || Signal.all ~= number else { throw .einval }
    return number
  }

  func sysKill(pid: Int, signal: Int) throws(Errno) -> Int {
    let targets: [GuestProcess] = processes.filter {
      pid == -1 ? $0 !== process : isSelected($0, by: pid) || $0.threads.contains { $0.id == pid }
    }
    if targets.isEmpty { throw .esrch }
    for target in targets {
      send(SignalInfo(try checked(signal: signal), from: sender), to: target)
    }
    return 0
  }

  func sysTkill(tid: Int, signal: Int) throws(Errno) -> Int {
    guard tid > 0 else { throw .einval }
    return try sysTgkill(pid: findThread(tid).process.id, tid: tid, signal: signal)
  }

  func sysTgkill(pid: Int, tid: Int, signal: Int) throws(Errno) -> Int {
    let target: GuestThread = try thread(tid, of: pid)
    let info: SignalInfo = SignalInfo(try checked(signal: signal), from: sender, isForThread: true)
    send(info, to: target.process, thread: target)
    return 0
  }

  func sysSigqueueinfo(pid: Int, signal: Int, info: Int) throws(Errno) -> Int {
    guard pid > 0 else { throw .esrch }
    try send(queued(signal, at: info, for: pid), to: findProcess(pid))
    return 0
  }

  func sysTgsigqueueinfo(pid: Int, tid: Int, signal: Int, info: Int) throws(Errno) -> Int {
    let target: GuestThread = try thread(tid, of: pid)
    send(try queued(signal, at: info, for: tid), to: target.process, thread: target)
    return 0
  }

  private func thread(_ tid: Int, of pid: Int) throws(Errno) -> GuestThread {
    guard pid > 0, tid > 0 else { throw .einval }
    let thread: GuestThread = try findThread(tid)
    guard thread.process.id == pid else { throw .esrch }
    return thread
  }

  /// Only towards itself may a thread pose as the kernel or as `kill`.
  private func queued(_ signal: Int, at address: Int, for receiver: Int) throws(Errno) -> SignalInfo
  {
    let given: Siginfo = try memory.load(at: address)
    guard receiver == current.id || given.si_code < 0 && given.si_code != SI_TKILL else {
      throw .eperm
    }
    return SignalInfo(
      try checked(signal: signal), code: Int(given.si_code), pid: Int(given.si_pid),
      uid: Int(given.si_uid), value: given.si_value)
  }

  // MARK: Waiting

  func sysPause() throws -> Int {
    try wait(for: .time)
    return 0
  }

  func sysSigsuspend(mask: Int) throws -> Int {
    try useMaskDuringCall(at: max(mask, 1))
    return try sysPause()
  }

  func sysSigtimedwait(set: Int, info address: Int, timeout: Int) throws -> Int {
    let end: Deadline = try deadline(at: timeout)
    guard let info = current.takeSignal(among: try memory.word(at: set) & ~Signal.unblockable)
    else {
      try wait(for: .time, until: end)
      throw Errno.eagain
    }
    try memory.storeIfWanted(info.bytes, at: address)
    return info.signal
  }

  func sysSigpending(set: Int) throws(Errno) -> Int {
    try memory.store(words: [current.pendingSet & current.signals.mask], at: set)
  }

  func sysSignalfd(fd: Int, mask: Int, size: Int) throws(Errno) -> Int {
    try sysSignalfd4(fd: fd, mask: mask, size: size, flags: 0)
  }

  func sysSignalfd4(fd: Int, mask: Int, size: Int, flags: Int) throws(Errno) -> Int {
    guard size == Self.setSize else { throw .einval }
    try require(flags, among: O_CLOEXEC | O_NONBLOCK)
    let set: Int = try memory.word(at: mask) & ~Signal.unblockable
    if fd == -1 { return try install(SignalFile(set, flags: flags, self), flags: flags) }
    try file(fd, as: SignalFile.self).set = set
    return fd
  }

  /// Replaces the mask until the call ends, unless the address is null.
  func useMaskDuringCall(at address: Int) throws(Errno) {
    guard address != 0, current.signals.maskAfterCall == nil else { return }
    let mask: Int = try memory.word(at: address)
    current.signals.maskAfterCall = current.signals.mask
    current.signals.mask = mask
    wakeForSignals(process)
  }

  // MARK: Settings

  func sysSigaction(signal: Int, new: Int, old: Int, size: Int) throws(Errno) -> Int {
    guard Signal.all ~= signal, size == Self.setSize,
      new == 0 || !Signal.unblockable.has(Signal.set(of: signal))
    else { throw .einval }
    let before: Sigaction = process.actions[signal]
    if new != 0 {
      process.actions[signal] = try memory.load(at: new)
      process.actions[signal].sa_mask &= ~Signal.unblockable
      if process.actions[signal].ignores(signal) { process.discardSignals { $0.signal == signal } }
    }
    return try memory.storeIfWanted(before.bytes, at: old)
  }

  func sysSigprocmask(how: Int, new: Int, old: Int, size: Int) throws(Errno) -> Int {
    guard size == Self.setSize else { throw .einval }
    let before: Int = current.signals.mask
    if new != 0 {
      let set: Int = try memory.word(at: new)
      let blockedUnblockedOrSet: [Int] = [before | set, before & ~set, set]
      guard blockedUnblockedOrSet.indices.contains(how) else { throw .einval }
      current.signals.mask = blockedUnblockedOrSet[how]
      wakeForSignals(process)
    }
    return try memory.storeIfWanted(Bytes(words: [before]), at: old)
  }

  func sysSigaltstack(new: Int, old: Int) throws(Errno) -> Int {
    let before: SignalStack = current.signalStack
    if new != 0 {
      let wish: SignalStack = try memory.load(at: new)
      let isOff: Bool = wish.ss_flags == SS_DISABLE
      if current.isOnSignalStack { throw .eperm }
      if wish.ss_flags < 0 { throw lack("SS_AUTODISARM", .einval) }
      guard wish.ss_flags <= SS_DISABLE else { throw .einval }
      guard isOff || wish.ss_size.bounded >= MINSIGSTKSZ else { throw .enomem }
      current.signals.stack =
        isOff ? 0..<0 : wish.ss_sp.bounded..<wish.ss_sp.bounded + wish.ss_size.bounded
    }
    return try memory.storeIfWanted(before.bytes, at: old)
  }
}
