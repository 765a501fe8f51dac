/// Kinds of node state that the model checker may omit from fingerprints, like a TLC `VIEW`.
///
/// A type tags its fields with these kinds. The checker omits a kind only if it cannot affect
/// future behaviour.
public struct Omissions: OptionSet, Hashable, Sendable {
  public let rawValue: UInt8

  @inlinable
  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// The signers and signatures of a verified certificate. Only the certified content matters.
  public static let evidence = Omissions(rawValue: 1)
  /// Retransmission state. Omitted when no retransmission timer can fire.
  public static let repetition = Omissions(rawValue: 2)
  /// Recovery state, such as write numbers. Omitted when no node can restart or fall behind.
  public static let recovery = Omissions(rawValue: 4)
  /// Timeout state. Omitted when no timeout can fire.
  public static let patience = Omissions(rawValue: 8)
}
