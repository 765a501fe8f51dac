import NocturneCPlatform
import Synchronization

/// Computes `body(0), body(1), …` on up to `jobs` threads, and returns the results in index order.
///
/// Each thread calls `shouldStop` before it takes an index, so a stopped map returns a prefix of
/// the results. After Ctrl-C it waits only half a second. A call that is still running then has
/// the result nil, and goes on until the process ends.
package func parallelMap<Value: Sendable>(
  count: Int, jobs: Int, shouldStop: @escaping @Sendable () -> Bool = { Interrupt.isRequested },
  _ body: @escaping @Sendable (Int) -> Value
) -> [Value?] {
  precondition(count >= 0 && jobs >= 1, "count \(count), jobs \(jobs)")
  let results = Mutex<[Value?]>([])
  let work: @Sendable () -> Void = {
    while !shouldStop() {
      let index = results.withLock { results in
        defer { if results.count < count { results.append(nil) } }
        return results.count
      }
      guard index < count else { break }
      let value = body(index)
      results.withLock { $0[index] = value }
    }
  }
  if !runOnThreads(min(jobs, count), work) { work() }
  return results.withLock { $0 }
}

/// Runs `work` on new threads, and waits for them or for Ctrl-C. Returns false if none can start.
private func runOnThreads(_ count: Int, _ work: @escaping @Sendable () -> Void) -> Bool {
  guard let pipe = try? Pipe("threads") else { return false }
  let threads = (0..<count).compactMap { [signal = pipe.writing] _ in
    Thread {
      work()
      try? FileSystem.writeAll([0], to: signal)
    }
  }
  var running = threads.count
  var pollsLeft = 10
  while running > 0 {
    var entry = pollfd(fd: pipe.reading, events: Int16(POLLIN), revents: 0)
    // Safe: poll writes only to this entry.
    if unsafe poll(&entry, 1, 50) > 0 {
      running -= (try? FileSystem.readChunk(pipe.reading))?.count ?? 0
    } else if Interrupt.isRequested {
      pollsLeft -= 1
      // The pipe stays open for the threads that are left.
      if pollsLeft == 0 { return true }
    }
  }
  for thread in threads { thread.join() }
  pipe.closeBothEnds()
  return !threads.isEmpty
}

/// The number of processors that this process can keep busy, at least 1.
package var processorCount: Int { min(Int(nocturne_processors()), CPUQuota.processors ?? .max) }
