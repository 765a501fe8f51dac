import NocturneCPlatform
import NocturneDeterminism
import Synchronization

/// Reusable threads for a parallel search. Waking a spinning thread takes about 1 µs; starting a
/// new thread takes 100 µs.
///
/// The threads start on first use. Concurrent calls to `run` are serialised.
package final class ThreadPool: WorkerPool {
  /// The number of threads, including the caller's.
  package let count: Int
  private let work = SharedTask()
  private let started = Mutex<[Thread]?>(nil)

  package init(count: Int = processorCount) {
    precondition(count >= 1, "\(count) threads")
    self.count = count
  }

  deinit {
    started.withLock { threads in
      guard let threads else { return }
      work.wakeThreads(nil, count: threads.count)
      for thread in threads { thread.join() }
    }
  }

  /// Calls `body` for each number in `0..<count` in parallel, and waits for all calls.
  package func run(_ body: @escaping @Sendable (Int) -> Void) {
    started.withLock { started in
      let threads = started ?? startThreads()
      started = threads
      work.wakeThreads(body, count: threads.count)
      body(0)
      work.waitForThreads(count: threads.count)
      // The caller does the work of the threads that the system could not start.
      for number in (threads.count + 1)..<count { body(number) }
    }
  }

  private func startThreads() -> [Thread] {
    var threads: [Thread] = []
    for number in 1..<count {
      guard let thread = Thread({ [work] in work.runLoop(number) }) else { break }
      threads.append(thread)
    }
    return threads
  }
}

/// The task that the threads of a pool share.
///
/// Unchecked, because `body` is written only while all threads wait for `begun`.
@safe
private final class SharedTask: @unchecked Sendable {
  private var body: (@Sendable (Int) -> Void)?
  /// The text to report if a thread traps. It stays valid, because the caller waits for the
  /// threads.
  private var trapLabel: UnsafePointer<CChar>?
  private let working = Atomic(0)
  private let begun = EventCounter()
  private let finished = EventCounter()
  private var finishedTasks: UInt32 = 0

  /// Wakes the threads to call `body`. Nil makes them exit.
  func wakeThreads(_ body: (@Sendable (Int) -> Void)?, count threads: Int) {
    self.body = body
    unsafe trapLabel = nocturne_trap_label()  // Safe: valid until `finish`.
    working.store(threads, ordering: .relaxed)
    begun.increment()
  }

  /// Waits until all threads have returned from `body`.
  func waitForThreads(count threads: Int) {
    if threads > 0 { finishedTasks = finished.wait(after: finishedTasks) }
    body = nil
  }

  /// The main loop of thread `number`.
  func runLoop(_ number: Int) {
    var task: UInt32 = 0
    while true {
      task = begun.wait(after: task)
      guard let body else { return }
      // Safe: the label is valid until this thread reports that it has finished.
      unsafe nocturne_set_trap_label(trapLabel)
      body(number)
      nocturne_set_trap_label(nil)
      if working.subtract(1, ordering: .acquiringAndReleasing).newValue == 0 {
        finished.increment()
      }
    }
  }
}

/// A counter on which threads can wait for an increment. Safe: the C code is thread-safe.
@safe
private final class EventCounter: @unchecked Sendable {
  // Safe: the handle is valid until `deinit`.
  private let handle: UnsafeMutableRawPointer

  init() {
    // Safe: only `deinit` frees the counter.
    guard let handle = unsafe nocturne_make_counter() else {
      preconditionFailure("no memory for a thread")
    }
    unsafe self.handle = handle
  }

  deinit { unsafe nocturne_free_counter(handle) }  // Safe: no thread waits any more.

  func increment() { unsafe nocturne_increment_counter(handle) }  // Safe: valid until `deinit`.

  // Safe: the handle is valid until `deinit`.
  func wait(after last: UInt32) -> UInt32 { unsafe nocturne_await_counter(handle, last) }
}
