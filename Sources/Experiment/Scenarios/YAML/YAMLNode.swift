import NocturneDiagnostics

/// A node of a YAML document, with its source location.
///
/// Scalars stay text until a field parses them. So `no` never becomes false, nor `1:30` a number.
package struct YAMLNode: Sendable {
  enum Content: Sendable {
    /// A scalar. `isPlain` means unquoted.
    case scalar(String, isPlain: Bool)
    case sequence([YAMLNode])
    case mapping([YAMLEntry])
  }

  var content: Content
  var location: SourceRange

  /// The text of a scalar.
  package var text: String? {
    if case .scalar(let text, _) = content { text } else { nil }
  }

  /// The spellings of YAML 1.2's core schema.
  static let nulls: [String] = ["", "~", "null", "Null", "NULL"]
  static let infinities: [String] = [".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF"]

  /// Whether the node is an unquoted empty value, `~` or `null`.
  ///
  /// `NULL` stays a text, which a program's argument may be. No field takes a null.
  var isNull: Bool {
    if case .scalar(let text, true) = content { Self.nulls.prefix(3).contains(text) } else { false }
  }

  /// The value of a Boolean, in any spelling of the core schema.
  var boolean: Bool? {
    switch text {
    case "true", "True", "TRUE": true
    case "false", "False", "FALSE": false
    default: nil
    }
  }

  /// The name in a `$name` reference.
  var variableName: String? {
    guard case .scalar(let text, true) = content, text.hasPrefix("$") else { return nil }
    return String(text.dropFirst())
  }

  /// The entries of a mapping, none for other nodes.
  package var entries: [YAMLEntry] {
    if case .mapping(let entries) = content { entries } else { [] }
  }

  package subscript(key: String) -> YAMLNode? { entries.first { $0.key == key }?.value }

  /// A short description of the node, for error messages.
  var noun: String {
    switch content {
    case .scalar(let text, _): isNull ? "nothing" : "'\(text.prefix(60))'"
    case .sequence: "a list"
    case .mapping: "a mapping"
    }
  }

  /// The number of nodes in the tree, including this node and mapping keys.
  var size: Int {
    switch content {
    case .scalar: 1
    case .sequence(let items): items.reduce(1) { $0 + $1.size }
    case .mapping(let entries): entries.reduce(1) { $0 + 1 + $1.value.size }
    }
  }

  /// An estimate of memory use: `size`, plus one per 64 bytes of scalar text.
  var weight: Int {
    switch content {
    case .scalar(let text, _): 1 + text.utf8.count / 64
    case .sequence(let items): items.reduce(1) { $0 + $1.weight }
    case .mapping(let entries): entries.reduce(1) { $0 + 1 + $1.value.weight }
    }
  }
}

extension YAMLNode: Equatable {
  /// Compares the content, without locations and quotes.
  package static func == (left: Self, right: Self) -> Bool { left.flowText == right.flowText }

  static func scalar(_ text: String) -> Self {
    Self(content: .scalar(text, isPlain: false), location: ParseContext.noLocation)
  }

  static func sequence(_ items: [Self]) -> Self {
    Self(content: .sequence(items), location: ParseContext.noLocation)
  }

  static func mapping(_ entries: [(key: String, value: Self)]) -> Self {
    let location = ParseContext.noLocation
    return Self(
      content: .mapping(entries.map { YAMLEntry(key: $0, location: location, value: $1) }),
      location: location)
  }

  /// Parses YAML that has no source location, such as a default; nil if it is malformed.
  init?(parsing text: String) {
    switch text {
    case "{}": self = .mapping([])
    case "[]": self = .sequence([])
    case _ where !text.utf8.contains(where: Self.punctuation.contains):
      self.init(content: .scalar(text, isPlain: true), location: ParseContext.noLocation)
    default:
      let source = SourceText(name: "default", text: text)
      let parsed = YAMLParser.parse(source, textIndex: ParseContext.noLocation.text)
      guard let tree = parsed.tree else { return nil }
      self = tree
    }
  }

  /// The YAML punctuation that requires the full parser.
  private static let punctuation = Array("{}[]:,#'\"".utf8)
}

/// A key-value pair of a YAML mapping.
package struct YAMLEntry: Sendable {
  package var key: String
  var location: SourceRange
  package var value: YAMLNode
}

/// A byte range in the scenario file or in a `--set` override.
struct SourceRange: Hashable, Sendable {
  /// The index of the source text: 0 for the file, then the overrides; -1 for a default.
  var text: Int
  var range: Range<Int>
}
