import NocturneDeterminism

/// A field of a message, whose parts are found once, and only when they are needed.
///
/// Reflection is slow, and a mutator makes several attempts at each message. A tree grows while it
/// is read, so it cannot be part of a node's state, which threads share.
final class FieldTree {
  let field: MessageField
  /// The encoding of the whole message.
  let bytes: [UInt8]
  private(set) lazy var parts: [FieldTree] = field.parts(in: bytes).map { FieldTree($0, in: bytes) }

  init(_ field: MessageField, in bytes: [UInt8]) {
    self.field = field
    self.bytes = bytes
  }

  convenience init(of message: any Canonical) {
    let bytes: [UInt8] = message.canonicalBytes
    self.init(MessageField(message, count: bytes.count), in: bytes)
  }

  /// This field, and each value inside it that has the byte at `offset`.
  func path(to offset: Int) -> [MessageField] {
    sequence(first: self) { $0.parts.first { $0.field.range.contains(offset) } }.map(\.field)
  }
}
