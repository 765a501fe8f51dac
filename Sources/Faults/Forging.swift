public import Determinism
public import Machine

/// A node whose liars can do more than keep back, delay and repeat: the system says how its messages
/// are read, broken and forged.
///
/// Without any of it the behaviours of every system still work: `extension MyNode: Forging {}`.
public protocol Forging: Node {
  /// The lies that only the system can build.
  associatedtype Forgery: Forger = NoForgery<Self> where Forgery.N == Self

  /// A message with a signature that is not its author's; nil where nothing is signed.
  static func withBrokenSignature(_ message: S.Message) -> S.Message?

  /// What a message would be if another node had sent it: the same words in its name, with signatures
  /// that are not its own; empty where nothing of the kind exists.
  func counterfeits(of message: S.Message, as other: NodeID) -> [S.Message]

  /// Every message that the node could construct and sign in a small run, for an adversary that says what it likes. Empty
  /// where that is not known, or is too much.
  ///
  /// - Parameters:
  ///   - heard: What others say as they boot, which it may repeat or make use of.
  ///   - context: To sign.
  func constructions(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message]

  /// The same, of what others would have to vouch for and do not: with signatures that are none. A node that looks at them
  /// takes no notice, so that it may be said as often as the adversary likes.
  func fabrications(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message]

  /// What the node, which has booted, will say once it has heard what it waits for, whatever that is, in this order; only what
  /// others can make use of, and nothing where that is not known.
  func foreseen(_ context: inout Context<S>) -> [S.Message]

  /// Whether the node, as a liar, can make something of what others have signed in a small run.
  var isScheming: Bool { get }

  /// Whether it has a use for a message.
  func makesUse(of message: S.Message) -> Bool

  /// Keeps a message that it has a use for, and sends what it can make of all that it has kept; whoever hears that may take it
  /// at any time, again and again, or never.
  ///
  /// - Parameters:
  ///   - message: The message.
  ///   - heard: What others say as they boot, and what they will say later on.
  ///   - context: To sign, and to send.
  mutating func overhear(
    _ message: S.Message, hearing heard: [S.Message], _ context: inout Context<S>)

  /// What kind of proof a message is that many have signed, so that it does not matter who they are; nil for others. Of two that are
  /// alike but for the signatures and of one kind, either may stand for the other.
  static func proof(of message: S.Message) -> UInt8?

  /// A message as the node says it: signed anew with its own key, and with no other.
  ///
  /// - Returns: Nil where the message holds what others would have to sign, or nobody can tell.
  func spoken(_ message: S.Message, _ context: inout Context<S>) -> S.Message?

  /// Whether a message carries what one of some nodes asks for, whoever sends it.
  func speaks(_ message: S.Message, for nodes: NodeSet) -> Bool
}

extension Forging {
  /// No signature is known.
  public static func withBrokenSignature(_ message: S.Message) -> S.Message? { nil }
  /// No message is made in the name of others.
  public func counterfeits(of message: S.Message, as other: NodeID) -> [S.Message] { [] }
  /// Nothing is known.
  public func constructions(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message]
  { [] }
  /// Nothing is known.
  public func fabrications(hearing heard: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    []
  }
  /// Nothing is known.
  public func foreseen(_ context: inout Context<S>) -> [S.Message] { [] }
  /// No.
  public var isScheming: Bool { false }
  /// No.
  public func makesUse(of message: S.Message) -> Bool { false }
  /// Does nothing.
  public mutating func overhear(
    _ message: S.Message, hearing heard: [S.Message], _ context: inout Context<S>
  ) {}
  /// None is known.
  public static func proof(of message: S.Message) -> UInt8? { nil }
  /// The message itself, if it is among the node's constructions.
  public func spoken(_ message: S.Message, _ context: inout Context<S>) -> S.Message? {
    constructions(hearing: [], &context).contains(message) ? message : nil
  }
  /// Messages are their senders' own.
  public func speaks(_ message: S.Message, for nodes: NodeSet) -> Bool { false }
}

/// A way to lie that only the system can build, with what it remembers.
///
/// What it signs, it signs by the context: with the liar's own key, and with those of the liars that
/// collude with it.
public protocol Forger: Canonical {
  /// The node that lies.
  associatedtype N: Node

  /// Whether the node is to take an input; what it does not take, it never learns.
  mutating func admits(_ input: Input<N.S>, at node: N, _ context: inout Context<N.S>) -> Bool

  /// Makes lies of what the node did.
  ///
  /// - Parameters:
  ///   - deeds: What the node did in the step, as rewritten by the behaviours before.
  ///   - input: What it took in.
  ///   - node: The honest node inside, after the step.
  ///   - colluders: The liars whose keys it holds, and itself.
  ///   - context: To sign, and to choose.
  mutating func rewrite(
    _ deeds: inout Deeds<N.S>, after input: Input<N.S>, at node: N, among colluders: NodeSet,
    _ context: inout Context<N.S>)
}

extension Forger {
  /// Every input is taken.
  public mutating func admits(
    _ input: Input<N.S>, at node: N, _ context: inout Context<N.S>
  ) -> Bool { true }
}

/// The lies of a system that builds none.
public enum NoForgery<N: Node>: Forger {
  /// Never called: there is no value.
  public mutating func rewrite(
    _ deeds: inout Deeds<N.S>, after input: Input<N.S>, at node: N, among colluders: NodeSet,
    _ context: inout Context<N.S>
  ) {}

  /// Never called: there is no value.
  public func encode(into writer: inout CanonicalWriter) {}

  /// Reads nothing, and refuses.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    throw .notCanonical("a lie of a system that has none", at: reader.offset)
  }
}
