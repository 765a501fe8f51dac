/// A fork-join pool of threads. The caller supplies it, so that engines never start threads.
///
/// Each task should write to its own output, so that results do not depend on scheduling.
package protocol WorkerPool: Sendable {
  /// The number of workers, at least 1.
  var count: Int { get }

  /// Calls `body` concurrently for each index in `0..<count`, and waits for all calls.
  func run(_ body: @escaping @Sendable (Int) -> Void)
}

/// A pool that runs its work on the calling thread.
package struct SingleWorker: WorkerPool {
  package let count = 1

  package init() {}

  package func run(_ body: @escaping @Sendable (Int) -> Void) { body(0) }
}
