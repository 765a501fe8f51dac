import NocturneModelChecking
import NocturneTemporalLogic

/// The dining philosophers. Each takes the left fork, then the right fork, eats, and releases both.
///
/// - Source: Dijkstra, *Hierarchical ordering of sequential processes* (Acta Informatica 1, 1971).
@frozen
public struct Philosophers: CompiledModel {
  /// The number of philosophers, from 2 to 16.
  public let seats: Int
  /// Whether the last philosopher takes the forks in the opposite order, which prevents deadlock.
  public var isLastLeftHanded = true
  public private(set) var fairness: [ActionFairness] = []

  package init(seats: Int, isLastLeftHanded: Bool = true) {
    precondition((2...16).contains(seats), "\(seats) seats")
    self.seats = seats
    self.isLastLeftHanded = isLastLeftHanded
  }

  /// Returns the model with a fairness constraint for each philosopher.
  package func withFairness(_ strength: Fairness.Strength) -> Philosophers {
    var fair = self
    fair.fairness = (0..<seats).map {
      ActionFairness(
        Fairness("\(strength == .weak ? "WF" : "SF") philosopher \($0)", strength),
        actions: [3 * $0, 3 * $0 + 1, 3 * $0 + 2])
    }
    return fair
  }

  // State layout: word 0 has 2 bits per philosopher (thinking, one fork, eating). Word 1 is the set
  // of taken forks.
  @inlinable public var width: Int { 2 }
  public var actions: [String] {
    (0..<seats).flatMap { philosopher in
      ["first", "second", "release"].map { "\($0) \(philosopher)" }
    }
  }
  public var propositions: [String] { ["eating"] + (0..<seats).map { "eating\($0)" } }

  public var properties: [ModelProperty] {
    [
      ModelProperty("Eats", .sometimes, "eating0", about: "a philosopher can eat"),
      ModelProperty(
        "SomebodyEats", .temporal, "G F eating", about: "some philosopher eats infinitely often"),
      ModelProperty(
        "EverybodyEats", .temporal,
        (0..<seats).map { "G F eating\($0)" }.joined(separator: " & "),
        about: "every philosopher eats infinitely often"),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) { buffer.emit(0, [0, 0]) }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for philosopher in 0..<UInt32(seats) {
      let next = philosopher + 1 == UInt32(seats) ? 0 : philosopher + 1
      let isLeftHanded = isLastLeftHanded && next == 0
      let (first, second) = isLeftHanded ? (next, philosopher) : (philosopher, next)
      let shift = 2 * philosopher
      let action = 3 * Int(philosopher)
      switch row[0] >> shift & 3 {
      case 0 where row[1] >> first & 1 == 0:
        buffer.emit(action, copying: row) {
          $0[0] += 1 << shift
          $0[1] |= 1 << first
        }
      case 1 where row[1] >> second & 1 == 0:
        buffer.emit(action + 1, copying: row) {
          $0[0] += 1 << shift
          $0[1] |= 1 << second
        }
      case 2:
        buffer.emit(action + 2, copying: row) {
          $0[0] -= 2 << shift
          $0[1] &= ~(1 << first | 1 << second)
        }
      default: break
      }
    }
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    var letter: UInt64 = 0
    for philosopher in 0..<UInt64(seats) where row[0] >> UInt32(2 * philosopher) & 3 == 2 {
      letter |= 1 | 1 << (philosopher + 1)
    }
    return letter
  }

  /// Each philosopher has three actions and one fairness constraint. No action stutters.
  @inlinable
  public func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    fairness.isEmpty ? 0 : 1 << UInt64(action / 3)
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let names = ["thinks", "has one fork", "eats"]
    return (0..<seats).map {
      ModelVariable("philosopher \($0)", names[Int(row[0] >> UInt32(2 * $0) & 3)])
    } + [ModelVariable("forks taken", formatBitSet(row[1]))]
  }
}
