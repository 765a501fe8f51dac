extension UInt8 {
  var isDigit: Bool { (0x30...0x39).contains(self) }
}

extension [UInt8] {
  /// Appends JSON text, and then a number.
  mutating func add(_ text: StaticString, _ number: some BinaryInteger) {
    add(text)
    let start = count
    let value = UInt64(number)
    var rest = value
    repeat {
      append(0x30 + UInt8(rest % 10))
      rest /= 10
    } while rest > 0
    self[start...].reverse()
  }

  /// Appends JSON text, and then a string that needs no escapes.
  mutating func add(_ text: StaticString, name: String) {
    add(text)
    append(0x22)
    self += name.utf8
    append(0x22)
  }

  /// Appends JSON text, and then a value.
  mutating func add(_ text: StaticString, _ value: Payload) {
    add(text)
    self += value.bytes
  }

  mutating func add(_ text: StaticString) {
    text.withUTF8Buffer { unsafe append(contentsOf: $0) }  // Safe: the buffer is only copied.
  }
}
