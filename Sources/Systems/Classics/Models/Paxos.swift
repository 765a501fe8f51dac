import NocturneModelChecking

/// Single-decree Paxos with three acceptors and two values. The network is a set of messages.
///
/// - Source: Lamport, *Paxos made simple* (2001); the module `Paxos` of the TLA+ examples.
@frozen
public struct Paxos: CompiledModel {
  @usableFromInline static var acceptors: Int { 3 }
  /// The number of ballots, from 1 to 3.
  public let ballots: Int
  /// The size of a phase 1 quorum. A value below 2 is a planted bug.
  public let promisesNeeded: Int

  package init(ballots: Int = 3, promisesNeeded: Int = 2) {
    precondition((1...3).contains(ballots), "\(ballots) ballots")
    self.ballots = ballots
    self.promisesNeeded = promisesNeeded
  }

  // State layout (0 means no ballot or no value):
  // - Word 0, per acceptor: the highest ballot answered, and the ballot and value of its last vote,
  //   2 bits each.
  // - Word 1: the started ballots (bits 0–2), their proposals (2 bits each, from bit 3), and the
  //   votes (2 bits per acceptor and ballot, from bit 9).
  // - Words 2–4, one per acceptor, 5 bits per ballot: whether it promised, and the ballot and value
  //   of the vote that the promise reports.
  @inlinable public var width: Int { 5 }
  public var actions: [String] { ["begin", "propose", "promise", "vote"] }
  public var propositions: [String] { ["agreed", "chosen"] }

  public var properties: [ModelProperty] {
    [
      ModelProperty("Agreement", .always, "agreed", about: "no two values are chosen"),
      ModelProperty("Chosen", .sometimes, "chosen", about: "a value can be chosen"),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(0, [0, 0, 0, 0, 0])
  }

  @inlinable
  func packedPromise(_ row: Span<UInt32>, _ acceptor: Int, _ ballot: Int) -> UInt32 {
    row[2 + acceptor] >> UInt32(5 * ballot) & 31
  }

  @inlinable
  func proposedValue(_ row: Span<UInt32>, _ ballot: Int) -> UInt32 {
    row[1] >> UInt32(3 + 2 * ballot) & 3
  }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for ballot in 0..<ballots {
      buffer.emit(0, copying: row) { $0[1] |= 1 << UInt32(ballot) }
      if proposedValue(row, ballot) == 0 {
        for value: UInt32 in 1...2 where mayPropose(row, ballot, value) {
          buffer.emit(1, copying: row) { $0[1] |= value << UInt32(3 + 2 * ballot) }
        }
      }
      for acceptor in 0..<Self.acceptors { appendAcceptorSteps(of: row, acceptor, ballot, &buffer) }
    }
  }

  @inlinable
  func appendAcceptorSteps(
    of row: Span<UInt32>, _ acceptor: Int, _ ballot: Int, _ buffer: inout SuccessorBuffer
  ) {
    let shift = UInt32(6 * acceptor)
    let own = row[0] >> shift & 63
    let number = UInt32(ballot + 1)
    if row[1] >> UInt32(ballot) & 1 == 1, own & 3 < number {
      buffer.emit(2, copying: row) {
        $0[0] = $0[0] & ~(3 << shift) | number << shift
        $0[2 + acceptor] |= (1 | (own >> 2) << 1) << UInt32(5 * ballot)
      }
    }
    let value = proposedValue(row, ballot)
    if value != 0, own & 3 <= number {
      buffer.emit(3, copying: row) {
        $0[0] = $0[0] & ~(63 << shift) | (number | number << 2 | value << 4) << shift
        let offset = UInt32(9 + 2 * (3 * acceptor + ballot))
        $0[1] = $0[1] & ~(3 << offset) | value << offset
      }
    }
  }

  /// Whether some quorum has promised, and reports either no vote or `value` as its latest vote.
  @inlinable
  func mayPropose(_ row: Span<UInt32>, _ ballot: Int, _ value: UInt32) -> Bool {
    for quorum in 0..<8 where quorum.nonzeroBitCount == promisesNeeded {
      let promises = (0..<Self.acceptors).filter { quorum >> $0 & 1 == 1 }
        .map { packedPromise(row, $0, ballot) }
      guard promises.allSatisfy({ $0 & 1 == 1 }) else { continue }
      let latest = promises.map { $0 >> 1 & 3 }.max() ?? 0
      if latest == 0 || promises.contains(where: { $0 >> 1 & 3 == latest && $0 >> 3 == value }) {
        return true
      }
    }
    return false
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    var chosen: [Bool] = [false, false]
    for ballot in 0..<ballots {
      for value in 1...2 {
        let votes = (0..<Self.acceptors).filter {
          row[1] >> UInt32(9 + 2 * (3 * $0 + ballot)) & 3 == UInt32(value)
        }
        if votes.count >= 2 { chosen[value - 1] = true }
      }
    }
    return (chosen[0] && chosen[1] ? 0 : 1) | (chosen[0] || chosen[1] ? 2 : 0)
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let acceptors = (0..<Self.acceptors).map { acceptor in
      let own = row[0] >> UInt32(6 * acceptor)
      let vote = own >> 2 & 3 == 0 ? "" : ", voted \(own >> 4 & 3) in \(own >> 2 & 3)"
      return ModelVariable("acceptor \(acceptor)", "answered \(own & 3)\(vote)")
    }
    let sent = (0..<ballots).map { ballot in
      var parts = row[1] >> UInt32(ballot) & 1 == 1 ? ["begun"] : []
      let value = proposedValue(row, ballot)
      if value != 0 { parts.append("proposes \(value)") }
      for acceptor in 0..<Self.acceptors {
        let promise = packedPromise(row, acceptor, ballot)
        if promise & 1 == 1 {
          let last = promise >> 1 & 3
          parts.append(
            "promise of \(acceptor)" + (last == 0 ? "" : " after \(promise >> 3) in \(last)"))
        }
        if row[1] >> UInt32(9 + 2 * (3 * acceptor + ballot)) & 3 != 0 {
          parts.append("vote of \(acceptor)")
        }
      }
      return ModelVariable(
        "ballot \(ballot + 1)", parts.isEmpty ? "nothing" : parts.joined(separator: ", "))
    }
    return acceptors + sent
  }
}
