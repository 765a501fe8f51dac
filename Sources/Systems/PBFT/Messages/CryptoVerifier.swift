import NocturneKit

/// Hashes and verifies. A `Context` charges virtual time for this; a `CryptoProvider` does not.
public protocol CryptoVerifier: ~Copyable {
  var hashCache: HashCache? { get }
  mutating func hash(_ body: some Canonical, _ tag: Tag) -> Digest
  mutating func verify(
    _ signature: Signature, of body: some Canonical, _ tag: Tag, by key: PublicKey
  ) -> Bool
}

extension Context: CryptoVerifier {}
extension CryptoProvider: CryptoVerifier {}

extension Tag {
  public static let command = Tag("cmd")
  public static let batch = Tag("batch")
  public static let execution = Tag("exec")
  package static let executionStart = Tag("exec0")
  public static let prePrepare = Tag("pp")
  package static let prepare = Tag("p")
  package static let commit = Tag("c")
  package static let anchor = Tag("a")
  public static let checkpoint = Tag("ck")
  package static let viewChange = Tag("vc")
  package static let newView = Tag("nv")
}
