import NocturneDeterminism

/// The state that the duplicates of a descriptor share.
@Canonical
struct OpenFile: Canonical {
  let inode: Inode
  let flags: [FileCall.OpenFlag]
  var descriptorCount: Int = 1
  var position: Int = 0
  var lock: FileCall.Lock?
  /// Whether a sync through another descriptor has failed since the last one through this.
  var hasUnseenError: Bool = false
}

/// A node's descriptors.
@Canonical
struct OpenFiles: Canonical {
  /// The lower numbers are those of the standard streams.
  private static var firstNumber: Int { 3 }

  /// The key in ``files`` of each descriptor.
  private var keys: OrderedMap<Int, Int> = OrderedMap()
  private var files: OrderedMap<Int, OpenFile> = OrderedMap()

  var all: [OpenFile] { files.values }

  func contains(_ inode: Inode) -> Bool { files.contains { $0.value.inode == inode } }

  /// Assigning to an unknown descriptor does nothing.
  subscript(descriptor: Int) -> OpenFile? {
    get { keys[descriptor].flatMap { files[$0] } }
    set { if let key = keys[descriptor] { files[key] = newValue } }
  }

  /// Returns the descriptor.
  mutating func add(_ file: OpenFile) -> Int {
    let key: Int = Self.lowestFreeKey(of: files)
    files[key] = file
    return addDescriptor(for: key)
  }

  mutating func duplicate(_ descriptor: Int) -> Int? {
    self[descriptor]?.descriptorCount += 1
    return keys[descriptor].map { addDescriptor(for: $0) }
  }

  mutating func close(_ descriptor: Int) {
    self[descriptor]?.descriptorCount -= 1
    if self[descriptor]?.descriptorCount == 0 { self[descriptor] = nil }
    keys[descriptor] = nil
  }

  /// Lets the next sync through each open descriptor of a file fail.
  mutating func reportError(of inode: Inode) {
    for file in files where file.value.inode == inode { files[file.key]?.hasUnseenError = true }
  }

  private mutating func addDescriptor(for key: Int) -> Int {
    let descriptor: Int = Self.lowestFreeKey(of: keys)
    keys[descriptor] = key
    return descriptor
  }

  /// The keys are sorted, so each one before the first gap follows from its position.
  private static func lowestFreeKey<Value>(of map: OrderedMap<Int, Value>) -> Int {
    var candidates: Range<Int> = 0..<map.count
    while !candidates.isEmpty {
      let middle: Int = candidates.lowerBound + candidates.count / 2
      let isBeforeGap: Bool = map.elements[middle].key == firstNumber + middle
      candidates = isBeforeGap ? middle + 1..<candidates.upperBound : candidates.lowerBound..<middle
    }
    return firstNumber + candidates.lowerBound
  }
}
