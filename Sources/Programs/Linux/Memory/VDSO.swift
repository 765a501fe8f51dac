/// The library with which a program reads the clocks without a system call.
enum VDSO {
  static let name: String = "[vdso]"

  /// The tags of the dynamic section.
  private enum Tag: Int {
    case end = 0
    case hashTable = 4
    case names, symbols
    case namesSize = 10
    case symbolSize
    case libraryName = 14
    case symbolVersions = 0x6FFF_FFF0
    case versions = 0x6FFF_FFFC
  }

  private static let symbolSize: Int = 24
  private static let globalFunction: Int = 0x12
  /// ELF's hash of `LINUX_2.6`, the version of all symbols.
  private static let versionHash: Int = 0x3AE_75F6
  // Each part has a fixed place in the one page.
  private static let dynamicOffset: Int = 0x100
  private static let hashOffset: Int = 0x1A0
  private static let versionsOffset: Int = 0x1C0
  private static let symbolVersionsOffset: Int = 0x1E0
  private static let symbolsOffset: Int = 0x200
  private static let namesOffset: Int = 0x300
  private static let codeOffset: Int = 0x400

  static func image(of functions: [(name: String, code: Bytes)]) -> Bytes {
    var names: Bytes = Bytes("\0linux-vdso.so.1\0".utf8)
    // One definition with the index 2, and the one record that names it.
    let versions: Bytes =
      Bytes([1, 0, 2, 1], size: 2) + Bytes([versionHash, 20, 0, names.count, 0], size: 4)
    names += "LINUX_2.6\0".utf8
    var symbols: Bytes = Bytes(zeros: symbolSize)
    var code: Bytes = []
    for function in functions {
      // Any section but 0 says that the symbol is defined.
      symbols += Bytes([names.count], size: 4) + Bytes([globalFunction, 1], size: 2)
      symbols += Bytes(words: [codeOffset + code.count, function.code.count])
      names += function.name.utf8 + [0]
      code += function.code
    }
    // One bucket, whose chain leads from the last symbol to the first.
    let hash: [Int] = [1, functions.count + 1, functions.count, 0] + functions.indices
    let tags: [(Tag, Int)] = [
      (.hashTable, hashOffset), (.names, namesOffset), (.symbols, symbolsOffset),
      (.namesSize, names.count), (.symbolSize, symbolSize), (.libraryName, 1),
      (.symbolVersions, symbolVersionsOffset), (.versions, versionsOffset), (.end, 0),
    ]
    let dynamic: Bytes = Bytes(words: tags.flatMap { [$0.rawValue, $1] })
    var image: Bytes = ELFFile.header(.movable, segmentCount: 2)
    image += ELFFile.Segment.entry(
      .load, PROT_READ | PROT_EXEC, offset: 0, address: 0, size: Layout.pageSize)
    image += ELFFile.Segment.entry(
      .dynamic, PROT_READ, offset: dynamicOffset, address: dynamicOffset, size: dynamic.count)
    let parts: [(Int, Bytes)] = [
      (dynamicOffset, dynamic), (hashOffset, Bytes(hash, size: 4)), (versionsOffset, versions),
      (symbolVersionsOffset, Bytes([0] + functions.map { _ in 2 }, size: 2)),
      (symbolsOffset, symbols),
      (namesOffset, names), (codeOffset, code), (Layout.pageSize, []),
    ]
    return parts.reduce(image) { $0.resized(to: $1.0) + $1.1 }
  }
}
