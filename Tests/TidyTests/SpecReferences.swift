/// The rule that every `tla: "Module!Operator"` in `Sources` names an operator that TLC checks.
struct SpecReferences {
  typealias File = (path: String, text: String)

  /// One citation of an operator.
  struct Reference {
    let path: String
    let line: Int
    /// `Module!Operator`, if it is well formed.
    let target: String
  }

  let references: [Reference]
  private let specs: [File]

  init(files: [File]) {
    specs = files.filter { $0.path.hasPrefix("specs/") }
    let sources = files.filter { file in
      file.path.hasPrefix("Sources/")
        && [".swift", ".properties"].contains(where: file.path.hasSuffix)
    }
    // Models that share properties pass their module's name as the argument `tlaModule`.
    let shared = sources.flatMap { Self.arguments("tlaModule", in: $0).map(\.target) }
    references = sources.flatMap { Self.arguments("tla", in: $0) }.flatMap { reference in
      guard reference.target.hasPrefix(#"\(tlaModule)"#), !shared.isEmpty else {
        return [reference]
      }
      return shared.map { module in
        let target = reference.target.replacing(#"\(tlaModule)"#, with: module)
        return Reference(path: reference.path, line: reference.line, target: target)
      }
    }
  }

  var violations: [Violation] {
    references.compactMap { reference in
      problem(with: reference.target).map {
        Violation(path: reference.path, line: reference.line, message: "\(reference.target): \($0)")
      }
    }
  }

  private func problem(with target: String) -> String? {
    guard let (_, module, name) = target.wholeMatch(of: /(\w+)!(\w+)/)?.output else {
      return "not of the form Module!Operator"
    }
    guard let spec = specs.first(where: { $0.path.hasSuffix("/\(module)/\(module).tla") }) else {
      return "no such module"
    }
    guard spec.text.split(separator: "\n").contains(where: { $0.hasPrefix("\(name) ==") }) else {
      return "no such operator"
    }
    let prefix = "\(spec.path.dropLast("\(module).tla".count))MC\(module)_"
    let isChecked = specs.contains {
      $0.path.hasPrefix(prefix) && Self.checkedOperators(in: $0.text).contains(name)
    }
    return isChecked ? nil : "no configuration checks it"
  }

  /// The invariants and properties for which a configuration records a verdict of TLC.
  private static func checkedOperators(in configuration: String) -> [Substring] {
    let lines = configuration.split(separator: "\n")
    guard let result = lines.first, result.hasPrefix(#"\* expect: "#) else { return [] }
    let words = result.split(separator: " ")
    // TLC stops at the first violation, so the other operators have no verdict.
    let violated = words.first { $0.hasPrefix("violated=") }?.dropFirst("violated=".count)
    var names: [Substring] = []
    var isInList = false
    for line in lines {
      var code = line.prefix { $0 != "\\" }.split(separator: " ")[...]
      if line.first != " ", let keyword = code.popFirst() {
        isInList = ["INVARIANT", "INVARIANTS", "PROPERTY", "PROPERTIES"].contains(keyword)
      }
      if isInList { names += code }
    }
    return names.filter { words.contains("verdict=holds") || $0 == violated }
  }

  /// The string literals that follow an argument label, also on the next line.
  private static func arguments(_ label: String, in file: File) -> [Reference] {
    // Comparing bytes is much faster than a regular expression in a debug build.
    let (bytes, start) = (Array(file.text.utf8), Array("\(label):".utf8))
    let (quote, space, newline) = (UInt8(ascii: "\""), UInt8(ascii: " "), UInt8(ascii: "\n"))
    var found: [Reference] = []
    var (line, index) = (1, 0)
    while index < bytes.count {
      defer { index += 1 }
      if bytes[index] == newline { line += 1 }
      guard bytes[index] == start[0], bytes[index...].starts(with: start) else { continue }
      let value = bytes[(index + start.count)...].drop { $0 == space || $0 == newline }
      guard value.first == quote else { continue }
      let text = String(decoding: value.dropFirst().prefix { $0 != quote }, as: UTF8.self)
      found.append(Reference(path: file.path, line: line, target: text))
    }
    return found
  }
}
