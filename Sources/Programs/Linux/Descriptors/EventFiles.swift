/// An `eventfd`.
final class Counter: OpenFile {
  private static let maxValue: UInt = .max - 1

  private var value: UInt
  private let isSemaphore: Bool

  init(_ value: Int, flags: Int, _ kernel: Kernel) {
    self.value = UInt(value)
    isSemaphore = flags.has(EFD_SEMAPHORE)
    super.init(flags: O_RDWR | flags & O_NONBLOCK, kernel)
  }

  override var keepsMessageBoundaries: Bool { true }

  override var events: Int {
    (value > 0 ? POLLIN : 0) | (value < Self.maxValue ? POLLOUT : 0)
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    guard count >= 8 else { throw .einval }
    guard value > 0 else { throw .eagain }
    let taken: UInt = isSemaphore ? 1 : value
    value -= taken
    changed(POLLOUT)
    return Bytes(words: [Int(bitPattern: taken)])
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    let added: UInt = UInt(bitPattern: bytes.number(at: 0))
    guard bytes.count >= 8, added <= Self.maxValue else { throw .einval }
    guard added <= Self.maxValue - value else { throw .eagain }
    value += added
    changed(POLLIN)
    return 8
  }
}

/// A `timerfd`.
final class TimerFile: OpenFile {
  let timer: IntervalTimer
  private var expirations: Int = 0
  /// Whether the wall clock has jumped since it was set with `TFD_TIMER_CANCEL_ON_SET`.
  private var isCancelled: Bool = false

  init(_ timer: IntervalTimer, flags: Int, _ kernel: Kernel) {
    self.timer = timer
    super.init(flags: O_RDWR | flags & O_NONBLOCK, kernel)
    kernel.timers.append(timer)
    timer.onExpiry = { [unowned self] count in
      expirations += count
      changed(POLLIN)
    }
  }

  func reset(cancelsAtClockStep: Bool) {
    expirations = 0
    isCancelled = false
    timer.onClockStep = nil
    guard cancelsAtClockStep else { return }
    timer.onClockStep = { [unowned self] in
      isCancelled = true
      changed(POLLIN)
    }
  }

  override var events: Int { expirations > 0 || isCancelled ? POLLIN : 0 }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    guard count >= 8 else { throw .einval }
    defer { (expirations, isCancelled) = (0, false) }
    guard !isCancelled else { throw .ecanceled }
    guard expirations > 0 else { throw .eagain }
    return Bytes(words: [expirations])
  }

  override func close() { kernel.timers.removeAll { $0 === timer } }
}

/// A `signalfd`. It has the signals of the thread that asks.
final class SignalFile: OpenFile {
  var set: Int

  init(_ set: Int, flags: Int, _ kernel: Kernel) {
    self.set = set
    super.init(flags: O_RDWR | flags & O_NONBLOCK, kernel)
  }

  override var events: Int { kernel.current.pendingSet.has(set) ? POLLIN : 0 }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    guard count >= SignalInfo.size else { throw .einval }
    var records: Bytes = []
    while records.count + SignalInfo.size <= count, let info = kernel.current.takeSignal(among: set)
    {
      records += info.bytesForDescriptor
    }
    if records.isEmpty { throw .eagain }
    return records
  }
}
