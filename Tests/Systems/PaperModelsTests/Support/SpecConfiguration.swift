import FoundationEssentials
import Testing

/// A parsed TLC configuration from `specs/`, with TLC's result from its `expect:` line.
struct SpecConfiguration: Sendable {
  /// The result of a TLC run.
  struct TLCResult: Equatable, Sendable {
    /// `holds`, `violated` or `refused`.
    var verdict = ""
    /// The name of the violated property.
    var violated: String?
    /// The size of the state graph; nil unless all properties hold.
    var (distinct, generated, depth): (Int?, Int?, Int?)
    /// The number of states in a shortest counterexample to a safety property.
    var traceStates: Int?
  }

  let file: String
  /// The name of the module, without the prefix `MC`.
  let module: String
  private(set) var answer = TLCResult()
  /// The constants, as they are written.
  private(set) var constants: [(name: String, value: String)] = []
  /// The names of the invariants, `TypeOK` among them.
  private(set) var invariants: [String] = []
  /// The names of the other properties.
  private(set) var properties: [String] = []
  /// Whether the configuration has a `SYMMETRY` set.
  private(set) var isSymmetric = false
  /// Whether a deadlock is an error.
  private(set) var refusesDeadlock = true
  /// The `SPECIFICATION` formula; nil for `INIT` and `NEXT`, which have no fairness.
  private(set) var specification: String?

  /// Reads the configuration with the given file name from `specs/`.
  init(_ file: String) throws {
    self.file = file
    module = String(file.dropFirst(2).prefix { $0 != "_" && $0 != "." })
    let lines = try SpecFiles.text(of: file).split(separator: "\n")
    let first = try #require(lines.first { $0.hasPrefix("\\* expect: ") }, "\(file)")
    try readAnswer(first.dropFirst("\\* expect: ".count))
    var section = ""
    for line in lines where !line.hasPrefix("\\*") {
      var words = line.split(separator: " ")
      if !line.hasPrefix(" ") { section = String(words.removeFirst()) }
      if !words.isEmpty { try read(words, in: section) }
    }
  }

  private mutating func readAnswer(_ text: Substring) throws {
    for pair in text.split(separator: " ") {
      let parts = pair.split(separator: "=")
      try #require(parts.count == 2, "\(file): \(pair)")
      switch parts[0] {
      case "verdict": answer.verdict = String(parts[1])
      case "violated": answer.violated = String(parts[1])
      case "distinct": answer.distinct = try parsed(parts[1])
      case "generated": answer.generated = try parsed(parts[1])
      case "depth": answer.depth = try parsed(parts[1])
      case "traceStates": answer.traceStates = try parsed(parts[1])
      default: Issue.record("\(file) expects \(pair)")
      }
    }
  }

  private func parsed(_ text: some StringProtocol) throws -> Int {
    let number = Int(text)
    return try #require(number, "\(file): \(text) is no number")
  }

  private mutating func read(_ words: [Substring], in section: String) throws {
    switch section {
    case "SPECIFICATION": specification = String(words[0])
    case "INIT", "NEXT": break
    case "INVARIANT", "INVARIANTS": invariants += words.map(String.init)
    case "PROPERTY", "PROPERTIES": properties += words.map(String.init)
    case "SYMMETRY": isSymmetric = true
    case "CHECK_DEADLOCK": refusesDeadlock = words[0] == "TRUE"
    case "CONSTANT", "CONSTANTS":
      try #require(words.count > 2 && ["=", "<-"].contains(words[1]), "\(file): \(words)")
      constants.append((String(words[0]), words.dropFirst(2).joined(separator: " ")))
    default: Issue.record("\(file) has a section \(section)")
    }
  }

  // MARK: Constants

  /// A constant as it is written: `3`, `"repaired"`, `{1, 2}`, `TRUE`, or the name of a definition
  /// in the MC module.
  func constant(_ name: String) throws -> String {
    try #require(constants.first { $0.name == name }, "\(file) has no constant \(name)").value
  }

  /// A constant that is a string, without its quotes.
  func text(_ name: String) throws -> String { try constant(name).filter { $0 != "\"" } }

  /// A string constant, converted to an enum case.
  func choice<Value: RawRepresentable<String>>(_ name: String) throws -> Value {
    let value = Value(rawValue: try text(name))
    return try #require(value, "\(file): \(name)")
  }

  /// A constant that is a number.
  func number(_ name: String) throws -> Int {
    try parsed(constant(name))
  }

  /// A constant that is `TRUE` or `FALSE`.
  func flag(_ name: String) throws -> Bool { try constant(name) == "TRUE" }

  /// A constant that is a set of numbers, in ascending order.
  func numbers(_ name: String) throws -> [Int] {
    let items = try constant(name).split { "{, }".contains($0) }
    return try items.map { try parsed($0) }.sorted()
  }

  /// The properties to check on the port. `TypeOK` is omitted: a packed state is always well typed.
  var checkedProperties: [String] { (invariants + properties).filter { $0 != "TypeOK" } }
}

/// The files of `specs/`.
enum SpecFiles {
  private static let folder: String = {
    let here = #filePath.split(separator: "/", omittingEmptySubsequences: false)
    return here.dropLast(5).joined(separator: "/") + "/specs"
  }()

  private static let paths = (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []

  static func text(of file: String) throws -> String {
    let file = try #require(paths.first { $0.hasSuffix("/" + file) }, "\(file)")
    let data = try #require(FileManager.default.contents(atPath: "\(folder)/\(file)"), "\(file)")
    return String(decoding: data, as: UTF8.self)
  }

  /// The sorted file names of a module's configurations.
  static func configurations(of module: String) throws -> [String] {
    paths.compactMap { $0.split(separator: "/").last.map(String.init) }
      .filter { $0.hasPrefix("MC\(module)_") && $0.hasSuffix(".cfg") }.sorted()
  }

  /// Whether a module defines an operator, with or without arguments.
  static func defines(_ name: String, in module: String) throws -> Bool {
    try text(of: "\(module).tla").split(separator: "\n").contains { line in
      guard line.hasPrefix(name) else { return false }
      let rest = line.dropFirst(name.count)
      return rest.hasPrefix(" ==") || rest.hasPrefix("(") && rest.contains("==")
    }
  }
}
