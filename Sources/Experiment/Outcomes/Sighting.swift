import NocturneDeterminism

/// Something besides a fault that the runs of a case should show, and whether one has.
@Canonical
package struct Sighting: Canonical {
  @Canonical
  package enum Kind: Canonical {
    /// A request of some kind has succeeded.
    case success
    /// A request was due in a stage of a load.
    case stage
    /// A role with patterns has logged a line.
    case log
    /// A server has accepted a connection of a client role that has tried to make one.
    case connection
    /// A pattern has matched a line.
    case pattern
  }

  package let kind: Kind
  /// The name of the kind of request, the stage, the role or the fact.
  package let name: String
  /// The field of the scenario that it belongs to, such as `roles.db.facts`.
  package let path: String
  package var isSeen: Bool

  package init(_ kind: Kind, _ name: String, path: String, isSeen: Bool) {
    self.kind = kind
    self.name = name
    self.path = path
    self.isSeen = isSeen
  }

  /// Its name in the results, such as `log.db`.
  package var subject: String { "\(kind).\(name)" }

  /// Says that no run has shown it.
  var gap: Requirement {
    let reason: String =
      switch kind {
      case .success: "no request of the kind '\(name)' succeeded"
      case .stage: "the stage '\(name)' sent no request"
      case .log: "the role '\(name)' has patterns, but logged nothing"
      case .connection: "no server accepted a connection of the role '\(name)'"
      case .pattern: "the pattern of '\(name)' never matched"
      }
    return Requirement(subject, uncheckedBecause: reason, path: path)
  }

  /// Joins the sightings of different runs; the order does not matter.
  static func merge(_ others: [Self], into sightings: inout [Self]) {
    if others == sightings { return }
    sightings.merge(others, by: { [$0.path, $0.name] }) { $0.isSeen = $0.isSeen || $1.isSeen }
    sightings.sort { ($0.path, $0.name) < ($1.path, $1.name) }
  }
}
