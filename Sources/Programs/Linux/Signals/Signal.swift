/// The numbers of signals. A set of signals is a word with one bit for each.
package enum Signal {
  static let all: ClosedRange<Int> = 1...64
  package static let interrupt: Int = 2
  package static let illegalInstruction: Int = 4
  package static let trap: Int = 5
  static let abort: Int = 6
  package static let busError: Int = 7
  package static let arithmeticError: Int = 8
  static let kill: Int = 9
  package static let segmentationFault: Int = 11
  static let brokenPipe: Int = 13
  static let alarm: Int = 14
  static let terminate: Int = 15
  static let child: Int = 17
  static let stop: Int = 19
  /// From here on, each signal is queued.
  static let firstRealTime: Int = 32

  /// Those that the processor raises.
  package static let faults: [Int] = [
    illegalInstruction, trap, busError, arithmeticError, segmentationFault,
  ]
  package static let crashes: [Int] = faults + [abort]
  /// CHLD, CONT, URG and WINCH.
  static let ignoredByDefault: [Int] = [child, 18, 23, 28]
  static let stopping: ClosedRange<Int> = stop...22
  static let unblockable: Int = set(of: kill) | set(of: stop)

  private static let names: [Substring] = """
    HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP \
    TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS
    """.split(separator: " ")

  static func set(of signal: Int) -> Int { 1 &<< (signal - 1) }

  static func name(of signal: Int) -> String {
    signal < firstRealTime ? "SIG" + names[signal - 1] : "signal \(signal)"
  }
}

/// A signal with its cause, as in `siginfo_t`.
package struct SignalInfo {
  static let size: Int = 128
  private static let sentByUser: Int = 0
  private static let accessDenied: Int = 2
  private static let sentByTimer: Int = -2
  private static let sentToThread: Int = -6
  /// Also the code of `int3`, and of an instruction that a program may not use.
  package static let sentByKernel: Int = 0x80

  package let signal: Int
  package private(set) var code: Int
  /// The fields whose meaning depends on the code.
  private(set) var details: Bytes = []

  package init(fault signal: Int, code: Int, address: Int) {
    self.signal = signal
    self.code = code
    details = Bytes(words: [address])
  }

  /// - Parameter sender: The IDs of the process and its user; nil for the kernel.
  init(_ signal: Int, from sender: [Int]?, isForThread: Bool = false) {
    self.signal = signal
    code = sender == nil ? Self.sentByKernel : isForThread ? Self.sentToThread : Self.sentByUser
    details = Bytes(sender ?? [], size: 4)
  }

  /// Takes the record of `sigqueue`.
  init(_ signal: Int, record: Bytes) {
    self.signal = signal
    code = record.int32(at: 8)
    details = Bytes(record.dropFirst(16))
  }

  init(_ signal: Int, ofTimer number: Int, value: Int) {
    self.signal = signal
    code = Self.sentByTimer
    details = Bytes(words: [number, value])
  }

  init(endOf child: GuestProcess, user: Int) {
    let status: Int = child.status ?? 0
    let exited: Int = 1
    let killed: Int = 2
    signal = child.exitSignal
    code = status.has(0xFF) ? killed : exited
    details = Bytes([child.id, user, code == killed ? status : status >> 8], size: 4)
  }

  var bytes: Bytes { (Bytes([signal, 0, code, 0], size: 4) + details).resized(to: Self.size) }

  /// A `signalfd_siginfo`, with the sender and a child's status.
  var bytesForDescriptor: Bytes {
    let head: Bytes = Bytes([signal, 0, code], size: 4) + details.resized(to: 8)
    return (head.resized(to: 40) + Bytes([details.int32(at: 8)], size: 4)).resized(to: Self.size)
  }

  var mayBeTrappedInstruction: Bool {
    signal == Signal.segmentationFault && code == Self.sentByKernel
  }

  /// The address of an access that a page's protection has refused.
  var deniedAddress: Int? {
    signal == Signal.segmentationFault && code == Self.accessDenied ? details.number(at: 0) : nil
  }

  /// Whether a further signal of this kind would merge with this one.
  func absorbs(_ other: SignalInfo) -> Bool {
    signal == other.signal
      && (signal < Signal.firstRealTime || code == Self.sentByTimer && details == other.details)
  }
}

/// What a process does at a signal, as in Linux's own `sigaction`.
struct SignalAction {
  static let standard: Int = 0
  static let ignored: Int = 1
  static let noZombies: Int = 2
  static let usesOtherStack: Int = 0x0800_0000
  static let restartsCalls: Int = 0x1000_0000
  static let staysUnblocked: Int = 0x4000_0000
  static let resetsHandler: Int = 0x8000_0000

  var handler: Int = standard
  var flags: Int = 0
  /// The address to which the handler returns.
  var restorer: Int = 0
  var mask: Int = 0

  var forgetsChildren: Bool { handler == Self.ignored || flags.has(Self.noZombies) }

  func ignores(_ signal: Int) -> Bool {
    handler == Self.ignored || handler == Self.standard && Signal.ignoredByDefault.contains(signal)
  }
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
