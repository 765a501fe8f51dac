/// A map stored as a sorted array. Use it instead of `Dictionary` for deterministic iteration.
///
/// Lookup is O(log n) and insertion is O(n), which suits up to a few thousand entries. For more,
/// use a ``PagedMap``.
@frozen
public struct OrderedMap<Key: Comparable, Value> {
  /// A key-value pair.
  @frozen
  public struct Element {
    public let key: Key
    public var value: Value

    @inlinable
    public init(key: Key, value: Value) {
      self.key = key
      self.value = value
    }
  }

  @usableFromInline var storage: [Element] = []

  @inlinable
  public init() {}

  /// Accesses the value for a key. Assigning nil removes the key.
  ///
  /// - Complexity: O(log(count)) to read, O(count) to change
  @inlinable
  public subscript(key: Key) -> Value? {
    get {
      let index = lowerBoundIndex(of: key)
      return hasKey(key, at: index) ? storage[index].value : nil
    }
    set {
      let index = lowerBoundIndex(of: key)
      switch (newValue, hasKey(key, at: index)) {
      case (let value?, true): storage[index].value = value
      case (let value?, false): storage.insert(Element(key: key, value: value), at: index)
      case (nil, true): storage.remove(at: index)
      case (nil, false): break
      }
    }
  }

  /// Accesses the value for a key, with a default that is inserted on mutation.
  ///
  /// - Complexity: O(log(count)), O(count) when the key is new
  @inlinable
  public subscript(key: Key, default defaultValue: @autoclosure () -> Value) -> Value {
    get {
      self[key] ?? defaultValue()
    }
    _modify {
      let index = lowerBoundIndex(of: key)
      if !hasKey(key, at: index) {
        storage.insert(Element(key: key, value: defaultValue()), at: index)
      }
      yield &storage[index].value
    }
  }

  /// Removes a key in O(count) time, and returns its value.
  @inlinable
  @discardableResult
  public mutating func remove(_ key: Key) -> Value? {
    let index = lowerBoundIndex(of: key)
    return hasKey(key, at: index) ? storage.remove(at: index).value : nil
  }

  /// Removes the matching elements. The predicate is called in ascending key order.
  @inlinable
  public mutating func removeAll(where isRemoved: (Element) -> Bool) {
    storage.removeAll(where: isRemoved)
  }

  /// Removes every key below `bound`, in O(count) time.
  @inlinable
  public mutating func removeAll(below bound: Key) {
    storage.removeFirst(lowerBoundIndex(of: bound))
  }

  /// The index of the first key that is at least `key`; `count` if there is none.
  ///
  /// - Complexity: O(log(count))
  @inlinable
  public func lowerBoundIndex(of key: Key) -> Int {
    var low = 0
    var high = storage.count
    while low < high {
      let middle = (low + high) / 2
      if storage[middle].key < key { low = middle + 1 } else { high = middle }
    }
    return low
  }

  @inlinable
  func hasKey(_ key: Key, at index: Int) -> Bool {
    index < storage.count && storage[index].key == key
  }

  /// The elements, in ascending order of keys.
  @inlinable
  public var elements: [Element] { storage }

  @inlinable
  public var count: Int { storage.count }

  @inlinable
  public var isEmpty: Bool { storage.isEmpty }

  /// The element with the smallest key.
  @inlinable
  public var first: Element? { storage.first }

  /// The element with the largest key.
  @inlinable
  public var last: Element? { storage.last }

  /// The keys, ascending.
  @inlinable
  public var keys: [Key] { storage.map(\.key) }

  /// The values, in the order of their keys.
  @inlinable
  public var values: [Value] { storage.map(\.value) }
}

extension OrderedMap: Sequence {
  @inlinable
  public func makeIterator() -> IndexingIterator<[Element]> { storage.makeIterator() }
}

extension OrderedMap.Element: Equatable where Value: Equatable {}
extension OrderedMap.Element: Hashable where Key: Hashable, Value: Hashable {}
extension OrderedMap.Element: Sendable where Key: Sendable, Value: Sendable {}
extension OrderedMap: Equatable where Value: Equatable {}
extension OrderedMap: Hashable where Key: Hashable, Value: Hashable {}
extension OrderedMap: Sendable where Key: Sendable, Value: Sendable {}

extension OrderedMap: Canonical where Key: Canonical, Value: Canonical {
  public static var untrustedType: Any.Type? { nil }

  /// Appends a `u32` count and the pairs, ascending by key.
  public func encode(into writer: inout CanonicalWriter) {
    writer.put(UInt32(count))
    for element in storage {
      writer.encode(element.key)
      writer.encode(element.value)
    }
  }

  /// Reads pairs whose keys are strictly ascending.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    self.init()
    for _ in 0..<(try reader.readElementCount()) {
      let offset = reader.offset
      let key = try reader.decode(Key.self)
      if let last, last.key >= key { throw .notCanonical("map keys out of order", at: offset) }
      storage.append(Element(key: key, value: try reader.decode()))
    }
  }
}
