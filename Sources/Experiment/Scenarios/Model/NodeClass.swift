import NocturneCryptography
import NocturneDeterminism
import NocturneFaults

/// A named entry of `classes:`: the hardware of some nodes.
public struct NodeClass: Equatable, Sendable {
  /// The nodes of the class. A node has at most one class.
  public var nodes = NodeSet()
  /// The number of CPU cores; nil for the scenario's number.
  public var cores: Int?
  /// The costs that replace the scenario's costs of the same name.
  public var costs: [Named<CPUTime>] = []
  /// The rates of `bandwidth:`, without nodes.
  package var rates: NodeBandwidth?

  var bandwidth: NodeBandwidth? {
    guard let rates, rates != NodeBandwidth([]) else { return nil }
    return NodeBandwidth(nodes, incoming: rates.incoming, outgoing: rates.outgoing)
  }

  static let coreCount = FieldType<Int>.integerInRange(1...1_024)

  static let type = FieldType.mapping("a class", Self()) {
    Field("nodes", \.nodes, .nodes, .required)
      .about("The nodes of the class. A node has at most one class.")
    Field("cores", \.cores, coreCount, ifNil: "the scenario's")
      .about("The number of CPU cores per node.")
    Field(
      "costs", \.costs,
      .dictionary(from: "the system's operations", to: .cpuTime) {
        $1.validateKey($0, "operation", among: $1.system.operations.map(\.name), .unknownOperation)
      }
    )
    .about("The costs that differ from those under `costs:`.")
    Field(
      "bandwidth", \.rates, .mapping("a bandwidth", NodeBandwidth([])) { NodeBandwidth.rates },
      ifNil: "from the rules under `bandwidth:`"
    )
    .about("The bandwidth of each node, shared by its links.")
  }
}
