import NocturneModelChecking
import NocturneTemporalLogic

/// A system given by adjacency lists, with one action and the initial state 0.
struct ExplicitGraph: TransitionSystem {
  var successors: [[Int]]
  /// The states in which `p` holds.
  var marked: [Int]

  var width: Int { 1 }
  var actions: [String] { ["step"] }
  var propositions: [String] { ["p"] }

  func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0]) }

  func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for state in successors[Int(row[0])] { buffer.emit(0, [UInt32(state)]) }
  }

  func truePropositions(in row: Span<UInt32>) -> UInt64 { marked.contains(Int(row[0])) ? 1 : 0 }
}
