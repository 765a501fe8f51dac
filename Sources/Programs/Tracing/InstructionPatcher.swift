#if os(Linux) && arch(x86_64)
  import NocturneDebugging
  import NocturneLinux

  /// Finds `cpuid`, `rdrand`, `rdseed` and `rdpid` in the code of an ELF file.
  ///
  /// Their bytes also occur inside other instructions, and in tables. So a place counts only if
  /// decoding from the start of its function leads to it.
  enum InstructionPatcher {
    /// Go has no table of frames. These are its loads of a leaf, from the stack or as a constant.
    private static let beforeCpuidInGo: [Bytes] = [
      [0x8B, 0x44, 0x24, 0x08, 0x8B, 0x4C, 0x24, 0x0C], [0x48, 0x31, 0xC9, 0x8B, 0x44, 0x24, 0x08],
      [0xB8, 0, 0, 0, 0], [0xB8, 1, 0, 0, 0],
    ]
    private static let maxFunctionSize: Int = 1 << 18
    private static let maxDistanceWithoutFrame: Int = 1_024

    /// The offsets in the file of the bytes to replace.
    static func offsets(in file: DescriptorFile) -> [Int] {
      guard let elf = ELFFile(file) else { return [] }
      let code: [ELFFile.Segment] = elf.loadedSegments.filter {
        $0.isExecutable
      }
      let found: [Int] = code.flatMap { candidates(in: file, $0.offset..<$0.offset + $0.fileSize) }
      if found.isEmpty { return [] }
      let frames: FrameTable = FrameTable(elf)
      // None of Go's code has frames, so each of its many candidates would cost a search.
      let isGo: Bool = elf.sections.contains { $0.name == ".go.buildinfo" }
      // A segment of code may also hold tables, with many candidates.
      let text: Range<Int> =
        elf.sections.first { $0.name == ".text" }.map { $0.offset..<$0.offset + $0.size } ?? 0..<0
      return found.filter { offset in
        guard let address = elf.address(ofOffset: offset) else { return false }
        var start: Int? = frames.function(at: address).map { offset - (address - $0.lowerBound) }
        if start == nil, !isGo, text.contains(offset) {
          start = startOfFunction(before: offset, in: file, text)
        }
        guard let start else {
          return file.read(2, at: offset).last == TrappedInstruction.cpuidByte
            && beforeCpuidInGo.contains { file.read($0.count, at: offset - $0.count) == $0 }
        }
        return offset - start < maxFunctionSize
          && isOpcode(
            at: offset - start, in: file.read(offset - start + InstructionLength.maximum, at: start)
          )
      }
    }

    /// For code without an entry in the table of frames, as from an assembler: the place shortly
    /// before an offset to which some `call` leads. No call leads to a table of constants.
    private static func startOfFunction(
      before offset: Int, in file: DescriptorFile, _ text: Range<Int>
    ) -> Int? {
      let call: UInt8 = 0xE8
      let length: Int = 5
      // Safe: each index is at least one instruction before the end.
      return unsafe file.withBytes { bytes in
        var nearest: Int?
        for place in text.clamped(to: 0..<max(bytes.count - length, 0)) {
          // Safe: as above.
          guard unsafe bytes[place] == call else { continue }
          let target: Int =
            place + length
            + Int(unsafe bytes.loadUnaligned(fromByteOffset: place + 1, as: Int32.self))
          if (nearest ?? offset - maxDistanceWithoutFrame)...offset ~= target { nearest = target }
        }
        return nearest
      }
    }

    private static func candidates(in file: DescriptorFile, _ range: Range<Int>) -> [Int] {
      let ones: UInt64 = 0x0101_0101_0101_0101
      func hasZeroByte(_ word: UInt64) -> Bool { (word &- ones) & ~word & (ones << 7) != 0 }
      // Safe: each index is at least two bytes before the end.
      return unsafe file.withBytes { bytes in
        var found: [Int] = []
        // Servers have tens of megabytes of code, so this tests eight places at once.
        for start in stride(
          from: range.lowerBound, to: min(range.upperBound, bytes.count - 10), by: 8)
        {
          // Safe: as above.
          let first: UInt64 = unsafe bytes.loadUnaligned(fromByteOffset: start, as: UInt64.self)
          let second: UInt64 = unsafe bytes.loadUnaligned(
            fromByteOffset: start + 1, as: UInt64.self)
          let escapes: UInt64 = first ^ ones &* UInt64(TrappedInstruction.escape)
          guard
            hasZeroByte(escapes | (second ^ ones &* UInt64(TrappedInstruction.cpuidByte)))
              || hasZeroByte(escapes | (second ^ ones &* UInt64(TrappedInstruction.randomByte)))
          else { continue }
          found += (start..<start + 8).filter { offset in
            // Safe: as above.
            let kind = unsafe TrappedInstruction(Bytes(bytes[offset..<offset + 3]))?.kind
            return unsafe bytes[offset] == TrappedInstruction.escape
              && ![nil, .rdtsc, .rdtscp].contains(kind)
          }
        }
        return found
      }
    }

    /// Whether the instruction that has this byte is one of ours, with the byte as its opcode.
    private static func isOpcode(at distance: Int, in code: Bytes) -> Bool {
      let padded: Bytes = code.resized(to: distance + 2 * InstructionLength.maximum)
      var start: Int = 0
      while case let next = start + InstructionLength.of(padded, at: start), next <= distance {
        start = next
      }
      let instruction: Bytes = Bytes(padded[start...])
      return TrappedInstruction(instruction) != nil
        && instruction.firstIndex(of: TrappedInstruction.escape) == distance - start
    }
  }
#endif
