import NocturneKit

/// The payload of a command that carries a user's own event.
@Canonical
struct EventPayload: Canonical {
  let type: Name
  let payload: JSON
}

/// The part of a genesis that users' own events need.
@Canonical
package struct GenesisApplication: Canonical {
  /// Nil if there is no application. Then the ledger accepts every event.
  var name: String?
  /// The name of each of the first clients. Other keys may not submit events.
  var clients: [String]
}

/// The code of an application, and the events that the clients submit to it.
struct ApplicationSetup: Sendable {
  var code: (any LedgerApplication.Type)?
  var mutant: String?
  /// The events of each client, in order.
  var events: [[ClientEvent]] = []
  /// The values of facts that a formula cannot check.
  var fieldConstraints: [FieldConstraint] = []

  /// Calls the application; nil if there is none. `value` and `rows` read its state.
  func fold(
    _ event: ApplicationEvent, value: @escaping (String) -> JSON?,
    rows: @escaping () -> [ApplicationRow]
  ) -> FoldedEvent? {
    guard let code else { return nil }
    var keys = [String]()
    var readsAll = false
    let state = ApplicationState(mutant: mutant) { key in
      if !keys.contains(key) { keys.append(key) }
      return value(key)
    } rows: {
      readsAll = true
      return rows()
    }
    var effect = state.effect(of: event, in: code)
    let first = LedgerProjection.schema.own.count
    for fact in effect.facts {
      let index = code.facts.firstIndex { $0.name == fact.name } ?? 0
      guard let refusal = fieldConstraints.refusal(of: fact.values, in: first + index) else {
        continue
      }
      effect.facts = []
      effect.panic = PanicReport(Panic(refusal))
    }
    return FoldedEvent(event: event, effect: effect, reads: readsAll ? nil : keys)
  }
}

/// An event, and all that the application has done for it.
@Canonical
package struct FoldedEvent: Canonical {
  let event: ApplicationEvent
  let effect: ApplicationEffect
  /// The keys that it has read; nil for all.
  let reads: [String]?

  var writes: [ApplicationRow] { if case .accepted(let rows) = effect.result { rows } else { [] } }

  /// The facts that properties see.
  var facts: [LedgerFact] {
    effect.panic.map { [.panicked($0)] }
      ?? (effect.facts.isEmpty ? [] : [.application(effect.facts)])
  }
}

extension LedgerState {
  /// Rule 9 for a user's own event. The application's state is in the first domain.
  mutating func fold(
    _ command: Command, at position: LogPosition, attempted: UInt64, setup: LedgerSetup,
    effects: inout [FoldedEvent]
  ) throws(RuleViolation) {
    guard let body = try? EventPayload(canonicalBytes: command.payload) else {
      throw RuleViolation(reason: .invariantViolation, rule: 9, attempted: attempted)
    }
    guard let index = setup.genesis.clientKeys.firstIndex(of: command.client),
      let client = setup.genesis.application?.clients.element(at: index)
    else { throw RuleViolation(reason: .forbidden, rule: 9, attempted: attempted) }
    let event = ApplicationEvent(
      time: position.time, client: client, session: command.session.text, type: body.type.text,
      payload: body.payload)
    let state = domains[0].rows
    guard let folded = setup.application.fold(event, value: { state[$0] }, rows: { state.rows })
    else { return }
    effects.append(folded)
    switch folded.effect.result {
    case .discarded(let note):
      throw RuleViolation(reason: .discarded, rule: 9, attempted: attempted, note: note)
    case .accepted(let rows):
      for row in rows { domains[0].rows[row.key] = row.value }
    }
  }
}
