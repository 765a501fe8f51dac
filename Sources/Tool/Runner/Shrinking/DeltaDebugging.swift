/// Minimises a failing input by removing parts of it.
///
/// - Source: Zeller and Hildebrandt, *Simplifying and Isolating Failure-Inducing Input* (IEEE TSE
///   2002). This is `ddmin` with complements only.
enum DeltaDebugging {
  /// Removes ever smaller chunks, until every item is needed or `canContinue` returns false.
  ///
  /// `attempt` tests a shorter list. If the failure remains, it returns that list or a shorter one.
  /// Otherwise it returns nil.
  static func minimise<StepOrEnding>(
    _ items: [StepOrEnding], canContinue: () -> Bool, _ attempt: ([StepOrEnding]) -> [StepOrEnding]?
  ) -> [StepOrEnding] {
    var items = items
    var size = max(1, items.count / 2)
    while !items.isEmpty, canContinue() {
      let hasChanged = removeChunks(&items, size, canContinue, attempt)
      if size > 1 {
        size = min(size / 2, max(1, items.count / 2))
      } else if !hasChanged {
        break
      }
    }
    return items
  }

  /// Tries to remove each chunk, from the end, because later items depend on earlier items.
  private static func removeChunks<StepOrEnding>(
    _ items: inout [StepOrEnding], _ size: Int, _ canContinue: () -> Bool,
    _ attempt: ([StepOrEnding]) -> [StepOrEnding]?
  ) -> Bool {
    var end = items.count
    var hasChanged = false
    while end > 0, canContinue() {
      let start = max(0, end - size)
      let rest = Array(items[..<start] + items[end...])
      if let shorter = attempt(rest) {
        items = shorter
        hasChanged = true
      }
      end = min(start, items.count)
    }
    return hasChanged
  }
}
