extension GuestThread {
  /// The signal that this thread will handle next.
  var nextSignal: Int? {
    if signals.pending.isEmpty, process.pendingSignals.isEmpty { return nil }
    func accepts(_ thread: GuestThread, _ signal: Int) -> Bool {
      !thread.signals.mask.has(Signal.set(of: signal))
    }
    let own: [Int] = signals.pending.map(\.signal).filter { accepts(self, $0) }
    // As on Linux, a signal for the process goes to its first thread that does not block it.
    let shared: [Int] = process.pendingSignals.map(\.signal).filter { signal in
      signal == SIGKILL || process.threads.first { accepts($0, signal) } === self
    }
    return own.first(where: Signal.faults.contains) ?? own.min() ?? shared.min()
  }

  var restartsAfterSignal: Bool {
    guard let signal = nextSignal else { return false }
    let action: Sigaction = process.actions[signal]
    return action.sa_flags.has(SA_RESTART) || action.ignores(signal)
  }

  var pendingSet: Int {
    (signals.pending + process.pendingSignals).reduce(0) { $0 | Signal.set(of: $1.signal) }
  }

  /// Removes the lowest pending signal of a set.
  func takeSignal(among set: Int) -> SignalInfo? {
    let signal: Int = (pendingSet & set).trailingZeroBitCount + 1
    if let index = signals.pending.firstIndex(where: { $0.signal == signal }) {
      return signals.pending.remove(at: index)
    }
    return process.pendingSignals.firstIndex { $0.signal == signal }
      .map { process.pendingSignals.remove(at: $0) }
  }

  var isOnSignalStack: Bool { signals.stack.contains(registers[.rsp].bounded - 1) }

  var signalStack: SignalStack {
    SignalStack(
      ss_sp: signals.stack.lowerBound,
      ss_flags: narrow(signals.stack.isEmpty ? SS_DISABLE : isOnSignalStack ? SS_ONSTACK : 0),
      ss_size: signals.stack.count)
  }
}

extension GuestProcess {
  /// Removes pending signals, also those of its threads. Returns whether there were any.
  @discardableResult
  func discardSignals(where isDiscarded: (SignalInfo) -> Bool) -> Bool {
    let hasAny: Bool = (pendingSignals + threads.flatMap(\.signals.pending)).contains(
      where: isDiscarded)
    pendingSignals.removeAll(where: isDiscarded)
    for thread in threads { thread.signals.pending.removeAll(where: isDiscarded) }
    return hasAny
  }
}

/// The layout of a `ucontext_t` on the stack of a handler.
package enum SignalFrame {
  private static let registersOffset: Int = 40
  fileprivate static let registerOrder: [Register] = [
    .r8, .r9, .r10, .r11, .r12, .r13, .r14, .r15, .rdi, .rsi, .rbp, .rbx, .rdx, .rax, .rcx, .rsp,
    .rip, .flags,
  ]
  static let maskOffset: Int = 296
  /// The `siginfo_t` follows the context, and then come the registers of `fxsave`.
  package static let infoOffset: Int = 304
  static let vectorsOffset: Int = 448
  static let vectorsSize: Int = 512
  /// The rest of those bytes describes the real processor.
  static let usedVectorsSize: Int = 416
  /// The bytes below the stack pointer that a function may use.
  package static let redZone: Int = 128

  package static func restore(_ registers: inout Registers, from frame: Bytes) {
    for (index, register) in registerOrder.enumerated() {
      registers[register] = frame.number(at: registersOffset + 8 * index)
    }
  }
}

// Signals reach a thread only when it returns from a call or a fault.
extension Kernel {
  private static let maxPendingSignals: Int = 4_096

  func send(_ info: SignalInfo, to target: GuestProcess, thread: GuestThread? = nil) {
    guard Signal.all ~= info.signal, let receiver = thread ?? target.threads.first else { return }
    if info.signal == SIGCONT || info.signal == SIGKILL {
      resume(target, tellsParent: info.signal == SIGCONT)
    }
    if Signal.stopping ~= info.signal { target.discardSignals { $0.signal == SIGCONT } }
    let isBlocked: Bool = receiver.signals.mask.has(Signal.set(of: info.signal))
    if !isBlocked, target.actions[info.signal].ignores(info.signal) { return }
    let queue: [SignalInfo] = thread?.signals.pending ?? target.pendingSignals
    guard queue.count < Self.maxPendingSignals, !queue.contains(where: { $0.absorbs(info) }) else {
      return
    }
    if let thread {
      thread.signals.pending.append(info)
    } else {
      target.pendingSignals.append(info)
    }
    if thread?.wait?.endsAtSignal == true { thread?.wake() }
    wakeForSignals(target)
    for file in target.descriptors.files where file is SignalFile {
      file.changed(POLLIN)
    }
  }

  private func resume(_ target: GuestProcess, tellsParent: Bool) {
    target.discardSignals { Signal.stopping ~= $0.signal }
    guard target.stopSignal.take() != nil else { return }
    for thread in target.threads where thread.wait == .stopped { thread.wake() }
    target.change = tellsParent ? .continued : nil
    if tellsParent { tellParent(of: target) }
  }

  /// Takes a signal that the current thread ignores, or that stops its process. A call then goes on
  /// waiting. Returns false for any other signal.
  func takeWithoutInterrupting(_ signal: Int) -> Bool {
    let action: Sigaction = process.actions[signal]
    guard action.ignores(signal) || action.stops(signal) else { return false }
    _ = current.takeSignal(among: Signal.set(of: signal))
    if action.stops(signal), process.stopSignal == nil {
      process.stopSignal = signal
      process.change = .stopped(signal: signal)
      tellParent(of: process)
    }
    return true
  }

  /// Lets each thread of a process look whether a pending signal is now its own.
  func wakeForSignals(_ target: GuestProcess) {
    if target.pendingSignals.isEmpty { return }
    for thread in target.threads where thread.wait?.endsAtSignal == true { thread.wake() }
  }

  /// Sends the signal of a fault, which the current thread can neither block nor ignore.
  func force(_ info: SignalInfo) {
    let isBlocked: Bool = current.signals.mask.has(Signal.set(of: info.signal))
    if isBlocked || process.actions[info.signal].ignores(info.signal) {
      return end(process, status: info.signal)
    }
    current.lastFault = info.signal
    current.signals.pending.append(info)
  }

  /// Prepares the current thread to run the handlers of its signals.
  package func deliverSignals() {
    let thread: GuestThread = current
    if thread.signals.maskAfterCall != nil, thread.registers[.rax] != -Errno.eintr.rawValue {
      restoreMask()
    }
    while thread.wait == nil, ending == nil, process.stopSignal == nil,
      let signal = thread.nextSignal
    {
      guard !takeWithoutInterrupting(signal),
        let info = thread.takeSignal(among: Signal.set(of: signal))
      else { continue }
      let action: Sigaction = process.actions[signal]
      if action.sa_handler != SIG_DFL {
        do { try enterHandler(action, info) } catch {
          end(process, status: SIGSEGV)
        }
      } else {
        end(process, status: signal)
      }
    }
    restoreMask()
  }

  private func restoreMask() {
    guard let mask = current.signals.maskAfterCall.take() else { return }
    current.signals.mask = mask
    wakeForSignals(process)
  }

  private func enterHandler(_ action: Sigaction, _ info: SignalInfo) throws(Errno) {
    let thread: GuestThread = current
    let changesStack: Bool =
      action.sa_flags.has(SA_ONSTACK) && !thread.signals.stack.isEmpty
      && !thread.isOnSignalStack
    let top: Int =
      changesStack
      ? thread.signals.stack.upperBound : thread.registers[.rsp].bounded - SignalFrame.redZone
    let vectors: Int = (top - SignalFrame.vectorsSize) & -64
    let frame: Int = vectors - SignalFrame.vectorsOffset
    memory.space.saveVectors()
    let faultAddress: Int = Signal.faults.contains(info.signal) ? info.address : 0
    let context: [Int] =
      [0, 0] + thread.signalStack.bytes.words
      + SignalFrame.registerOrder.map { thread.registers[$0] }
      + [thread.registers[.cs], 0, 0, 0, faultAddress, vectors]
    var bytes: Bytes = Bytes(words: context).resized(to: SignalFrame.maskOffset)
    bytes += Bytes(words: [thread.signals.maskAfterCall.take() ?? thread.signals.mask]) + info.bytes
    bytes = bytes.resized(to: SignalFrame.vectorsOffset)
    bytes += thread.context.vectors.resized(to: SignalFrame.usedVectorsSize)
    try memory.store(Bytes(words: [action.sa_restorer]) + bytes, at: (frame - 8).bounded)
    thread.signals.savedVectors[frame] = thread.context.vectors
    thread.context.vectors = []
    thread.context.loopLength = nil
    thread.registers[.rip] = action.sa_handler.bounded
    thread.registers[.rsp] = frame - 8
    thread.registers[.rax] = 0
    thread.registers[.rdi] = info.signal
    thread.registers[.rsi] = frame + SignalFrame.infoOffset
    thread.registers[.rdx] = frame
    thread.registers[.flags] = Registers.fixedFlags
    let own: Int = action.sa_flags.has(SA_NODEFER) ? 0 : Signal.set(of: info.signal)
    thread.signals.mask |= action.sa_mask | own
    if action.sa_flags.has(SA_RESETHAND) {
      process.actions[info.signal].sa_handler = SIG_DFL
    }
    wakeForSignals(process)
  }

  /// The handler may have changed the context in its frame.
  func sysSigreturn() -> Int {
    let thread: GuestThread = current
    thread.lastFault = nil
    let frame: Int = thread.registers[.rsp].bounded
    guard let context = try? memory.read(SignalFrame.infoOffset, at: frame) else {
      force(SignalInfo(SIGSEGV, from: nil))
      return 0
    }
    memory.space.saveVectors()
    if let saved = thread.signals.savedVectors.removeValue(forKey: frame) {
      thread.context.vectors = saved
    }
    SignalFrame.restore(&thread.registers, from: context)
    thread.registers[.flags] = thread.registers[.flags] & Registers.userFlags | Registers.fixedFlags
    thread.signals.mask = context.number(at: SignalFrame.maskOffset)
    wakeForSignals(process)
    return thread.registers[.rax]
  }
}
