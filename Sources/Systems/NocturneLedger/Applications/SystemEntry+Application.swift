import NocturneKit

extension SystemEntry {
  /// The ledger with an application, as a system of the application's name.
  ///
  /// - Throws: `ApplicationError` if a formula is invalid, or if the ledger has one of its names.
  public static func ledger<Application: LedgerApplication>(_ application: Application.Type)
    throws(ApplicationError) -> SystemEntry
  {
    typealias Projection = ApplicationProjection<Application>
    var schema = nocturneSchema
    try requireNew(
      "fact", Application.facts.map(\.name), LedgerProjection.schema.propositions.map(\.name))
    try requireNew("mutant", Application.mutants.map(\.name), schema.mutants.map(\.name))
    try requireNew(
      "property", Application.properties.map(\.name),
      Ledger.properties.map(\.name) + [Panic.property])
    if let fact = Application.facts.first(where: { $0.lifetime != .latched }) {
      throw ApplicationError(
        "the fact '\(fact.name)' must be latched, because each replica emits it at another time")
    }
    let own = try Application.properties.map { each throws(ApplicationError) in
      try each.compile(Projection.self)
    }
    schema.name = Application.name
    schema.about = "An application of the signed event ledger"
    schema.mutants = Application.mutants + schema.mutants
    schema.renamedFacts.insert(Named("application", Application.facts.map(\.name)), at: 0)
    schema.operations.append(.init("work.fold", about: "the application's work for one event"))
    schema.counters += ["accepted", "discarded"]
    schema.requiredProperties = [Panic.property]
    schema.check = { [check = schema.check] scenario in
      guard scenario.events.isEmpty else { return check(scenario) }
      return [.init("system", "the application gets no events", hint: "add 'events: FILE.jsonl'")]
    }
    let builtIn = Ledger.propertyTexts.flatMap { PropertyFile<Projection>($0).all }
    let configure: @Sendable (Scenario, inout ApplicationSetup) -> Void = { scenario, setup in
      setup.code = application
      setup.fieldConstraints =
        own.flatMap { $0.formula?.fieldConstraints ?? [] }
        + scenario.formulas.flatMap(\.fieldConstraints)
    }
    var blueprint = ledgerBlueprint(own + [PanicMonitor.property] + builtIn, configure: configure)
      .withProjection(Projection.self)
    blueprint.narrator = EventNarrator()
    let ofConsensus = builtIn.map(\.name) + PlantedBug.allCases.map(\.name)
    // `EventLedger` computes every outcome again, and cannot know the application's rule.
    return SystemEntry(schema, blueprint).withExport(.ledger)
      .assumingConsensus(named: ofConsensus) { [blueprint] scenario, check, request in
        var setup = LedgerConfiguration(scenario).application
        configure(scenario, &setup)
        let properties = request.properties.compactMap {
          blueprint.searchedProperty($0, in: scenario)
        }
        return OrderSearch(scenario, check, request, of: setup, properties).outcome
      }
      .withSpec(.pbft(LedgerNode.self))
      .withSpec(SpecBinding(shipped: "Hysteresis", mapping: HysteresisMapping.self))
  }

  private static func requireNew(_ kind: String, _ names: [String], _ taken: [String])
    throws(ApplicationError)
  {
    for (index, name) in names.enumerated() where (taken + names[..<index]).contains(name) {
      throw ApplicationError("the ledger has a \(kind) '\(name)' already; choose another name")
    }
  }
}

extension LedgerFeature {
  /// Refuses the parameters that shape generated commands, because events take their place.
  static func validateEvents(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    if scenario.events.isEmpty { return [] }
    return ["keys", "sessions", "domains", "objects", "reads", "openEvery"]
      .filter(scenario.parameters.written.contains).map {
        .init("parameters.\($0)", "'\($0)' does not work with 'events'", hint: "leave it out")
      }
  }
}

/// Adds an application's facts to those of the ledger.
private struct ApplicationProjection<Application: LedgerApplication>: FactProjection {
  private var ledger = LedgerProjection()

  static var schema: FactSchema {
    FactSchema(
      LedgerProjection.schema.own + Application.facts,
      parameters: LedgerProjection.schema.parameters)
  }

  static var eventPropositions: Range<Int> {
    let first = LedgerProjection.schema.own.count
    return first..<first + Application.facts.count
  }

  mutating func project(
    _ fact: LedgerFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    guard case .application(let facts) = fact else {
      return ledger.project(fact, change, at: moment, &base)
    }
    for own in facts {
      if let index = base.schema.propositionIndex(of: own.name) { base.insert(index, own.values) }
    }
  }

  func isRelevant(_ fact: LedgerFact, _ base: FactBase) -> Bool {
    if case .application(let own) = fact {
      own.contains { base.usesAny($0.name) }
    } else {
      ledger.isRelevant(fact, base)
    }
  }

  var memory: MonitorMemoryUsage { ledger.memory }

  mutating func runDidStart(correct: NodeSet, _ base: inout FactBase) {
    ledger.runDidStart(correct: correct, &base)
  }

  mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition, _ base: inout FactBase
  ) { ledger.networkDidStabilise(core: core, within: bound, at: moment, &base) }

  func encodeState(into writer: inout CanonicalWriter) -> Bool { ledger.encodeState(into: &writer) }
}

/// Checks `NoPanic`. Unlike a formula, it can quote the panic.
struct PanicMonitor: Monitor, SearchMonitor {
  private(set) var status = PropertyStatus(isViolated: false, isExercised: true)

  static var property: Property<LedgerFact> {
    var property = Property<LedgerFact>(
      Panic.property, "The application accepts or discards each event, and never fails."
    ) { Self() }
    property.makeSearchMonitor = { Self() }
    return property
  }

  func observe(_ fact: LedgerFact, _ change: FactChange, at moment: RunPosition) -> Violation? {
    guard case .panicked(let panic) = fact else { return nil }
    return panic.violation(at: moment, "the application panicked: \(panic.text)")
  }

  func finalResult(end moment: RunPosition) -> MonitorResult { MonitorResult(.holds) }

  func isRelevant(_ fact: LedgerFact) -> Bool { if case .panicked = fact { true } else { false } }

  mutating func observe(_ fact: LedgerFact, _ change: FactChange) {
    if isRelevant(fact) { status.isViolated = true }
  }

  func encodeState(into writer: inout CanonicalWriter) { writer.encode(status.isViolated) }
}
