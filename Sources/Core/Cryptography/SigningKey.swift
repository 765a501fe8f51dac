/// A handle to a private key, which stays inside its ``CryptoProvider``.
///
/// Only ``CryptoProvider/makeKey(role:index:)`` creates handles, so a node can sign only with the
/// keys that it was given.
@frozen
public struct SigningKey: Hashable, Sendable {
  @usableFromInline
  let position: UInt32

  @inlinable
  init(position: Int) { self.position = UInt32(position) }
}
