import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Runs that repeat a short cycle for ever")
struct PeriodicRunTests {
  /// A word over the facts 0, 1 and 2, which returns to the position `loop` after its end.
  private struct Word {
    var letters: [[Int]]
    var loop: Int
    /// The facts that are true for one step only. The others can be revoked.
    let pulsed: [Int]

    init(pulsed: [Int], _ random: inout RandomStream) {
      let early: [[Int]] = [[], [0], [1], [2], [0, 1], [1, 2]]
      var cycle = Array(early.dropLast())
      random.shuffle(&cycle)
      // The first letter is that of the initial state.
      letters = [[]] + (0..<random.randomBelow(3)).map { _ in early[Int(random.randomBelow(6))] }
      loop = letters.count
      letters += cycle.prefix(1 + Int(random.randomBelow(4)))
      self.pulsed = pulsed
      if pulsed.isEmpty { return }
      // A step without the pulses follows each step.
      letters = letters.flatMap { [$0, $0.filter { !pulsed.contains($0) }] }
      loop *= 2
    }

    /// One replica, which shows a letter every 50 ms.
    var system: SystemEntry {
      ToyService.replicas { input, _, context in
        let position = if case .timerFired(.alarm(let next)) = input { Int(next) } else { 0 }
        for fact in 0..<3 {
          let isTrue = letters[position].contains(fact)
          if !pulsed.contains(fact) {
            context.observe(.owns(node: fact), isTrue ? .latch : .unlatch)
          } else if isTrue {
            context.observe(.turn(node: fact), .pulse)
          }
        }
        let next = position + 1 < letters.count ? position + 1 : loop
        context.setTimer(.alarm(UInt64(next)), after: .milliseconds(50))
      }
    }

    func randomFormula(depth: Int, _ random: inout RandomStream) -> Formula {
      if depth == 0 || random.randomBelow(10) == 0 {
        let fact = Int(random.randomBelow(3))
        let name = pulsed.contains(fact) ? "turn" : "owns"
        return ("\(name)(\(fact))", letters.map { $0.contains(fact) })
      }
      let symbols = ["F", "F", "F", "G", "G", "!", "&", "&", "|", "->", "U", "W"]
      let index = Int(random.randomBelow(UInt64(symbols.count)))
      let left = randomFormula(depth: depth - 1, &random)
      return apply(symbols[index], left, index < 6 ? nil : randomFormula(depth: depth - 1, &random))
    }

    /// The definition of LTL.
    func apply(_ symbol: String, _ first: Formula, _ second: Formula? = nil) -> Formula {
      let (left, right) = (first.values, (second ?? first).values)
      let values = letters.indices.map { now -> Bool in
        let future = Array(now..<letters.count) + Array(loop..<letters.count)
        let always = future.allSatisfy { left[$0] }
        let until = future.first { right[$0] || !left[$0] }.map { right[$0] } ?? false
        switch symbol {
        case "!": return !left[now]
        case "&": return left[now] && right[now]
        case "|": return left[now] || right[now]
        case "->": return !left[now] || right[now]
        case "F": return future.contains { left[$0] }
        case "G": return always
        case "U": return until
        default: return until || always
        }
      }
      guard let second else { return ("\(symbol) (\(first.text))", values) }
      return ("(\(first.text)) \(symbol) (\(second.text))", values)
    }
  }

  /// A formula with its value at each position of a word.
  private typealias Formula = (text: String, values: [Bool])

  @Test("The verdicts on random formulas agree with the definition of LTL")
  func randomFormulas() throws {
    var seen: Set<String> = []
    for seed in 0..<TestScale.count(20, quick: 3) {
      var random = RandomStream(seed: UInt64(seed), name: "word", index: 0)
      let word = Word(pulsed: [[], [2], [0, 1, 2]][seed % 3], &random)
      var formulas: [Formula] = []
      for _ in 0..<TestScale.count(10, quick: 5) {
        formulas.append(word.randomFormula(depth: 4, &random))
        formulas.append(word.apply("G", word.randomFormula(depth: 3, &random)))
      }
      for _ in 0..<TestScale.count(4, quick: 2) {
        formulas.append(word.apply("F", word.apply("G", word.randomFormula(depth: 2, &random))))
      }
      let duration = (100 + Int(random.randomBelow(51))) * word.letters.count
      let lines = formulas.enumerated().map { "  P\($0): '\($1.text)'\n" }.joined()
      let bench = try Workbench(word.system, "n: 1\nduration: \(duration) ms\nformulas:\n" + lines)
      let verdicts = try ToyService.report(bench).texts(at: "properties.*.verdict")
      try #require(verdicts.count == formulas.count)
      seen.formUnion(verdicts)
      for (formula, verdict) in zip(formulas, verdicts) {
        let isRight =
          verdict != "inconclusive" && formula.values[0] != verdict.hasSuffix("violated")
        #expect(isRight, "seed \(seed), \(word): \(formula.text) is \(verdict)")
      }
    }
    #expect(seen.isSuperset(of: ["holds", "presumably-holds", "presumably-violated", "violated"]))
  }
}
