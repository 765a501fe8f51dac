/// A word of memory on which threads wait. Processes that share a page agree on its key.
struct FutexKey: Equatable {
  private let owner: ObjectIdentifier
  private let offset: Int

  init(_ address: Int, in memory: Memory) throws(Errno) {
    guard address.isMultiple(of: 4) else { throw .einval }
    if let region = memory.region(at: address), region.isShared, let source = region.source {
      (owner, offset) = (ObjectIdentifier(source.file), region.offset(of: address))
    } else {
      (owner, offset) = (ObjectIdentifier(memory), address)
    }
  }
}

/// The wait of a thread on a futex.
struct FutexWait {
  var key: FutexKey
  let bits: Int
  var isWoken: Bool = false
}

extension Kernel {
  private static let allBits: Int = -1

  /// - Parameter timeout: The address of a `timespec`, or else the most threads to requeue.
  func sysFutex(address: Int, operation: Int, value: Int, timeout: Int, second: Int, third: Int)
    throws -> Int
  {
    let key: FutexKey = try FutexKey(address, in: memory)
    let kind: Clock.Kind = operation.has(FUTEX_CLOCK_REALTIME) ? .wall : .monotonic
    switch FutexOperation(rawValue: operation & FUTEX_CMD_MASK) {
    case .FUTEX_WAIT_BITSET where third == 0, .FUTEX_WAKE_BITSET where third == 0:
      throw Errno.einval
    case .FUTEX_WAIT:
      let wish: FutexWait = FutexWait(key: key, bits: Self.allBits)
      return try wait(wish, ifWordAt: address, is: value, until: deadline(at: timeout.bounded))
    case .FUTEX_WAIT_BITSET:
      let end: Deadline = try deadline(at: timeout.bounded, of: kind)
      return try wait(FutexWait(key: key, bits: third), ifWordAt: address, is: value, until: end)
    case .FUTEX_WAKE: return wakeWaiters(on: key, count: max(value, 1))
    case .FUTEX_WAKE_BITSET: return wakeWaiters(on: key, count: max(value, 1), bits: third)
    case .FUTEX_CMP_REQUEUE where try memory.int32(at: address) != third: throw Errno.eagain
    case .FUTEX_REQUEUE, .FUTEX_CMP_REQUEUE:
      guard value >= 0, timeout.asInt32 >= 0 else { throw Errno.einval }
      let target: FutexKey = try FutexKey(second, in: memory)
      let woken: Int = wakeWaiters(on: key, count: value)
      let moved: ArraySlice<GuestThread> = waiters(on: key).prefix(timeout.asInt32)
      for thread in moved { thread.futex?.key = target }
      return woken + moved.count
    case .FUTEX_LOCK_PI:
      return try lock(address, key, until: deadline(at: timeout.bounded, of: .wall))
    case .FUTEX_TRYLOCK_PI: return try lock(address, key, until: nil)
    case .FUTEX_UNLOCK_PI:
      guard try memory.int32(at: address) & FUTEX_TID_MASK == current.id else { throw Errno.eperm }
      wakeWaiters(on: key, count: .max)
      return try memory.store(int32: 0, at: address)
    case nil: throw lack("the operation \(operation & FUTEX_CMD_MASK) of futex", .enosys)
    }
  }

  private func waiters(on key: FutexKey, bits: Int = allBits) -> [GuestThread] {
    threads.filter { $0.futex.map { $0.key == key && !$0.isWoken && $0.bits.has(bits) } ?? false }
  }

  /// Linux promises no order, so the seed decides which threads wake.
  @discardableResult
  func wakeWaiters(on key: FutexKey, count: Int, bits: Int = allBits) -> Int {
    var chosen: [GuestThread] = waiters(on: key, bits: bits)
    while chosen.count > count { chosen.remove(at: scheduler.draw(below: chosen.count)) }
    for thread in chosen {
      thread.futex?.isWoken = true
      thread.wake()
    }
    return chosen.count
  }

  private func wait(_ wish: FutexWait, ifWordAt address: Int, is value: Int, until end: Deadline)
    throws -> Int
  {
    if current.futex == nil {
      guard try memory.int32(at: address) == value else { throw Errno.eagain }
      current.futex = wish
    }
    if current.futex?.isWoken == true { return 0 }
    try wait(for: .futex, until: end, restarts: true)
    throw Errno.etimedout
  }

  // MARK: Locks whose word has the owner's ID

  /// Tells those who wait for the robust mutexes of an ending thread that their owner has died.
  func abandonMutexes(of thread: GuestThread) {
    let memory: Memory = thread.process.memory
    let maxCount: Int = 2_048
    // The head has the first entry, the distance from an entry to its word, and an entry in change.
    guard thread.robustList != 0, let head = try? memory.words(3, at: thread.robustList) else {
      return
    }
    var entries: [Int] = [head[2]]
    var next: Int = head[0] & ~1
    while next != thread.robustList, next != 0, entries.count < maxCount {
      entries.append(next)
      next = ((try? memory.word(at: next.bounded)) ?? 0) & ~1
    }
    for address in entries.map({ ($0 & ~1 &+ head[1]).bounded }) {
      guard let word = try? memory.int32(at: address), word & FUTEX_TID_MASK == thread.id,
        let key = try? FutexKey(address, in: memory)
      else { continue }
      _ = try? memory.store(int32: word & FUTEX_WAITERS | FUTEX_OWNER_DIED, at: address)
      wakeWaiters(on: key, count: 1)
    }
  }

  /// - Parameter end: Nil if the thread does not wait.
  private func lock(_ address: Int, _ key: FutexKey, until end: Deadline?) throws -> Int {
    let owner: Int = try memory.int32(at: address) & FUTEX_TID_MASK
    if owner == current.id { throw Errno.edeadlk }
    try memory.store(int32: (owner == 0 ? current.id : owner) | FUTEX_WAITERS, at: address)
    if owner == 0 { return 0 }
    guard let end else { throw Errno.eagain }
    current.futex = FutexWait(key: key, bits: Self.allBits)
    try wait(for: .futex, until: end, restarts: true)
    throw Errno.etimedout
  }
}
