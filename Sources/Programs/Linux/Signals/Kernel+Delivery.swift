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
      process.threads.first { accepts($0, signal) } === self
    }
    return own.first(where: Signal.faults.contains) ?? own.min() ?? shared.min()
  }

  var restartsAfterSignal: Bool {
    guard let signal = nextSignal else { return false }
    let action: SignalAction = process.actions[signal]
    return action.flags.has(SignalAction.restartsCalls) || action.ignores(signal)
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

  /// A `stack_t`.
  var signalStackWords: [Int] {
    let state: Int =
      signals.stack.isEmpty ? SignalFrame.stackIsOff : isOnSignalStack ? SignalFrame.isOnStack : 0
    return [signals.stack.lowerBound, state, signals.stack.count]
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
  static let isOnStack: Int = 1
  static let stackIsOff: Int = 2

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
      file.changed(PollEvent.readable)
    }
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
    while thread.wait == nil, ending == nil, let signal = thread.nextSignal,
      let info = thread.takeSignal(among: Signal.set(of: signal))
    {
      let action: SignalAction = process.actions[signal]
      if action.ignores(signal) { continue }
      if action.handler != SignalAction.standard {
        do { try enterHandler(action, info) } catch {
          end(process, status: Signal.segmentationFault)
        }
      } else if Signal.stopping ~= signal {
        engine.report(lack: "a way to stop a process")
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

  private func enterHandler(_ action: SignalAction, _ info: SignalInfo) throws(Errno) {
    let thread: GuestThread = current
    let changesStack: Bool =
      action.flags.has(SignalAction.usesOtherStack) && !thread.signals.stack.isEmpty
      && !thread.isOnSignalStack
    let top: Int =
      changesStack
      ? thread.signals.stack.upperBound : thread.registers[.rsp].bounded - SignalFrame.redZone
    let vectors: Int = (top - SignalFrame.vectorsSize) & -64
    let frame: Int = vectors - SignalFrame.vectorsOffset
    memory.space.saveVectors()
    let faultAddress: Int = Signal.faults.contains(info.signal) ? info.details.number(at: 0) : 0
    let context: [Int] =
      [0, 0] + thread.signalStackWords + SignalFrame.registerOrder.map { thread.registers[$0] }
      + [thread.registers[.cs], 0, 0, 0, faultAddress, vectors]
    var bytes: Bytes = Bytes(words: context).resized(to: SignalFrame.maskOffset)
    bytes += Bytes(words: [thread.signals.maskAfterCall.take() ?? thread.signals.mask]) + info.bytes
    bytes = bytes.resized(to: SignalFrame.vectorsOffset)
    bytes += thread.context.vectors.resized(to: SignalFrame.usedVectorsSize)
    try memory.store(Bytes(words: [action.restorer]) + bytes, at: (frame - 8).bounded)
    thread.signals.savedVectors[frame] = thread.context.vectors
    thread.context.vectors = []
    thread.context.loopLength = nil
    thread.registers[.rip] = action.handler.bounded
    thread.registers[.rsp] = frame - 8
    thread.registers[.rax] = 0
    thread.registers[.rdi] = info.signal
    thread.registers[.rsi] = frame + SignalFrame.infoOffset
    thread.registers[.rdx] = frame
    thread.registers[.flags] = Registers.fixedFlags
    let own: Int = action.flags.has(SignalAction.staysUnblocked) ? 0 : Signal.set(of: info.signal)
    thread.signals.mask |= action.mask | own
    if action.flags.has(SignalAction.resetsHandler) {
      process.actions[info.signal].handler = SignalAction.standard
    }
    wakeForSignals(process)
  }

  /// `rt_sigreturn`. The handler may have changed the context in its frame.
  func leaveHandler() -> Int {
    let thread: GuestThread = current
    let frame: Int = thread.registers[.rsp].bounded
    guard let context = try? memory.read(SignalFrame.infoOffset, at: frame) else {
      force(SignalInfo(Signal.segmentationFault, from: nil))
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
