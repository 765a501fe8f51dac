import NocturneDeterminism

/// A stage in the load of some clients.
package struct StagePlan: Equatable, Sendable {
  package let name: String
  /// Its field in the scenario.
  package let path: String
  package let clients: NodeSet
  package let time: Range<Ticks>

  package init(_ name: String, path: String, clients: NodeSet, time: Range<Ticks>) {
    self.name = name
    self.path = path
    self.clients = clients
    self.time = time
  }
}
