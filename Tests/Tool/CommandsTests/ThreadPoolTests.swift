import Synchronization
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Thread pool")
struct ThreadPoolTests {
  @Test("Each worker runs exactly once per call", arguments: [1, 2, 5])
  func parts(count: Int) {
    let done = Mutex([Int](repeating: 0, count: count))
    let pool = ThreadPool(count: count)
    let calls = TestScale.count(2_000, quick: 200)
    for _ in 0..<calls { pool.run { number in done.withLock { $0[number] += 1 } } }
    #expect(done.withLock { $0 } == Array(repeating: calls, count: count))
  }
}
