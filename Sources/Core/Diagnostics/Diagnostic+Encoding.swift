extension Diagnostic {
  /// The error for a file in UTF-16 or UTF-32; nil for any other file. It quotes nothing.
  ///
  /// Such a file begins with a byte order mark, or with ASCII that is padded with zeros.
  package init?(wideEncodingOf bytes: [UInt8], in file: String, code: some DiagnosticCode) {
    let zeros: [Bool] = bytes.prefix(4).map { $0 == 0 }
    let isUTF32: Bool =
      bytes.starts(with: [0xFF, 0xFE, 0, 0]) || bytes.starts(with: [0, 0, 0xFE, 0xFF])
    let isUTF16: Bool =
      bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
      || zeros == [false, true, false, true] || zeros == [true, false, true, false]
    guard isUTF16 || isUTF32 else { return nil }
    self.init(
      file: file, position: SourcePosition(line: 1, column: 1), code: code,
      message: "the file is in \(isUTF32 ? "UTF-32" : "UTF-16"), which cannot be read",
      hint: "save the file as UTF-8")
  }
}
