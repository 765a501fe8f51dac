import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

extension MonitorTable {
  func verdicts(along letters: [[String]]) -> [RunVerdict] {
    var state = initial
    return letters.map { names in
      var letter: UInt64 = 0
      for bit in atoms.indices where names.contains(atoms[bit]) { letter |= 1 << UInt64(bit) }
      state = successor(state, letter)
      return verdict(state)
    }
  }
}

extension RunVerdict {
  /// The corresponding three-valued verdict.
  var prefix: PrefixVerdict {
    self == .true ? .true : self == .false ? .false : .inconclusive
  }

  /// The verdict after each letter. States are computed on demand, so this also works for formulas
  /// that have no `MonitorTable`.
  ///
  /// - Returns: Nil if the automata or BDDs are too large.
  static func verdictsOfAllPrefixes(
    _ letters: [[String]], of formula: FormulaID, in store: FormulaStore
  ) -> [RunVerdict]? {
    guard var prefix = PrefixMonitor(formula, in: store) else { return nil }
    var progression = FormulaProgression(formula, in: store)
    var state = progression.initial
    let verdicts = letters.map { letter in
      prefix.observeStep(letter)
      if prefix.verdict == .inconclusive {
        state = progression.successor(state) { letter.contains($0) }
      }
      return RunVerdict(prefix.verdict, holdsSoFar: progression.holdsIfTraceEndsHere(state))
    }
    return progression.isExhausted ? nil : verdicts
  }
}

@Suite("Monitor tables")
struct MonitorTableTests {
  @Test("Verdicts match the RV-LTL and LTL3 reference vectors")
  func vectors() throws {
    for row in TestScale.sample(try Vectors.rows("finite"), quick: 25) {
      var store = FormulaStore()
      let formula = try Vectors.formula(row["formula"] ?? "", into: &store)
      let table = try #require(MonitorTable(formula, in: store), "\(row)")
      let letters = try #require(Word.parseLetters(row["trace"] ?? ""))
      let verdicts = table.verdicts(along: letters)
      #expect(verdicts.last?.rawValue == row["rvltl"], "\(row)")
      #expect(verdicts.last?.prefix.rawValue == row["ltl3"], "\(row)")
      #expect(
        RunVerdict.verdictsOfAllPrefixes(letters, of: formula, in: store) == verdicts, "\(row)")
    }
  }

  @Test(
    "The table is minimal",
    arguments: [
      ("G p", 2), ("F p", 2), ("G (p -> F q)", 2), ("p U q", 3), ("G (p -> X q)", 3), ("X X p", 5),
      ("true", 1), ("false", 1), ("G F p", 2), ("G (p -> O q)", 3), ("G !(p & Y p)", 3),
    ])
  func sizes(formula: String, states: Int) throws {
    var store = FormulaStore()
    let id = try Vectors.formula(formula, into: &store)
    #expect(try #require(MonitorTable(id, in: store)).stateCount == states)
  }

  @Test("A formula without a table can still be monitored")
  func limits() throws {
    var store = FormulaStore()
    let mixed = try Vectors.formula("O F p", into: &store)
    #expect(MonitorTable(mixed, in: store) == nil)
    let wide = (1...13).map { "p\($0)" }.joined(separator: " & ")
    let many = try Vectors.formula("G (\(wide))", into: &store)
    #expect(MonitorTable(many, in: store) == nil)
    #expect(
      RunVerdict.verdictsOfAllPrefixes([[], ["p"], []], of: mixed, in: store) == [
        .presumablyFalse, .true, .true,
      ])
    #expect(
      RunVerdict.verdictsOfAllPrefixes([store.atoms, []], of: many, in: store) == [
        .presumablyTrue, .false,
      ])
  }
}
