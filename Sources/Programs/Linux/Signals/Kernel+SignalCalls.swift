// The calls on signals.
extension Kernel {
  func signalCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    let sender: [Int] = [process.id, machine.userID]
    switch kind {
    case .rtSigreturn:
      current.lastFault = nil
      return leaveHandler()
    case .rtSigaction: try changeAction(call)
    case .rtSigprocmask: try changeMask(call)
    case .rtSigpending:
      try memory.store(words: [current.pendingSet & current.signals.mask], at: call[0])
    case .sigaltstack: try changeSignalStack(newAt: call[0], oldAt: call[1])
    case .rtSigsuspend:
      try useMaskDuringCall(at: max(call[0], 1))
      try wait(for: .time)
    case .rtSigtimedwait:
      guard let info = current.takeSignal(among: try memory.word(at: call[0]) & ~Signal.unblockable)
      else {
        try wait(for: .time, until: deadline(at: call[2]))
        throw .eagain
      }
      try memory.storeIfWanted(info.bytes, at: call[1])
      return info.signal
    case .kill:
      let targets: [GuestProcess] = processes.filter {
        call.int(0) == -1 ? $0 !== process : isSelected($0, by: call.int(0))
      }
      let info: SignalInfo = SignalInfo(try signalNumber(call.int(1)), from: sender)
      if targets.isEmpty { throw .esrch }
      for target in targets { send(info, to: target) }
    case .tkill, .tgkill:
      let first: Int = kind == .tkill ? 0 : 1
      let signal: Int = try signalNumber(call.int(first + 1))
      guard let target = threads.first(where: { $0.id == call.int(first) }),
        kind == .tkill || target.process.id == call.int(0)
      else { throw .esrch }
      send(SignalInfo(signal, from: sender, isForThread: true), to: target.process, thread: target)
    case .rtSigqueueinfo:
      let record: Bytes = try memory.read(SignalInfo.size, at: call[2])
      send(
        SignalInfo(try signalNumber(call.int(1)), record: record), to: try findProcess(call.int(0)))
    case .signalfd, .signalfd4:
      let set: Int = try memory.word(at: call[1]) & ~Signal.unblockable
      let flags: Int = kind == .signalfd ? 0 : call.int(3)
      if call.int(0) == -1 { return try install(SignalFile(set, flags: flags, self), flags: flags) }
      try file(call.int(0), as: SignalFile.self).set = set
      return call.int(0)
    default: return nil
    }
    return 0
  }

  /// The number 0 only asks whether the receiver exists.
  private func signalNumber(_ number: Int) throws(Errno) -> Int {
    guard number == 0 || Signal.all ~= number else { throw .einval }
    return number
  }

  /// Replaces the mask until the call ends, unless the address is null.
  func useMaskDuringCall(at address: Int) throws(Errno) {
    guard address != 0, current.signals.maskAfterCall == nil else { return }
    let mask: Int = try memory.word(at: address)
    current.signals.maskAfterCall = current.signals.mask
    current.signals.mask = mask
    wakeForSignals(process)
  }

  private func changeAction(_ call: Call) throws(Errno) {
    let signal: Int = call.int(0)
    guard Signal.all ~= signal, call[3] == 8,
      call[1] == 0 || !Signal.unblockable.has(Signal.set(of: signal))
    else { throw .einval }
    let old: SignalAction = process.actions[signal]
    if call[1] != 0 {
      let new: [Int] = try memory.words(4, at: call[1])
      process.actions[signal] = SignalAction(
        handler: new[0], flags: new[1], restorer: new[2], mask: new[3] & ~Signal.unblockable)
      if process.actions[signal].ignores(signal) {
        process.pendingSignals.removeAll { $0.signal == signal }
        for thread in process.threads { thread.signals.pending.removeAll { $0.signal == signal } }
      }
    }
    let words: [Int] = [old.handler, old.flags, old.restorer, old.mask]
    try memory.storeIfWanted(Bytes(words: words), at: call[2])
  }

  private func changeMask(_ call: Call) throws(Errno) {
    guard call[3] == 8 else { throw .einval }
    let old: Int = current.signals.mask
    if call[1] != 0 {
      let set: Int = try memory.word(at: call[1])
      let blockedUnblockedOrSet: [Int] = [old | set, old & ~set, set]
      guard blockedUnblockedOrSet.indices.contains(call.int(0)) else { throw .einval }
      current.signals.mask = blockedUnblockedOrSet[call.int(0)]
      wakeForSignals(process)
    }
    try memory.storeIfWanted(Bytes(words: [old]), at: call[2])
  }

  private func changeSignalStack(newAt new: Int, oldAt old: Int) throws(Errno) {
    let before: [Int] = current.signalStackWords
    if new != 0 {
      let words: [Int] = try memory.words(3, at: new)
      let isOff: Bool = words[1].has(SignalFrame.stackIsOff)
      if current.isOnSignalStack { throw .eperm }
      guard isOff || words[2].bounded >= Self.minSignalStack else { throw .enomem }
      current.signals.stack = isOff ? 0..<0 : words[0].bounded..<words[0].bounded + words[2].bounded
    }
    try memory.storeIfWanted(Bytes(words: before), at: old)
  }

  static let minSignalStack: Int = 2_048
}
