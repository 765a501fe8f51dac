/// The things that have multiplied the states of a search. Each list begins with the largest.
package struct StateGrowth: Sendable {
  /// A field of a node or a type of message, with the number of its different values.
  package struct Part: Sendable {
    package let name: String
    package let values: Int

    package init(_ name: String, values: Int) {
      self.name = name
      self.values = values
    }
  }

  /// A kind of event that a field of the scenario bounds.
  package struct Cause: Equatable, Sendable {
    /// A noun phrase, such as `the timer retry`.
    package let event: String
    package let field: String
    /// The share of the node's local states that were found after such an event.
    package var percent = 0

    package init(_ event: String, field: String) {
      self.event = event
      self.field = field
    }
  }

  /// The name of the node that has the most local states.
  package let node: String
  package let localStates: Int
  /// The fields that differ in a sample of those states.
  package var fields: [Part] = []
  package var messages: [Part] = []
  package var causes: [Cause] = []

  package init(node: String, localStates: Int) {
    self.node = node
    self.localStates = localStates
  }
}
