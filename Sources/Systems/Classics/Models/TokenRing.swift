import NocturneModelChecking
import NocturneTemporalLogic

/// Dijkstra's self-stabilising token ring: from any state, it converges to one circulating token.
///
/// Machine 0 has a token if its value equals the last machine's, and then increments its value. Any
/// other machine has a token if its value differs from its predecessor's, and then copies that
/// value.
///
/// - Source: Dijkstra, *Self-stabilizing systems in spite of distributed control* (CACM 17, 1974),
///   the solution with k-state machines.
@frozen
public struct TokenRing: CompiledModel {
  /// The number of machines, from 2 to 16. The state has one word per machine.
  public let machines: Int
  /// The number of states per machine, Dijkstra's K. Defaults to `machines`.
  public let values: Int
  /// Whether machine 0, Dijkstra's "bottom machine", has its special rule. False is a planted bug.
  public let hasBottom: Bool
  public let fairness: [ActionFairness]

  package init(machines: Int, values: Int? = nil, hasBottom: Bool = true, isFair: Bool = true) {
    precondition((2...16).contains(machines), "\(machines) machines")
    self.machines = machines
    self.values = values ?? machines
    self.hasBottom = hasBottom
    fairness = isFair ? [ActionFairness(.weak("WF ring"), actions: Array(0..<machines))] : []
  }

  @inlinable public var width: Int { machines }
  public var actions: [String] { (0..<machines).map { "pass \($0)" } }
  public var propositions: [String] {
    ["someToken", "oneToken"] + (0..<machines).map { "token\($0)" }
  }

  public var properties: [ModelProperty] {
    [
      ModelProperty("SomeToken", .always, "someToken", about: "there is a token"),
      ModelProperty("OneToken", .sometimes, "oneToken", about: "there can be a single token"),
      ModelProperty(
        "Stabilises", .temporal, "F G oneToken", about: "eventually there is a single token"),
      ModelProperty(
        "Circulates", .temporal,
        (0..<machines).map { "G F token\($0)" }.joined(separator: " & "),
        about: "every machine has a token infinitely often"),
    ]
  }

  /// Every assignment of values is an initial state.
  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    var row = [UInt32](repeating: 0, count: machines)
    while true {
      buffer.emit(0, row)
      // Increment the state vector as a little-endian number in base `values`.
      var digit = 0
      while digit < machines, row[digit] == UInt32(values - 1) {
        row[digit] = 0
        digit += 1
      }
      if digit == machines { return }
      row[digit] += 1
    }
  }

  @inlinable
  func hasToken(_ machine: Int, _ row: Span<UInt32>) -> Bool {
    let before = row[machine == 0 ? machines - 1 : machine - 1]
    return machine == 0 && hasBottom ? row[0] == before : row[machine] != before
  }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for machine in 0..<machines where hasToken(machine, row) {
      buffer.emit(machine, copying: row) {
        $0[machine] =
          machine == 0 && hasBottom
          ? (row[0] + 1 == UInt32(values) ? 0 : row[0] + 1)
          : row[machine == 0 ? machines - 1 : machine - 1]
      }
    }
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    var tokens: UInt64 = 0
    for machine in 0..<machines where hasToken(machine, row) { tokens |= 1 << UInt64(machine) }
    return (tokens == 0 ? 0 : 1) | (tokens.nonzeroBitCount == 1 ? 2 : 0) | tokens << 2
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let tokens = (0..<machines).filter { hasToken($0, row) }.map(String.init)
    return (0..<machines).map { ModelVariable("machine \($0)", "\(row[$0])") }
      + [ModelVariable("tokens", "{" + tokens.joined(separator: ", ") + "}")]
  }
}
