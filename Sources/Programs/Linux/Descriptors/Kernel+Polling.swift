// The calls that wait for several descriptors.
extension Kernel {
  private func deadline(afterMilliseconds count: Int) -> Deadline {
    count < 0 ? .never : deadline(after: count * Nanoseconds.millisecond)
  }

  // MARK: epoll

  func sysEpollCreate(size: Int) throws(Errno) -> Int {
    guard size > 0 else { throw .einval }
    return try sysEpollCreate1(flags: 0)
  }

  func sysEpollCreate1(flags: Int) throws(Errno) -> Int {
    try require(flags, among: O_CLOEXEC)
    return try install(Epoll(flags: O_RDWR, self), flags: flags)
  }

  func sysEpollCtl(epfd: Int, operation number: Int, fd: Int, event: Int) throws(Errno) -> Int {
    let target: OpenFile = try file(fd)
    let epoll: Epoll = try file(epfd, as: Epoll.self)
    guard let operation = EpollOperation(rawValue: number) else { throw .einval }
    let wanted: EpollEvent = operation == .EPOLL_CTL_DEL ? EpollEvent() : try memory.load(at: event)
    try epoll.change(operation, target, descriptor: fd, wanted)
    return 0
  }

  func sysEpollWait(epfd: Int, events: Int, count: Int, timeout: Int) throws -> Int {
    try waitForEvents(of: epfd, events, count, until: deadline(afterMilliseconds: timeout))
  }

  func sysEpollPwait(epfd: Int, events: Int, count: Int, timeout: Int, mask: Int) throws -> Int {
    try useMaskDuringCall(at: mask)
    return try sysEpollWait(epfd: epfd, events: events, count: count, timeout: timeout)
  }

  func sysEpollPwait2(epfd: Int, events: Int, count: Int, timeout: Int, mask: Int) throws -> Int {
    try useMaskDuringCall(at: mask)
    return try waitForEvents(of: epfd, events, count, until: deadline(at: timeout))
  }

  private func waitForEvents(of epfd: Int, _ address: Int, _ count: Int, until end: Deadline) throws
    -> Int
  {
    guard let epoll = try heldFile(epfd) as? Epoll, count > 0 else { throw Errno.einval }
    let size: Int = EpollEvent.size
    let room: Int = memory.reach(from: address, upTo: count * size, PROT_WRITE) / size
    if room == 0, epoll.events != 0 { throw Errno.efault }
    let events: [EpollEvent] = epoll.takeEvents(limit: room)
    if events.isEmpty { try wait(for: .event, until: end) }
    try memory.store(events.flatMap(\.bytes), at: address)
    return events.count
  }

  // MARK: poll

  func sysPoll(fds: Int, count: Int, timeout: Int) throws -> Int {
    try poll(fds, count, until: deadline(afterMilliseconds: timeout))
  }

  func sysPpoll(fds: Int, count: Int, timeout: Int, mask: Int) throws -> Int {
    try useMaskDuringCall(at: mask)
    return try leavingRest(ofTimeoutAt: timeout, unit: 1) { try poll(fds, count, until: $0) }
  }

  private func poll(_ address: Int, _ count: Int, until end: Deadline) throws -> Int {
    guard count <= process.descriptors.limit else { throw Errno.einval }
    var records: [Pollfd] = try memory.load(count, at: address)
    for (index, record) in records.enumerated() {
      let wanted: Int = Int(record.events) | POLLERR | POLLHUP
      let events: Int? = (try? file(Int(record.fd))).map { $0.events & wanted }
      records[index].revents = narrow(record.fd < 0 ? 0 : events ?? POLLNVAL)
    }
    let readyCount: Int = records.count { $0.revents != 0 }
    if readyCount == 0 { try wait(for: .event, until: end) }
    try memory.store(records.flatMap(\.bytes), at: address)
    return readyCount
  }

  // MARK: select

  /// The events that count for each of the three sets of `select`.
  private static let selectedEvents: [Int] = [
    POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI,
  ]

  func sysSelect(count: Int, reading: Int, writing: Int, urgent: Int, timeout: Int) throws -> Int {
    try leavingRest(ofTimeoutAt: timeout, unit: Nanoseconds.microsecond) {
      try select(count, [reading, writing, urgent], until: $0)
    }
  }

  func sysPselect(count: Int, reading: Int, writing: Int, urgent: Int, timeout: Int, mask: Int)
    throws -> Int
  {
    if mask != 0 { try useMaskDuringCall(at: memory.word(at: mask).bounded) }
    return try leavingRest(ofTimeoutAt: timeout, unit: 1) {
      try select(count, [reading, writing, urgent], until: $0)
    }
  }

  /// Linux replaces these timeouts by the rest of their time, even after a signal.
  private func leavingRest(ofTimeoutAt address: Int, unit: Int, _ body: (Deadline) throws -> Int)
    throws -> Int
  {
    if address == 0 { return try body(.never) }
    let duration: Int = try memory.load(Timespec.self, at: address).duration(unit: unit)
    defer {
      if attempt.deadline != nil, current.wait == nil {
        _ = try? memory.store(Timespec(remainingTime, unit: unit), at: address)
      }
    }
    return try body(deadline(after: duration))
  }

  private func select(_ count: Int, _ addresses: [Int], until end: Deadline) throws -> Int {
    guard count >= 0 else { throw Errno.einval }
    // Linux looks no further than its table of descriptors, which has room for at least 64.
    let limit: Int = min(count, max(process.descriptors.entries.count, 1).roundedUp(to: 1_024))
    var sets: [Bytes] = []
    var readyCount: Int = 0
    for (address, events) in zip(addresses, Self.selectedEvents) {
      var set: Bytes = address == 0 ? [] : try memory.read(limit.roundedUp(to: 64) / 8, at: address)
      for descriptor in 0..<8 * set.count where set[descriptor / 8] >> (descriptor % 8) & 1 != 0 {
        if descriptor < limit, try anyFile(descriptor).events.has(events) {
          readyCount += 1
        } else {
          set[descriptor / 8] ^= 1 << (descriptor % 8)
        }
      }
      sets.append(set)
    }
    if readyCount == 0 { try wait(for: .event, until: end) }
    for (address, set) in zip(addresses, sets) { try memory.store(set, at: address) }
    return readyCount
  }
}
