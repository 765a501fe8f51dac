import NocturneDiagnostics

/// A token of a formula.
struct Token: Sendable {
  enum Kind: Equatable, Sendable {
    case open, close
    case name(String)
    case prefix(Operator)
    case infix(Operator)
    /// `X[2]`, `F[1..3]` or `G[1..3]`.
    case bounded(StepBoundedOperator)
    case constant(Bool)
    /// The next four kinds occur only in property declarations.
    case sign(String)
    case number(UInt64, ValueKind)
    case text(String)
    case doc(String)
    case unknown
    case end
  }

  let kind: Kind
  let range: Range<Int>

  /// The message for a token that stands where something else is expected.
  func mismatch(_ expected: String, in text: SourceText) -> String {
    let found = kind == .end ? "the end" : "'\(String(decoding: text.bytes[range], as: UTF8.self))'"
    return "expected \(expected), found \(found)"
  }
}

/// Splits a formula into the tokens of a dialect.
struct Lexer {
  private typealias TokenSpelling = (text: String, kind: Token.Kind, dialects: [Dialect])

  private static let every = Dialect.allCases
  private static let wide: [Dialect] = [.nocturne, .spot]

  /// The symbolic tokens. The first match wins, so `&&` must precede `&`.
  private static let signs: [TokenSpelling] = [
    ("(", .open, every), (")", .close, every),
    ("<-->", .infix(.iff), wide), ("<->", .infix(.iff), every), ("<=>", .infix(.iff), wide),
    ("<>", .prefix(.eventually), every), ("[]", .prefix(.always), every),
    ("-->", .infix(.implies), wide), ("->", .infix(.implies), every),
    ("=>", .infix(.implies), wide),
    ("&&", .infix(.and), every), ("/\\", .infix(.and), every), ("&", .infix(.and), wide),
    ("||", .infix(.or), every), ("\\/", .infix(.or), every), ("|", .infix(.or), wide),
    ("^", .infix(.xor), wide), ("!", .prefix(.not), every), ("~", .prefix(.not), wide),
    ("□", .prefix(.always), wide), ("◇", .prefix(.eventually), wide), ("○", .prefix(.next), wide),
    ("◯", .prefix(.next), wide), ("¬", .prefix(.not), wide), ("∧", .infix(.and), wide),
    ("∨", .infix(.or), wide), ("→", .infix(.implies), wide), ("⇒", .infix(.implies), wide),
    ("⟶", .infix(.implies), wide), ("↔", .infix(.iff), wide), ("⇔", .infix(.iff), wide),
    ("⊕", .infix(.xor), wide), ("⊤", .constant(true), [.nocturne]),
    ("⊥", .constant(false), [.nocturne]),
  ]

  /// The reserved words. Outside SPIN, constants and `X` are scanned before whole words.
  private static let words: [TokenSpelling] = [
    ("true", .constant(true), [.spin]), ("false", .constant(false), [.spin]),
    ("X", .prefix(.next), [.spin]), ("U", .infix(.until), every), ("V", .infix(.release), every),
    ("R", .infix(.release), wide), ("W", .infix(.weakUntil), wide),
    ("M", .infix(.strongRelease), wide), ("xor", .infix(.xor), wide),
    ("Y", .prefix(.previous), [.nocturne]), ("Z", .prefix(.weakPrevious), [.nocturne]),
    ("O", .prefix(.once), [.nocturne]), ("H", .prefix(.historically), [.nocturne]),
    ("S", .infix(.since), [.nocturne]), ("T", .infix(.triggered), [.nocturne]),
    ("not", .prefix(.not), [.nocturne]), ("and", .infix(.and), [.nocturne]),
    ("or", .infix(.or), [.nocturne]),
  ]

  /// The symbolic tokens of each dialect, as bytes.
  private static let signsOfDialect = Dialect.allCases.map { dialect in
    signs.filter { $0.dialects.contains(dialect) }.map {
      (bytes: Array($0.text.utf8), kind: $0.kind)
    }
  }

  let text: SourceText
  let dialect: Dialect
  /// Whether to accept property syntax: quantifiers, fields and time bounds.
  let isProperty: Bool
  /// Whether to read `Final` as a name instead of `F inal`.
  private let keepsNames: Bool
  var cursor = 0
  /// The end offset of the current run of operator letters, such as `GF` in `GFp`.
  private var runEnd = 0
  private let signs: [(bytes: [UInt8], kind: Token.Kind)]

  init(_ text: SourceText, _ dialect: Dialect, isProperty: Bool = false, keepsNames: Bool = false) {
    self.keepsNames = keepsNames || isProperty
    self.text = text
    self.dialect = dialect
    self.isProperty = isProperty
    let common = Self.signsOfDialect[Dialect.allCases.firstIndex(of: dialect) ?? 0]
    signs =
      isProperty
      ? common + Self.propertySigns.map { (Array($0.utf8), .sign($0)) } : common
  }

  /// Scans the whole text. The last token is `.end`.
  mutating func tokenise() -> [Token] {
    var tokens: [Token] = []
    while tokens.last?.kind != .end { tokens.append(next()) }
    return tokens
  }

  private mutating func next() -> Token {
    while cursor < text.bytes.count, [0x20, 0x09, 0x0A, 0x0D].contains(text.bytes[cursor]) {
      cursor += 1
    }
    if isProperty, let token = scanPropertyToken() { return token }
    let start = cursor
    guard start < text.bytes.count else { return Token(kind: .end, range: start..<start) }
    let byte = text.bytes[start]
    let kind: Token.Kind
    if let sign = signs.first(where: { text.bytes[start...].starts(with: $0.bytes) }) {
      cursor += sign.bytes.count
      kind = sign.kind
    } else if Self.isLetter(byte) {
      kind = scanWord()
    } else if byte == UInt8(ascii: "0") || byte == UInt8(ascii: "1") {
      cursor += 1
      kind =
        dialect == .spin || cursor < text.bytes.count && Self.isIdentifierByte(text.bytes[cursor])
        ? .unknown : .constant(byte == UInt8(ascii: "1"))
    } else if dialect != .spin, let name = Self.scanQuotedName(in: text.bytes, at: &cursor) {
      kind = .name(name)
    } else {
      // Skip the line after an unclosed quote. Rescanning at each escaped quote would be quadratic.
      if byte == UInt8(ascii: "\"") {
        cursor = text.bytes[start...].firstIndex { $0 < 0x20 } ?? text.bytes.count
        return Token(kind: .unknown, range: start..<start + 1)
      }
      // Consume the whole UTF-8 sequence, so that the diagnostic can print the character.
      cursor += 1
      while cursor < text.bytes.count, text.bytes[cursor] & 0xC0 == 0x80 { cursor += 1 }
      kind = .unknown
    }
    return Token(kind: kind, range: start..<cursor)
  }

  /// Scans a quoted name with the escapes `\"` and `\\`. Control characters are not allowed.
  static func scanQuotedName(in bytes: [UInt8], at cursor: inout Int) -> String? {
    let quote = UInt8(ascii: "\"")
    let escape = UInt8(ascii: "\\")
    guard bytes[cursor...].first == quote else { return nil }
    var name = [UInt8]()
    var rest = bytes[(cursor + 1)...]
    while let byte = rest.popFirst(), byte >= 0x20 {
      if byte == quote {
        if name.isEmpty { return nil }
        cursor = rest.startIndex
        return String(decoding: name, as: UTF8.self)
      }
      let isEscape = byte == escape && (rest.first == quote || rest.first == escape)
      name.append(isEscape ? rest.removeFirst() : byte)
    }
    return nil
  }

  /// The inverse of `scanQuotedName`.
  static func quoted(_ name: String) -> String {
    var quoted = "\""
    for character in name.unicodeScalars {
      if character == "\"" || character == "\\" { quoted += "\\" }
      quoted.unicodeScalars.append(character)
    }
    return quoted + "\""
  }

  static func isLetter(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "_") || UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte
      || UInt8(ascii: "A")...UInt8(ascii: "Z") ~= byte
  }

  static func isDigit(_ byte: UInt8) -> Bool {
    UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte
  }

  static func isIdentifierByte(_ byte: UInt8) -> Bool {
    isLetter(byte) || isDigit(byte) || byte == UInt8(ascii: ".")
  }

  // MARK: Words

  private mutating func scanWord() -> Token.Kind {
    let start = cursor
    if dialect != .spin, let value = scanBooleanConstant() { return .constant(value) }
    // As in Spot, a leading F, G or X is an operator unless a digit follows.
    if dialect != .spin, let prefix = Self.prefixOperator(text.bytes[cursor]),
      cursor + 1 == text.bytes.count || !Self.isDigit(text.bytes[cursor + 1]),
      !keepsNames || detectPrefixOperatorSequence()
    {
      cursor += 1
      if !isProperty, let bound = scanStepBound(after: prefix) { return .bounded(bound) }
      return .prefix(scanStrongOrWeakSuffix(after: prefix))
    }
    while cursor < text.bytes.count, Self.isIdentifierByte(text.bytes[cursor]) { cursor += 1 }
    let name = String(decoding: text.bytes[start..<cursor], as: UTF8.self)
    if let word = Self.words.first(where: { $0.text == name && $0.dialects.contains(dialect) }) {
      return word.kind
    }
    let isSpinName =
      text.bytes[start] >= UInt8(ascii: "_") && !name.utf8.contains(UInt8(ascii: "."))
    return dialect != .spin || isSpinName ? .name(name) : .unknown
  }

  /// Scans `true` or `false`, ignoring case.
  private mutating func scanBooleanConstant() -> Bool? {
    let word = text.bytes[cursor...].prefix(6).prefix(while: Self.isIdentifierByte)
    for value in [true, false]
    where word.elementsEqual(value.description.utf8, by: { $0 | 0x20 == $1 }) {
      cursor += word.count
      return value
    }
    return nil
  }

  private static func prefixOperator(_ byte: UInt8) -> Operator? {
    switch byte {
    case UInt8(ascii: "F"): .eventually
    case UInt8(ascii: "G"): .always
    case UInt8(ascii: "X"): .next
    default: nil
    }
  }

  /// Whether the next word starts with prefix operators: true for `GF` and `GFp`, false for
  /// `Final`.
  private mutating func detectPrefixOperatorSequence() -> Bool {
    if cursor < runEnd { return true }
    var end = cursor
    while end < text.bytes.count, Self.prefixOperator(text.bytes[end]) != nil { end += 1 }
    if end == text.bytes.count || !Self.isIdentifierByte(text.bytes[end]) { return true }
    // A single capital before lower-case letters starts a name.
    guard end - cursor > 1, UInt8(ascii: "a")...UInt8(ascii: "z") ~= text.bytes[end] else {
      return false
    }
    runEnd = end
    return true
  }

  /// Scans the optional `[!]` (strong) or `[?]` (weak) after `X`.
  private mutating func scanStrongOrWeakSuffix(after op: Operator) -> Operator {
    guard op == .next else { return op }
    if text.bytes[cursor...].starts(with: Array("[!]".utf8)) {
      cursor += 3
      return .strongNext
    }
    if dialect == .nocturne, text.bytes[cursor...].starts(with: Array("[?]".utf8)) {
      cursor += 3
      return .weakNext
    }
    return .next
  }
}
