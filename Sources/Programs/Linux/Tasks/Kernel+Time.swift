// The calls that read the clocks, and those that sleep.
extension Kernel {
  func sysClockGettime(id: Int, time: Int) throws(Errno) -> Int {
    try memory.store(Timespec(clock.read(Clock.Kind(id: id))), at: time)
  }

  func sysClockGetres(id: Int, resolution: Int) throws(Errno) -> Int {
    _ = try Clock.Kind(id: id)
    return try memory.storeIfWanted(Timespec(1).bytes, at: resolution)
  }

  func sysGettimeofday(time: Int, zone: Int) throws(Errno) -> Int {
    let now: Timespec = Timespec(clock.read(.wall), unit: Nanoseconds.microsecond)
    try memory.storeIfWanted(now.bytes, at: time)
    return try memory.storeIfWanted(Bytes(zeros: 8), at: zone)
  }

  func sysTime(address: Int) throws(Errno) -> Int {
    let seconds: Int = clock.read(.wall) / Nanoseconds.second
    try memory.storeIfWanted(Bytes(words: [seconds]), at: address)
    return seconds
  }

  func sysTimes(buffer: Int) throws(Errno) -> Int {
    let times: Tms = Tms(
      tms_utime: process.processorTime / Nanoseconds.tick,
      tms_cutime: process.processorTimeOfChildren / Nanoseconds.tick)
    try memory.storeIfWanted(times.bytes, at: buffer)
    return clock.now / Nanoseconds.tick
  }

  /// The clock claims to be synchronised, even if a fault has made it wrong.
  func sysAdjtimex(buffer: Int) throws(Errno) -> Int {
    let onlyReads: [UInt32] = [0, 0xA001]
    guard try onlyReads.contains(memory.load(Timex.self, at: buffer).modes) else {
      throw lack("the right to set its clock", .eperm)
    }
    let unit: Int = Nanoseconds.microsecond
    return try memory.store(
      Timex(time: Timespec(clock.read(.wall), unit: unit), tick: Nanoseconds.tick / unit),
      at: buffer)
  }

  func sysClockAdjtime(id: Int, buffer: Int) throws(Errno) -> Int {
    guard try Clock.Kind(id: id) == .wall else { throw .eopnotsupp }
    return try sysAdjtimex(buffer: buffer)
  }

  func sysNanosleep(time: Int, rest: Int) throws -> Int { try sleep(time, of: nil, rest: rest) }

  func sysClockNanosleep(id: Int, flags: Int, time: Int, rest: Int) throws -> Int {
    let kind: Clock.Kind = try Clock.Kind(id: id)
    if kind == .processor { throw lack("sleeping by CPU time", .einval) }
    return try flags.has(TIMER_ABSTIME)
      ? sleep(time, of: kind, rest: 0) : sleep(time, of: nil, rest: rest)
  }

  /// - Parameter kind: The clock of an absolute time.
  private func sleep(_ time: Int, of kind: Clock.Kind?, rest: Int) throws -> Int {
    guard time != 0 else { throw Errno.efault }
    do { try wait(for: .time, until: deadline(at: time, of: kind)) } catch Errno.eintr {
      try memory.storeIfWanted(Timespec(remainingTime).bytes, at: rest)
      throw Errno.eintr
    }
    return 0
  }
}
