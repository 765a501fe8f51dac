import CPlatform
import Synchronization

/// Computes `body(0), body(1), …` on up to `jobs` threads, and returns the results in index order.
///
/// Each thread calls `shouldStop` before it takes an index. Every started call is finished, so a
/// stopped map returns a prefix of the results.
public func parallelMap<Value: Sendable>(
  count: Int, jobs: Int, shouldStop: @escaping @Sendable () -> Bool = { Interrupt.isRequested },
  _ body: @escaping @Sendable (Int) -> Value
) -> [Value] {
  precondition(count >= 0 && jobs >= 1, "count \(count), jobs \(jobs)")
  let next = Atomic(0)
  let results = Mutex<[(index: Int, value: Value)]>([])
  let work: @Sendable () -> Void = {
    var finished: [(index: Int, value: Value)] = []
    while !shouldStop() {
      let index = next.wrappingAdd(1, ordering: .relaxed).oldValue
      guard index < count else { break }
      finished.append((index, body(index)))
    }
    results.withLock { [finished] in $0 += finished }
  }
  let threads = (1..<max(1, min(jobs, count))).compactMap { _ in Thread(work) }
  work()  // The calling thread works too.
  for thread in threads { thread.join() }
  return results.withLock { $0.sorted { $0.index < $1.index }.map(\.value) }
}

/// The number of processors available to this process, at least 1.
public var processorCount: Int { Int(nocturne_processors()) }
