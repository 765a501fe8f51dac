import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneMachine

/// The reason why an edited scenario is invalid.
package struct InvalidScenario: Error {
  package let message: String

  package init(_ message: String) { self.message = message }
}

extension Scenario {
  /// Parses one case from a tree with its overrides applied.
  ///
  /// Parsing continues after an error, to report all diagnostics at once. The result is valid only
  /// if there were no errors.
  init?(_ written: YAMLNode, context: ParseContext) {
    var tree = written.removingDisabledFields()
    for defaultValue in context.system.defaults {
      guard let path = FieldPath.components(defaultValue.name),
        let value = YAMLNode(parsing: defaultValue.value)
      else { preconditionFailure("the default of \(defaultValue.name) is malformed") }
      if tree.descendant(path[...]) == nil {
        // If the file has a scalar where a mapping belongs, parsing that field reports the error.
        try? tree.setValue(value, at: path[...], keyLocation: ParseContext.noLocation)
      }
    }
    if context.system.isUnknown, let node = tree["system"], node.text != nil {
      context.reportUnknownName(
        context.withoutReporting { context.parseValue(.name, node) } ?? "", node.location,
        noun: "system", known: context.systemNames, code: .unknownSystem)
    }
    Self.countClientsOfEvents(in: &tree, context)
    Self.countNodesOfRoles(in: &tree, context)
    ScenarioNames.declare(in: tree, context)
    let mapping = Self.mapping(for: context.system)
    guard let scenario = mapping.read(tree, context) else { return nil }
    self = scenario
    complete(Section(self, of: mapping, tree, context))
  }

  /// Validates an edited scenario as reading does, and updates the values that follow from its
  /// fields. It reads no YAML, so it is fast enough for each run.
  ///
  /// Node IDs stay as they are. So after a change to the number of nodes, use ``reloaded()``.
  package func validated() throws(InvalidScenario) -> Scenario {
    for group in groups {
      let count =
        switch group.role {
        case .fixed(let count): count
        case .replicas: cluster.replicas
        case .clients: clients.total
        case .parameter(let name): parameters.count(name) ?? 0
        }
      if count != group.count { throw InvalidScenario("the number of \(group.plural) has changed") }
    }
    let context = ParseContext(names)
    let mapping = Self.mapping(for: names.system)
    context.names.twins = byzantine.flatMap(\.twins).map(\.node)
    mapping.validate(self, context)
    var scenario = self
    scenario.complete(Section(self, of: mapping, nil, context))
    return try scenario.unlessErrors(in: context)
  }

  /// Returns the scenario that a saved copy of this one would give.
  ///
  /// Nodes keep their names, omitted fields get their defaults, and fields without effect go.
  package func reloaded() throws(InvalidScenario) -> Scenario {
    let tree = written()
    let context = ParseContext(ScenarioNames(names.declared), tree: tree)
    return try (Scenario(tree, context: context) ?? self).unlessErrors(in: context)
  }

  private func unlessErrors(in context: ParseContext) throws(InvalidScenario) -> Scenario {
    guard let error = context.diagnostics.first(where: { $0.severity == .error }) else {
      return self
    }
    throw InvalidScenario(error.message)
  }

  /// The fault model from which the default of f and the quorums follow.
  package var sizeModel: FaultModel { sizeModel(of: names.system) }

  private func sizeModel(of system: SystemSchema) -> FaultModel {
    var model = system.faultModel
    model.resilience = faultModel.resilience ?? model.resilience
    return model
  }

  func completedCluster(of system: SystemSchema) -> ClusterSize {
    let model = sizeModel(of: system)
    var size = cluster
    size.faults = chosenFaults ?? model.sizeBound.maxFaults(replicas: size.totalStake)
    size.quorum = chosenQuorum ?? model.quorumSize(replicas: size.totalStake, faults: size.faults)
    return size
  }

  /// Computes the values that follow from the fields, and validates the whole.
  private mutating func complete(_ section: Section<Scenario>) {
    names = section.context.names
    let system = names.system
    // A system without replicas has no f, so skip the checks that involve it.
    cluster =
      system.hasNodeGroup(.replicas)
      ? completedCluster(of: system) : ClusterSize(replicas: 0, isUnsafe: true)
    if system.hasNodeGroup(.clients) {
      clientGroups = clients.assigning(clientNodes, kinds: system.requestKinds)
      assignEventTimes()
    }
    arrangeFaults()
    links = namedLinks.map(\.value)
    faultModel.applyPowerLoss(in: parameters)
    if let chosenProperties {
      properties =
        chosenProperties + system.requiredProperties.filter { !chosenProperties.contains($0) }
    } else {
      properties = system.properties.filter {
        !system.publishedProperties.contains($0) && !system.tuning.lemmas.contains($0)
          && system.isPropertyApplicable($0, parameters, cluster)
      }
    }
    schedule = script.map {
      Schedule($0.compactMap(\.step), continuesAfterLastStep: $0.last?.ending == .run)
    }
    if !asksForCoverage { schedule?.makeLenient(under: faultModel) }
    if faultModel.isFIFO, check?.statedFields.contains("network") == false {
      check?.network = .fifo
    }
    let hasLossyLink: Bool =
      faultModel.links == .fairLossy || faultModel.links == .connections && !clientNodes.isEmpty
    let mayDuplicate: Bool = hasLossyLink && nodeCount > 1
    check?.linksMayDuplicate = mayDuplicate
    completeLiveness(section)
    ScenarioValidator(section: section, scenario: self).validateAll()
  }

  /// Fills the core up to a quorum of correct replicas. Asks the system for an omitted deadline.
  private mutating func completeLiveness(_ section: Section<Scenario>) {
    guard var phase = liveness else { return }
    let system = names.system
    let chosen = phase.chosenCore ?? []
    let correct = serverNodes.subtracting(byzantineNodes.union(faultPlan.byzantine))
    let quorum = cluster.replicas == 0 && chosen.isEmpty ? nodeCount : smallestCore
    phase.core = phase.includesSurvivors ? correct : chosen.intersection(correct)
    let dead = correct.intersection(nodesThatMayStop).intersection(nodesThatStayDown)
    for replica in Array(correct.subtracting(dead)) + Array(dead)
    where cluster.stake(of: phase.core) < quorum {
      phase.core.insert(replica)
    }
    phase.within = phase.chosenDeadline ?? Ticks(1)
    phase.isDeadlineComputed = phase.chosenDeadline == nil && system.implements.contains(.deadline)
    liveness = phase
    guard phase.isDeadlineComputed, !section.context.hasErrors else { return }
    guard let bound = system.progressBound(self) else {
      return section.report(
        .missingField, at: \.liveness, "'within' is missing",
        hint: "the system '\(system.name)' has no default deadline; write 'within: 10 s'")
    }
    liveness?.within = bound
  }
}
