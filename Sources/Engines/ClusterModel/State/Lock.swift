import Synchronization

/// Wraps a mutex, because storing one directly in a generic class breaks Swift 6.3.1's optimiser.
final class Lock: Sendable {
  private let mutex = Mutex(())

  func withLock<Result>(_ body: () -> Result) -> Result { mutex.withLock { _ in body() } }
}
