import NocturneDiagnostics

extension [Block] {
  /// The blocks as Markdown, without figures.
  var markdown: String {
    flatMap(\.markdownParts).filter { !$0.isEmpty }.map { $0 + "\n" }.joined(separator: "\n")
  }
}

extension Block {
  /// The paragraphs of Markdown that the block gives.
  fileprivate var markdownParts: [String] {
    switch self {
    case .title(let text): ["**\(Self.escape(text))**"]
    case .paragraph(let text, _, _): [Self.escape(text)]
    case .row(let label, let text): text.isEmpty ? [] : ["- " + Self.escape("\(label): \(text)")]
    // Unlike a fence, an indented block of code cannot be closed by its content.
    case .lines, .trace: [String([Block.indented(4) { self }].text.dropLast())]
    case .table(let table): [Self.render(table)]
    case .figure, .onPage, .gap: []
    case .group(.chapter(_, let title), let blocks), .group(.section(let title, _), let blocks),
      .group(.item(let title, _, _), let blocks):
      (title.isEmpty ? [] : [Self.escape(title) + ":"]) + blocks.flatMap(\.markdownParts)
    case .group(_, let blocks): blocks.flatMap(\.markdownParts)
    }
  }

  private static func render(_ table: Table) -> String {
    let head = [table.header.map(\.title), table.header.map { $0.isRightAligned ? "---:" : "---" }]
    return (head + table.rows.map { $0.map(\.text) })
      .map { "| " + $0.map(escape).joined(separator: " | ") + " |" }.joined(separator: "\n")
  }

  /// Escapes the characters that Markdown would interpret as formatting, HTML or links.
  private static func escape(_ text: String) -> String {
    text.printable().unicodeScalars.map { scalar -> String in
      if scalar == "<" { return "&lt;" }
      return ("\\`*[]|&".unicodeScalars.contains(scalar) ? "\\" : "") + String(scalar)
    }.joined()
  }
}
