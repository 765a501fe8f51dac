import NocturneDiagnostics
import NocturneOutcomes

/// A failing run as one would write it on a whiteboard: one row for each view and slot, and one
/// sentence for each deviation. It knows no protocol.
///
/// ```text
/// view 4  r0 sends PROPOSE A4(parent A3); r1, r2, r3 locked A2, send VOTE A4
/// view 5  r0 forges PROPOSE B5(parent A) for r2, r3: parent.view 1 (honest: 4)
/// ```
package struct Whiteboard: Sendable {
  /// One or more entries of a row. It may need several lines.
  struct Sentence: Sendable {
    var row: String
    var text: String
    var weight: Action.Weight
    var step: UInt64
  }

  private let heading: String
  /// The sentences of a terminal, and those of a page.
  private let brief, whole: [Sentence]
  /// A traceback, or the end of a stall.
  private var ending: [String]
  /// For the sentences above the story.
  let names: KnownNames

  /// The most events that it reads.
  package static let maxEvents = 1_500
  /// The most lines for a run that has not been shrunk, and for one that has.
  package static let heightOfOutline = 20
  package static let heightOfShrunkRun = 48
  /// If all details fit in so many lines, they stay.
  private static let comfortableHeight = 18
  private static let pageHeight = 80
  /// A shrunk run of at most so many events has longer messages, and the states at suspect steps.
  private static let maxShortEvents = 250

  /// - Parameters:
  ///   - run: The events with their values, and the violating steps unless it is a stall.
  ///   - height: The most lines of the rows in a terminal.
  /// - Returns: Nil if the run has no events.
  init?(_ run: ExampleTrace, _ cast: Cast, stall: Stall?, names: ShortNames, height: Int) {
    var shown = run
    // In a shrunk run every step matters, even one that causes nothing, such as a timer's expiry.
    let isShrunk = height > Self.heightOfOutline
    let isWhole = isShrunk && run.events.count <= Self.maxShortEvents
    shown.events =
      stall?.story(in: run.events)
      ?? (isWhole ? run.events.filter { $0.step <= run.violatingSteps.last ?? 0 } : run.causalPast)
    shown.violatingSteps = stall == nil ? run.violatingSteps : []
    let earlier = shown.events.dropLast(Self.maxEvents).filter {
      run.violatingSteps.contains($0.step)
    }
    shown.events = earlier + shown.events.suffix(Self.maxEvents)
    guard !shown.events.isEmpty else { return nil }
    let cast = cast.adding(run.events)
    names.known.clients = cast.clientNames(in: shown.events)
    let isShort = isShrunk && shown.events.count <= Self.maxShortEvents
    let messages = MessageWriter(
      shown.events + (stall?.tail(of: run.events) ?? []), names: names, room: isShort ? 130 : 72)
    let states = StateWriter(run.events)
    let actions = ActionReader(
      shown, of: run.events, cast, messages, states, isShort: isShort,
      isOverdue: stall?.overdueStep != nil
    )
    .actions
    func layout(_ lowest: Action.Weight) -> Layout {
      let entries = RowOrder.entries(of: actions, lowest: lowest, hasViewZero: messages.hasViewZero)
      return Layout(entries, cast, last: shown.violatingSteps.last)
    }
    let outline = layout(.plain)
    let full = shown.events.count <= Self.maxShortEvents ? layout(.minor) : nil
    let detailed = isShort ? layout(.detail) : nil
    func sentences(in height: Int, comfortable: Int) -> [Sentence] {
      full?.fitting(min(comfortable, height)) ?? detailed?.fitting(height)
        ?? outline.folded(to: height)
    }
    ending =
      stall.map { StallSummary($0, run.events, cast, messages, states).lines }
      ?? (shown.events.last?.traceback ?? []).map { "  " + $0.printable() }
    let room = stall == nil ? height : max(height - ending.count, height / 2)
    brief = sentences(in: room, comfortable: Self.comfortableHeight)
    whole = sentences(in: Self.pageHeight, comfortable: Self.pageHeight / 2)
    self.names = names.known
    let start = shown.events[0].step
    let isCut =
      shown.events.contains { event in
        event.causes.map { $0.previous > 0 && $0.previous < start } ?? false
      } || !earlier.isEmpty
    heading =
      (isCut ? "The end of the run" : "The run")
      + cast.legend(of: shown.events, hasHashes: !names.isEmpty) + ":"
  }

  /// The text for a terminal.
  package var blocks: [Block] {
    let rowWidth = (brief.map(\.row.count).max() ?? 0) + 2
    let lines = zip(brief.rowLabels, brief).flatMap { Layout.lines(of: $1.text, row: $0, rowWidth) }
    return [.gap, .paragraph(heading), .lines(lines + ending), .gap]
  }

  /// The rows alone, for an answer that has the traceback already.
  var withoutEnding: Whiteboard {
    var board = self
    board.ending = []
    return board
  }

  /// The same with more rows. Each names its last step, which the page's script makes a link.
  var pageBlocks: [Block] {
    let text = Table.Column<(String, Sentence)>(title: "", isRightAligned: false) {
      Table.Cell(text: $1.text.printable(), emphasis: $1.weight > .plain ? .bad : .none)
    }
    let table = Table(
      zip(whole.rowLabels, whole),
      [.left("", \.0), text, .left("") { $0.1.step > 0 ? "step \($0.1.step)" : "" }])
    return [.paragraph(heading), .table(table), .lines(ending)]
  }
}

extension [Whiteboard.Sentence] {
  /// Only the first sentence of a row has its label.
  fileprivate var rowLabels: [String] {
    indices.map { $0 > 0 && self[$0 - 1].row == self[$0].row ? "" : self[$0].row }
  }
}
