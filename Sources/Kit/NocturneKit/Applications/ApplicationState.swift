import NocturneCryptography
import NocturneDeterminism
import NocturneScenarios
import NocturneTemporalLogic

/// The state of a ledger's application, as one event sees it: a JSON value for each key.
public struct ApplicationState {
  /// The planted bug that the scenario has selected.
  public let mutant: String?
  private let storedValue: (String) -> JSON?
  private let storedRows: () -> [ApplicationRow]
  private var changes = OrderedMap<Digest, ApplicationRow>()
  private var facts: [ApplicationFact] = []

  package init(
    mutant: String?, value: @escaping (String) -> JSON?, rows: @escaping () -> [ApplicationRow]
  ) {
    self.mutant = mutant
    storedValue = value
    storedRows = rows
  }

  /// The value of a key; nil removes it.
  public subscript(key: String) -> JSON? {
    get { if let row = changes[RowTree.path(of: key)] { row.value } else { storedValue(key) } }
    set { changes[RowTree.path(of: key)] = ApplicationRow(key: key, value: newValue) }
  }

  /// All keys with their values, in the order of the keys' bytes. It reads the whole state.
  public var rows: [(key: String, value: JSON)] {
    (storedRows().filter { changes[RowTree.path(of: $0.key)] == nil } + changes.map(\.value))
      .sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
      .compactMap { row in row.value.map { (row.key, $0) } }
  }

  /// Emits a declared fact.
  public mutating func emit(_ fact: String, _ values: [FactDatum] = []) {
    facts.append(ApplicationFact(name: fact, values: values))
  }

  /// Folds an event twice, because an application that is not deterministic forks the ledger.
  package func effect(of event: ApplicationEvent, in application: any LedgerApplication.Type)
    -> ApplicationEffect
  {
    let first = fold(event, application)
    if application is any SelfRepeatingApplication.Type { return first }
    if first == fold(event, application) { return first }
    return ApplicationEffect(
      panic: Panic("it is not deterministic: the same event and state gave two results"), on: event)
  }

  private func fold(_ event: ApplicationEvent, _ application: any LedgerApplication.Type)
    -> ApplicationEffect
  {
    var state = self
    do {
      try application.fold(event, into: &state)
      for fact in state.facts { try fact.check(among: application.facts) }
      return ApplicationEffect(result: .accepted(state.changes.map(\.value)), facts: state.facts)
    } catch let discard as Discard {
      return ApplicationEffect(result: .discarded(discard.reason))
    } catch let error as ApplicationError {
      return ApplicationEffect(panic: error.panic, on: event)
    } catch {
      // Swift's errors have no frames, and two types can have cases of the same name.
      return ApplicationEffect(panic: Panic("\(type(of: error)): \(error)"), on: event)
    }
  }
}

/// A key of an application's state, and its value. A change that removes the key has no value.
@Canonical
package struct ApplicationRow: Canonical {
  package let key: String
  package let value: JSON?

  package init(key: String, value: JSON?) {
    self.key = key
    self.value = value
  }
}

/// A fact that an application has emitted.
@Canonical
package struct ApplicationFact: Canonical {
  package let name: String
  package let values: [FactDatum]

  fileprivate func check(among declared: [Proposition]) throws(ApplicationError) {
    guard let fields = declared.first(where: { $0.name == name })?.fields else {
      throw ApplicationError("the fact '\(name)' is not declared")
    }
    guard fields.count == values.count else {
      throw ApplicationError("'\(name)' has \(fields.count) fields, not \(values.count)")
    }
    for (field, value) in zip(fields, values)
    where field.kind != .value {
      if case .negative = value, field.kind != .signed {
        throw ApplicationError(
          "'\(field.name)' of the fact '\(name)' is not '.signed', so it cannot be \(value)")
      }
      let isText = if case .text = value { true } else { false }
      if isText == (field.kind == .name) { continue }
      let kind = isText ? "a number" : "a string"
      throw ApplicationError("'\(field.name)' of the fact '\(name)' is \(kind), not \(value)")
    }
  }
}

/// Everything that an application has done for one event.
@Canonical
package struct ApplicationEffect: Canonical {
  /// The part that changes the ledger.
  @Canonical
  package enum Result: Canonical {
    case accepted([ApplicationRow])
    case discarded(String)
  }

  package let result: Result
  package var facts: [ApplicationFact] = []
  /// The application's error. Its text ends in a line with the event.
  package var panic: PanicReport?
}

extension ApplicationEffect {
  /// Discards the event, so that the replicas stay in agreement.
  fileprivate init(panic: Panic, on event: ApplicationEvent) {
    var report = PanicReport(panic)
    report.text +=
      "\nevent: \(event.type) \(event.payload.text.prefix(200)) of client \(event.client)"
    self.init(result: .discarded("the application panicked"), panic: report)
  }
}
