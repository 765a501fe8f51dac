import NocturneDeterminism
import NocturneTLAPlus

/// The output of a refinement mapping: the steps of the module for one step of a node.
///
/// A mapping can run independent instances of its module, such as one for each slot. They share the
/// constants, and each has its own variables and an integer key.
public struct SpecSteps: Sendable {
  enum Item: Sendable {
    case begin(SpecValues)
    case copy(of: Int)
    case step(action: String?, witnesses: SpecValues, [SpecUpdate])
    case end
    case failure(String)
  }

  var items: [(instance: Int, item: Item)] = []

  /// Begins an instance in a state that must satisfy the initial predicate.
  ///
  /// - Parameters:
  ///   - variables: A value for every variable.
  ///   - instance: The key. No running instance may have it.
  public mutating func begin(_ variables: SpecValues, instance: Int = 0) {
    items.append((instance, .begin(variables)))
  }

  /// Begins an instance with a copy of a running instance's state. `Init` is not checked.
  public mutating func begin(instance: Int, copying original: Int) {
    items.append((instance, .copy(of: original)))
  }

  /// Adds a step of a running instance. It must satisfy the next-state relation, or change nothing.
  ///
  /// - Parameters:
  ///   - action: The name of the action that must match; nil for any action.
  ///   - witnesses: Values for names that `\E` binds. The quantifier's set is then not enumerated.
  ///   - instance: The instance's key.
  ///   - updates: The changes to the variables, in order. Other variables keep their values.
  public mutating func step(
    _ action: String?, witnesses: SpecValues = [:], instance: Int = 0, _ updates: [SpecUpdate]
  ) {
    items.append((instance, .step(action: action, witnesses: witnesses, updates)))
  }

  /// Adds a step that any action may match.
  public mutating func step(instance: Int = 0, _ updates: [SpecUpdate]) {
    step(nil, instance: instance, updates)
  }

  /// Ends a running instance, and frees its state.
  package mutating func end(instance: Int) { items.append((instance, .end)) }

  /// Reports a step that has no translation. This is a violation.
  public mutating func fail(_ reason: String) { items.append((0, .failure(reason))) }
}

/// Named TLA+ values, written as `["view": 0, "active": true]`.
public struct SpecValues: ExpressibleByDictionaryLiteral, Sendable {
  public var pairs: [(name: String, value: TLAValue)]

  package init(_ pairs: [(name: String, value: TLAValue)]) { self.pairs = pairs }

  public init(dictionaryLiteral pairs: (String, TLAValue)...) { self.pairs = pairs }
}

extension TLAValue {
  /// An integer, or the nearest one that has 32 bits.
  public static func clamping(_ value: some BinaryInteger) -> TLAValue {
    .int(Int(Int32(clamping: value)))
  }

  /// A node as an integer: its index.
  public static func node(_ node: NodeID) -> TLAValue { .int(Int(node.index)) }

  /// A set of nodes, each as its index.
  public static func nodes(_ nodes: NodeSet) -> TLAValue { .set(nodes.map(TLAValue.node)) }

  /// A function on nodes, as `[r \in nodes |-> value(r)]`.
  public static func perNode(_ nodes: NodeSet, _ value: (NodeID) -> TLAValue) -> TLAValue {
    .function(nodes.map { (.node($0), value($0)) })
  }
}
