/// What makes no difference to what a node does from now on, under some conditions, and so may be left out where states are
/// told apart. An explorer knows the conditions, and a type says which of its parts are such a case.
public struct Omissions: OptionSet, Hashable, Sendable {
  /// The bits.
  public let rawValue: UInt8

  /// Takes bits for omissions.
  @inlinable
  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Who has signed a certificate, and the signatures: all that is asked of one is whether it is valid, and what it says.
  /// Only of those that a node has verified.
  public static let evidence = Omissions(rawValue: 1)
  /// How a node keeps account of what to say again: no timer by which it would do so runs out.
  public static let repetition = Omissions(rawValue: 2)
  /// What only a node needs that boots again or has fallen behind, such as the numbers of writes: nobody ever does.
  public static let recovery = Omissions(rawValue: 4)
  /// What a node only needs to give up on others: no timer by which it would do so runs out any more.
  public static let patience = Omissions(rawValue: 8)
}
