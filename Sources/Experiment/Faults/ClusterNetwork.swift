/// How the model checker's network delivers messages.
public enum ClusterNetwork: String, CaseIterable, Sendable {
  /// A sent message stays, and can be delivered to its receiver any number of times. Sending it
  /// again adds nothing. A delivery that changes nothing is not a step.
  case set
  /// A message is delivered once, in any order.
  case bag
  /// A message is delivered once; those of a link in the order in which they were sent.
  case fifo
}
