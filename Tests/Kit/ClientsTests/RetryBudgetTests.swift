import Clients
import Testing

@Suite("The retry budget")
struct RetryBudgetTests {
  @Test("While earlier requests complete, a request is only waiting; an overtaken one is lost")
  func queue() {
    var budget = RetryBudget()
    var entries = (0..<4).map { _ in budget.didSend() }
    budget.didComplete(entries[0])
    #expect(budget.allowsRetry(&entries[2]) == false)
    budget.didComplete(entries[3])
    #expect(budget.allowsRetry(&entries[2]) == true)
  }

  @Test("In a silence, few requests probe, and all get a turn")
  func silence() {
    var budget = RetryBudget()
    var entries = (0..<20).map { _ in budget.didSend() }
    var probed = Set<Int>()
    for _ in 0..<40 {
      let sent = entries.indices.filter { budget.allowsRetry(&entries[$0]) }
      #expect((1...RetryBudget.maxProbes).contains(sent.count))
      probed.formUnion(sent)
    }
    #expect(probed.count == entries.count)
  }

  @Test("The answer to a probe shows that all others are lost")
  func recovery() {
    var budget = RetryBudget()
    var entries = (0..<20).map { _ in budget.didSend() }
    #expect(budget.allowsRetry(&entries[0]) == true)
    budget.didComplete(entries[0])
    #expect((1..<20).allSatisfy { budget.allowsRetry(&entries[$0]) } == true)
  }
}
