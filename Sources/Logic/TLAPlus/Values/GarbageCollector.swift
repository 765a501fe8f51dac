import Synchronization

/// Frees a store's temporary values at a moment when no thread is evaluating.
final class GarbageCollector: Sendable {
  /// One thread's permission to use temporary values. The thread holds the lock meanwhile.
  final class Permit: Sendable {
    fileprivate let lock = Mutex(())
    fileprivate let hasMissedCollection = Atomic(false)

    /// Safe: each call follows one call of `enter`, on the same thread.
    @inline(__always) func leave() { lock._unsafeUnlock() }
  }

  private let store: ValueStore
  private let permits = Mutex<[Permit]>([])

  init(_ store: ValueStore) { self.store = store }

  func makePermit() -> Permit {
    let permit = Permit()
    permits.withLock { $0.append(permit) }
    return permit
  }

  func discard(_ permit: Permit) { permits.withLock { $0.removeAll { $0 === permit } } }

  /// Begins an evaluation. Returns whether values were freed since the permit was last used.
  @inline(__always)
  func enter(_ permit: Permit) -> Bool {
    if store.wantsCollection.load(ordering: .relaxed) { collect() }
    permit.lock._unsafeLock()
    guard permit.hasMissedCollection.load(ordering: .relaxed) else { return false }
    permit.hasMissedCollection.store(false, ordering: .relaxed)
    return true
  }

  @inline(never)
  private func collect() {
    permits.withLock { all in
      // Another thread may have done it meanwhile.
      guard store.wantsCollection.load(ordering: .relaxed) else { return }
      for permit in all { permit.lock._unsafeLock() }
      store.collectGarbage()
      for permit in all {
        permit.hasMissedCollection.store(true, ordering: .relaxed)
        permit.leave()
      }
    }
  }
}
