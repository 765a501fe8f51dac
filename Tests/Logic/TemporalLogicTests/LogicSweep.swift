import FoundationEssentials
import NocturneTestScale
import Testing

@testable import NocturneTemporalLogic

/// Laws of LTL, tested on random formulas and words.
enum LogicSweep: String, CaseIterable, CustomTestStringConvertible {
  /// Exactly one of a formula and its negation holds on any finite or infinite word.
  case negation
  /// Printing and parsing round-trip.
  case printing
  /// Monitors with and without a table agree with the evaluator after each letter.
  case monitors
  /// The automaton accepts a word if and only if the formula holds on it.
  case automata

  var testDescription: String { rawValue }

  /// The number of formulas and cases tested, and the mismatches.
  struct Tally {
    var formulas = 0
    var cases = 0
    var different: [String] = []
    /// The verdicts that monitor tables produced.
    var verdicts: Set<RunVerdict> = []
  }

  /// Tests formulas from `seed` on, until `cases` cases are done or `seconds` have passed.
  func tally(cases: Int, seed: UInt64, seconds: Int? = nil) throws -> Tally {
    let deadline = seconds.map { ContinuousClock.now + .seconds($0) }
    var tally = Tally()
    var seed = seed
    while tally.cases < cases {
      if let deadline, ContinuousClock.now > deadline { break }
      var random = RandomFormulas(seed: seed)
      try tryOne(&random, &tally)
      tally.formulas += 1
      seed += 1
    }
    return tally
  }

  private func tryOne(_ random: inout RandomFormulas, _ tally: inout Tally) throws {
    switch self {
    case .negation: Self.negation(&random, &tally)
    case .printing: Self.printing(&random, &tally)
    case .monitors: try Self.monitors(&random, &tally)
    case .automata: try Self.automata(&random, &tally)
    }
  }

  private static func negation(_ random: inout RandomFormulas, _ tally: inout Tally) {
    let formula = random.formula(size: 12, past: true)
    let opposite = random.store.make(.not, formula)
    for isFinite in [false, true] {
      let word = random.word(isFinite: isFinite)
      let one = WordEvaluator(formula, in: random.store, on: word).holds
      if WordEvaluator(opposite, in: random.store, on: word).holds == one {
        tally.different.append("\(random.store.formatFormula(formula)) on \(word)")
      }
      tally.cases += 1
    }
  }

  private static func printing(_ random: inout RandomFormulas, _ tally: inout Tally) {
    let formula = random.formula(size: 14, past: true)
    for text in [random.store.formatFormula(formula), random.store.fullText(formula)] {
      var store = random.store
      if (try? Vectors.formula(text, into: &store)) != formula { tally.different.append(text) }
      tally.cases += 1
    }
  }

  private static func monitors(_ random: inout RandomFormulas, _ tally: inout Tally) throws {
    let formula = random.formula(size: 3 + random.below(8), past: random.below(2) == 0)
    let store = random.store
    let table = MonitorTable(formula, in: store)
    for _ in 0..<2 {
      let letters = random.letters(6)
      let verdicts = try #require(RunVerdict.verdictsOfAllPrefixes(letters, of: formula, in: store))
      if let looked = table?.verdicts(along: letters) {
        if looked != verdicts { tally.different.append("table of \(store.formatFormula(formula))") }
        tally.verdicts.formUnion(looked)
      }
      for (last, verdict) in verdicts.enumerated() {
        // Check a final verdict on a random continuation, and any other on the finite prefix.
        let word = Word(
          prefix: Array(letters[...last]), cycle: verdict.isFinal ? random.letters(2) : [])
        let holds = WordEvaluator(formula, in: store, on: word).holds
        let isKept = !verdict.isFinal || verdicts.last == verdict
        if [.true, .presumablyTrue].contains(verdict) != holds || !isKept {
          tally.different.append("\(store.formatFormula(formula)) on \(word)")
        }
        tally.cases += 1
      }
    }
  }

  private static func automata(_ random: inout RandomFormulas, _ tally: inout Tally) throws {
    let formula = random.formula(size: 9, past: random.below(3) == 0)
    let automaton = try #require(Automaton.translate(formula, in: random.store))
    for _ in 0..<6 {
      let word = random.word()
      let holds = WordEvaluator(formula, in: random.store, on: word).holds
      if automaton.accepts(word) != holds {
        tally.different.append("\(random.store.formatFormula(formula)) on \(word)")
      }
      tally.cases += 1
    }
  }
}

@Suite("Laws of formulas")
struct LogicSweepTests {
  @Test("The law holds for random formulas", arguments: LogicSweep.allCases)
  func laws(law: LogicSweep) throws {
    let tally = try law.tally(
      cases: (law == .monitors ? 6_000 : 900) / TestScale.count(1, quick: 6), seed: 1)
    #expect(tally.different == [])
    if law == .monitors { #expect(tally.verdicts == Set(RunVerdict.allCases)) }
  }
}

/// For `.ci/long logic`, which may set how many seconds each may take.
@Suite("Laws of formulas, long run", .slow)
struct LogicSweepTestsSlow {
  @Test("The law holds for random formulas", arguments: LogicSweep.allCases)
  func laws(law: LogicSweep) throws {
    let seconds = ProcessInfo.processInfo.environment["NOCTURNE_LOGIC_SECONDS"].flatMap(Int.init)
    let tally = try law.tally(cases: 100_000, seed: 1_000_000, seconds: seconds)
    #expect(tally.different == [])
    #expect(seconds != nil || tally.cases >= 100_000)
    print(
      "law \(law.rawValue): \(tally.cases) cases of \(tally.formulas) formulas, "
        + "\(tally.different.count) differ")
  }
}
