import NocturneDeterminism
import NocturneMachine

/// A node that can be made Byzantine. It describes how its messages can be forged.
///
/// Only `signableMessages(given:_:)` has no default, because equivocation and the model checker's
/// adversary do nothing without it. An empty list is enough to withhold, delay and replay
/// messages. For an attack that needs knowledge of the protocol, write a ``Forger``.
public protocol Forging: Node {
  /// The protocol-specific attacks.
  associatedtype Forgery: Forger = NoProtocolAttack<Self> where Forgery.N == Self

  /// The message with an invalid signature; nil if it is unsigned.
  static func withBrokenSignature(_ message: S.Message) -> S.Message?

  /// Copies of a message that impersonate another node, without its valid signature. Empty if there
  /// are none.
  func impersonations(of message: S.Message, as other: NodeID) -> [S.Message]

  /// Returns every message that the node could construct and sign in its current state.
  ///
  /// `observed` holds messages that Byzantine nodes have received, which a forgery may reuse. More
  /// of them must never give fewer forgeries. `run` samples the result, and `check` tries all of
  /// it.
  func signableMessages(given observed: [S.Message], _ context: inout Context<S>) -> [S.Message]

  /// Returns everything that the node, if Byzantine, can send under `check`. It has not started.
  ///
  /// By default the result is nil. The checker then runs the node's honest code on the received
  /// messages in every order, and calls ``signableMessages(given:_:)`` in each state. Implement
  /// this if that is too slow. The list must include the messages that the honest code could send,
  /// and more knowledge must never give fewer messages.
  func forgeries(from knowledge: AdversaryKnowledge<S>, _ context: inout Context<S>)
    -> Forgeries<S>?

  /// Re-signs a message that a schedule injects or `mutate` has changed, with this node's key.
  ///
  /// - Returns: Nil if the message needs other signatures than those in the `observed` messages, or
  ///   if that is unknown.
  func signedForInjection(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) -> S.Message?

  /// Signs a message that `mutate` has made from `original`; nil if the node cannot sign it.
  ///
  /// By default it calls ``signedForInjection(_:given:_:)``.
  func signedMutation(
    _ changed: S.Message, of original: S.Message, given observed: [S.Message],
    _ context: inout Context<S>
  ) -> S.Message?

  /// Whether a message carries a request of one of these nodes, whoever forwards it.
  func carriesRequest(_ message: S.Message, of nodes: NodeSet) -> Bool
}

extension Forging {
  public func forgeries(from knowledge: AdversaryKnowledge<S>, _ context: inout Context<S>)
    -> Forgeries<S>?
  { nil }
  public static func withBrokenSignature(_ message: S.Message) -> S.Message? { nil }
  public func impersonations(of message: S.Message, as other: NodeID) -> [S.Message] { [] }
  /// By default, the node can sign only the messages that `signableMessages` returns.
  public func signedForInjection(
    _ message: S.Message, given observed: [S.Message], _ context: inout Context<S>
  ) -> S.Message? {
    let signable = signableMessages(given: observed, &context).filter { $0.label == message.label }
    if signable.contains(message) { return message }
    let content = message.bytesWithoutSignatures
    return signable.first { $0.bytesWithoutSignatures == content }
  }
  public func signedMutation(
    _ changed: S.Message, of original: S.Message, given observed: [S.Message],
    _ context: inout Context<S>
  ) -> S.Message? { signedForInjection(changed, given: observed, &context) }
  public func carriesRequest(_ message: S.Message, of nodes: NodeSet) -> Bool { false }
}

/// An attack on one protocol, with its own state.
///
/// A forger wraps an honest node. Before each step it may drop the input. After the step it
/// rewrites the node's ``InterceptedEffects``. It signs through the context, which allows only
/// the keys of the node and its colluders.
public protocol Forger: Canonical {
  /// The type of the wrapped honest node.
  associatedtype N: Node

  /// Returns false to drop an input before the honest node gets it.
  mutating func filterInput(_ input: Input<N.S>, at node: N, _ context: inout Context<N.S>) -> Bool

  /// Rewrites the effects of the honest node's step.
  ///
  /// - Parameters:
  ///   - output: The step's effects, as earlier behaviours left them.
  ///   - input: The step's input.
  ///   - node: The honest node, after the step.
  ///   - colluders: The nodes whose keys it holds, including itself.
  ///   - context: Signs messages and makes choices.
  mutating func rewriteEffects(
    _ output: inout InterceptedEffects<N.S>, after input: Input<N.S>, at node: N,
    among colluders: NodeSet, _ context: inout Context<N.S>)
}

extension Forger {
  public mutating func filterInput(
    _ input: Input<N.S>, at node: N, _ context: inout Context<N.S>
  ) -> Bool { true }
}

/// The uninhabited ``Forger`` of a system without protocol-specific attacks.
public enum NoProtocolAttack<N: Node>: Forger {
  public mutating func rewriteEffects(
    _ output: inout InterceptedEffects<N.S>, after input: Input<N.S>, at node: N,
    among colluders: NodeSet, _ context: inout Context<N.S>
  ) {}

  public static var untrustedType: Any.Type? { nil }

  public func encode(into writer: inout CanonicalWriter) {}

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    throw .notCanonical("an attack in a system without attacks", at: reader.offset)
  }
}
