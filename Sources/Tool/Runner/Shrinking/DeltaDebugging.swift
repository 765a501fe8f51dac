/// Minimises a failing input by removing parts of it.
///
/// - Source: Zeller and Hildebrandt, *Simplifying and Isolating Failure-Inducing Input* (IEEE TSE
///   2002). This is `ddmin` with complements only.
enum DeltaDebugging {
  /// Removes ever smaller chunks, down to single items, while `canContinue` returns true.
  /// A removal can make a later item needless, so repeat it until nothing changes.
  ///
  /// `attempt` tests a shorter list. If the failure remains, it returns that list or a shorter one.
  /// Otherwise it returns nil.
  static func minimise<Item>(
    _ items: [Item], canContinue: () -> Bool, _ attempt: ([Item]) -> [Item]?
  ) -> [Item] {
    var items = items
    var size = max(1, items.count / 2)
    while !items.isEmpty, canContinue() {
      // Chunks are removed from the end, because later items depend on earlier items.
      var end = items.count
      while end > 0, canContinue() {
        let start = max(0, end - size)
        items = attempt(Array(items[..<start] + items[end...])) ?? items
        end = min(start, items.count)
      }
      if size == 1 { break }
      size = max(1, min(size, items.count) / 2)
    }
    return items
  }
}
