/// What the runs of a case must exercise before it can pass. A ``CaseAccount`` says what they have.
package struct CaseDemands: Sendable {
  /// The events of a file, each of which must have an outcome.
  package struct Events: Sendable {
    /// The number of those that have times.
    let timed: Int
    /// Whether the case expects a stall, so that its clients need not come to their last events.
    let mayStall: Bool
    /// If false, one run with all outcomes is enough, because others have further faults.
    package var areDueInEachRun = true

    package init(timed: Int, mayStall: Bool) {
      self.timed = timed
      self.mayStall = mayStall
    }
  }

  /// The properties that some run must put to the test.
  package var properties: [String] = []
  /// Whether that goes for at least one property besides `NoPanic`, if the case has any.
  package var requiresAnyProperty = false
  /// The properties that some run must check before a known panic ends it.
  package var hiddenByKnownPanics: [String] = []
  /// The properties of progress, if some runs leave them out. One must get a verdict.
  package var progress: [String] = []
  /// Whether some run must inject each listed fault.
  package var requiresFaults = false
  /// The kinds of fault that the case expects to stay idle.
  package var idleKinds: [String] = []
  /// The needs of a saved failure, each with the kinds of fault that can meet it.
  package var needs: [(name: String, kinds: [String])] = []
  /// The paths of its listed faults of those kinds. Another fault of a kind is no substitute.
  package var neededEntries: [String] = []
  /// Whether each role must start, and each Byzantine role attack.
  private var requiresRoles = false
  /// Whether some request must succeed.
  package var requiresAnswer = false
  /// The kinds of ``Sighting`` of which some run must show each.
  package var sightings: [Sighting.Kind] = []
  /// The exceptions from that.
  package var waivedSightings: [(kind: Sighting.Kind, name: String)] = []
  /// Whether some run must have a fault.
  package var requiresAnyFault = false
  /// The event that some fault must follow, in words; nil if the case has no sign that it works.
  package var signOfService: String?
  /// Whether some run must be checked against each module that was asked for.
  package var requiresModules = true
  package var events: Events?
  /// The reasons why no run can check what the case asks for.
  package var impossible: [Requirement] = []

  package init() {}

  /// Demands that each role starts, attacks, logs and connects, as far as it is meant to.
  package mutating func requireRoles() {
    if !requiresRoles { sightings += [.log, .connection] }
    requiresRoles = true
  }

  package func requires(_ sighting: Sighting) -> Bool {
    sightings.contains(sighting.kind)
      && !waivedSightings.contains { $0.kind == sighting.kind && $0.name == sighting.name }
  }

  func requires(_ fault: ListedFault) -> Bool {
    if idleKinds.contains(fault.kind) { return false }
    return fault.isRole ? requiresRoles : requiresFaults
  }
}
