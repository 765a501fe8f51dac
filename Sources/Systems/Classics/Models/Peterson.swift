import NocturneModelChecking
import NocturneTemporalLogic

/// Peterson's mutual exclusion of two processes.
///
/// - Source: Peterson, *Myths about the mutual exclusion problem* (IPL 12, 1981).
@frozen
public struct Peterson: CompiledModel {
  /// A planted bug: a process enters the critical section without waiting for its turn.
  public let skipsWaiting: Bool
  /// Weak fairness for each process that has left its non-critical section.
  public let fairness: [ActionFairness]

  package init(skipsWaiting: Bool = false, isFair: Bool = true) {
    self.skipsWaiting = skipsWaiting
    fairness =
      isFair ? (0..<2).map { ActionFairness(.weak("WF go \($0)"), actions: [2 * $0 + 1]) } : []
  }

  // State layout: words 0 and 1 are the program counters (0 remainder, 1 wants, 2 waits, 3
  // critical). Word 2 is `turn`.
  @inlinable public var width: Int { 3 }
  public var actions: [String] { ["want 0", "go 0", "want 1", "go 1"] }
  public var propositions: [String] { ["wants0", "wants1", "critical0", "critical1"] }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "Exclusion", .always, "!(critical0 & critical1)",
        about: "the processes are never both in the critical section"),
      ModelProperty("Enters", .sometimes, "critical0", about: "a process can enter"),
      ModelProperty(
        "Served", .temporal, "G (wants0 -> F critical0) & G (wants1 -> F critical1)",
        about: "a process that wants to enter eventually does"),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0, 0, 0]) }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for process in 0..<2 {
      let other = 1 - process
      switch row[process] {
      case 0: buffer.emit(2 * process, copying: row) { $0[process] = 1 }
      case 1:
        buffer.emit(2 * process + 1, copying: row) {
          $0[process] = 2
          $0[2] = UInt32(other)
        }
      case 2 where row[other] == 0 || row[2] == UInt32(process) || skipsWaiting:
        buffer.emit(2 * process + 1, copying: row) { $0[process] = 3 }
      case 3: buffer.emit(2 * process + 1, copying: row) { $0[process] = 0 }
      default: break
      }
    }
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    var letter: UInt64 = 0
    for process in 0..<2 {
      if row[process] == 1 || row[process] == 2 { letter |= 1 << UInt64(process) }
      if row[process] == 3 { letter |= 4 << UInt64(process) }
    }
    return letter
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let names = ["remainder", "wants", "waits", "critical"]
    return (0..<2).map { ModelVariable("process \($0)", names[Int(row[$0])]) }
      + [ModelVariable("turn", "\(row[2])")]
  }
}
