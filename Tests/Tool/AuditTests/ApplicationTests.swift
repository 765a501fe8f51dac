import NocturneHost
import NocturneKit
import Synchronization
import Testing

@testable import NocturneAudit
@testable import NocturneLedger

/// Turns switches on and off. It writes before it decides, so a receipt must undo that.
enum Toggle: LedgerApplication {
  static let name = "toggle"

  static func fold(_ event: ApplicationEvent, into state: inout ApplicationState) throws {
    let key = event.payload.text
    let turnsOn = event.type == "on"
    state["last"] = JSON("\(event.client) \(event.session) \(event.time) \(state.rows.count)")
    guard (state[key] == nil) == turnsOn else { throw Discard("it is \(event.type)") }
    state[key] = turnsOn ? JSON(true) : nil
  }
}

private enum LenientToggle: LedgerApplication {
  static let name = Toggle.name

  static func fold(_ event: ApplicationEvent, into state: inout ApplicationState) {
    try? Toggle.fold(event, into: &state)
  }
}

private enum Counting: LedgerApplication {
  static let name = Toggle.name
  static let calls = Atomic(0)

  static func fold(_ event: ApplicationEvent, into state: inout ApplicationState) {
    state["calls"] = JSON(calls.add(1, ordering: .relaxed).newValue)
  }
}

@Suite("The audit of an application")
struct ApplicationTests {
  private let samples: [SampleLedger]

  init() throws { samples = try (1...6).map { try SampleLedger(seed: $0, slots: 20, replicas: 1) } }

  private func audits(with code: (any LedgerApplication.Type)?) throws -> [AuditReport] {
    try samples.map {
      try LedgerFiles($0.files).audit(
        application: code, listsOutcomes: true, workers: ThreadPool(count: 1))
    }
  }

  @Test("The stored results give the same ledger as the application")
  func storedResults() throws {
    for (with, without) in zip(try audits(with: Toggle.self), try audits(with: nil)) {
      #expect(with.failure == nil && with.executedApplication && !without.executedApplication)
      #expect(with.outcomes == without.outcomes && with.rows == without.rows)
      #expect(with.outcomes.count == with.counts.events + with.counts.receipts)
    }
  }

  @Test("Another rule fails, and so does one that is not deterministic")
  func otherRules() throws {
    let expected = samples.map { $0.seen.contains("discarded 9") }
    #expect(expected.contains(true))
    #expect(try audits(with: LenientToggle.self).map { $0.failure?.check == .a15 } == expected)
    let reasons = try audits(with: Counting.self).compactMap(\.failure?.reason)
    #expect(!reasons.isEmpty && reasons.allSatisfy { $0.contains("not deterministic") })
  }

  @Test("A forged, missing or surplus result fails, even without the application")
  func forgedResults() throws {
    let row = ApplicationRow(key: "forged", value: JSON(1))
    let forgeries: [ApplicationEffect.Result] = [.discarded("forged"), .accepted([row])]
    var count = 0
    for sample in samples {
      for case (let index, .results(let results)) in sample.records.prefix(20).enumerated() {
        let rest = Array(results.dropFirst())
        for forged in [rest, results + results] + forgeries.map({ [$0] + rest }) {
          var copy = sample
          copy.records[index] = .results(forged)
          #expect(try audit(copy.files).failure != nil)
          count += 1
        }
      }
    }
    #expect(count > 0)
  }
}
