// The classes of ASCII characters. Those of `Character` would also accept other scripts.

extension UInt8 {
  var isDigit: Bool { (0x30...0x39).contains(self) }
  var isLetter: Bool { (0x41...0x5A).contains(self) || (0x61...0x7A).contains(self) }
  var isAlphanumeric: Bool { isDigit || isLetter }
}

extension StringProtocol {
  /// Whether the text has at least one digit, and nothing else.
  var isDigits: Bool { !isEmpty && utf8.allSatisfy(\.isDigit) }
}
