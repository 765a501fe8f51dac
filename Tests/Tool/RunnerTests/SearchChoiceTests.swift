import NocturneClusterModel
import NocturneModelChecking
import Testing

@testable import NocturneRegistration

@Suite("The choice of a search")
struct SearchChoiceTests {
  /// A plan, the searches that it must choose with their endings, and the index of the answer.
  private typealias Row = (plan: SearchChoice, attempts: [SearchChoice.Attempt], answer: Int)

  private static func attempt(
    _ search: SearchChoice.Search, _ ending: SearchChoice.Ending, violates: Bool = false
  ) -> SearchChoice.Attempt {
    .init(search: search, ending: ending, hasViolation: violates || ending == .violated)
  }

  private static var rows: [Row] {
    let standard = SearchChoice()
    let always = SearchChoice(usesSets: .always)
    let repeated = SearchChoice.Search.sets(.repeated)
    let exact = SearchChoice.Search.sets(.exact)
    let large = attempt(.small, .limit(.states))
    let full = attempt(exact, .limit(.memory))
    let proof = attempt(.plain, .complete)
    let counts = attempt(repeated, .gaveUp(.countsDuplicates("M")))
    let thorough = SearchChoice(deliveries: [.exact], stopsAtViolation: false)
    let partial = attempt(exact, .limit(.states), violates: true)
    return [
      (SearchChoice(usesSets: .never), [attempt(.plain, .limit(.states))], 0),
      (SearchChoice(usesSets: .always, unsupported: "connections"), [proof], 0),
      (SearchChoice(allowsLargeSearch: false), [large], 0),
      (standard, [attempt(.small, .complete)], 0),
      (standard, [attempt(.small, .limit(.time))], 0),
      (standard, [attempt(.small, .limit(.states), violates: true)], 0),
      (standard, [large, attempt(repeated, .complete)], 1),
      (standard, [large, attempt(repeated, .violated)], 1),
      (standard, [large, attempt(repeated, .limit(.time))], 1),
      (standard, [large, counts, attempt(exact, .complete)], 2),
      (standard, [large, attempt(repeated, .withheldStep), attempt(exact, .withheldStep)], 2),
      (standard, [large, attempt(repeated, .gaveUp(.lastingPulse)), proof], 2),
      (standard, [large, attempt(repeated, .early), attempt(exact, .early), proof], 3),
      (standard, [large, counts, full, attempt(.plain, .limit(.states))], 2),
      (standard, [large, counts, full, attempt(.plain, .limit(.time))], 3),
      (always, [counts, full, attempt(.small, .complete)], 2),
      (always, [counts, attempt(exact, .gaveUp(.endlessStates)), proof], 2),
      (thorough, [large, partial, attempt(.plain, .limit(.time))], 1),
      (thorough, [large, partial, proof], 2),
    ]
  }

  @Test("Each ending leads to the right search, and the right search answers")
  func table() {
    for (number, row) in Self.rows.enumerated() {
      let steps = (0...row.attempts.count).map { row.plan.next(after: Array(row.attempts[..<$0])) }
      let expected = row.attempts.map { SearchChoice.Step.run($0.search) } + [.answer(row.answer)]
      #expect(steps == expected, "row \(number)")
    }
  }

  @Test("The report gets the reasons why set searches have not answered")
  func obstacles() {
    let withheld = [SetDelivery.repeated, .exact].map { Self.attempt(.sets($0), .withheldStep) }
    #expect(SearchChoice().obstacles(in: withheld) == [.withheldStep])
    #expect(SearchChoice(unsupported: "x").obstacles(in: []).isEmpty)
    #expect(
      SearchChoice(usesSets: .always, unsupported: "x").obstacles(in: []) == [.unsupported("x")])
  }
}
