import NocturneDiagnostics

extension [Block] {
  /// The blocks as text of 100 columns.
  package var text: String { text(width: Text.width) }

  /// The blocks as text for a terminal. Prose is wrapped at `width` columns.
  package func text(width: Int) -> String {
    TextRenderer(width: width).render(self, indent: 0).drop(while: \.isEmpty).map { $0 + "\n" }
      .joined()
  }

  /// The number of lines that the blocks take as text.
  var height: Int { TextRenderer(width: Text.width).render(self, indent: 0).count }
}

/// Renders blocks as lines without control characters.
private struct TextRenderer {
  /// The column in which the value of a row starts.
  private static let labelWidth = 12

  let width: Int

  func render(_ blocks: [Block], indent: Int) -> [String] {
    var lines: [String] = []
    for line in blocks.flatMap({ render($0, indent: indent) })
    where !line.isEmpty || lines.last != "" {
      lines.append(line)
    }
    return lines
  }

  private func render(_ block: Block, indent: Int) -> [String] {
    switch block {
    case .title(let text): render(.line(text), indent: indent)
    case .paragraph(let text, _, let hanging):
      Text.wrapped(text, indent: indent, hanging: indent + hanging, width: width)
    case .lines(let lines): lines.map { Text.spaces(indent) + $0.printable() }
    case .row(let label, let text):
      Text.wrapped(
        text, after: Text.spaces(indent) + label + Text.spaces(Self.labelWidth - label.count),
        hanging: indent + Self.labelWidth, width: width)
    case .table(let table): table.renderLines(indent: indent + 2, width: width)
    case .trace(let trace, let height): TracePrinter(trace, indent: indent).lines(fitting: height)
    case .figure, .onPage: []
    case .gap: [""]
    case .group(let group, let blocks): render(group, blocks, indent: indent)
    }
  }

  private func render(_ group: Block.Group, _ blocks: [Block], indent: Int) -> [String] {
    switch group {
    case .chapter: return render([.gap] + blocks, indent: indent)
    case .section(let title, _): return render([.gap, .line(title)] + blocks, indent: indent)
    case .item(let line, _, let more):
      return render(.line(line), indent: indent) + render(blocks, indent: indent + more)
    case .indented(let more): return render(blocks, indent: indent + more)
    case .columns: return render(blocks, indent: indent)
    case .clipped(let count):
      let lines = render(blocks, indent: indent)
      guard lines.count > count, let last = lines.prefix(count).last else { return lines }
      return lines.prefix(count - 1) + [last.prefix(width - 1) + "…"]
    }
  }
}
