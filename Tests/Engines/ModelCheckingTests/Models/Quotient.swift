import NocturneModelChecking

/// Wraps a system, and replaces every state by its canonical form under symmetry.
struct Quotient<Whole: TransitionSystem>: TransitionSystem {
  private var whole: Whole

  var width: Int { whole.width }
  var actions: [String] { whole.actions }
  var propositions: [String] { whole.propositions }
  var pulses: UInt64 { whole.pulses }

  init(_ whole: Whole) { self.whole = whole }

  mutating func appendInitialStates(to buffer: inout SuccessorBuffer) {
    for successor in ReferenceSearch.initial(&whole) { emit(successor, to: &buffer) }
  }

  mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let row = row.indices.map { row[$0] }
    for successor in ReferenceSearch.steps(of: row, &whole) { emit(successor, to: &buffer) }
  }

  private mutating func emit(
    _ successor: ReferenceSearch<Whole>.Successor, to buffer: inout SuccessorBuffer
  ) {
    var row = successor.row
    var draft = row.mutableSpan
    whole.canonicalise(&draft)
    buffer.emit(successor.action, row, pulses: successor.pulses)
  }

  mutating func truePropositions(in row: Span<UInt32>) -> UInt64 { whole.truePropositions(in: row) }
}
