public import NocturneKit

/// The payload of a command that carries a user's own event.
@Canonical
struct EventPayload: Canonical {
  let type: Name
  let payload: JSON
}

/// The part of a genesis that users' own events need.
@Canonical
public struct GenesisApplication: Canonical {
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

  func emitFacts(of effect: ApplicationEffect, _ context: inout Context<Ledger>) {
    let first = LedgerProjection.schema.propositions.count - 1
    for fact in effect.facts {
      let index = code?.facts.firstIndex { $0.name == fact.name } ?? 0
      let refusal = fieldConstraints.refusal(of: fact.values, in: first + index)
      context.observe(refusal.map(LedgerFact.panicked) ?? .application(fact))
    }
    if let panic = effect.panic { context.observe(LedgerFact.panicked(panic)) }
  }
}

extension DomainKey {
  /// An application's key can be any text, so its hash names the entry.
  static func row(_ key: String) -> Self {
    Self(kind: .row, scope: Name(known: Hashing.sha256(Array(key.utf8)).hex), item: nil)
  }
}

extension LedgerState {
  /// Rule 9 for a user's own event. The application's state is in the first domain.
  mutating func fold(
    _ command: Command, at position: LogPosition, attempted: UInt64, setup: LedgerSetup,
    effects: inout [ApplicationEffect]
  ) throws(RuleViolation) {
    guard let body = try? EventPayload(canonicalBytes: command.payload) else {
      throw RuleViolation(reason: .invariantViolation, rule: 9, attempted: attempted)
    }
    guard let index = setup.genesis.clientKeys.firstIndex(of: command.client),
      let client = setup.genesis.application?.clients.element(at: index)
    else { throw RuleViolation(reason: .forbidden, rule: 9, attempted: attempted) }
    guard let code = setup.application.code else { return }
    let event = ApplicationEvent(
      time: position.time, client: client, session: command.session.text, type: body.type.text,
      payload: body.payload)
    let effect = applicationState(mutant: setup.application.mutant).effect(of: event, in: code)
    effects.append(effect)
    switch effect.result {
    case .discarded(let note):
      throw RuleViolation(reason: .discarded, rule: 9, attempted: attempted, note: note)
    case .accepted(let rows):
      for row in rows { domains[0].entries[.row(row.key)] = row.value.map { .row(row.key, $0) } }
    }
  }

  private func applicationState(mutant: String?) -> ApplicationState {
    let entries = domains[0].entries
    return ApplicationState(
      mutant: mutant, value: { entries[.row($0)]?.applicationRow?.value },
      rows: { entries.values.compactMap(\.applicationRow) })
  }
}

extension DomainValue {
  fileprivate var applicationRow: ApplicationRow? {
    if case .row(let key, let value) = self { ApplicationRow(key: key, value: value) } else { nil }
  }
}
