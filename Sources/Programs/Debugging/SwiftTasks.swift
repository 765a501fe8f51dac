import NocturneHost
import NocturneLinux

/// Finds the suspended tasks of a program in Swift, by looking through its heap.
///
/// - Source: The classes `AsyncTask`, `ActiveTaskStatus` and `AsyncContext` of Swift 6's runtime.
enum SwiftTasks {
  /// The runtime exports it for debuggers. It holds the first word of every task.
  static let metadataVariable: String = "_swift_concurrency_debug_asyncTaskMetadata"

  /// The offsets of a task's fields.
  private enum Field {
    static let id: Int = 36
    static let resumeFunction: Int = 56
    static let resumeContext: Int = 64
    static let status: Int = 96
  }

  private static let alignment: Int = 16
  private static let chunkSize: Int = 1 << 16
  private static let maxDepth: Int = 64
  /// The flags of the status. A waiting task has a dependency, and neither runs nor is complete.
  private static let hasDependency: Int = 0x4000
  private static let isRunningOrComplete: Int = 0x800 | 0x2000

  /// For each task, oldest first, the addresses at which it and its callers will go on.
  static func stacks(in memory: Memory, metadata: Int) -> [[Int]] {
    guard metadata != 0 else { return [] }
    let tasks: [Bytes] = objects(in: memory, startingWith: metadata).map {
      memory.readPrefix(Field.status + 4, at: $0)
    }
    return tasks.filter {
      let status: Int = $0.int32(at: Field.status)
      return status.has(hasDependency) && !status.has(isRunningOrComplete)
    }.sorted { $0.int32(at: Field.id) < $1.int32(at: Field.id) }.map { task in
      var stack: [Int] = [task.number(at: Field.resumeFunction).bounded]
      var context: Int = task.number(at: Field.resumeContext)
      // A context begins with that of its caller, and the address at which that goes on.
      while stack.count < maxDepth, let words = try? memory.read(16, at: context.bounded) {
        stack.append(words.number(at: 8).bounded)
        context = words.number(at: 0)
      }
      return stack
    }
  }

  private static func objects(in memory: Memory, startingWith word: Int) -> [Int] {
    let heap: [Region] = memory.regions.filter {
      $0.source == nil && $0.isWritable
    }
    let zeros: Bytes = Bytes(zeros: chunkSize)
    let lowest: UInt8 = UInt8(truncatingIfNeeded: word)
    var found: [Int] = []
    for range in heap.map(\.range) {
      for start in stride(from: range.lowerBound, to: range.upperBound, by: chunkSize) {
        let bytes: Bytes = memory.readPrefix(min(chunkSize, range.upperBound - start), at: start)
        // Safe: both arrays have at least so many bytes.
        if unsafe memcmp(bytes, zeros, bytes.count) == 0 { continue }
        found += stride(from: 0, to: bytes.count, by: alignment)
          .filter { bytes[$0] == lowest && bytes.number(at: $0) == word }.map { start + $0 }
      }
    }
    return found
  }
}
