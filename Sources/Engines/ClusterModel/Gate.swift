import Synchronization

/// Wraps a mutex, because storing one directly in a generic class breaks Swift 6.3.1's optimiser.
final class Gate: Sendable {
  private let lock = Mutex(())

  func locked<Result>(_ body: () -> Result) -> Result { lock.withLock { _ in body() } }
}
