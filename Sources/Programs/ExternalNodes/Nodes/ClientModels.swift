import NocturneKit

extension Property<External.Fact> {
  /// `Linearizable`, for the model that the child's hello names.
  static func linearizable(_ clients: Hello.Clients, _ session: Session?) -> Self {
    if clients.model == .own {
      return linearizable(model: ChildModel(session: session, initialState: clients.initial)) {
        switch $0 {
        case .invoked(let request, let operation): .invoke(id: request, operation)
        case .answered(let request, _, let result): .complete(id: request, result)
        case .failed(let attempt): .fail(id: attempt)
        default: nil
        }
      }
    }
    return linearizable(model: KeyValueModel()) {
      switch $0 {
      case .invoked(let request, let operation): .invoke(id: request, .init(operation))
      case .answered(let request, let operation, let result):
        .complete(id: request, .init(result.json, of: KeyValueModel.Operation(operation).action))
      case .failed(let attempt): .fail(id: attempt)
      default: nil
      }
    }
  }
}

/// A sequential model that the child defines.
private struct ChildModel: SequentialModel {
  let session: Session?
  let initialState: Payload

  func apply(_ operation: Payload, to state: Payload) -> (state: Payload, result: Payload) {
    let line = WireInput.apply(state: state, operation: operation).fields(Hello.current)
    let next = session?.ask(at: nil, line) { reply throws(WireError) in
      (
        Payload(try reply.require(reply.state, "state")),
        Payload(try reply.require(reply.result, "result"))
      )
    }
    // After a failure of the child, the run's verdicts are discarded.
    return next ?? (state, .null)
  }
}

extension KeyValueModel.Operation {
  /// Reads an operation that ``ExternalWorkload`` has written. A register has the empty key.
  init(_ operation: Payload) {
    let members = operation.json.members
    func field(_ name: StaticString) -> JSON? { members.first { $0.key.isString(name) }?.value }
    let expected = RegisterModel.Value(field("expected"))
    let value = RegisterModel.Value(field("value"))
    self.init(
      key: (try? field("key")?.string("the key")) ?? "",
      field("value") == nil
        ? .read : field("expected") == nil ? .write(value) : .compareAndSet(expected, value))
  }
}

extension RegisterModel.Result {
  /// A result of the wrong type becomes a value that no register holds, and so violates the model.
  fileprivate init(_ json: JSON, of operation: RegisterModel.Operation) {
    switch (operation, json.boolean) {
    case (.compareAndSet, let hasWritten?): self = hasWritten ? .ok : .mismatch
    case (.write, _) where json.isNull: self = .ok
    default: self = .value(RegisterModel.Value(json))
    }
  }
}

extension RegisterModel.Value {
  fileprivate init(_ json: JSON?) {
    guard let json, !json.isNull else {
      self = .empty
      return
    }
    self = json.number.map { .integer(Int64($0)) } ?? .text(json.text)
  }
}
