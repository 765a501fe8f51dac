import NocturneKit

extension FileCall {
  /// The most bytes that one `read` gives, so that the answer fits into a line.
  private static let maxReadBytes = 1 << 20

  private static let forms = CallForms(
    "file call",
    [
      ["open", "path", "flags"], ["close", "descriptor"], ["dup", "descriptor"],
      ["read", "descriptor", "count", "offset?"], ["write", "descriptor", "bytes", "offset?"],
      ["lseek", "descriptor", "distance", "origin"], ["ftruncate", "descriptor", "length"],
      ["fsync", "descriptor"], ["flock", "descriptor", "kind?"], ["stat", "path"],
      ["fstat", "descriptor"], ["listdir", "path"], ["mkdir", "path"], ["rmdir", "path"],
      ["unlink", "path"], ["rename", "old", "new"], ["link", "old", "new"],
      ["mwrite", "descriptor", "bytes", "offset"], ["msync", "descriptor", "start", "end"],
      ["mread", "descriptor", "count", "offset"], ["chdir", "path"], ["getcwd"],
      ["fallocate", "descriptor", "start", "end"], ["statfs"],
    ])

  init(_ json: JSON) throws(WireError) {
    let (form, parts) = try Self.forms.read(json)
    func path(_ index: Int) throws(WireError) -> String { try parts[index].string("a path") }
    func number(_ index: Int) throws(WireError) -> Int {
      if let number = Int(parts[index].text) { return number }
      throw parts[index].error("this must be an integer of 64 bits")
    }
    let offset = parts.count > 3 && form[3] == "offset?" ? try number(3) : nil
    switch form[0] {
    case "open":
      self = try .open(path(1), parts[2].list("the flags").map(Self.option))
    case "close": self = try .close(number(1))
    case "dup": self = try .duplicate(number(1))
    case "read": self = try .read(number(1), count: min(number(2), Self.maxReadBytes), at: offset)
    case "write": self = try .write(number(1), parts[2].hexadecimalBytes(), at: offset)
    case "mread":
      self = try .readMapped(number(1), count: min(number(2), Self.maxReadBytes), at: number(3))
    case "mwrite": self = try .writeMapped(number(1), parts[2].hexadecimalBytes(), at: number(3))
    case "lseek": self = try .seek(number(1), by: number(2), from: Self.option(parts[3]))
    case "ftruncate": self = try .truncate(number(1), length: number(2))
    case "fsync": self = try .sync(number(1))
    case "msync": self = try .syncPart(number(1), number(2)..<max(number(2), number(3)))
    case "fallocate": self = try .allocate(number(1), number(2)..<max(number(2), number(3)))
    case "flock": self = try .lock(number(1), parts.dropFirst(2).first.map(Self.option))
    case "stat": self = try .status(path(1))
    case "fstat": self = try .statusOfOpen(number(1))
    case "listdir": self = try .list(path(1))
    case "mkdir": self = try .makeFolder(path(1))
    case "rmdir": self = try .removeFolder(path(1))
    case "unlink": self = try .remove(path(1))
    case "rename": self = try .rename(path(1), to: path(2))
    case "chdir": self = try .changeFolder(path(1))
    case "getcwd": self = .currentFolder
    case "statfs": self = .space
    default: self = try .link(path(1), as: path(2))
    }
  }

  static func option<Option: CaseIterable>(_ json: JSON) throws(WireError) -> Option {
    Array(Option.allCases)[try json.word("the option", among: Option.allCases.map { "\($0)" })]
  }
}

extension FileResult {
  var json: [UInt8] {
    switch self {
    case .done: Array("null".utf8)
    case .number(let number): Array("\(number)".utf8)
    case .bytes(let bytes): Payload(hexadecimal: bytes).bytes
    case .names(let names): Array(JSON(list: names.map { JSON($0) }).bytes)
    case .space(let all, let free): Array("[\(all),\(free)]".utf8)
    case .status(let inode, let isFolder, let length, let links):
      Array(#"{"inode":\#(inode),"folder":\#(isFolder),"size":\#(length),"links":\#(links)}"#.utf8)
    }
  }
}

extension Payload {
  /// A string of two digits for each byte.
  init(hexadecimal bytes: [UInt8]) { self.init(trusting: Array("\"\(bytes.hex)\"".utf8)) }
}

extension JSON {
  package func hexadecimalBytes() throws(WireError) -> [UInt8] {
    let mistake = error("bytes are a string of lower-case hexadecimal digits, two for each")
    func digit(_ byte: UInt8) throws(WireError) -> UInt8 {
      if byte &- 0x30 < 10 { return byte - 0x30 }
      if byte &- 0x61 < 6 { return byte - 0x57 }
      throw mistake
    }
    guard isString, bytes.count.isMultiple(of: 2) else { throw mistake }
    var result = [UInt8]()
    var index = bytes.startIndex + 1
    while index < bytes.endIndex - 1 {
      result.append(try digit(bytes[index]) << 4 | digit(bytes[index + 1]))
      index += 2
    }
    return result
  }
}
