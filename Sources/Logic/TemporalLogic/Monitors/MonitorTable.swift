/// A minimal deterministic monitor for an LTL formula, with one table lookup per letter.
///
/// Each state has a ``RunVerdict``. The table is immutable, so monitors can share it.
///
/// - Source: Bauer, Leucker and Schallhart, *Runtime verification for LTL and TLTL* (TOSEM 20,
///   2011), §3, for the verdicts; Moore, *Gedanken-experiments on sequential machines* (1956), for
///   the smallest table.
public struct MonitorTable: Sendable {
  /// The proposition names. Bit i of a letter is the value of proposition i.
  public let atoms: [String]
  public let initial: UInt16
  /// The transition table, indexed by state and then by letter.
  @usableFromInline
  let next: [UInt16]
  @usableFromInline
  private(set) var verdicts: [RunVerdict]

  package var stateCount: Int { verdicts.count }
  var letters: Range<UInt64> { 0..<1 << UInt64(atoms.count) }

  /// The successor state. Ignores the bits of `letter` beyond `atoms.count`.
  @inlinable
  @inline(__always)
  public func successor(_ state: UInt16, _ letter: UInt64) -> UInt16 {
    let mask = UInt64(1) << UInt64(atoms.count) &- 1
    return next[Int(state) &<< atoms.count | Int(truncatingIfNeeded: letter & mask)]
  }

  @inlinable
  public func verdict(_ state: UInt16) -> RunVerdict { verdicts[Int(state)] }

  /// Lets the formula hold in each state that does not violate it.
  mutating func dropObligations() {
    verdicts = verdicts.map { $0 == .presumablyFalse ? .presumablyTrue : $0 }
  }

  /// The maximum size of the transition table.
  package static var maxEntries: Int { 1 << 18 }

  /// Fails if the table is too large, or if a past operator contains a future operator.
  package init?(_ formula: FormulaID, in store: FormulaStore) {
    let atoms = store.atomNames(in: formula)
    guard atoms.count <= 12, let builder = MonitorBuilder(formula, in: store, atoms: atoms) else {
      return nil
    }
    self.atoms = atoms
    let classes = builder.equivalenceClasses()
    initial = UInt16(classes[0])
    let count = (classes.max() ?? 0) + 1
    var next = [UInt16]()
    var verdicts = [RunVerdict]()
    for number in 0..<count {
      // Every equivalence class has a member, so `?? 0` never applies.
      let member = classes.firstIndex(of: number) ?? 0
      verdicts.append(builder.verdicts[member])
      next += builder.successors[member].map { UInt16(classes[$0]) }
    }
    self.next = next
    self.verdicts = verdicts
  }
}
