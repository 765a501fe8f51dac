/// Selects the published or the repaired protocol, optionally per operator (protocol component).
public struct ProtocolVariantChoice: Hashable, Sendable {
  /// A version of a paper's protocol.
  public enum Variant: String, CaseIterable, Sendable {
    /// The protocol exactly as published.
    case published
    /// The protocol with its known flaws fixed.
    case repaired
  }

  /// The variant of all protocol components that are not listed in ``operators``.
  public internal(set) var base: Variant
  /// The protocol components that have their own variant.
  public internal(set) var operators: [Named<Variant>] = []

  public func variant(of name: String) -> Variant {
    operators.first { $0.name == name }?.value ?? base
  }
}
