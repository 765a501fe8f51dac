/// A sorted map that stays fast with millions of entries. It encodes as an ``OrderedMap`` does.
///
/// Use it for a map that grows throughout a run, and whose keys arrive in no order, such as hashes.
@frozen
public struct PagedMap<Key: Comparable, Value> {
  public typealias Page = OrderedMap<Key, Value>

  /// The entries below all others. A small map needs no other storage.
  @usableFromInline var firstPage: Page = Page()
  /// The pages after the first, in ascending order. None is empty.
  @usableFromInline var laterPages: [Page] = []

  @inlinable
  static var maxPageCount: Int { 128 }

  @inlinable
  public init() {}

  /// Accesses the value for a key. Assigning nil removes the key.
  @inlinable
  public subscript(key: Key) -> Value? {
    get {
      guard let index: Int = laterPageIndex(of: key) else { return firstPage[key] }
      return laterPages[index][key]
    }
    set {
      guard let index: Int = laterPageIndex(of: key) else {
        firstPage[key] = newValue
        if let half: Page = Self.split(&firstPage) { laterPages.insert(half, at: 0) }
        return
      }
      laterPages[index][key] = newValue
      if laterPages[index].isEmpty {
        laterPages.remove(at: index)
      } else if let half: Page = Self.split(&laterPages[index]) {
        laterPages.insert(half, at: index + 1)
      }
    }
  }

  /// All entries, in O(count) time.
  @inlinable
  public var ordered: OrderedMap<Key, Value> {
    var all: Page = firstPage
    for page in laterPages { all.storage += page.storage }
    return all
  }

  /// Nil if the key belongs on the first page.
  @inlinable
  func laterPageIndex(of key: Key) -> Int? {
    let count: Int = laterPages.prefixCount { $0.storage[0].key <= key }
    return count == 0 ? nil : count - 1
  }

  /// Takes the upper half from a page that is too long.
  @inlinable
  static func split(_ page: inout Page) -> Page? {
    guard page.count > maxPageCount else { return nil }
    var upper: Page = Page()
    upper.storage = Array(page.storage[(maxPageCount / 2)...])
    page.storage = Array(page.storage[..<(maxPageCount / 2)])
    return upper
  }
}

extension PagedMap: Sendable where Key: Sendable, Value: Sendable {}

extension PagedMap: Equatable where Value: Equatable {
  /// The pages of equal maps may differ, because they depend on the order of the changes.
  @inlinable
  public static func == (left: Self, right: Self) -> Bool { left.ordered == right.ordered }
}

extension PagedMap: Canonical where Key: Canonical, Value: Canonical {
  public static var untrustedType: Any.Type? { nil }

  @inlinable
  public func encode(into writer: inout CanonicalWriter) { ordered.encode(into: &writer) }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    self.init()
    for entry in try Page(decoding: &reader) { self[entry.key] = entry.value }
  }
}
