import NocturneKit

/// The payload of a user's own event.
@Canonical
struct OwnEvent: Canonical {
  let type: Identifier
  let payload: JSON
}

/// The application's part in an audit.
struct AuditedApplication {
  /// Nil if the auditor lacks the application, and takes the stored results in its place.
  var code: (any LedgerApplication.Type)?
  /// The stored results of the slot's events that are still to come.
  var results: ArraySlice<ApplicationEffect.Result> = []
  /// Why the latest event fails the check A15.
  var defect: String?
  var rows = RowTree()
}

extension AuditedState {
  var applicationState: ApplicationState {
    let rows = application.rows
    return ApplicationState(mutant: nil, value: { rows[$0] }, rows: { rows.rows })
  }

  /// Rule 9 for a user's own event.
  mutating func fold(_ request: Request, time: UInt64, note: inout String?) -> Refusal.Reason? {
    guard let own = try? OwnEvent(canonicalBytes: request.payload) else {
      return .invariantViolation
    }
    guard let client = genesis.name(ofClient: request.client) else { return .forbidden }
    if genesis.application?.name == nil { return nil }
    guard let stored = application.results.popFirst() else {
      application.defect = "The application's result is missing."
      return nil
    }
    if let code = application.code {
      let event = ApplicationEvent(
        time: time, client: client, session: request.session.text, type: own.type.text,
        payload: own.payload)
      let effect = applicationState.effect(of: event, in: code)
      if let panic = effect.panic {
        application.defect = "The application panics: \(panic.text)"
      } else if effect.result != stored {
        application.defect = """
          The application gives another result for '\(event.type)' of client \(client).
            the ledger:      \(stored.text)
            the application: \(effect.result.text)
          """
      }
    }
    switch stored {
    case .discarded(let reason):
      note = reason
      return .discarded
    case .accepted(let rows):
      for row in rows { store(row) }
      return nil
    }
  }

  private mutating func store(_ row: ApplicationRow) {
    application.rows[row.key] = row.value
    if genesis.version == 2 {
      domains[0][.row(Identifier(hashing: row.key))] = row.value.map { .row(row.key, $0) }
    } else {
      domains[0][.row(Identifier(text: "rows"))] = application.rows.root.map { .value($0.bytes) }
    }
  }
}

extension ApplicationEffect.Result {
  fileprivate var text: String {
    switch self {
    case .discarded(let reason): "discarded: \(reason)"
    case .accepted(let rows):
      "accepted" + rows.map { "; \($0.key) = \($0.value?.text ?? "nothing")" }.joined().prefix(300)
    }
  }
}
