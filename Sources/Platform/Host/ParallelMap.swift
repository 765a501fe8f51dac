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
  let work = MapState(count: count, shouldStop: shouldStop, body: body)
  let threads = (1..<max(1, min(jobs, count))).compactMap { _ in Thread { work.run() } }
  work.run()  // The calling thread works too.
  for thread in threads { thread.join() }
  return work.values()
}

/// The number of processors available to this process, at least 1.
public var processorCount: Int { Int(nocturne_processors()) }

/// The next index and the results, shared by the threads of `parallelMap`.
private final class MapState<Value: Sendable>: Sendable {
  private let count: Int
  private let shouldStop: @Sendable () -> Bool
  private let body: @Sendable (Int) -> Value
  private let next = Atomic<Int>(0)
  private let done = Mutex<[(index: Int, value: Value)]>([])

  init(
    count: Int, shouldStop: @escaping @Sendable () -> Bool,
    body: @escaping @Sendable (Int) -> Value
  ) {
    self.count = count
    self.shouldStop = shouldStop
    self.body = body
  }

  func run() {
    var mine: [(index: Int, value: Value)] = []
    while !shouldStop() {
      let index = next.wrappingAdd(1, ordering: .relaxed).oldValue
      guard index < count else { break }
      mine.append((index, body(index)))
    }
    let finished = mine
    done.withLock { $0 += finished }
  }

  func values() -> [Value] {
    done.withLock { $0.sorted { $0.index < $1.index }.map(\.value) }
  }
}
