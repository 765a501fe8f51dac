/// The kinds of signal. A set of signals is a word with one bit for each.
package enum Signal {
  static let all: ClosedRange<Int> = 1...64
  /// Those that the processor raises.
  package static let faults: [Int] = [SIGILL, SIGTRAP, SIGBUS, SIGFPE, SIGSEGV]
  package static let crashes: [Int] = faults + [SIGABRT]
  static let ignoredByDefault: [Int] = [SIGCHLD, SIGCONT, SIGURG, SIGWINCH]
  static let stopping: ClosedRange<Int> = SIGSTOP...SIGTTOU
  static let unblockable: Int = set(of: SIGKILL) | set(of: SIGSTOP)

  private static let names: [Substring] = """
    HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP \
    TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS
    """.split(separator: " ")

  static func set(of signal: Int) -> Int { 1 &<< (signal - 1) }

  static func name(of signal: Int) -> String {
    signal < SIGRTMIN ? "SIG" + names[signal - 1] : "signal \(signal)"
  }
}

/// A signal with its cause.
package struct SignalInfo {
  /// That of a `siginfo_t`, and of a `signalfd_siginfo`.
  static let size: Int = 128
  /// Also the code of `int3`, and of an instruction that a program may not use.
  package static let sentByKernel: Int = SI_KERNEL

  var record: Siginfo

  package var signal: Int { Int(record.si_signo) }
  private var code: Int { Int(record.si_code) }
  /// The address of a fault.
  var address: Int { Int(record.si_pid).asUInt32 | Int(record.si_uid) << 32 }

  init(_ signal: Int, code: Int, pid: Int = 0, uid: Int = 0, value: Int = 0) {
    record = Siginfo(
      si_signo: narrow(signal), si_code: narrow(code), si_pid: narrow(pid), si_uid: narrow(uid),
      si_value: value)
  }

  package init(fault signal: Int, code: Int, address: Int) {
    self.init(signal, code: code, pid: address, uid: address >> 32)
  }

  /// - Parameter sender: Nil for the kernel.
  init(_ signal: Int, from sender: (pid: Int, uid: Int)?, isForThread: Bool = false) {
    self.init(
      signal, code: sender == nil ? SI_KERNEL : isForThread ? SI_TKILL : SI_USER,
      pid: sender?.pid ?? 0, uid: sender?.uid ?? 0)
  }

  init(_ signal: Int, ofTimer number: Int, value: Int) {
    self.init(signal, code: SI_TIMER, pid: number, value: value)
  }

  init(changeOf child: GuestProcess, user: Int) {
    let (code, status): (Int, Int) =
      switch child.change {
      case .ended(let status): status.has(0xFF) ? (CLD_KILLED, status) : (CLD_EXITED, status >> 8)
      case .stopped(let signal): (CLD_STOPPED, signal)
      case .continued, nil: (CLD_CONTINUED, SIGCONT)
      }
    self.init(
      child.hasEnded ? child.exitSignal : SIGCHLD, code: code, pid: child.id, uid: user,
      value: status)
  }

  /// For the change of a child, the result of `wait`.
  var waitStatus: Int {
    switch code {
    case CLD_EXITED: record.si_value << 8
    case CLD_STOPPED: record.si_value << 8 | 0x7F
    case CLD_CONTINUED: 0xFFFF
    default: record.si_value
    }
  }

  var bytes: Bytes { record.bytes.resized(to: Self.size) }

  var bytesForDescriptor: Bytes {
    var info: SignalfdSiginfo = SignalfdSiginfo(
      ssi_signo: record.si_signo, ssi_code: record.si_code)
    if code == SI_TIMER {
      (info.ssi_tid, info.ssi_overrun) = (record.si_pid, record.si_uid)
    } else {
      (info.ssi_pid, info.ssi_uid) = (record.si_pid, record.si_uid)
    }
    if code < 0 {
      (info.ssi_int, info.ssi_ptr) = (narrow(record.si_value), record.si_value)
    } else {
      info.ssi_status = narrow(record.si_value)
    }
    return info.bytes.resized(to: Self.size)
  }

  var mayBeTrappedInstruction: Bool { signal == SIGSEGV && code == SI_KERNEL }

  /// The address of an access that a page's protection has refused.
  var deniedAddress: Int? { signal == SIGSEGV && code == SEGV_ACCERR ? address : nil }

  func isOfSameTimer(as other: SignalInfo) -> Bool {
    code == SI_TIMER && other.code == SI_TIMER && record.si_pid == other.record.si_pid
  }

  /// Whether a further signal would merge with this one. The real-time signals are queued.
  func absorbs(_ other: SignalInfo) -> Bool { signal == other.signal && signal < SIGRTMIN }
}

extension Sigaction {
  var forgetsChildren: Bool { sa_handler == SIG_IGN || sa_flags.has(SA_NOCLDWAIT) }

  func ignores(_ signal: Int) -> Bool {
    sa_handler == SIG_IGN || sa_handler == SIG_DFL && Signal.ignoredByDefault.contains(signal)
  }

  func stops(_ signal: Int) -> Bool { sa_handler == SIG_DFL && Signal.stopping ~= signal }
}

/// The part of the signals' state that belongs to one thread.
struct ThreadSignals {
  var mask: Int = 0 { didSet { mask &= ~Signal.unblockable } }
  /// The mask that returns after a call such as `ppoll`.
  var maskAfterCall: Int?
  var pending: [SignalInfo] = []
  /// The stack of `sigaltstack`; empty if there is none.
  var stack: Range<Int> = 0..<0
  /// The vector registers of each interrupted context, by the address of its frame. A frame has
  /// only the oldest ones, so that its size is the same on every processor.
  var savedVectors: [Int: Bytes] = [:]

  mutating func inheritStack(from parent: ThreadSignals) {
    stack = parent.stack
    savedVectors = parent.savedVectors
  }
}
