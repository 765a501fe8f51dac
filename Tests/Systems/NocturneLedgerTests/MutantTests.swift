@testable import NocturneLedger
import NocturneTemporalLogic
import Testing

/// The scenarios `noc-mutants` and `noc-mutants-views` show that each mutant is caught.
@Suite("Mutants")
struct MutantTests {
  @Test("Every property has a mutant, and every mutant a property")
  func coverage() {
    let names = Set(Ledger.demanded.map(\.name))
    // `noc-crash-amnesia` and `noc-viewchange-no-carry` break the lemmas.
    let lemmas = ["OneVote", "OneCertificate", "KeepsDecision"]
    #expect(Set(PlantedBug.allCases.map(\.breaks) + lemmas) == names)
    #expect(names.count == Ledger.demanded.count)
    for mutant in PlantedBug.allCases { #expect(PlantedBug(named: mutant.name) == mutant) }
    #expect(PlantedBug(named: "none") == nil)
  }
}
