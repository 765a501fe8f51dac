/// A timer of `setitimer`, `timer_create` or `timerfd_create`.
final class IntervalTimer {
  let kind: Clock.Kind
  var deadline: Deadline = .never
  var interval: Int = 0
  /// The expirations that its latest signal has stood for, besides the first.
  var overruns: Int = 0
  /// Gets the number of times that the timer has expired.
  var onExpiry: (Int) -> Void = { _ in }
  /// Nil unless a step of the wall clock concerns it.
  var onClockStep: (() -> Void)?

  init(_ kind: Clock.Kind) { self.kind = kind }

  func expire(by clock: Clock) {
    let lateness: Int = clock.peek(deadline.clock) - deadline.time
    guard deadline != .never, lateness >= 0 else { return }
    let count: Int = interval > 0 ? 1 + lateness / interval : 1
    let (next, overflows): (Int, Bool) = deadline.time.addingReportingOverflow(count * interval)
    deadline = interval > 0 && !overflows ? Deadline(next, on: deadline.clock) : .never
    onExpiry(count)
  }

  func remaining(by clock: Clock) -> Int {
    deadline == .never ? 0 : max(deadline.time - clock.peek(deadline.clock), 1)
  }

  /// With the unit of a microsecond, it is an `itimerval`.
  func setting(by clock: Clock, unit: Int = 1) -> Itimerspec {
    let rest: Int = remaining(by: clock)
    return Itimerspec(
      it_interval: Timespec(interval, unit: unit),
      it_value: Timespec(rest == 0 ? 0 : max(rest, unit), unit: unit))
  }
}

// The calls on timers.
extension Kernel {
  // MARK: The three timers of a process

  func sysAlarm(seconds: Int) throws(Errno) -> Int {
    let timer: IntervalTimer = try ownTimer(0)
    let old: Int = timer.remaining(by: clock)
    timer.interval = 0
    timer.deadline = seconds == 0 ? .never : deadline(after: seconds.asUInt32 * Nanoseconds.second)
    return old == 0 ? 0 : max((old + Nanoseconds.second / 2) / Nanoseconds.second, 1)
  }

  func sysGetitimer(which: Int, value: Int) throws(Errno) -> Int {
    try memory.store(ownTimer(which).setting(by: clock, unit: Nanoseconds.microsecond), at: value)
  }

  func sysSetitimer(which: Int, new: Int, old: Int) throws(Errno) -> Int {
    let setting: Itimerspec = new == 0 ? Itimerspec() : try memory.load(at: new)
    return try set(ownTimer(which), to: setting, flags: 0, old: old, unit: Nanoseconds.microsecond)
  }

  /// - Parameter which: 0 for real time, and 1 or 2 for CPU time.
  private func ownTimer(_ which: Int) throws(Errno) -> IntervalTimer {
    let signals: [Int] = [SIGALRM, SIGVTALRM, SIGPROF]
    guard signals.indices.contains(which) else { throw .einval }
    if let timer = process.timers[-1 - which] { return timer }
    let timer: IntervalTimer = addTimer(-1 - which, which == 0 ? .monotonic : .processor)
    timer.onExpiry = { [unowned self, process] _ in
      send(SignalInfo(signals[which], from: nil), to: process)
    }
    return timer
  }

  // MARK: The timers of POSIX

  func sysTimerCreate(id: Int, event: Int, result: Int) throws(Errno) -> Int {
    let kind: Clock.Kind = try Clock.Kind(id: id)
    let number: Int = (0...).first { process.timers[$0] == nil } ?? 0
    let wish: Sigevent =
      event == 0
      ? Sigevent(sigev_value: number, sigev_signo: narrow(SIGALRM)) : try memory.load(at: event)
    let isForThread: Bool = wish.sigev_notify == SIGEV_THREAD_ID
    let thread: GuestThread? = process.threads.first {
      isForThread && $0.id == wish.sigev_notify_thread_id
    }
    guard wish.sigev_notify == SIGEV_NONE || Signal.all ~= Int(wish.sigev_signo),
      isForThread ? thread != nil : 0...2 ~= wish.sigev_notify
    else { throw .einval }
    try memory.store(int32: number, at: result)
    let timer: IntervalTimer = addTimer(number, kind)
    guard wish.sigev_notify != SIGEV_NONE else { return 0 }
    timer.onExpiry = { [unowned self, unowned timer, process] count in
      var info: SignalInfo = SignalInfo(
        Int(wish.sigev_signo), ofTimer: number, value: wish.sigev_value)
      // While its signal waits, a timer only counts.
      let isPending: Bool = process.discardSignals(where: info.isOfSameTimer)
      timer.overruns = min((isPending ? timer.overruns : -1) + count, Int(Int32.max))
      info.record.si_uid = narrow(timer.overruns)
      send(info, to: process, thread: thread)
    }
    return 0
  }

  func sysTimerSettime(id: Int, flags: Int, new: Int, old: Int) throws(Errno) -> Int {
    guard new != 0 else { throw .einval }
    return try set(findTimer(id), to: memory.load(at: new), flags: flags, old: old)
  }

  func sysTimerGettime(id: Int, value: Int) throws(Errno) -> Int {
    try memory.store(findTimer(id).setting(by: clock), at: value)
  }

  func sysTimerGetoverrun(id: Int) throws(Errno) -> Int { try findTimer(id).overruns }

  func sysTimerDelete(id: Int) throws(Errno) -> Int {
    _ = try findTimer(id)
    deleteTimers(of: process) { $0 == id }
    return 0
  }

  private func findTimer(_ id: Int) throws(Errno) -> IntervalTimer {
    guard id >= 0, let timer = process.timers[id] else { throw .einval }
    return timer
  }

  private func addTimer(_ key: Int, _ kind: Clock.Kind) -> IntervalTimer {
    let timer: IntervalTimer = IntervalTimer(kind)
    if kind == .processor { processorTimers.append(timer) } else { timers.append(timer) }
    process.timers[key] = timer
    return timer
  }

  func deleteTimers(of owner: GuestProcess, where isDeleted: (Int) -> Bool) {
    for (key, timer) in owner.timers where isDeleted(key) {
      owner.timers[key] = nil
      timers.removeAll { $0 === timer }
      processorTimers.removeAll { $0 === timer }
    }
  }

  // MARK: Timers with a descriptor

  func sysTimerfdCreate(id: Int, flags: Int) throws(Errno) -> Int {
    try require(flags, among: O_CLOEXEC | O_NONBLOCK)
    let kind: Clock.Kind = try Clock.Kind(id: id)
    guard kind != .processor else { throw .einval }
    return try install(TimerFile(IntervalTimer(kind), flags: flags, self), flags: flags)
  }

  func sysTimerfdSettime(fd: Int, flags: Int, new: Int, old: Int) throws(Errno) -> Int {
    try require(flags, among: TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET)
    let file: TimerFile = try file(fd, as: TimerFile.self)
    let setting: Itimerspec = try memory.load(at: new)
    file.reset(
      cancelsAtClockStep: flags == TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET
        && file.timer.kind == .wall)
    return try set(file.timer, to: setting, flags: flags, old: old)
  }

  func sysTimerfdGettime(fd: Int, value: Int) throws(Errno) -> Int {
    try memory.store(file(fd, as: TimerFile.self).timer.setting(by: clock), at: value)
  }

  private func set(_ timer: IntervalTimer, to new: Itimerspec, flags: Int, old: Int, unit: Int = 1)
    throws(Errno) -> Int
  {
    let interval: Int = try new.it_interval.duration(unit: unit)
    let first: Int = try new.it_value.duration(unit: unit)
    try memory.storeIfWanted(timer.setting(by: clock, unit: unit).bytes, at: old)
    // A step of the wall clock moves only an absolute time.
    let kind: Clock.Kind =
      timer.kind == .wall && !flags.has(TIMER_ABSTIME) ? .monotonic : timer.kind
    let start: Int = flags.has(TIMER_ABSTIME) ? 0 : clock.peek(kind)
    timer.interval = interval
    timer.deadline = first == 0 ? .never : Deadline(start + first, on: kind)
    timer.expire(by: clock)
    return 0
  }
}
