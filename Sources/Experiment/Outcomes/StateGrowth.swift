/// The things that have multiplied the states of a search. Each list begins with the largest.
public struct StateGrowth: Sendable {
  /// A field of a node or a type of message, with the number of its different values.
  public struct Part: Sendable {
    public let name: String
    public let values: Int

    public init(_ name: String, values: Int) { (self.name, self.values) = (name, values) }
  }

  /// A kind of event that a field of the scenario bounds.
  public struct Cause: Equatable, Sendable {
    /// A noun phrase, such as `the timer retry`.
    public let event: String
    public let field: String
    /// The share of the node's local states that were found after such an event.
    public var percent = 0

    public init(_ event: String, field: String) { (self.event, self.field) = (event, field) }
  }

  /// The name of the node that has the most local states.
  public let node: String
  public let localStates: Int
  /// The fields that differ in a sample of those states.
  public var fields: [Part] = []
  public var messages: [Part] = []
  public var causes: [Cause] = []

  public init(node: String, localStates: Int) {
    (self.node, self.localStates) = (node, localStates)
  }
}
