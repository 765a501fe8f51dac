import NocturneDeterminism
import NocturneMachine

/// A body with a signature whose tag the type knows.
package protocol SignedValue {
  /// Signs the body with the key that has signed `original`; nil unless the node holds that key.
  func signedAnew<S>(inPlaceOf original: any Canonical, _ context: inout Context<S>) -> Self?
}

extension Labelled {
  /// Renews the signatures around the first change, from the inside out; nil if there is none that
  /// the node or an accomplice has made.
  @_semantics("optimize.sil.specialize.generic.never")
  func signedAnew<S>(after original: FieldTree, _ context: inout Context<S>) -> Self? {
    var bytes: [UInt8] = canonicalBytes
    let change: Int = zip(original.bytes, bytes).prefix { $0 == $1 }.count
    var result: Self?
    for before in original.path(to: change).reversed() where before.value is any SignedValue {
      let tree: FieldTree = FieldTree(MessageField(result ?? self, count: bytes.count), in: bytes)
      let field: MessageField? = tree.path(to: change).first {
        $0.kind == before.kind && $0.range.lowerBound == before.range.lowerBound
      }
      guard let field, let signed = field.value as? any SignedValue & Canonical,
        let renewed: any Canonical = signed.signedAnew(inPlaceOf: before.value, &context)
      else { continue }
      bytes.replaceSubrange(field.range, with: renewed.canonicalBytes)
      result = try? Self(canonicalBytes: bytes)
    }
    return result
  }
}
