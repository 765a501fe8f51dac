import NocturneKit

// The arguments and results of system calls. A bad pointer gives `EFAULT`.
extension Memory {
  private static let maxStringLength: Int = 128 << 10
  private static let maxListBytes: Int = 2 << 20

  package func read(_ count: Int, at address: Int) throws(Errno) -> Bytes {
    if count == 0 { return [] }
    guard reach(from: address, upTo: count) == count else { throw .efault }
    return try space.read(count, at: address)
  }

  /// Reads as many of the bytes as are there.
  package func readPrefix(_ count: Int, at address: Int) -> Bytes {
    (try? read(reach(from: address, upTo: count, PROT_READ), at: address)) ?? []
  }

  func load<Value: Structure>(_: Value.Type = Value.self, at address: Int) throws(Errno) -> Value {
    Value(bytes: try read(Value.size, at: address))
  }

  func load<Value: Structure>(_ count: Int, at address: Int) throws(Errno) -> [Value] {
    let bytes: Bytes = try read(count * Value.size, at: address)
    return (0..<count).map { Value(bytes: Bytes(bytes[$0 * Value.size..<($0 + 1) * Value.size])) }
  }

  func words(_ count: Int, at address: Int) throws(Errno) -> [Int] {
    try read(8 * count, at: address).words
  }

  package func word(at address: Int) throws(Errno) -> Int { try read(8, at: address).number(at: 0) }

  func int32(at address: Int) throws(Errno) -> Int { try read(4, at: address).int32(at: 0) }

  func rawString(at address: Int) throws(Errno) -> Bytes {
    var text: Bytes = []
    while text.count <= Self.maxStringLength {
      // No piece crosses the end of a page.
      let next: Int = address + text.count
      let size: Int = 256
      let piece: Bytes = try read(size - next % size, at: next)
      if let end = piece.firstIndex(of: 0) { return text + piece[..<end] }
      text += piece
    }
    throw .enametoolong
  }

  /// Reads any bytes, in the notation of the engine's paths.
  func string(at address: Int) throws(Errno) -> String {
    FileName.text(of: try rawString(at: address))
  }

  /// Reads a list such as `argv`.
  func strings(at address: Int) throws(Errno) -> [String] {
    var all: [String] = []
    var size: Int = 0
    while address != 0, case let item = try word(at: address + 8 * all.count), item != 0 {
      all.append(try string(at: item.bounded))
      size += 9 + all[all.count - 1].utf8.count
      if size > Self.maxListBytes { throw .e2big }
    }
    return all
  }

  // The stores return 0, which is the result of most calls that end with one.

  @discardableResult
  func store(_ bytes: Bytes, at address: Int) throws(Errno) -> Int {
    if bytes.isEmpty { return 0 }
    guard reach(from: address, upTo: bytes.count) == bytes.count else { throw .efault }
    noteStores(in: address..<address + bytes.count)
    try space.write(bytes, at: address)
    return 0
  }

  @discardableResult
  func store(_ value: some Structure, at address: Int) throws(Errno) -> Int {
    try store(value.bytes, at: address)
  }

  @discardableResult
  func store(words: [Int], at address: Int) throws(Errno) -> Int {
    try store(Bytes(words: words), at: address)
  }

  @discardableResult
  func store(int32 value: Int, at address: Int) throws(Errno) -> Int {
    try store(Bytes([value], size: 4), at: address)
  }

  /// Does nothing for a null pointer.
  @discardableResult
  func storeIfWanted(_ bytes: Bytes, at address: Int) throws(Errno) -> Int {
    address == 0 ? 0 : try store(bytes, at: address)
  }

  /// Stores as much of a value as fits, and replaces the size of the buffer by that of the value.
  @discardableResult
  func store(_ bytes: Bytes, at address: Int, sizeAt size: Int) throws(Errno) -> Int {
    if address == 0 { return 0 }
    let room: Int = try int32(at: size)
    guard room >= 0 else { throw .einval }
    try store(Bytes(bytes.prefix(room)), at: address)
    return try store(int32: bytes.count, at: size)
  }
}

extension String {
  /// The bytes of a path or an argument, as the program sees them.
  package var guestBytes: Bytes { FileName.bytes(of: self) }
}
