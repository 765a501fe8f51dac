import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes

extension NodeValues {
  func describe(input: UInt32) -> String {
    switch self[input] {
    case .message(_, let message): header(of: message) + valueNamer.describe(message).text
    case .timer(let timer): header(of: timer)
    }
  }

  func describe(inputs list: [UInt32]) -> String {
    let names = list.map {
      switch self[$0] {
      case .message(let sender, let message):
        "\(header(of: message)) of \(rules.actionTable.nodeNames[Int(sender)])"
      case .timer(let timer): header(of: timer)
      }
    }
    return names.isEmpty ? "nothing" : names.joined(separator: ", ")
  }

  private func header(of value: some Labelled) -> String {
    var text = value.labelText
    if value.view > 0 { text += " view \(value.view)" }
    if value.slot > 0 { text += " slot \(value.slot)" }
    return text
  }

  func describeNode(of local: UInt32) -> String {
    let snapshot = snapshots[locals[local].snapshot]
    var text =
      snapshot.node.map(setting.describeNode)
      ?? (rules.isAdversary(snapshot.nodeIndex) ? "Byzantine" : "down")
    for (name, store) in zip(storeNames(at: Int(snapshot.nodeIndex)), snapshot.stores) {
      if !store.durable.isEmpty { text += "; \(name) keeps \(store.durable.count)" }
      if !store.pending.isEmpty { text += ", writes \(store.pending.count)" }
    }
    return text
  }

  func parts(of snapshot: UInt32) -> [ValuePart] {
    snapshots[snapshot].node.flatMap { setting.describe?($0) } ?? []
  }

  func nodeStateChanges(from local: UInt32, to other: UInt32) -> [StateChange]? {
    guard let before = snapshots[locals[local].snapshot].node,
      let after = snapshots[locals[other].snapshot].node
    else { return nil }
    return setting.differences.map { $0(before, after) }
  }
}
