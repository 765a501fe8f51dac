/// An executable or a library for x86-64.
///
/// - Source: The System V ABI, chapters 4 and 5.
package struct ELFFile {
  /// An entry of the program header.
  package struct Segment {
    package enum Kind: Int {
      case load = 1
      case dynamic, interpreter, note
      case frameIndex = 0x6474_E550
    }

    package static let size: Int = 56

    package let kind: Kind?
    let protection: Int
    package let offset: Int
    package let address: Int
    package let fileSize: Int
    let memorySize: Int

    package var isExecutable: Bool { protection.has(PROT_EXEC) }

    fileprivate init(_ entry: Bytes) {
      kind = Kind(rawValue: entry.int32(at: 0))
      protection = Self.mirrored(entry.int32(at: 4))
      offset = entry.number(at: 8).bounded
      address = entry.number(at: 16).bounded
      fileSize = entry.number(at: 32).bounded
      memorySize = entry.number(at: 40).bounded
    }

    /// ELF has the bits for reading and for executing the other way round.
    private static func mirrored(_ bits: Int) -> Int { bits & 2 | bits >> 2 & 1 | (bits & 1) << 2 }

    package static func entry(
      _ kind: Kind, _ protection: Int, offset: Int, address: Int, size: Int, isStored: Bool = true
    ) -> Bytes {
      Bytes([kind.rawValue, mirrored(protection)], size: 4)
        + Bytes(words: [offset, address, address, isStored ? size : 0, size, 1])
    }
  }

  /// An entry of the section header.
  package struct Section {
    package let name: String
    package let address: Int
    package let offset: Int
    package let size: Int
    /// For a table of symbols, the index of the section with their names.
    package let link: Int
  }

  /// The field `e_type`.
  package enum Kind: Int {
    case fixed = 2
    case movable, core
  }

  package static let headerSize: Int = 64
  /// The magic number, 64 bits, the lowest byte first, and version 1.
  private static let identity: Bytes = [0x7F] + "ELF".utf8 + [2, 1, 1]
  private static let x86: Int = 62

  package let file: any HostFile
  package let segments: [Segment]
  private let header: Bytes

  package init?(_ file: any HostFile) {
    self.file = file
    header = file.read(Self.headerSize, at: 0)
    guard header.starts(with: Self.identity), header.number(at: 18, size: 2) == Self.x86 else {
      return nil
    }
    segments = Self.table(in: file, header, offsetAt: 32, countAt: 56, Segment.size).map(
      Segment.init)
  }

  private static func table(
    in file: any HostFile, _ header: Bytes, offsetAt: Int, countAt: Int, _ size: Int
  ) -> [Bytes] {
    let count: Int = header.number(at: countAt, size: 2)
    let all: Bytes = file.read(count * size, at: header.number(at: offsetAt).bounded)
    return (0..<all.count / size).map { Bytes(all[$0 * size..<($0 + 1) * size]) }
  }

  /// The start of a file whose program header follows at once.
  package static func header(_ kind: Kind, segmentCount: Int) -> Bytes {
    identity.resized(to: 16) + Bytes([kind.rawValue, x86, 1, 0], size: 2)
      + Bytes(words: [0, headerSize, 0])
      + Bytes([0, 0, headerSize, Segment.size, segmentCount, 0, 0, 0], size: 2)
  }

  var isMovable: Bool { header.number(at: 16, size: 2) == Kind.movable.rawValue }
  var entry: Int { header.number(at: 24).bounded }
  var programHeaderOffset: Int { header.number(at: 32).bounded }
  package var loadedSegments: [Segment] { segments.filter { $0.kind == .load } }

  /// The path of the dynamic linker.
  var interpreter: String? {
    segments.first { $0.kind == .interpreter }.map {
      file.read(min($0.fileSize, Layout.pageSize), at: $0.offset).text()
    }
  }

  package var sections: [Section] {
    let entries: [Bytes] = Self.table(in: file, header, offsetAt: 40, countAt: 60, 64)
    let names: Bytes =
      entries.dropFirst(header.number(at: 62, size: 2)).first.map {
        file.read($0.number(at: 32).bounded, at: $0.number(at: 24).bounded)
      } ?? []
    return entries.map {
      Section(
        name: names.text(at: $0.int32(at: 0)), address: $0.number(at: 16).bounded,
        offset: $0.number(at: 24).bounded, size: $0.number(at: 32).bounded, link: $0.int32(at: 40))
    }
  }

  /// The address that the file's own tables use for one of its bytes.
  package func address(ofOffset offset: Int) -> Int? {
    loadedSegments.first { $0.offset..<$0.offset + $0.fileSize ~= offset }
      .map { offset - $0.offset + $0.address }
  }
}
