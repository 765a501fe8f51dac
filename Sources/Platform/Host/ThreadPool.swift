import CPlatform
public import Determinism
import Synchronization

/// Threads of the operating system that wait for work between one piece and the next: handing it over takes about a
/// microsecond while they are awake, where starting a thread takes a hundred.
///
/// They are started with the first piece, and end with the pool. One piece is worked on at a time.
public final class ThreadPool: WorkerPool {
  /// How many threads work at the same time, the calling one among them.
  public let count: Int
  private let crew: Mutex<Crew?>

  /// A pool of so many threads, at least 1.
  public init(count: Int = processorCount) {
    precondition(count >= 1, "\(count) threads")
    self.count = count
    crew = Mutex(nil)
  }

  deinit { crew.withLock { $0?.end() } }

  /// Calls the body with each number, each on a thread of its own, or on the calling one where the system refuses.
  public func run(_ body: @escaping @Sendable (Int) -> Void) {
    crew.withLock { crew in
      let working = crew ?? Crew(count: count - 1)
      crew = working
      working.run(body)
      for number in working.count..<count { body(number) }
    }
  }
}

/// The threads of a pool.
private struct Crew {
  private let work = Work()
  private var threads: [Thread] = []

  /// How many work, the calling one among them.
  var count: Int { threads.count + 1 }

  init(count: Int) {
    for number in 0..<count {
      guard let thread = Thread({ [work] in work.follow(number + 1) }) else { break }
      threads.append(thread)
    }
  }

  /// Calls the body with 0, and on each thread with its number, from 1.
  func run(_ body: @escaping @Sendable (Int) -> Void) {
    work.begin(body, by: threads.count)
    body(0)
    work.finish(by: threads.count)
  }

  func end() {
    work.begin(nil, by: threads.count)
    for thread in threads { thread.join() }
  }
}

/// What the threads of a pool share.
///
/// Unchecked, as the body is written only while all of them wait for `begun`, and read only after that.
@safe
private final class Work: @unchecked Sendable {
  private var body: (@Sendable (Int) -> Void)?
  private let working = Atomic(0)
  private let begun = Turn()
  private let finished = Turn()
  private var pieces: UInt32 = 0

  /// Has threads call a body, or end if there is none.
  func begin(_ body: (@Sendable (Int) -> Void)?, by threads: Int) {
    self.body = body
    working.store(threads, ordering: .relaxed)
    begun.next()
  }

  /// Waits until they have.
  func finish(by threads: Int) {
    if threads > 0 { pieces = finished.wait(after: pieces) }
    body = nil
  }

  /// What a thread does.
  func follow(_ number: Int) {
    var piece: UInt32 = 0
    while true {
      piece = begun.wait(after: piece)
      guard let body else { return }
      body(number)
      if working.subtract(1, ordering: .acquiringAndReleasing).newValue == 0 { finished.next() }
    }
  }
}

/// A number that threads wait for.
@safe
private final class Turn: @unchecked Sendable {
  // Unchecked, as the C side is made for threads; it owns what this points to until `deinit`.
  private let handle: UnsafeMutableRawPointer

  init() {
    // As declared above.
    guard let handle = unsafe nocturne_make_turn() else {
      preconditionFailure("no memory for a thread")
    }
    unsafe self.handle = handle
  }

  deinit { unsafe nocturne_free_turn(handle) }  // Nobody waits any more.

  func next() { unsafe nocturne_next_turn(handle) }  // Valid until `deinit`.

  func wait(after last: UInt32) -> UInt32 { unsafe nocturne_await_turn(handle, last) }  // As above.
}
