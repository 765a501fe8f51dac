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

  /// The numbers of things that a search has found.
  package struct Size: Sendable {
    package let states: Int
    /// The number of groups of a set search; 0 for any other. The states of one group have the same
    /// sent messages, and the same facts if those are steps.
    package let groups: Int
    /// The local states of all nodes of a set search.
    package let vertices: Int
    /// Whether a set search will take over, for which combinations of local states cost little.
    package var isPreliminary = false

    package init(states: Int, groups: Int = 0, vertices: Int = 0) {
      self.states = states
      self.groups = groups
      self.vertices = vertices
    }
  }

  package let size: Size
  /// The name of the node that has the most local states.
  package let node: String
  package let localStates: Int
  /// The fields that differ in a sample of those states.
  package var fields: [Part] = []
  package var messages: [Part] = []
  package var causes: [Cause] = []
  /// The type of which one correct node has sent the most different messages, and their number.
  package var variants: Part?
  /// The properties for whose sake a set search makes each fact a step.
  package var orderedProperties: [String] = []
  /// Whether the search builds the graph of all runs.
  package var needsLiveness = false

  package init(node: String, localStates: Int, size: Size) {
    self.size = size
    self.node = node
    self.localStates = localStates
  }
}

/// Follows one search. It gets a function that measures the growth so far. The fields are most of
/// that work, so the function can leave them out.
package typealias GrowthWatcher =
  @Sendable (_ measure: (_ withFields: Bool) -> StateGrowth?) -> Void
