import NocturneClassics
import NocturneDeterminism
import NocturneTemporalLogic
import Testing

@testable import NocturneModelChecking

@Suite("Random walks")
struct RandomWalkTests {
  static let properties: [StateProperty] = [
    .always("never a and b", PropositionalFormula(reads: 3) { $0 & 3 != 3 }),
    .sometimes("b and c", PropositionalFormula(all: 6)),
    .always("no pulse where b", PropositionalFormula(reads: 10) { $0 & 10 != 10 }),
  ]

  @Test("Walks find violations reproducibly, and never prove an invariant")
  func walks() throws {
    let walks = RandomWalks(seed: .standard, walks: 200, steps: 30)
    let mutant = ModelChecker(TwoPhaseCommit(managers: 3, preparedNeeded: 2))
    let first = try mutant.walk(walks, TwoPhaseCommit.checked)
    #expect(first["Consistent"]?.verdict == .violated)
    let path = try #require(first["Consistent"]?.path)
    #expect(mutant.system.truePropositions(in: path.last.span) & 1 == 0)
    let second = try mutant.walk(walks, TwoPhaseCommit.checked)
    #expect(first.properties == second.properties && first.counts == second.counts)
    let fine = try ModelChecker(TwoPhaseCommit(managers: 2)).walk(walks, TwoPhaseCommit.checked)
    #expect(fine["Consistent"]?.verdict == .inconclusive)
    #expect(fine["AllCommit"]?.verdict == .holds && !fine.isComplete)
  }

  @Test("Walks find deadlocks")
  func stuck() throws {
    var model = Philosophers(seats: 3)
    model.isLastLeftHanded = false
    let walks = RandomWalks(seed: .standard, walks: 100, steps: 100)
    let result = try ModelChecker(model).walk(walks)
    let path = try #require(result.deadlock)
    #expect(ReferenceSearch.steps(of: path.last, &model).isEmpty)
  }
}
