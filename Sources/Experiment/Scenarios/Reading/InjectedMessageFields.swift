import Cryptography
import Determinism
import Diagnostics
import Faults

/// The fields of a schedule's `say:` step, which injects a Byzantine message.
enum InjectedMessageFields {
  private static let type = Field(
    "type",
    FieldType<String>.nameDeclaredBySystem("message", .unknownMessage) { $0.system.messages },
    absent: .required(placeholder: ""), "The type of the message.")
  static let from = Field(
    "from", FieldType<NodeID>.node, absent: .required(placeholder: NodeID(0)),
    "The sender, a node under `byzantine:`. It signs with its own key, whatever signature "
      + "the bytes have.")
  private static let to = Field(
    "to", FieldType<NodeID>.node, absent: .required(placeholder: NodeID(0)), "The receiver.")
  private static let message = Field(
    "message", FieldType<[UInt8]>.hexadecimal, absent: .required(placeholder: []),
    "The message's canonical bytes.")

  static let kind = FieldType<Schedule.Action>.mappingWithFields(
    "a forged message", [type, from, to, message]
  ) {
    reader in
    let (name, sender, receiver) = (reader[type], reader[from], reader[to])
    let bytes = reader.read(message)
    if bytes.isGiven, !reader.context.system.isUnknown {
      validateMessageBytes(bytes.value, reader.read(type), reader)
    }
    return .inject(
      label: reader.context.system.messages.indexOrZero(of: name), from: sender, to: receiver,
      message: bytes.value)
  }

  /// Checks that the bytes decode to a message of the declared type.
  private static func validateMessageBytes(
    _ bytes: [UInt8], _ type: (value: String, isGiven: Bool), _ reader: MappingReader
  ) {
    let system = reader.context.system
    guard let actual = system.messageType(bytes) else {
      reader.context.report(
        .badValue, reader.location(of: message),
        "the bytes are not a message of the system '\(system.name)'",
        hint: "'nocturne check --save' writes the canonical bytes of what Byzantine nodes construct"
      )
      return
    }
    guard type.isGiven, type.value != actual else { return }
    reader.context.report(
      .conflictingFields, reader.location(of: message),
      "the bytes are a message of type \(actual), not \(type.value)",
      hint: "write 'type: \(actual)', or other bytes")
  }
}

extension FieldType where Value == [UInt8] {
  /// At least one byte, as pairs of hexadecimal digits.
  static var hexadecimal: FieldType {
    FieldType.scalar(
      "bytes in hexadecimal digits", example: "00ff", pattern: "^([0-9a-fA-F][0-9a-fA-F])+$",
      parse: { (text, _) throws(ScalarParseError) -> [UInt8] in
        let digits = text.utf8.compactMap { UInt8(String(UnicodeScalar($0)), radix: 16) }
        guard digits.count == text.utf8.count, !digits.isEmpty, digits.count % 2 == 0 else {
          throw ScalarParseError(
            .badValue, "expected bytes in hexadecimal digits, found '\(text.prefix(60))'",
            hint: "two digits of 0 to 9 and a to f for each byte, as in '00ff'")
        }
        return stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
      }, write: hexadecimalText)
  }
}
