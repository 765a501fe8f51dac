/// Kinds of node state that the model checker may omit from fingerprints, like a TLC `VIEW`.
///
/// A type tags its fields with these kinds. The checker omits a kind only if it cannot affect
/// future behaviour. The module `ClusterModel` defines the kinds.
public struct OmittedState: OptionSet, Hashable, Sendable {
  public let rawValue: UInt8

  @inlinable
  public init(rawValue: UInt8) { self.rawValue = rawValue }
}
