import NocturneCPlatform
import Synchronization

/// An operating system thread with a stack of 8 MiB, for recursive parsers.
///
/// Safe, because its pointer is private.
@safe
struct Thread {
  /// The number of threads that are started and not yet joined.
  static let liveCount = Atomic(0)

  // Safe: the C code owns this memory until `join`.
  private let handle: UnsafeMutableRawPointer

  /// Starts a thread; returns nil if the system cannot create it.
  init?(_ body: @escaping @Sendable () -> Void) {
    // Safe: the box is retained here, and the new thread releases it.
    let box = unsafe Unmanaged.passRetained(ClosureBox(body))
    var handle: UnsafeMutableRawPointer?
    // Safe: the closure captures nothing, and its argument is the retained box.
    let code = unsafe nocturne_start_thread(
      { argument in
        // Safe: this release balances `passRetained`.
        let box = unsafe Unmanaged<ClosureBox>.fromOpaque(argument!).takeRetainedValue()
        box.body()
      }, box.toOpaque(), 8 << 20, &handle)
    // Safe: the call sets the handle on success.
    guard code == 0, let started = unsafe handle else {
      unsafe box.release()  // Safe: no thread will release the box.
      return nil
    }
    unsafe self.handle = started  // Safe: valid until `join`.
    Self.liveCount.add(1, ordering: .relaxed)
  }

  /// Waits for the thread to end. Call it once.
  func join() {
    unsafe nocturne_join(handle)  // Safe: the handle is valid until here.
    Self.liveCount.subtract(1, ordering: .relaxed)
  }

  private final class ClosureBox: Sendable {
    let body: @Sendable () -> Void

    init(_ body: @escaping @Sendable () -> Void) { self.body = body }
  }
}
