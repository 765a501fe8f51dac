import NocturneDeterminism
@testable import NocturneLedger
import NocturneTemporalLogic
import NocturneTestScale
import Testing

/// The model checker's assumptions about the projection, on the histories of ``MonitorTests``.
@Suite("The state of the ledger's projection")
struct ProjectionStateTests {
  typealias LedgerMonitor = any FormulaSetMonitoring<LedgerFact>

  /// A monitor that has processed the facts, one per step.
  static func makeMonitor(_ property: Property<LedgerFact>, _ facts: [LedgerFact]) throws
    -> LedgerMonitor
  {
    guard case .formula(let formula) = property.implementation else {
      preconditionFailure("no formula")
    }
    var monitor = try #require(FormulaProperty.makeMonitor([formula]))
    monitor.prepareForSearch(keepsAllFacts: false, hasCrashes: false)
    monitor.runDidStart(correct: NodeSet(0..<4))
    feed(facts, &monitor)
    return monitor
  }

  static func feed(_ facts: [LedgerFact], _ monitor: inout LedgerMonitor, from step: UInt64 = 0) {
    for (number, fact) in facts.enumerated() {
      for pulse in 0...1 as ClosedRange<UInt64> {
        let step = 2 * (step + UInt64(number)) + pulse
        let moment = RunPosition(step: step, microseconds: 0, node: 0)
        if pulse == 0 {
          monitor.observe(fact, .latch, at: moment)
        } else {
          monitor.advance(to: moment)
        }
        monitor.evaluateStep()
      }
    }
  }

  static func bytes(_ monitor: LedgerMonitor) throws -> [UInt8] {
    var writer = CanonicalWriter(capacity: 256)
    let isWhole = monitor.encodeState(into: &writer)
    try #require(isWhole)
    return writer.bytes
  }

  static let histories = MonitorTests.histories + MonitorTests.laterHistories

  @Test(
    "Irrelevant facts can be omitted",
    arguments: TestScale.sample(Ledger.properties.map(\.name), quick: 3))
  func irrelevantFacts(name: String) throws {
    let property = try #require(Ledger.properties.first { $0.name == name })
    let blank = try Self.makeMonitor(property, [])
    var leftOut = 0
    for history in Self.histories {
      let relevant = history.facts.filter { blank.isRelevant($0) }
      leftOut += history.facts.count - relevant.count
      let whole = try Self.makeMonitor(property, history.facts).status(0)
      #expect(try Self.makeMonitor(property, relevant).status(0) == whole, "\(history)")
    }
    #expect(leftOut > 20)
  }

  @Test(
    "Monitors with equal encodings behave equally afterwards",
    arguments: TestScale.sample(Ledger.properties.map(\.name), quick: 2))
  func alike(name: String) throws {
    let property = try #require(Ledger.properties.first { $0.name == name })
    let others = Self.histories.filter { $0.property == name }
    var known = LookupTable<Fingerprint128, Int>()
    var first: [(isViolated: [Bool], history: String)] = []
    var pairs: Int = 0
    for history in Self.histories {
      var monitor = try Self.makeMonitor(property, [])
      for count in 0...history.facts.count {
        if count > 0 { Self.feed([history.facts[count - 1]], &monitor, from: UInt64(count) - 1) }
        // The monitor's verdict for each continuation.
        let isViolated = others.map { other in
          var monitor = monitor
          Self.feed(other.facts, &monitor, from: 50)
          return monitor.status(0).isViolated
        }
        let key = Fingerprint.hash128(try Self.bytes(monitor))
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
