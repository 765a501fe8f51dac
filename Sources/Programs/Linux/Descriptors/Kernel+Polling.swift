// The calls that wait for several descriptors.
extension Kernel {
  func pollCall(_ kind: SystemCall, _ call: Call) throws(Errno) -> Int? {
    switch kind {
    case .epollWait, .epollPwait, .epollPwait2:
      if kind != .epollWait { try useMaskDuringCall(at: call[4]) }
      let end: Int =
        kind == .epollPwait2 ? try deadline(at: call[3]) : deadline(afterMilliseconds: call.int(3))
      return try waitForEvents(call, until: end)
    case .epollCtl:
      let target: OpenFile = try file(call.int(2))
      let epoll: Epoll = try file(call.int(0), as: Epoll.self)
      guard let operation = Epoll.Operation(rawValue: call.int(1)) else { throw .einval }
      let event: Bytes = operation == .remove ? [] : try memory.read(Epoll.eventSize, at: call[3])
      try epoll.change(operation, target, descriptor: call.int(2), event: event)
      return 0
    case .epollCreate, .epollCreate1:
      let epoll: Epoll = Epoll(flags: OpenFlag.readWrite, self)
      return try install(epoll, flags: kind == .epollCreate ? 0 : call.int(0))
    case .poll: return try poll(call, until: deadline(afterMilliseconds: call.int(2)))
    case .ppoll:
      try useMaskDuringCall(at: call[3])
      return try poll(call, until: deadline(at: call[2]))
    case .select: return try select(call, unit: Nanoseconds.microsecond)
    case .pselect6:
      if call[5] != 0 { try useMaskDuringCall(at: memory.word(at: call[5]).bounded) }
      return try select(call, unit: 1)
    default: return nil
    }
  }

  private func deadline(afterMilliseconds count: Int) -> Int {
    count < 0 ? .never : deadline(after: count * Nanoseconds.millisecond)
  }

  private func waitForEvents(_ call: Call, until end: Int) throws(Errno) -> Int {
    guard let epoll = try heldFile(call.int(0)) as? Epoll, call.int(2) > 0 else { throw .einval }
    let size: Int = call.int(2) * Epoll.eventSize
    let room: Int = memory.reach(from: call[1], upTo: size, Protection.write) / Epoll.eventSize
    if room == 0, epoll.events != 0 { throw .efault }
    let records: Bytes = epoll.takeEvents(limit: room)
    if records.isEmpty { try wait(for: .event, until: end) }
    try memory.store(records, at: call[1])
    return records.count / Epoll.eventSize
  }

  private func poll(_ call: Call, until end: Int) throws(Errno) -> Int {
    let recordSize: Int = 8
    guard call[1] <= ResourceLimits.maxDescriptors else { throw .einval }
    var records: Bytes = try memory.read(call[1] * recordSize, at: call[0])
    var count: Int = 0
    for start in stride(from: 0, to: records.count, by: recordSize) {
      let descriptor: Int = records.int32(at: start)
      let wanted: Int = records.number(at: start + 4, size: 2) | PollEvent.error | PollEvent.hangUp
      let events: Int =
        descriptor < 0
        ? 0 : process.descriptors[descriptor].map { $0.file.events & wanted } ?? PollEvent.invalid
      records.replaceSubrange(start + 6..<start + 8, with: Bytes([events], size: 2))
      if events != 0 { count += 1 }
    }
    if count == 0 { try wait(for: .event, until: end) }
    try memory.store(records, at: call[0])
    return count
  }

  /// The events that count for each of the three sets of `select`.
  private static let selectedEvents: [Int] = [
    PollEvent.readable | PollEvent.hangUp | PollEvent.error, PollEvent.writable | PollEvent.error,
    PollEvent.urgent,
  ]

  private func select(_ call: Call, unit: Int) throws(Errno) -> Int {
    guard call.int(0) >= 0 else { throw .einval }
    let limit: Int = min(call.int(0), ResourceLimits.maxDescriptors)
    let end: Int = call[4] == 0 ? .never : deadline(after: try memory.time(at: call[4], unit: unit))
    var sets: [Bytes] = []
    var count: Int = 0
    for (index, events) in Self.selectedEvents.enumerated() {
      let address: Int = call[index + 1]
      var set: Bytes = address == 0 ? [] : try memory.read(limit.roundedUp(to: 64) / 8, at: address)
      for descriptor in 0..<8 * set.count where set[descriptor / 8] >> (descriptor % 8) & 1 != 0 {
        if descriptor < limit, try file(descriptor).events.has(events) {
          count += 1
        } else {
          set[descriptor / 8] ^= 1 << (descriptor % 8)
        }
      }
      sets.append(set)
    }
    if count == 0 { try wait(for: .event, until: end) }
    for (index, set) in sets.enumerated() { try memory.store(set, at: call[index + 1]) }
    if call[4] != 0 {
      // Linux leaves the rest of the time there, if it may.
      let rest: Int = max((attempt.deadline ?? end) - clock.now, 0)
      _ = try? memory.store(Bytes(time: rest, unit: unit), at: call[4])
    }
    return count
  }
}
