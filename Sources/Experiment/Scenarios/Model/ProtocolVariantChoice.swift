/// Selects the published or the repaired protocol, optionally per operator (protocol component).
public struct ProtocolVariantChoice: Hashable, Sendable {
  /// A version of a paper's protocol, or a baseline that the paper compares it with.
  public struct Variant: Hashable, Sendable {
    /// The protocol exactly as published.
    public static let published = Variant("published")

    /// The name in scenario files and result paths.
    public let rawValue: String

    public init(_ name: String) { rawValue = name }
  }

  /// The variant of all protocol components that are not listed in ``operators``.
  public internal(set) var base: Variant
  /// The protocol components that have their own variant.
  public internal(set) var operators: [Named<Variant>] = []

  public func variant(of name: String) -> Variant {
    operators.first { $0.name == name }?.value ?? base
  }
}
