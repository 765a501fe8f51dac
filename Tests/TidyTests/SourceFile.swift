import Testing

/// One Swift file of the repository, split into tokens and comments.
struct SourceFile: Sendable {
  /// From the repository's root, with `/`.
  let path: String
  let lines: [Substring]
  let tokens: [Token]
  let comments: [Comment]
  private let places: [String: [Int]]
  private let closings: [Int: Int]

  init(path: String, text: String) {
    self.path = path
    let lexer = Lexer(text)
    lines = lexer.lines
    places = lexer.places
    closings = lexer.closings
    tokens = lexer.tokens
    comments = lexer.comments
  }

  /// The library that contains this file; nil for tests, macros and executables.
  var module: Module? { Module.all.first { path.hasPrefix("Sources/\($0.layer)/\($0.name)/") } }

  var isSource: Bool { path.hasPrefix("Sources/") }

  /// Whether the code runs inside a simulation or a search.
  var mustBeDeterministic: Bool {
    guard let module else { return false }
    return !["Platform", "Programs", "Tool"].contains(module.layer)
      && !["Scenarios", "Registration"].contains(module.name)
  }

  /// Whether the code gives an encoding to the sets and floating-point numbers of users' nodes.
  var encodesUsersValues: Bool { path.hasPrefix("Sources/Core/Determinism/OrdinaryValues") }

  func violation(_ line: Int, _ message: String) -> Violation {
    Violation(path: path, line: line, message: message)
  }

  /// The index of the token that closes the group opened at `index`; the last one if none does.
  func closing(_ index: Int) -> Int { closings[index] ?? tokens.count - 1 }

  /// The ascending indices of the tokens, other than strings, that have one of these texts.
  func indices(of texts: [String]) -> [Int] {
    let found = texts.compactMap { places[$0] }
    return found.count == 1 ? found[0] : found.flatMap { $0 }.sorted()
  }

  /// The texts of the tokens other than strings, each once and in no order.
  var vocabulary: some Sequence<String> { places.keys }

  /// The token at an index, or nil past either end.
  func token(_ index: Int) -> Token? {
    index >= 0 && index < tokens.count ? tokens[index] : nil
  }

  /// The index of the brace that opens the body of the declaration whose keyword stands at `index`;
  /// nil when it has none, as in a protocol, or is stored.
  func bodyStart(of index: Int) -> Int? {
    var position = index + 1
    while let token = token(position) {
      if token.kind == .symbol {
        switch token.text {
        case "{": return position
        case "(", "[": position = closing(position)
        case "}", "=", ";": return nil
        default: break
        }
      } else if token.kind == .word, Self.declarationStarts.contains(token.text),
        position > index + 1
      {
        return nil
      }
      position += 1
    }
    return nil
  }

  private static let declarationStarts: Set = [
    "func", "init", "deinit", "subscript", "var", "let", "case", "static", "mutating",
    "associatedtype", "typealias", "struct", "enum", "class", "protocol", "extension", "public",
    "private", "internal", "package", "import",
  ]
}

/// A place where the repository breaks one of its own rules.
struct Violation: Sendable, CustomStringConvertible {
  let path: String
  let line: Int
  let message: String

  var description: String { "\(path):\(line): error: \(message)" }
}

/// A rule that is checked on each file.
struct Rule: Sendable, CustomTestStringConvertible {
  let name: String
  let check: @Sendable (SourceFile) -> [Violation]

  var testDescription: String { name }

  static let all: [Rule] = [
    .imports, .fileSize, .functionSize, .determinism, .everywhere, .globals, .floatingPoint,
    .leftovers, .documented, .unsafeReasons, .commentWidth,
  ]
}
