/// A value on the heap that its copies share until one of them changes.
///
/// Use it for a large role in a node's `enum`. A step takes the role out of the enum and puts it
/// back, and engines copy nodes: with this wrapper, each of those moves one reference. The wrapper
/// appears neither in the encoding nor in printed states.
public struct CopyOnWrite<Value: Canonical>: Canonical, CustomReflectable {
  /// It is `Sendable` because only its sole owner changes it.
  @usableFromInline
  final class Storage: @unchecked Sendable {
    @usableFromInline var value: Value

    @inlinable
    init(_ value: consuming Value) { self.value = value }
  }

  @usableFromInline var storage: Storage

  @inlinable
  public init(_ value: consuming Value) { storage = Storage(value) }

  /// The wrapped value. A change copies it first if it is shared.
  @inlinable
  public var value: Value {
    _read { yield storage.value }
    _modify {
      if !isKnownUniquelyReferenced(&storage) { storage = Storage(storage.value) }
      yield &storage.value
    }
  }

  @inlinable
  public static func == (left: Self, right: Self) -> Bool {
    left.storage === right.storage || left.value == right.value
  }

  @inlinable
  public static var untrustedType: Any.Type? { Value.untrustedType }

  @inlinable
  public func encode(into writer: inout CanonicalWriter) { value.encode(into: &writer) }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    self.init(try reader.decode(Value.self))
  }

  public var customMirror: Mirror { Mirror(reflecting: value) }
}
