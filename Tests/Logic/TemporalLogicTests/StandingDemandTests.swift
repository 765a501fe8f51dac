import NocturneDiagnostics
import Testing

@testable import NocturneTemporalLogic

@Suite("Formulas that never stop to demand")
struct StandingDemandTests {
  /// `go` and `q` are latched, `u` is pulsed, and `v` is revocable.
  @Test(
    "The lifetimes of the facts decide it",
    arguments: [
      ("G F v", true), ("F G v", true), ("G (go -> F v)", true), ("G (go -> F !v)", true),
      ("G (!v -> F v)", true), ("G (go -> F u)", true), ("G (!u -> F u)", true),
      ("G (v -> F u)", true), ("G (v(x: 1) -> F v(x: 2))", true), ("G (O u -> F !v)", true),
      ("G (go -> F (q | v))", true), ("G (go -> F q) & G (go -> F v)", true),
      ("G (go -> q U v)", true), ("G (go -> F (u(x: 1) & F u(x: 2)))", true),
      ("forall x: G (q(x) -> F v(x: x))", true),
      ("G (go -> F q)", false), ("G (v -> F q)", false), ("G (u -> F v)", false),
      ("G (u(x: 1) -> F u(x: 2))", false), ("G (go -> F O u)", false), ("G (v -> F !v)", false),
      ("F q & G (v -> F !v)", false), ("F v", false), ("G (go -> v)", false),
      ("G (go -> F[<=1s] v)", false), ("G (v -> X (v | q))", false),
    ])
  func isEndless(text: String, isEndless: Bool) throws {
    let file = PropertyFile<ToyProjection>(SourceText(name: "p", text: "property P = \(text)\n"))
    #expect(try #require(file.property("P").formula).isEndless == isEndless)
  }
}
