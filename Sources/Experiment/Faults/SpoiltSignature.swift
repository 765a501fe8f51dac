import NocturneCryptography
import NocturneDeterminism
import NocturneMachine

/// A signature that an attacker has spoilt, as it stands in one message.
///
/// It begins with a mark, so that the simulator knows it wherever a node puts it.
package struct SpoiltSignature {
  /// Hexadecimal digits, so that the mark also fits a signature in JSON.
  package static let mark: [UInt8] = Array("baadf00d".utf8)

  /// Its bytes, which tell it from other spoilt signatures.
  package let bytes: [UInt8]
  /// The values in the smallest record or list that holds more than this signature, at any depth.
  /// Numbers are in decimal, and other signatures are left out.
  package let neighbours: [String]
  /// The values in its item of a list whose other items have genuine signatures. Nil if it is in
  /// no such list, and so in no certificate.
  package let itemOfCertificate: [String]?

  /// Whether these bytes have the mark. This is far cheaper than a look at the values.
  package static func isMarked(_ bytes: [UInt8]) -> Bool {
    let first: UInt8 = mark[0]
    return bytes.indices.contains { bytes[$0] == first && bytes[$0...].starts(with: mark) }
  }
}

/// A message or a value inside it, as far as it matters to signatures.
package enum SignatureTree {
  case signature([UInt8], isSpoilt: Bool)
  case plain(String)
  case record([SignatureTree])
  case list([SignatureTree])

  package var spoiltSignatures: [SpoiltSignature] { spoiltSignatures(beside: [], inItem: nil) }

  private func spoiltSignatures(beside outer: [String], inItem item: [String]?) -> [SpoiltSignature]
  {
    if case .signature(let bytes, isSpoilt: true) = self {
      return [SpoiltSignature(bytes: bytes, neighbours: outer, itemOfCertificate: item)]
    }
    let neighbours: [String] = parts.count > 1 ? texts : outer
    let signed: Int =
      if case .list = self { parts.count { $0.hasSignature(spoilt: false) } } else { 0 }
    return parts.filter { $0.hasSignature(spoilt: true) }.flatMap { part in
      let hasCompany: Bool = signed > (part.hasSignature(spoilt: false) ? 1 : 0)
      return part.spoiltSignatures(beside: neighbours, inItem: hasCompany ? part.texts : item)
    }
  }

  private var parts: [SignatureTree] {
    switch self {
    case .record(let parts), .list(let parts): parts
    case .signature, .plain: []
    }
  }

  private var texts: [String] {
    if case .plain(let text) = self { [text] } else { parts.flatMap(\.texts) }
  }

  private func hasSignature(spoilt: Bool) -> Bool {
    if case .signature(_, let isSpoilt) = self { return isSpoilt == spoilt }
    return parts.contains { $0.hasSignature(spoilt: spoilt) }
  }
}

extension SignatureTree {
  fileprivate init(_ field: MessageField, in bytes: [UInt8]) {
    let own: ArraySlice<UInt8> = bytes[field.range]
    let parts: [SignatureTree] = field.parts(in: bytes).map { SignatureTree($0, in: bytes) }
    if !parts.isEmpty {
      self = field.isList ? .list(parts) : .record(parts)
    } else if type(of: field.value) == Signature.self {
      self = .signature(Array(own), isSpoilt: SpoiltSignature.isMarked(Array(own)))
    } else {
      self = .plain(own.count > 8 ? "\(own)" : "\(own.reduce(0) { $0 << 8 | UInt64($1) })")
    }
  }
}

extension Labelled {
  /// The spoilt signatures among the values of this message. Those inside a payload are mere data.
  @_semantics("optimize.sil.specialize.generic.never")
  package func spoiltSignatures() -> [SpoiltSignature] {
    if let own = self as? any SelfMutatingMessage { return own.spoiltSignaturesOfBody }
    let bytes: [UInt8] = canonicalBytes
    guard SpoiltSignature.isMarked(bytes) else { return [] }
    return SignatureTree(MessageField(self, count: bytes.count), in: bytes).spoiltSignatures
  }
}
