import NocturneKit
import NocturneLinux

/// The lines of Swift source from which the instructions of an ELF file come.
///
/// - Source: DWARF 4, section 6.2. Swift writes no other version on Linux.
struct LineTable {
  private struct Row {
    var address: Int = 0
    var file: Int = 1
    var line: Int = 1
  }

  /// What one unit's header says about its program.
  private struct Header {
    var lineBase: Int = 0
    var lineRange: Int = 1
    /// The number of operands of each standard opcode. The opcodes above them are special.
    var operandCounts: [Int] = []
    var files: [String] = []

    init(_ reader: inout DWARFReader) {
      func text() -> String {
        let bytes: ArraySlice<UInt8> = reader.bytes.dropFirst(reader.position).prefix { $0 != 0 }
        reader.position += bytes.count + 1
        return String(decoding: bytes, as: UTF8.self)
      }
      let length: Int = reader.fixed(4)
      let end: Int = reader.position + length
      // The next three fields are the same in all code for x86-64.
      reader.position += 3
      lineBase = Int(Int8(truncatingIfNeeded: reader.fixed(1)))
      lineRange = max(reader.fixed(1), 1)
      operandCounts = (1..<max(reader.fixed(1), 1)).map { _ in reader.fixed(1) }
      while !text().isEmpty {}
      while case let name = text(), !name.isEmpty {
        files.append(name.lastName)
        for _ in 0..<3 { _ = reader.variable() }
      }
      reader.position = end
    }
  }

  private static let version: Int = 4

  private var rows: [(address: Int, file: String, line: Int)] = []

  var isEmpty: Bool { rows.isEmpty }

  init(_ elf: ELFFile) {
    guard let section = elf.sections.first(where: { $0.name == ".debug_line" }) else { return }
    var reader = DWARFReader(bytes: elf.file.read(section.size, at: section.offset), address: 0)
    while reader.position < reader.bytes.count {
      let length: Int = reader.fixed(4)
      let end: Int = min(reader.position + length, reader.bytes.count)
      if reader.fixed(2) == Self.version { readUnit(&reader, until: end) }
      reader.position = end
    }
    rows.sort { $0.address < $1.address }
  }

  /// The first line in this code that the compiler has not made, such as `main.swift:42`.
  ///
  /// - Parameter beginsFunction: Whether a function begins at an address.
  func firstLine(in range: Range<Int>, beginsFunction: (Int) -> Bool) -> String? {
    let index: Int = rows.prefixCount { $0.address < range.lowerBound }
    guard index < rows.count, range.contains(rows[index].address) else { return nil }
    let own = rows[index]
    // An optimised build can give the code after an `await` the line of its function's head.
    let earlier = rows[..<index].first { ($0.file, $0.line) == (own.file, own.line) }
    let isHead: Bool = earlier.map { beginsFunction($0.address) } ?? false
    let row = isHead ? rows.dropFirst(index + 1).first { $0.file == own.file } ?? own : own
    return "\(row.file):\(row.line)"
  }

  private mutating func readUnit(_ reader: inout DWARFReader, until end: Int) {
    let header: Header = Header(&reader)
    let firstSpecial: Int = header.operandCounts.count + 1
    var row: Row = Row()
    while reader.position < end {
      switch reader.fixed(1) {
      case let opcode where opcode >= firstSpecial:
        row.address &+= (opcode - firstSpecial) / header.lineRange
        row.line &+= header.lineBase + (opcode - firstSpecial) % header.lineRange
        add(row, header)
      case 0:
        var operands: DWARFReader = reader.block()
        let kind: Int = operands.fixed(1)
        // These end a sequence, and set the address.
        if kind == 1 { row = Row() }
        if kind == 2 { row.address = operands.fixed(8) }
      case 1: add(row, header)
      case 2: row.address &+= reader.variable()
      case 3: row.line &+= reader.variable(isSigned: true)
      case 4: row.file = reader.variable()
      case 8: row.address &+= (255 - firstSpecial) / header.lineRange
      case 9: row.address &+= reader.fixed(2)
      case let opcode: for _ in 0..<header.operandCounts[opcode - 1] { _ = reader.variable() }
      }
    }
  }

  private mutating func add(_ row: Row, _ header: Header) {
    guard row.line > 0, row.file > 0, let file = header.files.dropFirst(row.file - 1).first,
      file.hasSuffix(".swift")
    else { return }
    rows.append((row.address, file, row.line))
  }
}
