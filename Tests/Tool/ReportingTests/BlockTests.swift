import NocturneOutcomes
import Testing

@testable import NocturneReporting

@Suite("The report tree")
struct BlockTests {
  /// Every kind of block, with `text` in each place that takes text.
  @Blocks private func everyBlock(with text: String) -> [Block] {
    let event = TraceEntry(
      step: 1, microseconds: 0, action: text, node: text, from: nil, label: "", view: 0, slot: 0,
      length: 0, payload: 0)
    Block.chapter("answer", "") { Block.title(text) }
    Block.chapter(text, text) {
      Block.section(text) { Block.item(text) { Block.paragraph(text) } }
      Block.columns { Block.line(text) }
      Block.row(text, text).brief
      Table([text], path: { $1 }, [.left(text) { $0 }, .count(text, \.count)])
      Block.trace(ExampleTrace(events: [event]))
      Block.page {
        Plot(title: text, xTitle: text, lines: [.init(name: text, points: [(1, 1)])])
        SpaceTimeDiagram([event], caption: text)
      }
    }
  }

  @Test("Hostile text adds no markup and no control character, in any block")
  func escaping() {
    let blocks = everyBlock(with: "'><b>\u{1B}\nx")
    let page = blocks.html(title: "'><b>")
    #expect(!page.contains(#"<b>\u001B"#) && !page.contains("'><b>"))
    #expect(page.ranges(of: "&#39;&gt;&lt;b&gt;").count > 20)
    for output in [blocks.text, page, blocks.markdown] {
      #expect(!output.contains("\u{1B}") && !output.contains("\nx"))
    }
    let prose = blocks.markdown.split(separator: "\n").filter { !$0.hasPrefix("    ") }
    #expect(prose.count > 5 && prose.allSatisfy { !$0.contains("<") })
  }

  @Test("Text does not build the blocks of a page")
  func pageOnly() {
    let blocks: [Block] = [
      .line("a"),
      .onPage {
        Issue.record("built for text")
        return []
      },
    ]
    #expect(blocks.text == "a\n")
  }

  @Test("Prose is wrapped, lines are not, gaps merge, and empty rows are left out")
  func layout() {
    let blocks: [Block] = [
      .gap, .item("one two three four") { Block.paragraph("one two three four") }, .gap, .gap,
      .row("empty", ""), .row("label", "x"), .group(.clipped(1), [.lines(["a", "b"])]),
    ]
    #expect(
      blocks.text(width: 16)
        == "one two three four\n  one two three\n    four\n\nlabel       x\na…\n")
  }
}
