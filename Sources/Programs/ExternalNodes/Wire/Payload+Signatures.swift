import NocturneKit

// The attacks on the ideal signatures inside a body.
extension Payload {
  /// The hexadecimal digits of an ideal signature.
  private static let signatureDigits: Int = 16

  /// The text of a signature that nobody has made; nil unless the value is an ideal signature.
  static func spoiledSignature(_ value: JSON) -> String? {
    guard isSignature(value), value.bytes.count == signaturePrefix.count + signatureDigits + 1
    else { return nil }
    let start: [UInt8] = signaturePrefix + SpoiltSignature.mark
    return String(decoding: start + value.bytes.dropFirst(start.count), as: UTF8.self)
  }

  /// The spoilt signatures among its values. Those inside a string are mere data.
  var spoiltSignatures: [SpoiltSignature] {
    SpoiltSignature.isMarked(bytes) ? SignatureTree(json).spoiltSignatures : []
  }

  /// Spoils one signature in a third of the calls, because it is one field among many.
  func sometimesSpoilt(_ random: inout RandomStream) -> (
    payload: Payload, field: String?, how: String
  )? {
    guard let leaf = random.pick(leaves.filter { Self.isSignature($0.value) }),
      random.randomBelow(3) == 0, let text = Self.spoiledSignature(leaf.value)
    else { return nil }
    var changed: [UInt8] = bytes
    changed.replaceSubrange(leaf.value.bytes.indices, with: text.utf8)
    return (Payload(trusting: changed), leaf.name, "is spoiled")
  }

  /// - Parameter item: An item of a list, or a key with its value.
  static func spoilingSignatures(in item: String, isMap: Bool) -> String {
    var bytes: [UInt8] = Array((isMap ? "{\(item)}" : "[\(item)]").utf8)
    for leaf in Payload(trusting: bytes).leaves {
      guard let text = spoiledSignature(leaf.value) else { continue }
      bytes.replaceSubrange(leaf.value.bytes.indices, with: text.utf8)
    }
    return String(decoding: bytes.dropFirst().dropLast(), as: UTF8.self)
  }

  /// Sometimes returns a forgery that fits in the place of a signed object inside this body.
  ///
  /// A receiver may check a certificate that comes alone, and trust the one inside a proposal.
  func forgery(for field: Leaf, among forgeries: () -> [Payload], _ random: inout RandomStream)
    -> Change?
  {
    let value: JSON = field.value
    guard value.isObject, value.bytes.count < bytes.count,
      Self.descendants(of: value).contains(where: { Self.isSignature($0.value) }),
      random.randomBelow(2) == 0
    else { return nil }
    let fitting: [JSON] = forgeries().flatMap { Self.descendants(of: $0.json).map(\.value) }
      .filter { $0.fits(value) }
    return random.pick(fitting).map { ($0.text, "is a forgery") }
  }

  /// Sometimes returns a forgery of this whole body, whose list has too few signatures and makes up
  /// for that by repeating them.
  func paddedForgery(at field: Leaf, among forgeries: () -> [Payload], _ random: inout RandomStream)
    -> Payload?
  {
    let count: Int = field.value.parts.count
    guard field.value.isList, field.value.bytes.contains(Self.signaturePrefix),
      random.randomBelow(3) == 0
    else { return nil }
    let short: [(body: Payload, list: JSON, parent: JSON)] = forgeries().filter {
      $0.json.fits(json)
    }
    .flatMap { body in
      Self.descendants(of: body.json)
        .filter { $0.name == field.name && $0.isMember == field.isMember && $0.value.isList }
        .filter { !$0.value.parts.isEmpty && $0.value.parts.count < count }
        .map { (body, $0.value, $0.parent) }
    }
    guard let (body, list, parent) = random.pick(short) else { return nil }
    // A small stake needs more copies than a quorum has votes.
    let length: Int = random.randomBelow(2) == 0 ? count : min(count * 8, max(count, 300))
    // The signers may stand in a list of their own.
    let columns: [JSON] = parent.members.map(\.value).filter {
      $0.isList && $0.parts.count == list.parts.count
    }
    var changed: [UInt8] = body.bytes
    for column in columns.isEmpty ? [list] : columns.reversed() {
      let items: [String] = column.parts.map(\.text)
      let padded: String = (0..<length).map { items[$0 % items.count] }.joined(separator: ",")
      changed.replaceSubrange(column.bytes.indices, with: "[\(padded)]".utf8)
    }
    return Payload(trusting: changed)
  }
}

extension SignatureTree {
  fileprivate init(_ json: JSON) {
    if Payload.isSignature(json) {
      self = .signature(Array(json.bytes), isSpoilt: SpoiltSignature.isMarked(Array(json.bytes)))
    } else if json.isMap {
      self = .list(json.members.map { .record([SignatureTree($0.key), SignatureTree($0.value)]) })
    } else if json.isList || json.isObject {
      let parts: [SignatureTree] = json.values.map { SignatureTree($0) }
      self = json.isList && json.isUniform ? .list(parts) : .record(parts)
    } else {
      self = .plain(json.stringValue ?? json.text)
    }
  }
}
