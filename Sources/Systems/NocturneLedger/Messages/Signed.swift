public import Cryptography
public import Determinism
import Machine

/// A body and a signature over it: what every vote of a replica is.
///
/// The tag under which the body is signed is the message's own.
@Canonical
public struct Signed<Content: Hashable & Canonical>: Hashable, Canonical {
  /// What is signed.
  public typealias Body = Content

  /// What is signed.
  public var body: Content
  /// The signer's signature.
  @Omissible(.evidence) public var signature: Signature

  /// Joins a body and its signature.
  public init(body: Content, signature: Signature) {
    self.body = body
    self.signature = signature
  }
}
