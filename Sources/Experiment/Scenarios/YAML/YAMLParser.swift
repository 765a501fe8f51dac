import NocturneCFYAML
import NocturneDeterminism
import NocturneDiagnostics

/// Parses YAML 1.2 into a tree with source locations. This is the only file that calls libfyaml.
///
/// It uses the event API, so that size limits apply during parsing. Anchors, aliases, tags and
/// multiple documents are rejected: scenarios do not need them, and they make files harder to read.
struct YAMLParser {
  private let source: SourceText
  private let textIndex: Int
  private var diagnostics: [Diagnostic] = []
  /// Whether a fatal error has ended parsing.
  private var hasFatalError = false
  /// The byte offset at which the previous event ended.
  private var lastEnd = 0

  /// Parses one document. `textIndex` identifies `source` in the tree's locations.
  ///
  /// - Returns: The diagnostics and the tree, which is nil after a fatal error. An empty document
  ///   gives an empty mapping.
  static func parse(_ source: SourceText, textIndex: Int) -> (
    tree: YAMLNode?, diagnostics: [Diagnostic]
  ) {
    var parser = YAMLParser(source: source, textIndex: textIndex)
    guard parser.checkSizeAndEncoding() else { return (nil, parser.diagnostics) }
    let tree = parser.parseEvents()
    return (tree, parser.diagnostics)
  }

  private mutating func report(
    _ code: ScenarioDiagnostic, _ range: Range<Int>, _ message: String, hint: String? = nil,
    isFatal: Bool = true
  ) {
    if isFatal { hasFatalError = true }
    guard diagnostics.count < ParseContext.maxDiagnostics else { return }
    diagnostics.append(Diagnostic(in: source, at: range, code: code, message: message, hint: hint))
  }

  /// Rejects oversized input, invalid UTF-8 and control characters before libfyaml sees them.
  private mutating func checkSizeAndEncoding() -> Bool {
    guard source.bytes.count <= YAMLLimits.bytes else {
      report(
        .fileTooLarge, 0..<1, "the file has more than \(YAMLLimits.bytes) bytes",
        hint: "a scenario has at most 8 MiB; perhaps the path names another file")
      return false
    }
    if let error = Diagnostic(
      wideEncodingOf: source.bytes, in: source.name, code: ScenarioDiagnostic.notUTF8)
    {
      diagnostics.append(error)
      return false
    }
    if let offset = source.firstInvalidByte {
      report(.notUTF8, offset..<offset + 1, "this is not UTF-8", hint: "save the file as UTF-8")
      return false
    }
    let allowed: [UInt8] = [UInt8(ascii: "\t"), UInt8(ascii: "\n"), UInt8(ascii: "\r")]
    for (offset, byte) in source.bytes.enumerated()
    where byte == 0x7F || (byte < 0x20 && !allowed.contains(byte)) {
      let code = "U+00" + [byte].hex.uppercased()
      report(
        .controlCharacter, offset..<offset + 1, "control character \(code) in the text",
        hint: "only tab, newline and carriage return are allowed")
      return false
    }
    return true
  }

  private mutating func parseEvents() -> YAMLNode? {
    // Safe: the pointers in these C structs are nil or outlive their use. Each libfyaml object is
    // destroyed by a `defer`, after its last use.
    var quiet = unsafe fy_diag_cfg()
    unsafe fy_diag_cfg_default(&quiet)
    unsafe quiet.fp = nil  // Stops libfyaml from printing errors.
    let errorLog = unsafe fy_diag_create(&quiet)
    defer { unsafe fy_diag_destroy(errorLog) }
    unsafe fy_diag_set_collect_errors(errorLog, true)
    var configuration = unsafe fy_parse_cfg()
    unsafe configuration.diag = errorLog
    unsafe configuration.flags = fy_parse_cfg_flags(
      FYPCF_QUIET.rawValue | FYPCF_COLLECT_DIAG.rawValue | FYPCF_JSON_NONE.rawValue
        | FYPCF_DEFAULT_VERSION_1_2.rawValue)
    guard let parser = unsafe fy_parser_create(&configuration) else {
      report(.yamlSyntax, 0..<1, "the YAML parser did not start")
      return nil
    }
    defer { unsafe fy_parser_destroy(parser) }
    // Without a last newline libfyaml 0.7.12 reads past the end of some block scalars.
    let ended = source.bytes + [UInt8(ascii: "\n")]
    // Safe: libfyaml reads the buffer only within this closure.
    let root = unsafe ended.withUnsafeBytes { buffer -> YAMLNode? in
      guard let start = buffer.baseAddress else { return nil }
      // Safe: `CChar` and `UInt8` have the same layout.
      let characters = unsafe start.assumingMemoryBound(to: CChar.self)
      // Safe: the buffer and the parser stay valid until the closure ends.
      guard unsafe fy_parser_set_string(parser, characters, buffer.count) == 0 else { return nil }
      return unsafe buildTree(from: parser)
    }
    // Safe: `errorLog` is valid until this function returns.
    if !hasFatalError { unsafe reportSyntaxError(from: errorLog) }
    guard !hasFatalError else { return nil }
    return root ?? makeNode(.mapping([]), 0..<0)
  }

  /// Builds the tree from parser events, until the stream ends or a fatal error occurs.
  private mutating func buildTree(from parser: OpaquePointer) -> YAMLNode? {
    var builder = YAMLTreeBuilder(source: source)
    var documents = 0
    var hasAlias = false
    defer { hasFatalError = hasFatalError || hasAlias }  // Aliases leave the tree incomplete.
    // Safe: each event is valid until it is freed at the end of its iteration.
    while !hasFatalError, let event = unsafe fy_parser_parse(parser) {
      defer { unsafe fy_parser_event_free(parser, event) }
      let range = unsafe byteRange(of: event)
      unsafe rejectAnchorAndTag(of: event, at: range)
      switch unsafe event.pointee.type {
      case FYET_SCALAR:
        let (text, isPlain) = unsafe readScalar(of: event)
        builder.addCompletedNode(
          makeNode(.scalar(text, isPlain: isPlain), isPlain ? range : rangeIncludingQuotes(range)))
      case FYET_SEQUENCE_START: builder.beginCollection(makeNode(.sequence([]), range))
      case FYET_MAPPING_START: builder.beginCollection(makeNode(.mapping([]), range))
      case FYET_SEQUENCE_END, FYET_MAPPING_END: builder.endCollection(at: range.upperBound)
      case FYET_ALIAS:
        report(
          .yamlAlias, wordRange(at: range.lowerBound), "an alias is not allowed",
          hint: "give the value a name under 'let:' and write $name", isFatal: false)
        hasAlias = true
        builder.addCompletedNode(makeNode(.mapping([]), range))
      case FYET_DOCUMENT_START:
        documents += 1
        if documents > 1 {
          report(.severalDocuments, range, "a second document begins here", hint: "use two files")
        }
      default: break  // Other events, such as the stream's start, carry no content.
      }
      if builder.hasFatalError { break }
    }
    diagnostics += builder.errors.prefix(ParseContext.maxDiagnostics - diagnostics.count)
    if builder.hasFatalError { hasFatalError = true }
    return builder.root
  }

  private func makeNode(_ content: YAMLNode.Content, _ range: Range<Int>) -> YAMLNode {
    YAMLNode(content: content, location: SourceRange(text: textIndex, range: range))
  }

  /// Extends a scalar's range to include its quotes, which libfyaml leaves out.
  private func rangeIncludingQuotes(_ range: Range<Int>) -> Range<Int> {
    max(0, range.lowerBound - 1)..<min(source.bytes.count, range.upperBound + 1)
  }

  private mutating func byteRange(of event: UnsafeMutablePointer<fy_event>) -> Range<Int> {
    // Safe: the caller keeps the event valid. Missing positions are nil, and offsets are clamped.
    guard let start = unsafe fy_event_start_mark(event)?.pointee.input_pos else {
      return lastEnd..<lastEnd
    }
    let end = unsafe fy_event_end_mark(event)?.pointee.input_pos ?? start
    let last = source.bytes.count
    let lower = min(Int(clamping: start), last)
    lastEnd = max(lower, min(Int(clamping: end), last))
    return lower..<lastEnd
  }

  private func readScalar(
    of event: UnsafeMutablePointer<fy_event>
  ) -> (text: String, isPlain: Bool) {
    // Safe: the caller passes a scalar event, so this field of the union is valid.
    guard let token = unsafe event.pointee.scalar.value else { return ("", true) }
    var length = 0
    // Safe: the token owns `length` bytes of text, which are copied before it is freed.
    guard let start = unsafe fy_token_get_text(token, &length) else { return ("", true) }
    let bytes = unsafe UnsafeRawBufferPointer(start: start, count: length)
    let isPlain = unsafe fy_scalar_token_get_style(token) == FYSS_PLAIN
    return (unsafe String(decoding: bytes, as: UTF8.self), isPlain)
  }

  /// Reports an error if a node has an anchor or a tag.
  private mutating func rejectAnchorAndTag(
    of event: UnsafeMutablePointer<fy_event>, at range: Range<Int>
  ) {
    // Safe: the caller keeps the event, with its anchor and tag tokens, valid during this call.
    let kind = unsafe event.pointee.type
    guard [FYET_SCALAR, FYET_SEQUENCE_START, FYET_MAPPING_START].contains(kind) else { return }
    if let token = unsafe fy_event_get_anchor_token(event) {
      report(
        .yamlAlias, unsafe tokenRange(of: token, before: range), "an anchor is not allowed",
        hint: "give the value a name under 'let:' and write $name", isFatal: false)
    }
    if let token = unsafe fy_event_get_tag_token(event) {
      report(
        .yamlTag, unsafe tokenRange(of: token, before: range), "a tag is not allowed",
        hint: "leave it out: the field decides what the text means", isFatal: false)
    }
  }

  /// Returns the byte range of an anchor or a tag, including its `&` or `!`.
  private func tokenRange(of token: OpaquePointer, before node: Range<Int>) -> Range<Int> {
    // Safe: the token belongs to a valid event. A missing position is nil.
    guard let mark = unsafe fy_token_start_mark(token) else { return node }
    return wordRange(at: Int(clamping: unsafe mark.pointee.input_pos))
  }

  /// Returns the range of the word around `offset`. libfyaml's positions omit `&`, `*` and `!`.
  private func wordRange(at offset: Int) -> Range<Int> {
    let bytes = source.bytes
    var start = min(offset, bytes.count)
    while start > 0, !Self.blanks.contains(bytes[start - 1]) { start -= 1 }
    let end = bytes[start...].firstIndex { Self.blanks.contains($0) } ?? bytes.count
    return start..<end
  }

  /// The bytes that separate words, in block and flow style.
  private static let blanks = Array(" \t\r\n,[]{}".utf8)

  /// Reports libfyaml's first error. Later errors are mostly its consequences.
  private mutating func reportSyntaxError(from errorLog: OpaquePointer?) {
    // Safe: `errorLog` owns the errors and their strings, and outlives this call.
    var previous: UnsafeMutableRawPointer?
    guard let error = unsafe fy_diag_errors_iterate(errorLog, &previous) else { return }
    let message = unsafe error.pointee.msg.map { unsafe String(cString: $0) } ?? "malformed"
    var offset = source.bytes.count
    if let token = unsafe error.pointee.fyt, let mark = unsafe fy_token_start_mark(token) {
      offset = min(Int(clamping: unsafe mark.pointee.input_pos), source.bytes.count)
    } else {
      let line = unsafe Int(error.pointee.line)
      let column = unsafe Int(error.pointee.column)
      offset = source.offset(of: SourcePosition(line: line, column: column))
    }
    report(
      .yamlSyntax, offset..<offset + 1, "this is not YAML: \(message)",
      hint: "indent with spaces, close quotes and brackets, put a space after each colon")
  }
}
