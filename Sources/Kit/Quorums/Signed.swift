import NocturneClusterModel
import NocturneCryptography
import NocturneMachine

/// A value that nodes sign, such as a vote or a proposal.
public protocol Signable: Hashable, Canonical {
  /// Keeps a signature of this type from passing for one of another. It also names the costs
  /// `sign.TAG` and `verify.TAG`.
  static var tag: Tag { get }
}

/// A message body with its author's signature.
@Canonical
public struct Signed<Content: Hashable & Canonical>: Hashable, Canonical {
  public typealias Body = Content

  public var body: Content
  public var signature: Signature

  @inlinable
  public init(body: Content, signature: Signature) {
    self.body = body
    self.signature = signature
  }
}

extension Context {
  /// Signs a body with the node's key.
  @inlinable
  public mutating func signed<Body>(_ body: Body, _ tag: Tag) -> Signed<Body> {
    Signed(body: body, signature: sign(body, tag))
  }

  /// Signs a body with the node's key, under the tag of its type.
  @inlinable
  public mutating func signed<Body: Signable>(_ body: Body) -> Signed<Body> {
    signed(body, Body.tag)
  }
}
