import NocturneOutcomes

/// A part of a report. A report is an array of blocks, which renders as text, HTML or Markdown.
///
/// Blocks hold raw text. Each renderer escapes it, so a report cannot forget to.
package enum Block {
  /// The first line of a report.
  case title(String)
  /// Prose. In text, the lines after the first are indented by `hanging`.
  case paragraph(String, Emphasis = .none, hanging: Int = 2)
  /// Lines that must not be wrapped: commands, drawings, and lines that scripts search for.
  case lines([String])
  /// A value with a short label. Rows are aligned. A row without a value is left out.
  case row(String, String)
  case table(Table)
  /// A run, step by step. With a `height`, only the last steps that fit in so many lines.
  case trace(ExampleTrace, height: Int? = nil)
  /// A plot or a diagram. Only a page shows it.
  case figure(any Figure)
  /// An empty line in text. Several count as one.
  case gap
  case group(Group, [Block])
  /// Figures with their captions. They are built only if a page is rendered.
  case onPage(() -> [Block])

  /// The ways to combine blocks.
  package enum Group {
    /// A main part. A page gives it a heading and a link; text only sets it apart.
    case chapter(id: String, title: String)
    /// A part with a heading. A page can fold it.
    case section(String, isOpen: Bool)
    /// One line with details. Text indents the details, and a page can fold them.
    case item(String, isOpen: Bool, indent: Int)
    case indented(Int)
    /// A page puts each block in a column, as far as there is room.
    case columns
    /// Text shows at most so many lines.
    case clipped(Int)
  }

  package static func line(_ text: String) -> Block { .lines([text]) }

  static func note(_ text: String) -> Block { .paragraph(text, .note) }

  /// One row for each text. Only the first has the label.
  static func rows(_ label: String, _ texts: [String]) -> [Block] {
    texts.enumerated().map { .row($0 == 0 ? label : "", $1) }
  }

  /// Says how many items a list leaves out, if any.
  static func more(_ count: Int, _ ending: String = "") -> Block {
    .paragraph(count > 0 ? "… and \(commas: count) more\(ending)" : "")
  }

  /// The block in at most three lines of text, with short hashes.
  var brief: Block {
    switch self {
    case .row(let label, let text):
      .group(.clipped(3), [.row(label, Text.abbreviatingHashes(text))])
    default: .group(.clipped(3), [self])
    }
  }

  static func chapter(_ id: String, _ title: String, @Blocks _ body: () -> [Block]) -> Block {
    .group(.chapter(id: id, title: title), body())
  }

  static func section(_ title: String, isOpen: Bool = true, @Blocks _ body: () -> [Block]) -> Block
  {
    .group(.section(title, isOpen: isOpen), body())
  }

  package static func item(
    _ line: String, isOpen: Bool = true, indent: Int = 2, @Blocks _ body: () -> [Block]
  ) -> Block {
    .group(.item(line, isOpen: isOpen, indent: indent), body())
  }

  package static func indented(_ indent: Int = 2, @Blocks _ body: () -> [Block]) -> Block {
    .group(.indented(indent), body())
  }

  /// Blocks that stay together, in one column.
  static func stack(@Blocks _ body: () -> [Block]) -> Block { .group(.indented(0), body()) }

  static func columns(@Blocks _ body: () -> [Block]) -> Block { .group(.columns, body()) }

  static func page(@Blocks _ body: @escaping () -> [Block]) -> Block { .onPage(body) }
}

/// A picture in inline SVG.
package protocol Figure {
  var markup: Markup { get }
}

/// Collects blocks, tables and figures, with `if` and `for`.
@resultBuilder
package enum Blocks {
  package static func buildExpression(_ block: Block) -> [Block] { [block] }
  package static func buildExpression(_ blocks: [Block]) -> [Block] { blocks }
  package static func buildExpression(_ table: Table) -> [Block] { [.table(table)] }
  package static func buildExpression(_ figure: some Figure) -> [Block] { [.figure(figure)] }
  package static func buildBlock(_ parts: [Block]...) -> [Block] { buildArray(parts) }
  package static func buildArray(_ parts: [[Block]]) -> [Block] { Array(parts.joined()) }
  package static func buildOptional(_ blocks: [Block]?) -> [Block] { blocks ?? [] }
  package static func buildEither(first blocks: [Block]) -> [Block] { blocks }
  package static func buildEither(second blocks: [Block]) -> [Block] { blocks }
}
