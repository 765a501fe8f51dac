import NocturneDeterminism
import NocturneMachine

/// The latest different messages that a Byzantine node has received from other nodes.
@Canonical
public struct OverheardMessages<S: System>: Canonical {
  /// A queue. Until it is full it stays sorted, so that the order of arrival adds no states to a
  /// model check.
  private var recent: [S.Message] = []

  private static var limit: Int { 32 }

  package init() {}

  /// The messages, in the order of their canonical bytes.
  var messages: [S.Message] { recent.distinct() }

  @_semantics("optimize.sil.specialize.generic.never")
  mutating func record(_ input: Input<S>, at me: NodeID) {
    guard case .received(let message, let sender) = input, sender != me, !recent.contains(message)
    else { return }
    recent.append(message)
    if recent.count > Self.limit { recent.removeFirst() } else { recent = messages }
  }
}

extension Array where Element: Canonical {
  /// Each element once, sorted by its encoding. The result does not depend on the array's order.
  @_semantics("optimize.sil.specialize.generic.never")
  public func distinct() -> [Element] {
    let sorted = map { (bytes: $0.canonicalBytes, value: $0) }
      .sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }
    return sorted.indices.filter { $0 == 0 || sorted[$0].bytes != sorted[$0 - 1].bytes }
      .map { sorted[$0].value }
  }
}
