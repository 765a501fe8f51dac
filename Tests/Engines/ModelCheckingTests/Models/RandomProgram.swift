import NocturneDeterminism
import NocturneModelChecking

/// Random processes that share two variables. In a symmetric program, all run the same code.
struct RandomProgram: TransitionSystem {
  struct Move {
    var process: Int
    var from: UInt32
    var to: UInt32
    /// A variable, and the value that enables the move.
    var guarded: (variable: Int, value: UInt32)?
    /// A variable, and the value that the move assigns.
    var written: (variable: Int, value: UInt32)?
    var pulses: UInt64 = 0
  }

  let processes: Int
  let locals: Int
  let moves: [Move]
  let hasSymmetry: Bool
  var pulses: UInt64 { 0b10000 }

  /// A word for each process, and one for each variable.
  var width: Int { processes + 2 }
  var actions: [String] { moves.indices.map { "move \($0)" } }
  /// a: some process is at 0. b: all are at 1. c, d: the two variables. e: a step proposition.
  var propositions: [String] { ["a", "b", "c", "d", "e"] }

  /// - Parameter rarity: A move has a guard, a write or a pulse, each with probability 1/`rarity`.
  init(
    seed: UInt64, processes: Int = 3, locals: Int = 4, isSymmetric: Bool = false, rarity: Int = 8
  ) {
    var random = RandomStream(seed: seed, name: "program", index: 0)
    func below(_ bound: Int) -> Int { Int(random.randomBelow(UInt64(bound))) }
    var moves: [Move] = []
    // Half of the programs have few cycles.
    let isForward = below(2) == 0
    for process in 0..<(isSymmetric ? 1 : processes) {
      for _ in 0..<(locals + below(3)) {
        let from = below(locals)
        let to = isForward && below(8) > 0 ? min(from + 1 + below(2), locals - 1) : below(locals)
        moves.append(
          Move(
            process: process, from: UInt32(from), to: UInt32(to),
            guarded: below(rarity) == 0 ? (below(2), UInt32(below(2))) : nil,
            written: below(rarity) == 0 ? (below(2), UInt32(below(2))) : nil,
            pulses: below(rarity) == 0 ? 0b10000 : 0))
      }
    }
    if isSymmetric {
      let one = moves
      moves = (0..<processes).flatMap { process in
        one.map { move in
          var copy = move
          copy.process = process
          return copy
        }
      }
    }
    self.processes = processes
    self.locals = locals
    self.moves = moves
    hasSymmetry = isSymmetric
  }

  func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(0, [UInt32](repeating: 0, count: width))
  }

  func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for (index, move) in moves.enumerated() where row[move.process] == move.from {
      if let (variable, value) = move.guarded, row[processes + variable] != value { continue }
      buffer.emit(index, copying: row, pulses: move.pulses) {
        $0[move.process] = move.to
        if let (variable, value) = move.written { $0[processes + variable] = value }
      }
    }
  }

  func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let locations = (0..<processes).map { row[$0] }
    return (locations.contains(0) ? 1 : 0) | (locations.allSatisfy { $0 == 1 } ? 2 : 0)
      | UInt64(row[processes]) << 2 | UInt64(row[processes + 1]) << 3
  }

  func canonicalise(_ row: inout MutableSpan<UInt32>) {
    for end in 1..<processes {
      var index = end
      while index > 0, row[index - 1] > row[index] {
        row.swapAt(index - 1, index)
        index -= 1
      }
    }
  }
}
