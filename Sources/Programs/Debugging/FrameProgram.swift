import NocturneLinux

/// How a function's caller is found at one instruction. Registers have DWARF's numbers.
struct FrameRules {
  /// An address: the value of a register, or else the frame's, plus an offset.
  struct Place {
    var register: Int?
    var offset: Int
  }

  static let registers: [Register] = [
    .rax, .rdx, .rcx, .rbx, .rsi, .rdi, .rbp, .rsp, .r8, .r9, .r10, .r11, .r12, .r13, .r14, .r15,
    .rip,
  ]

  /// The caller's stack pointer; nil if its rule is not understood.
  var frame: Place?
  /// Whether that place only holds the pointer.
  var isFrameIndirect: Bool = false
  /// Where the caller's registers are saved.
  var saved: [Int: Place] = [:]

  /// The rules of code that has no table, but keeps a frame pointer.
  static let withFramePointer: FrameRules = FrameRules(
    frame: Place(register: 6, offset: 16), saved: [6: Place(offset: -16), 16: Place(offset: -8)])
  /// The rules at the first instruction of any function.
  static let atEntry: FrameRules = FrameRules(
    frame: Place(register: 7, offset: 8), saved: [16: Place(offset: -8)])

  func caller(of own: Registers, in memory: Memory) -> Registers? {
    func address(of place: Place, frame: Int) -> Int {
      let base: Int? = place.register.flatMap { Self.registers.dropFirst($0.bounded).first }.map {
        own[$0]
      }
      return ((base ?? frame) &+ place.offset).bounded
    }
    guard let start = frame.map({ address(of: $0, frame: 0) }),
      saved[Self.registers.count - 1] != nil,
      let top = isFrameIndirect ? try? memory.word(at: start) : start
    else { return nil }
    var caller: Registers = own
    caller[.rsp] = top
    for (number, register) in Self.registers.enumerated() {
      guard let place = saved[number] else { continue }
      guard let value = try? memory.word(at: address(of: place, frame: top)) else { return nil }
      caller[register] = value
    }
    return caller
  }
}

/// Runs the instructions `DW_CFA_…` of a function, up to one place in its code.
struct FrameProgram {
  private enum Instruction: Int {
    case nothing, setPlace, advance1, advance2, advance4, save, restore, undefined, sameValue
    case inRegister, remember, recall, setFrame, setFrameRegister, setFrameOffset, frameExpression
    case expression, saveSigned, setFrameSigned, setFrameOffsetSigned
    case argumentsSize = 0x2E
    // These have an operand in their lower six bits.
    case shortAdvance = 0x40
    case shortSave = 0x80
    case shortRestore = 0xC0
  }

  /// `DW_OP_breg0` and its successors, and `DW_OP_deref`.
  private static let registerPlusOffset: Range<Int> = 0x70..<0x90
  private static let dereference: Int = 0x06

  private var reader: DWARFReader
  private let codeUnit: Int
  private let dataUnit: Int
  /// The bytes of code that are still before the place.
  private var distance: Int
  private var remembered: [FrameRules] = []
  var initial: FrameRules = FrameRules()
  private(set) var rules: FrameRules = FrameRules()

  init(_ reader: DWARFReader, codeUnit: Int, dataUnit: Int, distance: Int) {
    self.reader = reader
    self.codeUnit = codeUnit
    self.dataUnit = dataUnit
    self.distance = distance
  }

  mutating func run(_ instructions: Range<Int>) {
    reader.position = instructions.lowerBound
    while reader.position < instructions.upperBound, distance >= 0 {
      let byte: Int = reader.fixed(1)
      guard let instruction = Instruction(rawValue: byte.has(0xC0) ? byte & 0xC0 : byte) else {
        rules.frame = nil
        return
      }
      perform(instruction, operand: byte & 0x3F)
    }
  }

  private mutating func perform(_ instruction: Instruction, operand: Int) {
    switch instruction {
    case .nothing: break
    case .shortAdvance: distance &-= operand &* codeUnit
    case .advance1, .advance2, .advance4:
      distance &-=
        reader.fixed(1 << (instruction.rawValue - Instruction.advance1.rawValue)) &* codeUnit
    case .shortSave, .save, .saveSigned:
      let register: Int = instruction == .shortSave ? operand : reader.variable()
      let offset: Int = reader.variable(isSigned: instruction == .saveSigned) &* dataUnit
      rules.saved[register] = FrameRules.Place(offset: offset)
    case .shortRestore, .restore:
      let register: Int = instruction == .restore ? reader.variable() : operand
      rules.saved[register] = initial.saved[register]
    case .undefined, .sameValue, .inRegister:
      rules.saved[reader.variable()] = nil
      if instruction == .inRegister { _ = reader.variable() }
    case .remember: remembered.append(rules)
    case .recall: rules = remembered.popLast() ?? rules
    case .setFrame, .setFrameSigned:
      let register: Int = reader.variable()
      let offset: Int =
        instruction == .setFrame ? reader.variable() : reader.variable(isSigned: true) &* dataUnit
      rules.frame = FrameRules.Place(register: register, offset: offset)
      rules.isFrameIndirect = false
    case .setFrameRegister:
      let register: Int = reader.variable()
      rules.frame?.register = register
    case .setFrameOffset, .setFrameOffsetSigned:
      let offset: Int =
        instruction == .setFrameOffset
        ? reader.variable() : reader.variable(isSigned: true) &* dataUnit
      rules.frame?.offset = offset
    case .frameExpression:
      var expression: DWARFReader = reader.block()
      let place: FrameRules.Place? = Self.place(&expression)
      rules.isFrameIndirect = expression.fixed(1) == Self.dereference
      rules.frame = expression.position == reader.position && rules.isFrameIndirect ? place : nil
    case .expression:
      let register: Int = reader.variable()
      var expression: DWARFReader = reader.block()
      rules.saved[register] = Self.place(&expression)
    case .argumentsSize: _ = reader.variable()
    case .setPlace: rules.frame = nil
    }
  }

  /// Compilers use only this form of expression, in functions that align their stack.
  private static func place(_ expression: inout DWARFReader) -> FrameRules.Place? {
    let operation: Int = expression.fixed(1)
    guard registerPlusOffset ~= operation else { return nil }
    return FrameRules.Place(
      register: operation - registerPlusOffset.lowerBound,
      offset: expression.variable(isSigned: true))
  }
}
