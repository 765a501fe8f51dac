import SwiftShims

// The runtime's tables, which `Mirror` reads again for each value.
@_silgen_name("swift_reflectionMirror_recursiveCount")
private func fieldCount(of type: Any.Type) -> Int

@_silgen_name("swift_reflectionMirror_recursiveChildOffset")
private func fieldOffset(in type: Any.Type, index: Int) -> Int

@_silgen_name("swift_reflectionMirror_recursiveChildMetadata")
private func fieldType(
  in type: Any.Type, index: Int, facts: UnsafeMutablePointer<_FieldReflectionMetadata>
) -> Any.Type

/// Reads the fields of a struct as `Mirror` does, but looks up their names and types only once.
struct StructLayout: Sendable {
  private struct Field: Sendable {
    let name: String
    let type: Any.Type
    let bytes: Range<Int>
  }

  private let type: Any.Type
  private var fields: [Field] = []

  /// Returns nil unless the mirror is that of a struct with plain fields.
  init?(_ mirror: Mirror) {
    type = mirror.subjectType
    guard mirror.displayStyle == .struct, !(type is any CustomReflectable.Type),
      fieldCount(of: type) == mirror.children.count, !mirror.children.isEmpty
    else { return nil }
    func size<Value>(of _: Value.Type) -> Int { MemoryLayout<Value>.size }
    for (index, child) in mirror.children.enumerated() {
      // The runtime fills it in, and the name of a Swift field needs no release.
      var facts: _FieldReflectionMetadata = unsafe _FieldReflectionMetadata()
      let own: Any.Type = unsafe fieldType(in: type, index: index, facts: &facts)
      guard unsafe facts.isStrong, let name = child.label, !Self.mayHaveMetatype(own) else {
        return nil
      }
      let start: Int = fieldOffset(in: type, index: index)
      let end: Int = start + _openExistential(own, do: size)
      fields.append(Field(name: name, type: own, bytes: start..<end))
    }
  }

  /// A struct may store a metatype in no bytes at all, so its size as a value says nothing.
  private static func mayHaveMetatype(_ type: Any.Type) -> Bool {
    let name: String = String(reflecting: type)
    return name.contains(".Type") || name.contains(".Protocol")
  }

  var isWrapper: Bool { fields.count == 1 }

  /// Returns the fields of a value; nil if its type is another.
  func parts(of value: Any) -> [ValueView.Part]? {
    // The bytes are those of a value with these fields.
    unsafe withBytes(of: value) { bytes in
      fields.map { ($0.name, unsafe load($0, from: bytes)) }
    }
  }

  /// Returns the fields whose bytes differ. The others are equal, however large their contents.
  func changedParts(from old: Any, to new: Any) -> [(key: String, old: Any, new: Any)]? {
    // The bytes are those of two values with these fields.
    unsafe withBytes(of: old) { old in
      unsafe withBytes(of: new) { new in
        fields.compactMap { field in
          unsafe old.hasSameBytes(in: field.bytes, as: new)
            ? nil : (field.name, load(field, from: old), load(field, from: new))
        }
      }
    } ?? nil
  }

  private func withBytes<Result>(of value: Any, _ body: (UnsafeRawBufferPointer) -> Result)
    -> Result?
  {
    func open<Value>(_ value: Value) -> Result? {
      // The pointer does not outlive the call.
      Value.self == type ? unsafe withUnsafeBytes(of: value, body) : nil
    }
    return _openExistential(value, do: open)
  }

  private func load(_ field: Field, from bytes: UnsafeRawBufferPointer) -> Any {
    func open<Value>(_: Value.Type) -> Any {
      // The runtime has given this type for this offset.
      unsafe bytes.load(fromByteOffset: field.bytes.lowerBound, as: Value.self)
    }
    return _openExistential(field.type, do: open)
  }
}

extension UnsafeRawBufferPointer {
  /// - Precondition: Both buffers contain the range.
  func hasSameBytes(in range: Range<Int>, as other: Self) -> Bool {
    // Both buffers contain the range.
    guard let own = baseAddress, let theirs = other.baseAddress else { return true }
    return unsafe _swift_stdlib_memcmp(
      own + range.lowerBound, theirs + range.lowerBound, range.count)
      == 0
  }
}
