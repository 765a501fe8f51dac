public import Determinism
public import Machine

/// A node that can be made Byzantine. It describes how its messages can be forged.
///
/// Every requirement has a default. `extension MyNode: Forging {}` is enough to withhold, delay and
/// replay messages. Implement `constructions(hearing:_:)` next: equivocation and the model
/// checker's adversary both use it. For an attack that needs knowledge of the protocol, write a
/// ``Forger``.
public protocol Forging: Node {
  /// The system's own attacks.
  associatedtype Forgery: Forger = NoForgery<Self> where Forgery.N == Self

  /// The message with an invalid signature; nil if it is unsigned.
  static func withBrokenSignature(_ message: S.Message) -> S.Message?

  /// Copies of a message that impersonate another node, without its valid signature. Empty if there
  /// are none.
  func counterfeits(of message: S.Message, as other: NodeID) -> [S.Message]

  /// Every message that the node could construct and sign in a small run.
  ///
  /// The adversary may send any of them. Empty if they are unknown or too many.
  ///
  /// - Parameters:
  ///   - heard: The messages that others send when they start. The node may reuse them.
  ///   - context: Signs the messages.
  func constructions(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message]

  /// Messages that need other nodes' signatures, and carry invalid ones instead.
  ///
  /// A node that verifies signatures ignores them, so the adversary may send them without limit.
  func fabrications(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message]

  /// The messages that this started node will send later, in order, whatever answers it gets.
  ///
  /// List only those that a Byzantine node can reuse. Empty if they are unknown.
  func foreseen(_ context: inout Context<S>) -> [S.Message]

  /// Whether the node, if Byzantine, can build messages from those that others sign in a small run.
  var reusesObservedSignatures: Bool { get }

  /// Whether the node can build a forgery from this message.
  func makesUse(of message: S.Message) -> Bool

  /// Keeps a useful message, and sends every forgery that it can build from those kept so far.
  ///
  /// Each may be delivered at any time, repeatedly, or never.
  ///
  /// - Parameters:
  ///   - message: The overheard message.
  ///   - heard: The messages that others send when they start, and those foreseen for later.
  ///   - context: Signs and sends the forgeries.
  mutating func overhear(
    _ message: S.Message, hearing heard: [S.Message], _ context: inout Context<S>)

  /// The kind of quorum certificate that a message is; nil if it is not one.
  ///
  /// Two certificates of one kind that differ only in their signatures are interchangeable.
  static func proof(of message: S.Message) -> UInt8?

  /// The message, signed again with only this node's key. A schedule's `say` step sends it.
  ///
  /// - Returns: Nil if the message needs other nodes' signatures, or if that is unknown.
  func spoken(_ message: S.Message, _ context: inout Context<S>) -> S.Message?

  /// Whether a message carries a request of one of these nodes, whoever forwards it.
  func speaks(_ message: S.Message, for nodes: NodeSet) -> Bool
}

extension Forging {
  /// By default, messages are unsigned.
  public static func withBrokenSignature(_ message: S.Message) -> S.Message? { nil }
  /// By default, the node impersonates nobody.
  public func counterfeits(of message: S.Message, as other: NodeID) -> [S.Message] { [] }
  /// None by default.
  public func constructions(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message]
  { [] }
  /// None by default.
  public func fabrications(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    []
  }
  /// None by default.
  public func foreseen(_ context: inout Context<S>) -> [S.Message] { [] }
  /// False by default.
  public var reusesObservedSignatures: Bool { false }
  /// False by default.
  public func makesUse(of message: S.Message) -> Bool { false }
  /// Does nothing.
  public mutating func overhear(
    _ message: S.Message, hearing heard: [S.Message], _ context: inout Context<S>
  ) {}
  /// By default, no message is a certificate.
  public static func proof(of message: S.Message) -> UInt8? { nil }
  /// The message itself, if it is among the node's constructions.
  public func spoken(_ message: S.Message, _ context: inout Context<S>) -> S.Message? {
    constructions(hearing: [], &context).contains(message) ? message : nil
  }
  /// By default, no message carries another node's request.
  public func speaks(_ message: S.Message, for nodes: NodeSet) -> Bool { false }
}

/// An attack on one protocol, with its own state.
///
/// A forger wraps an honest node. Before each step it may drop the input. After the step it
/// rewrites the node's ``InterceptedEffects``. It signs through the context, which allows only the keys of the
/// node and its colluders.
public protocol Forger: Canonical {
  /// The honest node that it wraps.
  associatedtype N: Node

  /// Whether the honest node gets an input. It never learns of a dropped one.
  mutating func admits(_ input: Input<N.S>, at node: N, _ context: inout Context<N.S>) -> Bool

  /// Rewrites the effects of the honest node's step.
  ///
  /// - Parameters:
  ///   - deeds: The step's effects, as earlier behaviours left them.
  ///   - input: The step's input.
  ///   - node: The honest node, after the step.
  ///   - colluders: The nodes whose keys it holds, including itself.
  ///   - context: Signs messages and makes choices.
  mutating func rewrite(
    _ deeds: inout InterceptedEffects<N.S>, after input: Input<N.S>, at node: N,
    among colluders: NodeSet,
    _ context: inout Context<N.S>)
}

extension Forger {
  /// By default, the node gets every input.
  public mutating func admits(
    _ input: Input<N.S>, at node: N, _ context: inout Context<N.S>
  ) -> Bool { true }
}

/// The forger of a system that has no attacks of its own.
public enum NoForgery<N: Node>: Forger {
  /// Never called: there is no value.
  public mutating func rewrite(
    _ deeds: inout InterceptedEffects<N.S>, after input: Input<N.S>, at node: N,
    among colluders: NodeSet,
    _ context: inout Context<N.S>
  ) {}

  /// Never called: there is no value.
  public func encode(into writer: inout CanonicalWriter) {}

  /// Reads nothing, and refuses.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    throw .notCanonical("a lie of a system that has none", at: reader.offset)
  }
}
