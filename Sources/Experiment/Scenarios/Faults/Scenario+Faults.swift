import NocturneDeterminism
import NocturneFaults
import NocturneMachine

extension Scenario {
  /// The faults that a file has under one top-level field.
  subscript(field field: String) -> [Fault] {
    get { faults.filter { $0.field == field } }
    // In place, because each drawn value of each seed comes here.
    set {
      let later = Fault.fields.drop { $0 != field }
      faults.removeAll { $0.field == field }
      let place = faults.firstIndex { later.contains($0.field) }
      faults.insert(contentsOf: newValue, at: place ?? faults.endIndex)
    }
  }

  /// Adds a fault after the others of its field.
  ///
  /// - Precondition: A file can express the fault. Only a crash can repeat, for example.
  package mutating func add(_ fault: Fault) {
    faults.append(fault)
    arrangeFaults()
  }

  /// Gives the faults the order and the names that they would have in a saved file, by joining
  /// and splitting the fields that also have settings.
  mutating func arrangeFaults() {
    faults = Fault.fields.flatMap { self[field: $0] }
    storeEntries = storeEntries
    linkEntries = linkEntries
    roundEntries = roundEntries
  }

  /// The path of a fault's item under `crashes:`, `pauses:` or `triggers:`, for a diagnostic.
  package func path(of fault: Fault) -> String {
    "\(fault.field).\(self[field: fault.field].firstIndex(of: fault) ?? 0)"
  }

  /// The Byzantine faults. The nodes of each one collude, unless they are only twins.
  public var byzantine: [Fault] { self[field: "byzantine"] }

  /// The faults in the form that the engines use. Those of links are in ``linkProfile(from:to:)``.
  public var faultPlan: FaultPlan {
    var plan = FaultPlan()
    plan.downLimits = allowances.compactMap(\.down)
    plan.twins = faults.flatMap(\.twins)
    plan.coalitions = alteredNodes.map { [$0] }
    for fault in faults {
      switch fault.effect {
      case _ where fault.trigger != nil: plan.triggers.append(FaultTrigger(fault))
      case .partition where fault.rounds != nil:
        plan.rounds.append(RoundRule(fault).partition(sides: engineSides(of: fault, in: plan)))
      case .crash:
        plan.crashes += fault.nodes.map {
          Crash($0, at: fault.from, restart: fault.until, every: fault.period)
        }
      case .pause(let task):
        plan.pauses += fault.nodes.map { Pause($0, at: fault.from, until: fault.until, task: task) }
      case .partition(let separation):
        let sides = engineSides(of: fault, in: plan)
        plan.partitions.append(
          Partition(separation.shape, sides: sides, from: fault.from, until: fault.until))
      case .byzantine(let behaviours):
        if behaviours.map(\.kind) != ["twins"] { plan.coalitions.append(fault.nodes) }
      case .store: plan.stores.append(StoreFault(fault, in: faultModel))
      case .clock: plan.clocks.append(ClockFault(fault))
      case .link: break
      }
    }
    return plan
  }

  /// The nodes that some of the faults can hit.
  public func nodes(withFault isWanted: (Fault) -> Bool) -> NodeSet {
    faults.filter(isWanted).reduce([]) { $0.union($1.nodes) }
  }
}

extension FieldType where Value: Equatable {
  /// The same syntax for the fault that a value describes.
  func asFault(
    _ fault: @escaping @Sendable (Value) -> Fault, _ value: @escaping @Sendable (Fault) -> Value
  ) -> FieldType<Fault> {
    var type = self
    // No fault holds fields that contradict each other. A draw must then read its whole case.
    type.setPart = { setPart(&$0, $1, $2, $3) && value(fault($0)) == $0 }
    return type.converted(to: { item, _ in fault(item) }, from: { item, _ in value(item) })
  }
}
