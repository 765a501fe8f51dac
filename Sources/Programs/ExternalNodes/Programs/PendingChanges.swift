import NocturneKit

/// The changes of a program's files that have not reached their store yet.
///
/// Each call waits only for its own change, so other calls go on during a sync.
struct PendingChanges {
  private struct Pending {
    let number: Int
    let change: FileChange
    /// Nil until the store has got it.
    var ticket: WriteTicket?
    /// Whether the program gets `written` for it.
    var isAwaited: Bool
  }

  private var pending: [Pending] = []
  private var count: Int = 0
  /// The program may have seen the changes with lower numbers, so its crash cannot undo them.
  private var seenCount: Int = 0
  /// The number of the store's records that are cached changes, as far as it has told.
  private var storedCount: Int = 0
  /// The number of the record of a power loss. No call may end before that is stored.
  private var recovery: Int?

  /// What is left after a crash of the process. A sync that has not ended saves nothing.
  var afterProcessCrash: PendingChanges {
    var rest: PendingChanges = self
    rest.pending = pending.filter { $0.number < seenCount && $0.change.isCached }.map {
      Pending(number: $0.number, change: $0.change, isAwaited: false)
    }
    return rest
  }

  /// The changes that follow those of the store. A crash may have stored the first of these too.
  func changes(after stored: [FileChange]) -> [FileChange] {
    pending.filter(\.change.isCached).dropFirst(survivors(in: stored)).map(\.change)
  }

  private func survivors(in stored: [FileChange]) -> Int {
    max(stored.count(where: \.isCached) - storedCount, 0)
  }

  /// Adds what a restart has found.
  mutating func add(recovery changes: [FileChange], after stored: [FileChange]) {
    pending = Array(pending.dropFirst(survivors(in: stored)))
    storedCount = stored.count(where: \.isCached)
    if !changes.isEmpty { recovery = count }
    add(changes, isAwaited: false)
  }

  /// Adds the changes of a call. Returns the number of the change for which its caller waits.
  ///
  /// - Parameter isAwaited: False for a store to a mapping, which takes no time.
  @discardableResult
  mutating func add(_ changes: [FileChange], isAwaited: Bool) -> Int? {
    seenCount = isAwaited ? count : count + changes.count
    for change in changes {
      pending.append(Pending(number: count, change: change, isAwaited: false))
      count += 1
    }
    guard isAwaited, let number = changes.isEmpty ? recovery : count - 1,
      let index = pending.lastIndex(where: { $0.number == number })
    else { return nil }
    pending[index].isAwaited = true
    return number
  }

  /// Gives the store those that it has not got.
  mutating func write(_ context: inout Context<External>) {
    for index in pending.indices where pending[index].ticket == nil {
      let record: External.Record = External.record(for: pending[index].change)
      pending[index].ticket = context.write(record, to: Hello.current.fileStore)
    }
  }

  func contains(_ ticket: WriteTicket) -> Bool { pending.contains { $0.ticket == ticket } }

  /// Returns the number of the stored change, if a call waits for it.
  mutating func finish(_ ticket: WriteTicket) -> Int? {
    guard let index = pending.firstIndex(where: { $0.ticket == ticket }) else { return nil }
    let stored: Pending = pending.remove(at: index)
    if stored.change.isCached { storedCount += 1 }
    if stored.number == recovery { recovery = nil }
    return stored.isAwaited ? stored.number : nil
  }

  /// Lets ``write(_:)`` repeat a change that the store has refused.
  mutating func retry(_ ticket: WriteTicket) {
    for index in pending.indices where pending[index].ticket == ticket {
      pending[index].ticket = nil
    }
  }
}
