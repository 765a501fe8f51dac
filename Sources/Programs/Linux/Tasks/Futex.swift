/// A word of memory on which threads wait. Processes that share a page agree on its key.
struct FutexKey: Equatable {
  let owner: ObjectIdentifier
  let offset: Int
}

/// The wait of a thread on a futex.
struct FutexWait {
  var key: FutexKey
  let bits: Int
  var isWoken: Bool = false
}

/// The operations of `futex`.
private enum FutexOperation: Int {
  case wait, wake, descriptor, requeue, compareAndRequeue, changeAndWake, lock, unlock, tryLock
  case waitForBits, wakeBits

  static let mask: Int = 0x7F
  static let usesWallClock: Int = 0x100
}

extension Kernel {
  private static let allBits: Int = -1

  func futex(_ call: Call) throws(Errno) -> Int {
    let number: Int = call.int(1) & FutexOperation.mask
    let key: FutexKey = try futexKey(at: call[0])
    let kind: Clock.Kind = call.int(1).has(FutexOperation.usesWallClock) ? .wall : .monotonic
    switch FutexOperation(rawValue: number) {
    case .wait: return try waitIfUnchanged(call, key, Self.allBits, until: deadline(at: call[3]))
    case .waitForBits:
      guard call.int(5) != 0 else { throw .einval }
      return try waitIfUnchanged(call, key, call.int(5), until: deadline(at: call[3], of: kind))
    case .wake: return wakeWaiters(on: key, count: max(call.int(2), 1))
    case .wakeBits: return wakeWaiters(on: key, count: max(call.int(2), 1), bits: call.int(5))
    case .compareAndRequeue where try memory.int32(at: call[0]) != call.int(5): throw .eagain
    case .requeue, .compareAndRequeue:
      guard call.int(2) >= 0, call.int(3) >= 0 else { throw .einval }
      let target: FutexKey = try futexKey(at: call[4])
      let woken: Int = wakeWaiters(on: key, count: call.int(2))
      let moved: ArraySlice<GuestThread> = waiters(on: key).prefix(call.int(3))
      for thread in moved { thread.futex?.key = target }
      return woken + moved.count
    case .lock: return try lock(call[0], key, until: deadline(at: call[3], of: .wall))
    case .tryLock: return try lock(call[0], key, until: nil)
    case .unlock:
      guard try memory.int32(at: call[0]) & Self.ownerBits == current.id else { throw .eperm }
      wakeWaiters(on: key, count: .max)
      return try memory.store(int32: 0, at: call[0])
    default: throw lack("the operation \(number) of futex", .enosys)
    }
  }

  func futexKey(at address: Int) throws(Errno) -> FutexKey {
    guard address.isMultiple(of: 4) else { throw .einval }
    guard let region = memory.region(at: address), region.isShared, let source = region.source
    else { return FutexKey(owner: ObjectIdentifier(memory), offset: address) }
    return FutexKey(owner: ObjectIdentifier(source.file), offset: region.offset(of: address))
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

  private func waitIfUnchanged(_ call: Call, _ key: FutexKey, _ bits: Int, until end: Int)
    throws(Errno) -> Int
  {
    if current.futex == nil {
      guard try memory.int32(at: call[0]) == call.int(2) else { throw .eagain }
      current.futex = FutexWait(key: key, bits: bits)
    }
    if current.futex?.isWoken == true { return 0 }
    try wait(for: .futex, until: end, restarts: true)
    throw .etimedout
  }

  // MARK: Locks with priority inheritance, whose word has the owner's ID

  private static let ownerBits: Int = 0x3FFF_FFFF
  private static let hasWaiters: Int = 1 << 31

  /// Tells those who wait for the robust mutexes of an ending thread that their owner has died.
  func abandonMutexes(of thread: GuestThread) {
    let ownerHasDied: Int = 1 << 30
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
      guard let word = try? memory.int32(at: address), word & Self.ownerBits == thread.id,
        let key = try? futexKey(at: address)
      else { continue }
      _ = try? memory.store(int32: word & Self.hasWaiters | ownerHasDied, at: address)
      wakeWaiters(on: key, count: 1)
    }
  }

  /// - Parameter end: Nil if the thread does not wait.
  private func lock(_ address: Int, _ key: FutexKey, until end: Int?) throws(Errno) -> Int {
    let owner: Int = try memory.int32(at: address) & Self.ownerBits
    if owner == current.id { throw .edeadlk }
    try memory.store(int32: (owner == 0 ? current.id : owner) | Self.hasWaiters, at: address)
    if owner == 0 { return 0 }
    guard let end else { throw .eagain }
    current.futex = FutexWait(key: key, bits: Self.allBits)
    try wait(for: .futex, until: end, restarts: true)
    throw .etimedout
  }
}
