import NocturneDiagnostics

/// A model configuration in TLC's `.cfg` format.
///
/// The spans of its names refer to ``source``, and have the file index `file`.
package struct Configuration: Sendable {
  /// The file index of a configuration's spans.
  static let file = -1

  /// A line of the `CONSTANTS` section.
  struct Assignment: Sendable {
    /// The constant or definition. `A!B!id` is one name.
    var name: Name
    /// The `M` of `id <- [M] op` and `id = [M] value`.
    var module: Name?
    var replacement: Replacement
  }

  enum Replacement: Sendable {
    /// `id = value`.
    case value(TLAValue)
    /// `id <- op`.
    case definition(Name)
  }

  package let source: SourceText
  var assignments: [Assignment] = []
  var specification: Name?
  var initial: Name?
  var next: Name?
  var invariants: [Name] = []
  var properties: [Name] = []
  var constraints: [Name] = []
  var actionConstraints: [Name] = []
  var symmetry: Name?
  var view: Name?
  var alias: Name?
  var postconditions: [Name] = []
  var possibilities: [Name] = []
  package var checksDeadlock = true
  /// The model values and strings, in order of appearance.
  var words: [String] = []

  package var invariantNames: [String] { invariants.map(\.text) }
  package var propertyNames: [String] { properties.map(\.text) }

  /// Parses a configuration. In a module's file, it stands between `---- CONFIG M ----` and `====`.
  package init(parsing source: SourceText) throws(SpecError) {
    try SpecError.checkEncoding(of: source)
    self.source = source
    var tokens = try Lexer.tokens(in: try Self.section(of: source))
    // The reserved words of a module are plain names here, as they are for TLC.
    for (index, token) in tokens.enumerated()
    where token.kind == .keyword && token.text != "CONSTANT" {
      tokens[index].kind = .identifier
      tokens[index].text = String(decoding: source.bytes[token.range], as: UTF8.self)
    }
    var parser = Parser(source: source, file: Self.file, tokens: tokens)
    try parser.sections(into: &self)
  }

  /// Returns a module's file with spaces before its `CONFIG` section, and any other file as it is.
  private static func section(of source: SourceText) throws(SpecError) -> SourceText {
    guard source.name.hasSuffix(".tla") else { return source }
    let module = source.name.split(separator: "/").last?.dropLast(4) ?? ""
    let lines = source.bytes.split(separator: UInt8(ascii: "\n"))
    let headers = lines.filter { line in
      let words = line.split { "- \t\r".utf8.contains($0) }
      return line.starts(with: "----".utf8)
        && words.elementsEqual(["CONFIG", module]) { $0.elementsEqual($1.utf8) }
    }
    guard headers.count == 1, case let start = headers[0].endIndex else {
      throw SpecError(
        in: source, at: headers.last?.indices ?? 0..<0, .configuration,
        "this file must have one line '---- CONFIG \(module) ----'",
        hint: "end the section with '====', or give a .cfg file")
    }
    let end = lines.first { $0.startIndex > start && $0.starts(with: "====".utf8) }?.startIndex
    let blank = source.bytes[..<start].map { $0 == UInt8(ascii: "\n") ? $0 : UInt8(ascii: " ") }
    return SourceText(
      name: source.name, bytes: blank + source.bytes[start..<(end ?? source.bytes.count)])
  }
}
