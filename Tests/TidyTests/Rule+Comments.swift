extension Rule {
  static let leftovers = Rule(name: "nothing is left to do") { file in
    let marks = ["TO" + "DO", "FIX" + "ME"]
    return file.comments.flatMap { comment in
      marks.filter { comment.text.hasPart($0) }.map {
        file.violation(comment.line, "\($0) is banned, use an issue, or do it")
      }
    }
  }

  static let documented = Rule(name: "public types are documented") { file in
    guard file.isSource else { return [] }
    let documented = Set(file.comments.filter { isDocumentation($0.text) }.flatMap(linesCovered))
    return file.indices(of: ["public", "open"]).compactMap { index in
      let token = file.tokens[index]
      guard declares(index, file) else { return nil }
      var above = token.line - 1
      // Attributes and conditions stand between the comment and what it documents.
      while above >= 1, isAttribute(file.lines[above - 1]) { above -= 1 }
      if documented.contains(above) { return nil }
      return file.violation(
        token.line, "an undocumented public type is banned, use a /// comment")
    }
  }

  static let commentWidth = Rule(name: "comments fit in 100 columns") { file in
    file.comments.filter {
      let line = $0.line <= file.lines.count ? file.lines[$0.line - 1] : ""
      return line.utf8.count > 100 && line.count > 100
    }.map {
      file.violation($0.line, "a comment past column 100 is banned, use a line break")
    }
  }

  static func isDocumentation(_ text: String) -> Bool {
    text.hasPrefix("///") || text.hasPrefix("/**")
  }

  static func linesCovered(_ comment: Comment) -> ClosedRange<Int> {
    comment.line...comment.lastLine
  }

  static func isAttribute(_ line: Substring) -> Bool {
    let text = line.drop { $0 == " " }
    // The arguments of an attribute may span several lines.
    return text.hasPrefix("@") || text.hasPrefix("#") || text.hasPrefix("\"")
  }

  private static let declarations = [
    "actor", "class", "enum", "final", "indirect", "protocol", "struct",
  ]

  /// Whether the access level belongs to a type declaration.
  private static func declares(_ index: Int, _ file: SourceFile) -> Bool {
    guard !file.tokens[index].isAttached, let next = file.token(index + 1) else { return false }
    return declarations.contains(next.text)
  }
}
