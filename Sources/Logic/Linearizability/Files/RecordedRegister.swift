import NocturneDeterminism

/// The model of one key in a file. It merges the texts that the history cannot tell apart.
///
/// Each order of overlapping appends gives another text. If no answer or `cas` starts with that
/// text, then no further append can make it fit. One state can stand for all such texts, so the
/// search tries the subsets of these appends, and not their orders.
struct RecordedRegister: SequentialModel {
  typealias State = KeyValueModel.State
  typealias Operation = KeyValueModel.Operation
  typealias Result = KeyValueModel.Result

  private let store: KeyValueModel
  /// The texts with which the history compares the register, sorted.
  private var compared: [[UInt8]] = []
  /// A text with which none of them starts; nil if no texts are merged.
  private var unseen: State?

  /// Creates a model that merges nothing.
  init(initialState: State) { store = KeyValueModel(initialState: initialState) }

  /// Merges the texts that these events cannot tell apart. They must be all events of the key.
  mutating func mergeTexts(unseenBy events: RecordedEvents) {
    for (event, _, _) in events {
      if case .complete(_, .value(.text(let text))) = event { compared.append(Array(text.utf8)) }
      if case .invoke(_, let operation) = event,
        case .compareAndSet(.text(let text), _) = operation.action
      {
        compared.append(Array(text.utf8))
      }
    }
    compared.sort { $0.precedes($1) }
    let zeros: Int = compared.lazy.map { $0.prefix { $0 == 0 }.count }.max() ?? 0
    unseen = .text(String(repeating: "\0", count: zeros + 1))
  }

  var initialState: State { store.initialState }

  func apply(_ operation: Operation, to state: State) -> (state: State, result: Result) {
    let next: (state: State, result: Result) = store.apply(operation, to: state)
    guard let unseen, case .append = operation.action, case .text(let text) = next.state,
      !startsComparedText(Array(text.utf8))
    else { return next }
    return (unseen, next.result)
  }

  private func startsComparedText(_ text: [UInt8]) -> Bool {
    let index: Int = compared.prefixCount { $0.precedes(text) }
    return index < compared.count && compared[index].sharedLength(with: text) == text.count
  }

  func isReadOnly(_ operation: Operation, returning result: Result?) -> Bool {
    store.isReadOnly(operation, returning: result)
  }

  func describe(operation: Operation) -> String { store.describe(operation: operation) }
  func describe(result: Result) -> String { store.describe(result: result) }
}
