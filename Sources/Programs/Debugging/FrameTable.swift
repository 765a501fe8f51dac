import NocturneLinux

/// Reads the values of DWARF one after the other. Past the end, all are zero.
struct DWARFReader {
  let bytes: Bytes
  /// The address of the first byte, for pointers that are relative to their own place.
  let address: Int
  var position: Int = 0

  mutating func fixed(_ size: Int) -> Int {
    defer { position += size }
    return bytes.number(at: position, size: size)
  }

  /// A number in LEB128.
  mutating func variable(isSigned: Bool = false) -> Int {
    var value: Int = 0
    for shift in stride(from: 0, to: 63, by: 7) {
      let byte: Int = fixed(1)
      value |= (byte & 0x7F) << shift
      if byte.has(0x80) { continue }
      return isSigned && byte.has(0x40) ? value | -1 << (shift + 7) : value
    }
    return value
  }

  /// Skips a length and that many bytes, and returns a reader for those.
  mutating func block() -> DWARFReader {
    let length: Int = variable().bounded
    defer { position += length }
    return self
  }

  /// - Parameter encoding: One of the constants `DW_EH_PE_…`.
  mutating func pointer(_ encoding: Int) -> Int {
    let base: Int = encoding & 0x70 == 0x10 ? address + position : 0
    let value: Int =
      switch encoding & 0xF {
      case 0x1, 0x9: variable(isSigned: encoding.has(0x8))
      case 0x2, 0xA: fixed(2)
      case 0x3: fixed(4)
      case 0xB: fixed(4).asInt32
      default: fixed(8)
      }
    return base &+ value
  }
}

/// The functions of an ELF file, and how each finds its caller.
///
/// - Source: The Linux Standard Base, "Exception Frames", and DWARF 5, section 6.4.
package struct FrameTable {
  /// What several functions have in common.
  private struct CIE {
    var codeUnit: Int = 1
    var dataUnit: Int = 1
    var encoding: Int = 0
    var hasExtraData: Bool = false
    var instructions: Range<Int> = 0..<0
  }

  private struct Entry {
    let code: Range<Int>
    let cie: Int
    /// The rest of its record.
    let rest: Range<Int>
  }

  private var reader: DWARFReader
  private var cies: [Int: CIE] = [:]
  private var entries: [Entry] = []

  package init(_ elf: ELFFile) {
    let section: ELFFile.Section? = elf.sections.first { $0.name == ".eh_frame" }
    reader = DWARFReader(
      bytes: section.map { elf.file.read($0.size, at: $0.offset) } ?? [],
      address: section?.address ?? 0)
    while case let length = reader.fixed(4), length > 0,
      reader.position + length <= reader.bytes.count
    {
      let start: Int = reader.position
      let distance: Int = reader.fixed(4)
      if distance == 0 {
        cies[start - 4] = readCIE(until: start + length)
      } else if let encoding = cies[start - distance]?.encoding {
        let first: Int = reader.pointer(encoding).bounded
        let code: Range<Int> = first..<first + reader.pointer(encoding & 0xF).bounded
        let rest: Range<Int> = min(reader.position, start + length)..<start + length
        entries.append(Entry(code: code, cie: start - distance, rest: rest))
      }
      reader.position = start + length
    }
    entries.sort { $0.code.lowerBound < $1.code.lowerBound }
  }

  private mutating func readCIE(until end: Int) -> CIE {
    var cie: CIE = CIE()
    let letters: String = Bytes(reader.bytes.dropFirst(reader.position + 1).prefix(8)).text()
    reader.position += letters.utf8.count + 2
    cie.codeUnit = reader.variable()
    cie.dataUnit = reader.variable(isSigned: true)
    _ = reader.variable()  // The column of the return address is always that of rip.
    cie.hasExtraData = letters.hasPrefix("z")
    var extra: DWARFReader = cie.hasExtraData ? reader.block() : reader
    for letter in letters.dropFirst() where letter != "S" {
      let encoding: Int = extra.fixed(1)
      if letter == "R" { cie.encoding = encoding }
      if letter == "P" { _ = extra.pointer(encoding) }
    }
    cie.instructions = min(reader.position, end)..<end
    return cie
  }

  private func entry(at address: Int) -> Entry? {
    var candidates: Range<Int> = entries.indices
    while candidates.count > 1 {
      let middle: Int = candidates.lowerBound + candidates.count / 2
      candidates =
        entries[middle].code.lowerBound <= address
        ? middle..<candidates.upperBound : candidates.lowerBound..<middle
    }
    return candidates.map { entries[$0] }.first { $0.code.contains(address) }
  }

  /// The addresses are the file's own.
  package func function(at address: Int) -> Range<Int>? { entry(at: address)?.code }

  func rules(at address: Int) -> FrameRules? {
    guard let entry = entry(at: address), let cie = cies[entry.cie] else {
      return nil
    }
    var program = FrameProgram(
      reader, codeUnit: cie.codeUnit, dataUnit: cie.dataUnit,
      distance: address - entry.code.lowerBound)
    program.run(cie.instructions)
    program.initial = program.rules
    var own: DWARFReader = reader
    own.position = entry.rest.lowerBound
    if cie.hasExtraData { _ = own.block() }
    program.run(min(own.position, entry.rest.upperBound)..<entry.rest.upperBound)
    return program.rules
  }
}
