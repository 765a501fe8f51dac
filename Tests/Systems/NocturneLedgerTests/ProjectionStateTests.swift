import Determinism
@testable import NocturneLedger
import TemporalLogic
import Testing

/// The model checker's assumptions about the projection, on the histories of ``MonitorTests``.
@Suite("The state of the ledger's projection")
struct ProjectionStateTests {
  typealias Judge = any FormulaJudge<LedgerFact>

  /// A monitor that has processed the facts, one per step.
  static func judge(_ property: Property<LedgerFact>, _ facts: [LedgerFact]) throws -> Judge {
    guard case .formula(let formula) = property.judge else { preconditionFailure("no formula") }
    var judge = try #require(FormulaProperty.judge([formula]))
    judge.keepRows()
    judge.began(correct: NodeSet(0..<4))
    tell(facts, &judge)
    return judge
  }

  static func tell(_ facts: [LedgerFact], _ judge: inout Judge, from step: UInt64 = 0) {
    for (number, fact) in facts.enumerated() {
      for pulse in 0...1 as ClosedRange<UInt64> {
        let step = 2 * (step + UInt64(number)) + pulse
        let moment = Moment(step: step, microseconds: 0, node: 0)
        if pulse == 0 { judge.observe(fact, .latch, at: moment) } else { judge.advance(to: moment) }
        judge.settle()
      }
    }
  }

  static func bytes(_ judge: Judge) throws -> [UInt8] {
    var writer = CanonicalWriter(capacity: 256)
    let isWhole = judge.encodeState(into: &writer)
    try #require(isWhole)
    return writer.bytes
  }

  static let histories = MonitorTests.histories + MonitorTests.laterHistories

  @Test("Irrelevant facts can be omitted", arguments: Ledger.properties.map(\.name))
  func unheard(name: String) throws {
    let property = try #require(Ledger.properties.first { $0.name == name })
    let blank = try Self.judge(property, [])
    var leftOut = 0
    for history in Self.histories {
      let heard = history.facts.filter { blank.hears($0) }
      leftOut += history.facts.count - heard.count
      let whole = try Self.judge(property, history.facts).standing(0)
      #expect(try Self.judge(property, heard).standing(0) == whole, "\(history)")
    }
    #expect(leftOut > 20)
  }

  @Test(
    "Monitors with equal encodings behave equally afterwards",
    arguments: Ledger.properties.map(\.name))
  func alike(name: String) throws {
    let property = try #require(Ledger.properties.first { $0.name == name })
    let others = Self.histories.filter { $0.property == name }
    var known = LookupTable<Fingerprint128, Int>()
    var (first, pairs): ([(isViolated: [Bool], history: String)], Int) = ([], 0)
    for history in Self.histories {
      var judge = try Self.judge(property, [])
      for count in 0...history.facts.count {
        if count > 0 { Self.tell([history.facts[count - 1]], &judge, from: UInt64(count) - 1) }
        // The monitor's verdict for each continuation.
        let isViolated = others.map { other in
          var judge = judge
          Self.tell(other.facts, &judge, from: 50)
          return judge.standing(0).isViolated
        }
        let key = Fingerprint.hash128(try Self.bytes(judge))
        if let index = known[key] {
          pairs += 1
          #expect(
            first[index].isViolated == isViolated, "\(first[index].history), \(history) \(count)")
        } else {
          known.insert(key, first.count)
          first.append((isViolated, "\(history) \(count)"))
        }
      }
    }
    #expect(pairs > 20 && first.count > 1)
  }
}
