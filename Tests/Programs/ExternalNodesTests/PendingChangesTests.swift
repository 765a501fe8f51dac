import NocturneDeterminism
import Testing

@testable import NocturneExternalNodes
@testable import NocturneFiles

@Suite("The changes of files that are on their way to the store")
struct PendingChangesTests {
  @Test("A restart repeats no change that the crash has stored", arguments: 0...3)
  func survivors(count: Int) {
    let changes = (0..<3).map { FileChange(kind: .resize(.home, length: $0)) }
    var pending = PendingChanges()
    for change in changes { pending.add([change], isAwaited: true) }
    let stored = Array(changes.prefix(count))
    let log = stored + pending.afterProcessCrash.changes(after: stored)
    // No call has seen the last change, so only the store can have it.
    #expect(log.map(\.canonicalBytes) == changes.prefix(max(count, 2)).map(\.canonicalBytes))
  }
}
