import Synchronization
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Thread pool")
struct ThreadPoolTests {
  @Test("Each worker runs exactly once per call", arguments: [1, 2, 5])
  func parts(count: Int) {
    let done = Mutex([Int](repeating: 0, count: count))
    let pool = ThreadPool(count: count)
    for _ in 0..<2_000 { pool.run { number in done.withLock { $0[number] += 1 } } }
    #expect(done.withLock { $0 } == Array(repeating: 2_000, count: count))
  }
}
