/// The delivery semantics of the model checker's network.
package enum NetworkSemantics: String, CaseIterable, Sendable {
  /// The network is a set of sent messages. Each can be delivered any number of times, in any
  /// order. A delivery that changes no state is not a step.
  case set
  /// A message is delivered once, in any order.
  case bag
  /// A message is delivered once. Each link preserves the order of sending.
  case fifo
}
