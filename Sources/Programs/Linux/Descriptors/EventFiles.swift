/// An `eventfd`.
final class Counter: OpenFile {
  private static let maxValue: UInt = .max - 1

  private var value: UInt
  private let isSemaphore: Bool

  init(_ value: Int, flags: Int, _ kernel: Kernel) {
    self.value = UInt(value)
    isSemaphore = flags.has(1)
    super.init(flags: OpenFlag.readWrite | flags & OpenFlag.nonblocking, kernel)
  }

  override var keepsBorders: Bool { true }

  override var events: Int {
    (value > 0 ? PollEvent.readable : 0) | (value < Self.maxValue ? PollEvent.writable : 0)
  }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    guard count >= 8 else { throw .einval }
    guard value > 0 else { throw .eagain }
    let taken: UInt = isSemaphore ? 1 : value
    value -= taken
    changed(PollEvent.writable)
    return Bytes(words: [Int(bitPattern: taken)])
  }

  override func write(_ bytes: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    let added: UInt = UInt(bitPattern: bytes.number(at: 0))
    guard bytes.count >= 8, added <= Self.maxValue else { throw .einval }
    guard added <= Self.maxValue - value else { throw .eagain }
    value += added
    changed(PollEvent.readable)
    return 8
  }
}

/// A `timerfd`.
final class TimerFile: OpenFile {
  let timer: IntervalTimer
  var expirations: Int = 0

  init(_ timer: IntervalTimer, flags: Int, _ kernel: Kernel) {
    self.timer = timer
    super.init(flags: OpenFlag.readWrite | flags & OpenFlag.nonblocking, kernel)
    kernel.timers.append(timer)
    timer.onExpiry = { [unowned self] count in
      expirations += count
      changed(PollEvent.readable)
    }
  }

  override var events: Int { expirations > 0 ? PollEvent.readable : 0 }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    guard count >= 8 else { throw .einval }
    guard expirations > 0 else { throw .eagain }
    defer { expirations = 0 }
    return Bytes(words: [expirations])
  }

  override func close() { kernel.timers.removeAll { $0 === timer } }
}

/// A `signalfd`. It has the signals of the thread that asks.
final class SignalFile: OpenFile {
  var set: Int

  init(_ set: Int, flags: Int, _ kernel: Kernel) {
    self.set = set
    super.init(flags: OpenFlag.readWrite | flags & OpenFlag.nonblocking, kernel)
  }

  override var events: Int { kernel.current.pendingSet.has(set) ? PollEvent.readable : 0 }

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
