/// Words that must not be used, because the field has a standard term.
enum Vocabulary {
  private static let retired = [
    "liar liars lie lies lied lying": "Byzantine, equivocate or forge",
    "tell tells telling told": "emit, send or report",
    "judge judges judged judging judgement judgements": "check, execute or verdict",
    "finding findings": "diagnostic",
    "price prices priced": "cost",
    "patience patient impatient": "timeout",
    "boot boots booted": "start or restart",
    "campaign campaigns": "seed sweep",
    "censored": "unfinished",
    "usual": "default",
    "doubled": "duplicated",
    "deed deeds": "effect",
    "seat seats": "node",
  ]

  private static let replacements = Dictionary(
    uniqueKeysWithValues: retired.flatMap { words, use in
      words.split(separator: " ").map { (Array($0.utf8), use) }
    })

  /// Keys that the JSON and YAML formats fix. They are allowed before a quote or a colon.
  private static let keys: Set = [Array("findings".utf8), Array("censored".utf8)]

  /// One message for each retired word, also inside a camel-case name.
  static func complaints(_ text: Substring) -> [String] {
    var messages: [String] = []
    var word: [UInt8] = []
    var previous: UInt8 = 0
    for byte in Array(text.utf8) + [0] {
      let isLetter = (0x61...0x7A).contains(byte | 0x20)
      if !word.isEmpty, !isLetter || byte < 0x61 && previous >= 0x61 {
        if let use = replacements[word], !(keys.contains(word) && #""`:\"#.utf8.contains(byte)) {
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
      Vocabulary.complaints(text).map { file.violation(line, $0) }
    }
  }
}
