import Synchronization

/// The results of the costly steps in compiling a property's formula.
struct CompiledFormula: Sendable {
  let table: MonitorTable
  let isStutterSensitive: Bool

  /// Returns nil if the formula is too large to monitor.
  init?(_ formula: FormulaID, in store: FormulaStore) {
    guard var table = MonitorTable(formula, in: store) else { return nil }
    // A run's last state lasts, so an `X` at its end awaits nothing.
    if store.isSafety(formula) { table.dropObligations() }
    self.table = table
    isStutterSensitive =
      store.mayBeStutterSensitive(formula)
      && FormulaAnalysis(formula, in: store)?.isStutterInvariant == false
  }

  /// Holds the first successful compilation.
  final class Cache: Sendable {
    private let stored = Mutex<CompiledFormula?>(nil)

    func value(_ compile: () -> CompiledFormula?) -> CompiledFormula? {
      stored.withLock { stored in
        if stored == nil { stored = compile() }
        return stored
      }
    }
  }
}
