import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

// What the runs of a case must exercise before it can pass.
extension Scenario {
  /// The demands on all seeds of the case together.
  package var demands: CaseDemands {
    var demands = demandsOnAnySeed
    let named = (namedProperties + expectations.map(\.subject)).withoutDuplicates
    demands.properties = named.filter { properties.contains($0) && !mayStayOpen($0) }
    demands.requiresFaults = requiresCoverage
    if requiresCoverage { demands.sightings += [.stage] + (awaitsAnswers ? [.success] : []) }
    // A figure that was checked is evidence too.
    let hasFigures =
      expectations.contains { $0.verdicts == nil && $0.absences == nil } || !paper.isEmpty
    demands.requiresAnyProperty = requiresCoverage && !expectations.allowIdleness && !hasFigures
    return demands
  }

  /// The demands on the runs of a hunt. They have further faults, and check no figure.
  package var demandsOnHunt: CaseDemands {
    var demands = demands
    demands.events?.areDueInEachRun = false
    demands.requiresAnyProperty = requiresCoverage && !expectations.allowIdleness
    return demands
  }

  /// The demands on one seed out of many. Another seed may exercise its faults and properties.
  package var demandsOnAnySeed: CaseDemands {
    var demands = CaseDemands()
    demands.idleKinds = expectations.compactMap { expectation in
      let parts = expectation.subject.split(separator: ".")
      return parts.count == 3 && parts[0] == "faults" && mayBeZero(expectation.subject)
        ? String(parts[1]) : nil
    }
    demands.waivedSightings = waivedSightings
    guard requiresCoverage else { return demands }
    demands.impossible = lackOfCorrectServers()
    demands.requireRoles()
    demands.requiresAnswer = awaitsAnswers
    let verdicts = expectations.compactMap(\.verdicts)
    if !expectations.contains(where: { $0.subject == "completed" }),
      !verdicts.contains(where: { $0.contains(.violated) })
    {
      demands.events = .init(
        timed: timedEventCount, mayStall: verdicts.contains([.presumablyViolated]))
    }
    return demands
  }

  /// The demands on a search. Its report lists the properties that are vacuous.
  package func demandsOnSearch(_ check: CheckSettings) -> CaseDemands {
    var demands = CaseDemands()
    guard requiresCoverage else { return demands }
    demands.requiresFaults = true
    demands.requiresAnyProperty = check.expectations.isEmpty && namedProperties.isEmpty
    demands.requiresAnswer =
      awaitsAnswers && !genericClients.isEmpty && check.commands > 0
      && !check.expectations.allowIdleness
    demands.impossible = lackOfCorrectServers(adversary: check.byzantine.nodes)
    return demands
  }

  /// The demands on the seeds of a saved failure. Its other properties and faults may stay idle.
  package func demands(ofTestFor bug: SavedBug) -> CaseDemands {
    var demands = demandsOnAnySeed
    demands.requireRoles()
    demands.requiresAnswer = awaitsAnswers
    // Such a node acts by having its facts ignored.
    let isPassive = byzantine.contains { $0.behaviours.isEmpty }
    demands.needs = bug.needs.filter { $0 != .byzantine || !isPassive }.compactMap { need in
      let kinds = kinds(meeting: need)
      let isMetBySetting = need.isDelay && linkRules.contains(where: \.isSlowForGood)
      return isMetBySetting || kinds.contains(where: demands.idleKinds.contains)
        ? nil : (need.rawValue, kinds)
    }
    demands.neededEntries = singleEntries.filter { fault in
      let kind = need(for: fault, forProgress: !bug.needs.contains(.lossOrDelay))
      return bug.needs.contains { $0 == kind } && !bug.keptFaults.contains(path(of: .fault(fault)))
    }.map { path(of: .fault($0)) }
    // A trap and an audit are no properties of a run.
    demands.properties = properties.filter { $0 == bug.symptom.property }
    return demands
  }

  /// The faults of which a run can say one by one whether they have acted. A hunt saves only those
  /// that have.
  package var singleEntries: [Fault] {
    faults.filter { fault in
      ["byzantine", "crashes", "pauses", "partitions", "triggers", "rounds", "stores"]
        .contains(fault.field) && fault.twins.isEmpty
    }
  }

  /// The clients, if they are Nocturne's.
  package var genericClients: NodeSet { names.declared.hasGenericClients ? clientNodes : [] }

  /// The properties that the file defines or lists.
  package var namedProperties: [String] {
    guard requiresCoverage else { return [] }
    return chosenProperties != nil ? properties : formulas.map(\.name)
  }

  /// Whether `expect:` allows this verdict for a property.
  package func allows(_ verdict: Verdict, for property: String) -> Bool {
    expectations.contains { $0.subject == property && $0.verdicts?.contains(verdict) == true }
  }

  /// Whether `expect:` allows that no run decides a property.
  package func mayStayOpen(_ property: String) -> Bool {
    allows(.vacuous, for: property) || allows(.inconclusive, for: property)
  }

  /// The kinds of request and the roles of which `expect:` asks for less.
  private var waivedSightings: [(kind: Sighting.Kind, name: String)] {
    let kinds = zip(names.declared.requestKinds, names.requestParts).filter {
      mayBeZero($1 + ".throughput")
    }
    let idleClients = mayBeZero("completed") ? roles.map(\.name) : []
    return kinds.map { (.success, $0.0) } + idleClients.map { (.connection, $0) }
      + expectations.flatMap { expectation in
        let role = String(expectation.subject.drop { $0 != "." }.dropFirst())
        return (expectation.absences ?? []).map { ($0.kind, role) }
      }
  }

  /// Whether `expect:` says that a figure is 0, or may be. A plain upper bound does not say that.
  private func mayBeZero(_ figure: String) -> Bool {
    expectations.contains {
      guard case .figure(_, let bound) = $0.content else { return false }
      return $0.subject == figure && bound.isMet(by: 0)
        && (bound.expected == 0 || !bound.isMet(by: 1))
    }
  }

  /// Whether a correct client has requests to make, and the case does not expect them all to fail.
  package var awaitsAnswers: Bool {
    !names.declared.stages.isEmpty && !["completed", "offered"].contains(where: mayBeZero)
      && activeClientGroups.contains {
        $0.load.commands != 0 && !$0.nodes.subtracting(byzantineNodes).isEmpty
      }
  }

  /// Says so if every server is Byzantine or always down, because no property then sees a fact.
  private func lackOfCorrectServers(adversary: NodeSet = NodeSet()) -> [Requirement] {
    let dead = nodes { $0.stopsForGood && $0.times?.from == .zero }.subtracting(revivedNodes)
    let faulty = dead.union(faultPlan.byzantine).union(adversary)
    guard serverNodes.subtracting(faulty).isEmpty else { return [] }
    return [Requirement("properties", uncheckedBecause: "no node is correct, apart from clients")]
  }

  /// The kinds under which a run counts the faults of a need.
  private func kinds(meeting need: SavedBug.Need) -> [String] {
    let kinds: [FaultKind] =
      switch need {
      case .byzantine: [.twin]
      case .death: [.crash, .pause]
      case .restart: [.crash]
      case .store:
        [
          .storeDelay, .storeUnavailable, .ackBeforeDurable, .torn, .truncateTail, .rollback,
          .bitRot, .falseFailure, .fullDisk, .readError,
        ]
      case .clock: [.clock]
      case .request: []
      case .duplicate: [.duplicate]
      case .loss: [.drop, .corrupt, .partition]
      case .delay: [.pause, .partition, .reorder, .hold]
      case .lossOrDelay: [.drop, .corrupt, .pause, .partition, .reorder, .hold]
      }
    let attacks = [ListedFault.alteredBuild] + byzantine.flatMap(\.behaviours).map(\.kind)
    return kinds.map(\.name) + (need == .byzantine ? attacks : [])
      + (need == .request ? [ListedFault.request] : [])
  }
}

extension [ScenarioExpectation] {
  /// Whether some property need not be put to the test.
  fileprivate var allowIdleness: Bool {
    contains { $0.verdicts?.contains { $0 == .vacuous || $0 == .inconclusive } == true }
  }
}
