/// A timer of `alarm`, `timer_create` or `timerfd_create`.
final class IntervalTimer {
  let clock: Clock.Kind
  /// A monotonic time.
  var deadline: Int = .never
  var interval: Int = 0
  /// Gets the number of times that the timer has expired.
  var onExpiry: (Int) -> Void = { _ in }

  init(_ clock: Clock.Kind) { self.clock = clock }

  func expire(at now: Int) {
    guard deadline <= now else { return }
    let count: Int = interval > 0 ? 1 + (now - deadline) / interval : 1
    let (next, overflows): (Int, Bool) = deadline.addingReportingOverflow(count * interval)
    deadline = interval > 0 && !overflows ? next : .never
    onExpiry(count)
  }

  func remaining(at now: Int) -> Int { deadline == .never ? 0 : max(deadline - now, 1) }

  /// An `itimerspec`, or with the unit of a microsecond an `itimerval`.
  func setting(at now: Int, unit: Int = 1) -> Bytes {
    Bytes(time: interval, unit: unit) + Bytes(time: remaining(at: now), unit: unit)
  }
}

// The calls on clocks and timers.
extension Kernel {
  private static let absoluteTime: Int = 1
  /// The key of a process's timer for `alarm` and `setitimer`.
  static let alarmTimer: Int = -1

  func timeCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    switch kind {
    case .clockGettime:
      try memory.store(Bytes(time: clock.read(Clock.Kind(number: call.int(0)))), at: call[1])
    case .clockGetres:
      _ = try Clock.Kind(number: call.int(0))
      try memory.storeIfWanted(Bytes(time: 1), at: call[1])
    case .gettimeofday:
      let time: Bytes = Bytes(time: clock.read(.wall), unit: Nanoseconds.microsecond)
      try memory.storeIfWanted(time, at: call[0])
      try memory.storeIfWanted(Bytes(zeros: 8), at: call[1])
    case .time:
      let seconds: Int = clock.read(.wall) / Nanoseconds.second
      try memory.storeIfWanted(Bytes(words: [seconds]), at: call[0])
      return seconds
    case .times:
      try memory.storeIfWanted(Bytes(zeros: 32), at: call[0])
      return clock.now / (10 * Nanoseconds.millisecond)
    case .pause: try wait(for: .time)
    case .nanosleep: try sleep(at: call[0], of: nil, restAt: call[1])
    case .clockNanosleep:
      let kind: Clock.Kind = try Clock.Kind(number: call.int(0))
      let isAbsolute: Bool = call.int(1).has(Self.absoluteTime)
      try sleep(at: call[2], of: isAbsolute ? kind : nil, restAt: isAbsolute ? 0 : call[3])
    default: return nil
    }
    return 0
  }

  private func sleep(at address: Int, of kind: Clock.Kind?, restAt rest: Int) throws(Errno) {
    guard address != 0 else { throw .efault }
    do { try wait(for: .time, until: deadline(at: address, of: kind)) } catch {
      if error == .eintr, let end = attempt.deadline {
        try memory.storeIfWanted(Bytes(time: end - clock.now), at: rest)
      }
      throw error
    }
  }

  func timerCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    let microsecond: Int = Nanoseconds.microsecond
    switch kind {
    case .alarm:
      let timer: IntervalTimer = alarm()
      let seconds: Int = call.int(0) & 0xFFFF_FFFF
      let old: Int = timer.remaining(at: clock.now)
      timer.interval = 0
      timer.deadline = seconds == 0 ? .never : deadline(after: seconds * Nanoseconds.second)
      return old == 0 ? 0 : max((old + Nanoseconds.second / 2) / Nanoseconds.second, 1)
    case .setitimer, .getitimer:
      guard 0...2 ~= call.int(0) else { throw .einval }
      // The other two are for profilers, and never expire.
      let timer: IntervalTimer = call.int(0) == 0 ? alarm() : IntervalTimer(.processor)
      if kind == .setitimer { return try set(timer, 0, call[1], call[2], unit: microsecond) }
      try memory.store(timer.setting(at: clock.now, unit: microsecond), at: call[1])
    case .timerCreate: try createTimer(call)
    case .timerSettime: return try set(findTimer(call.int(0)), call.int(1), call[2], call[3])
    case .timerGettime: try memory.store(findTimer(call.int(0)).setting(at: clock.now), at: call[1])
    case .timerGetoverrun: _ = try findTimer(call.int(0))
    case .timerDelete:
      _ = try findTimer(call.int(0))
      deleteTimers(of: process) { $0 == call.int(0) }
    case .timerfdCreate:
      let timer: IntervalTimer = IntervalTimer(try Clock.Kind(number: call.int(0)))
      return try install(TimerFile(timer, flags: call.int(1), self), flags: call.int(1))
    case .timerfdSettime:
      let file: TimerFile = try file(call.int(0), as: TimerFile.self)
      file.expirations = 0
      return try set(file.timer, call.int(1), call[2], call[3])
    case .timerfdGettime:
      let timer: IntervalTimer = try file(call.int(0), as: TimerFile.self).timer
      try memory.store(timer.setting(at: clock.now), at: call[1])
    default: return nil
    }
    return 0
  }

  private func set(_ timer: IntervalTimer, _ flags: Int, _ new: Int, _ old: Int, unit: Int = 1)
    throws(Errno) -> Int
  {
    let interval: Int = try memory.time(at: new, unit: unit)
    let first: Int = try memory.time(at: new + 16, unit: unit)
    try memory.storeIfWanted(timer.setting(at: clock.now, unit: unit), at: old)
    timer.interval = interval
    timer.deadline =
      first == 0
      ? .never
      : flags.has(Self.absoluteTime)
        ? clock.deadline(at: first, of: timer.clock) : deadline(after: first)
    timer.expire(at: clock.now)
    return 0
  }

  private func alarm() -> IntervalTimer {
    if let timer = process.timers[Self.alarmTimer] { return timer }
    return addTimer(Self.alarmTimer, .monotonic, sending: SignalInfo(Signal.alarm, from: nil))
  }

  private func findTimer(_ number: Int) throws(Errno) -> IntervalTimer {
    guard number >= 0, let timer = process.timers[number] else { throw .einval }
    return timer
  }

  private func createTimer(_ call: Call) throws(Errno) {
    let silent: Int = 1
    let toThread: Int = 4
    let kind: Clock.Kind = try Clock.Kind(number: call.int(0))
    let number: Int = (0...).first { process.timers[$0] == nil } ?? 0
    let standard: Bytes = Bytes([number, 0, Signal.alarm], size: 4)
    let event: Bytes = call[1] == 0 ? standard : try memory.read(20, at: call[1])
    let signal: Int = event.int32(at: 8)
    let method: Int = event.int32(at: 12)
    let thread: GuestThread? = process.threads.first { $0.id == event.int32(at: 16) }
    guard method == silent || Signal.all ~= signal, method != toThread || thread != nil else {
      throw .einval
    }
    try memory.store(int32: number, at: call[2])
    let info: SignalInfo = SignalInfo(signal, ofTimer: number, value: event.number(at: 0))
    // The timer of a profiler never expires.
    let isSilent: Bool = method == silent || kind == .processor
    addTimer(number, kind, sending: isSilent ? nil : info, to: method == toThread ? thread : nil)
  }

  @discardableResult
  private func addTimer(
    _ number: Int, _ kind: Clock.Kind, sending info: SignalInfo?, to thread: GuestThread? = nil
  ) -> IntervalTimer {
    let timer: IntervalTimer = IntervalTimer(kind)
    if let info {
      timer.onExpiry = { [unowned self, process] _ in send(info, to: process, thread: thread) }
      timers.append(timer)
    }
    process.timers[number] = timer
    return timer
  }

  func deleteTimers(of owner: GuestProcess, where isDeleted: (Int) -> Bool) {
    for (number, timer) in owner.timers where isDeleted(number) {
      owner.timers[number] = nil
      timers.removeAll { $0 === timer }
    }
  }
}
