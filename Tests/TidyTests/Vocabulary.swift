/// Words that must not be used, because the field has a standard term.
enum Vocabulary {
  private static let retired = [
    "liar liars lie lies lied lying": "Byzantine, equivocate or forge",
    "tell tells telling told": "emit, send or report",
    "judge judges judged judging judgement judgements": "check, execute or verdict",
    "finding findings": "diagnostic",
    "price prices priced": "cost",
    "patience patient": "timeout",
    "boot boots booted": "start or restart",
    "campaign campaigns": "seed sweep",
    "censored": "unfinished",
    "usual": "default",
    "doubled": "duplicated",
    "deed deeds": "effect",
    "seat": "node",
  ]

  private static let replacements = Dictionary(
    uniqueKeysWithValues: retired.flatMap { words, use in
      words.split(separator: " ").map { (Array($0.utf8), use) }
    })

  /// Names that file formats fix, and a cited title.
  private static let exceptions = [
    #""findings"#, #""censored"#, "`censored`", "censored:", #"Tag("judged")"#, "lieState",
    "lieViewChange", "finding minimum spanning trees", "noc-hysteresis-boot", "noc-s4-lag-vs-liar",
    "random/boot_id",
  ]

  /// One message for each retired word, also inside a camel-case name.
  static func complaints(_ text: Substring) -> [String] {
    if scan(text).isEmpty { return [] }
    return scan(exceptions.reduce(text) { $0.replacing($1, with: "") })
  }

  /// The same for a line of a file. A market has prices, and a hospital has patients.
  static func complaints(_ text: Substring, in path: String) -> [String] {
    let messages = complaints(text)
    if messages.isEmpty { return [] }
    if ["examples/ledger/", "Applications.md"].contains(where: path.contains) {
      return messages.filter { !$0.hasPrefix("'price") && !$0.hasPrefix("'patient") }
    }
    guard
      ["arket", "README.md", "CHANGELOG.md", "claims.md", "hunt.md"].contains(where: path.contains)
    else { return messages }
    return messages.filter { !$0.hasPrefix("'price") }
  }

  private static func scan(_ text: Substring) -> [String] {
    var messages: [String] = []
    var word: [UInt8] = []
    var previous: UInt8 = 0
    for byte in Array(text.utf8) + [0] {
      let isLetter = (0x61...0x7A).contains(byte | 0x20)
      if !word.isEmpty, !isLetter || byte < 0x61 && previous >= 0x61 {
        if let use = replacements[word] {
          messages.append("'\(String(decoding: word, as: UTF8.self))' is banned, use \(use)")
        }
        word.removeAll(keepingCapacity: true)
      }
      if isLetter { word.append(byte | 0x20) }
      previous = byte
    }
    return messages
  }
}

extension Rule {
  static let vocabulary = Rule(name: "names, comments and texts use no retired word") { file in
    let exempt = ["Tests/TidyTests/Vocabulary.swift", "Tests/TidyTests/Fixtures.swift"]
    guard !exempt.contains(file.path) else { return [] }
    // Line 0 is the path.
    return ([file.path[...]] + file.lines).enumerated().flatMap { line, text in
      Vocabulary.complaints(text, in: file.path).map { file.violation(line, $0) }
    }
  }
}
