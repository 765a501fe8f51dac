import Testing

@testable import NocturneIntentAlgebra

@Suite("The algebra of intents")
struct IntentAlgebraTests {
  /// Each was worked out by hand. No operands of a smaller size refute the law.
  @Test(
    "The search gives a smallest counterexample",
    arguments: [
      (Law.nullAbsorbs, Reading.min, "a = x@1: at t = 1, ∅∘a does x, but ∅ does nothing"),
      (.neverCommutes, .min, "a = x@1, b = x@2: a∘b = b∘a"),
      (
        .associates, .max,
        "a = x@1, b = y@1, c = x@2: at t = 1, (a∘b)∘c does y, but a∘(b∘c) does x"
      ),
    ])
  func counterexamples(law: Law, reading: Reading, text: String) {
    #expect(law.counterexample(reading, bug: nil) == "(\(text))")
  }

  @Test("Composition and sum agree with their definitions, instant by instant")
  func operators() {
    func effects(_ intent: Intent, _ instant: Int) -> [Int] {
      instant >= intent.timestamp ? [intent.effect] : []
    }
    func text(_ effects: [Int]) -> String {
      let names = (0..<3).filter(effects.contains).map { Intent.effectNames[$0] }
      return names.isEmpty ? "nothing" : names.joined(separator: " and ")
    }
    for a in Intent.all {
      for b in Intent.all {
        let left = Element(a, .min)
        let right = Element(b, .min)
        for t in Element.instants {
          #expect((left * right).text(at: t) == text(effects(t < b.timestamp ? a : b, t)))
          #expect((left + right).text(at: t) == text(effects(a, t) + effects(b, t)))
        }
      }
    }
  }
}
