/// The lengths of the instructions of x86-64.
///
/// - Source: Intel's Software Developer's Manual, volume 2, chapter 2 and appendix A.
package enum InstructionLength {
  /// The most bytes that ``of(_:at:)`` reads.
  package static let maximum: Int = 32

  private static let prefixes: Bytes = [
    0x26, 0x2E, 0x36, 0x3E, 0x64, 0x65, 0x66, 0x67, 0xF0, 0xF2, 0xF3,
  ]
  private static let maxPrefixes: Int = 14

  /// What follows an opcode.
  private struct Shape {
    var hasOperand: Bool = true
    var constantSize: Int = 0
  }

  /// - Precondition: The code has ``maximum`` bytes from the start on.
  package static func of(_ code: Bytes, at start: Int) -> Int {
    var next: Int = start
    while next - start < maxPrefixes, prefixes.contains(code[next]) { next += 1 }
    var operandSize: Int = code[start..<next].contains(0x66) ? 2 : 4
    if code[next] & 0xF0 == 0x40 {
      if code[next] & 8 != 0 { operandSize = 8 }
      next += 1
    }
    // The table of opcodes, and the bytes that select it: VEX, EVEX, or an escape.
    let (table, skipped): (UInt8, Int) =
      switch (code[next], code[next + 1]) {
      case (0xC5, _): (1, 2)
      case (0xC4, let bits): (bits & 0x1F, 3)
      case (0x62, let bits): (bits & 0x07, 4)
      case (0x0F, 0x38): (2, 2)
      case (0x0F, 0x3A): (3, 2)
      case (0x0F, _): (1, 1)
      default: (0, 0)
      }
    next += skipped + 1
    let shape: Shape =
      switch table {
      case 0: shape(of: code[next - 1], operand: code[next], operandSize: operandSize)
      case 1: shape(ofEscaped: code[next - 1])
      default: Shape(constantSize: table == 3 ? 1 : 0)
      }
    return next - start + shape.constantSize
      + (shape.hasOperand ? operandLength(code, at: next) : 0)
  }

  private static func shape(of opcode: UInt8, operand: UInt8, operandSize: Int) -> Shape {
    let word: Int = min(operandSize, 4)
    func constant(_ size: Int) -> Shape { Shape(hasOperand: false, constantSize: size) }
    return switch opcode {
    case 0x00...0x3F:
      opcode & 7 < 4 ? Shape() : constant(opcode & 7 == 4 ? 1 : opcode & 7 == 5 ? word : 0)
    case 0x63, 0x84...0x8F, 0xD0...0xD3, 0xD8...0xDF, 0xFE, 0xFF: Shape()
    case 0x6B, 0x80, 0x83, 0xC0, 0xC1, 0xC6: Shape(constantSize: 1)
    case 0x69, 0x81, 0xC7: Shape(constantSize: word)
    // Of these groups, only `test` has a constant.
    case 0xF6, 0xF7: Shape(constantSize: operand >> 3 & 7 > 1 ? 0 : opcode == 0xF6 ? 1 : word)
    case 0x6A, 0x70...0x7F, 0xA8, 0xB0...0xB7, 0xCD, 0xE0...0xE7, 0xEB: constant(1)
    case 0x68, 0xA9: constant(word)
    case 0xB8...0xBF: constant(operandSize)
    case 0xA0...0xA3: constant(8)
    case 0xE8, 0xE9: constant(4)
    case 0xC8: constant(3)
    case 0xC2, 0xCA: constant(2)
    default: constant(0)
    }
  }

  private static func shape(ofEscaped opcode: UInt8) -> Shape {
    switch opcode {
    case 0x05...0x0B, 0x30...0x37, 0x77, 0xA0...0xA2, 0xA8...0xAA, 0xC8...0xCF:
      Shape(hasOperand: false)
    case 0x80...0x8F: Shape(hasOperand: false, constantSize: 4)
    case 0x70...0x73, 0xA4, 0xAC, 0xBA, 0xC2, 0xC4...0xC6: Shape(constantSize: 1)
    default: Shape()
    }
  }

  /// The bytes ModR/M and SIB, and the displacement.
  private static func operandLength(_ code: Bytes, at start: Int) -> Int {
    let mode: UInt8 = code[start] >> 6
    let hasIndex: Bool = mode != 3 && code[start] & 7 == 4
    let base: UInt8 = code[hasIndex ? start + 1 : start] & 7
    return (hasIndex ? 2 : 1) + (mode == 1 ? 1 : mode == 2 || mode == 0 && base == 5 ? 4 : 0)
  }
}
