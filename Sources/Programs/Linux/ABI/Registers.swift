/// The general registers of x86-64, in the order of Linux's `user_regs_struct`.
package enum Register: Int, CaseIterable {
  case r15, r14, r13, r12, rbp, rbx, r11, r10, r9, r8, rax, rcx, rdx, rsi, rdi
  /// The number of the system call at which the thread has stopped.
  case call
  case rip, cs, flags, rsp, ss, fsBase, gsBase, ds, es, fs, gs

  /// Those that carry the arguments of a system call.
  package static let arguments: [Register] = [.rdi, .rsi, .rdx, .r10, .r8, .r9]
}

/// The values of all general registers.
package struct Registers: Equatable {
  /// The bits of `flags` that a program's arithmetic changes, and the direction of strings.
  package static let userFlags: Int = 0xCD5
  /// The bits of `flags` that are always set.
  package static let fixedFlags: Int = 0x202
  static let carryFlag: Int = 1

  package var values: InlineArray<27, Int> = InlineArray(repeating: 0)

  /// The registers of a new program.
  package init() {
    self[.cs] = 0x33
    self[.ss] = 0x2B
    self[.flags] = Self.fixedFlags
  }

  package subscript(register: Register) -> Int {
    get { values[register.rawValue] }
    set { values[register.rawValue] = newValue }
  }

  package var words: [Int] { values.indices.map { values[$0] } }

  package static func == (left: Self, right: Self) -> Bool {
    left.values.indices.allSatisfy { left.values[$0] == right.values[$0] }
  }
}

/// The state of the processor for one thread.
package final class ThreadContext {
  package var registers: Registers = Registers()
  /// The floating-point and vector registers in the format of `xsave`; empty in a new program.
  /// They are current only after ``AddressSpace/saveVectors()``.
  package var vectors: Bytes = []
  /// If the thread has stopped in a loop that changes nothing, the number of its instructions.
  package var loopLength: Int?

  package init() {}
}

/// A system call with its arguments.
package struct Call {
  /// Nil if Linux has no call with this number, or has got it only lately.
  package let kind: SystemCall?
  let number: Int
  private var arguments: InlineArray<6, Int>

  package init(_ registers: Registers) {
    number = registers[.call].asInt32
    kind = SystemCall(rawValue: number)
    arguments = [
      registers[.rdi], registers[.rsi], registers[.rdx], registers[.r10], registers[.r8],
      registers[.r9],
    ]
  }

  subscript(index: Int) -> Int { arguments[index] }

  /// The same call, with the values that its function gets.
  func decoded(as kinds: [ArgumentKind]) -> Call {
    var call: Call = self
    for index in kinds.indices { call.arguments[index] = kinds[index].decode(arguments[index]) }
    return call
  }
}
