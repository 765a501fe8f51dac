/// An instruction whose result would come from the real machine. It faults, and the kernel does it.
package struct TrappedInstruction {
  package enum Kind: Equatable {
    case cpuid, rdtsc, rdtscp
    /// `rdrand` or `rdseed`, with the size of its register in bytes.
    case random(Register, size: Int)
    /// It gives the number of the core.
    case rdpid(Register)
  }

  /// The first byte of their opcodes.
  package static let escape: UInt8 = 0x0F
  /// `hlt`, which replaces that byte in those that the processor cannot trap.
  package static let patch: UInt8 = 0xF4
  /// The second bytes of those.
  package static let cpuidByte: UInt8 = 0xA2
  package static let randomByte: UInt8 = 0xC7
  static let maxLength: Int = 5

  private static let encodedRegisters: [Register] = [
    .rax, .rcx, .rdx, .rbx, .rsp, .rbp, .rsi, .rdi, .r8, .r9, .r10, .r11, .r12, .r13, .r14, .r15,
  ]

  package let kind: Kind
  package let length: Int

  package init?(_ code: Bytes) {
    let code: Bytes = code.resized(to: Self.maxLength)
    let isShort: Bool = code[0] == 0x66
    let asksForCore: Bool = code[0] == 0xF3
    var start: Int = isShort || asksForCore ? 1 : 0
    let rex: Int = code[start] & 0xF0 == 0x40 ? Int(code[start]) : 0
    if rex != 0 { start += 1 }
    guard code[start] == Self.escape || code[start] == Self.patch else { return nil }
    let operand: Int = Int(code[start + 2])
    switch (code[start + 1], operand) {
    case (Self.cpuidByte, _): kind = .cpuid
    case (0x31, _) where code[start] == Self.escape: kind = .rdtsc
    case (0x01, 0xF9) where code[start] == Self.escape: kind = .rdtscp
    case (Self.randomByte, 0xF0...):
      let register: Register = Self.encodedRegisters[operand & 7 | (rex & 1) << 3]
      kind =
        asksForCore ? .rdpid(register) : .random(register, size: rex.has(8) ? 8 : isShort ? 2 : 4)
    default: return nil
    }
    length = start + (kind == .cpuid || kind == .rdtsc ? 2 : 3)
  }
}

extension Kernel {
  /// Does the instruction at which the current thread has faulted. Returns false for any other.
  func performTrappedInstruction() -> Bool {
    var registers: Registers = current.registers
    let code: Bytes = memory.readPrefix(TrappedInstruction.maxLength, at: registers[.rip].bounded)
    guard let instruction = TrappedInstruction(code) else { return false }
    let lowerHalf: Int = 0xFFFF_FFFF
    switch instruction.kind {
    case .cpuid:
      let values: [Int] = Processor.describe(
        leaf: registers[.rax] & lowerHalf, part: registers[.rcx] & lowerHalf)
      for (register, value) in zip([Register.rax, .rbx, .rcx, .rdx], values) {
        registers[register] = value
      }
    case .rdtsc, .rdtscp:
      let cycles: Int = clock.read(.monotonic)  // The processor runs at 1 GHz.
      registers[.rax] = cycles & lowerHalf
      registers[.rdx] = cycles >> 32
      if instruction.kind == .rdtscp { registers[.rcx] = 0 }
    case .rdpid(let register): registers[register] = 0
    case .random(let register, let size):
      engine.report(lack: "the instruction rdrand, for which the seed gave the numbers")
      let kept: Int = size == 2 ? registers[register] & ~0xFFFF : 0
      registers[register] = kept | randomBytes(size).number(at: 0)
      registers[.flags] = Registers.fixedFlags | Registers.carryFlag
    }
    registers[.rip] += instruction.length
    current.registers = registers
    return true
  }
}
