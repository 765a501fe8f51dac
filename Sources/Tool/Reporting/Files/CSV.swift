/// Builds comma-separated values as in RFC 4180, but with LF line endings.
struct CSV {
  private(set) var text = ""

  mutating func appendRow(_ fields: [String]) {
    text += fields.map(Self.escapeField).joined(separator: ",") + "\n"
  }

  private static func escapeField(_ value: String) -> String {
    // Prevents CSV injection: spreadsheets evaluate fields that begin with =, +, - or @.
    let isFormula = value.utf8.first { $0 > 32 }.map { "=+-@".utf8.contains($0) } ?? false
    let value = isFormula ? "'" + value : value
    let special = ",\"\n\r".utf8
    guard value.utf8.contains(where: special.contains) else { return value }
    return "\"" + value.unicodeScalars.map { $0 == "\"" ? "\"\"" : String($0) }.joined() + "\""
  }
}
