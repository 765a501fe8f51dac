import NocturneTemporalLogic

/// The result of model checking: verdicts, counterexamples and state counts.
public struct ModelCheckResult: Sendable {
  /// The kind of model that was checked.
  package enum CheckedModelKind: String, Sendable {
    /// A cluster of real nodes, with an adversary.
    case cluster
    /// A transition system written in Swift.
    case compiled
    /// A TLA+ module.
    case tla
    /// A ledger's application, under each order of its events.
    case orders
  }

  public var model: String
  public var variant: String
  /// The name of the scenario's case; nil if there is only one case, or no scenario.
  public var caseName: String?
  /// The settings that differ from the defaults, such as `mutant=skipWAL`.
  public var settings: [String] = []
  package var engine = CheckedModelKind.compiled
  /// The search strategy: `bfs` or `random`.
  public var search: String
  public var workers: Int
  /// The network model: `set`, `bag` or `fifo`; nil if the model has no messages.
  public var network: String?
  public var bounds: [(name: String, value: Int)] = []
  /// The parameters that the scenario sets. One of them may bound the runs too.
  public var parameters: [(name: String, value: String)] = []
  /// The weight of each replica; empty if each has 1.
  public var stake: [Int] = []
  package var faultScope = FaultScope()
  /// The names of the Byzantine nodes.
  public var byzantine: [String] = []
  /// Those of them that could send nothing.
  public var silent: [String] = []
  /// For a TLA+ module, the paths of the user's files, and `built-in` if any was a shipped one.
  package var texts: [String] = []
  /// The limits that have withheld a step.
  package private(set) var withheld: [Limit] = []
  /// The state-space reductions in use: `sets`, `por` or `symmetry`.
  public var reductions: [String] = []
  /// Whether the search has covered any loss, duplication and order of messages.
  public var coversAnyDelivery = false
  /// The number of orders of an application's events, if all were tried. It stops at `UInt64.max`.
  public var orders: UInt64?
  /// The reasons why other searches were given up before this one, each as a clause.
  public var searchNotes: [String] = []
  /// A property that fails if messages are duplicated more often than the bounds allow.
  public var failureWithDuplicates: String?
  /// Set if a search of nodes has reached a limit.
  package var growth: StateGrowth?
  /// Whether the counterexamples are known to be the shortest possible.
  package var hasShortestTraces: Bool {
    search == "bfs" && (reductions.isEmpty || limit == nil && reductions != ["sets"])
  }
  /// The scripted run after which the search started: its number of steps, and its items as text.
  /// The verdicts cover only the runs that begin with it. Nil if there is no prefix.
  public var prefix: (steps: Int, items: [String])?
  /// Whether every reachable state was explored.
  public var isComplete: Bool
  /// The limit that stopped the search: `states`, `memory`, `time`, `depth` or `interrupt`.
  public var limit: String?
  /// Whether an error or an interrupt prevented the search.
  public var isSkipped = false
  package var counts: StateSpaceCounts
  /// An upper bound on the probability that a fingerprint collision hid a state, such as `1.2e-9`.
  public var collisionProbability: String
  public var properties: [CheckedProperty] = []
  /// The properties of nodes whose events have happened, also if the search is not complete.
  public var exercised: [String] = []
  /// The properties that no search can check. Their verdict is inconclusive.
  public var unexplored: [String] = []
  /// The expectations that the search has skipped, and other doubts that belong to no property.
  package var gaps: [Requirement] = []
  /// The Byzantine behaviours that the scenario lists; none after a violation.
  package var listedFaults: [ListedFault] = []
  /// Whether a request of Nocturne's clients has got an answer or an error.
  package var hasAnswer = false
  /// Whether it is the search of a scenario in which no property demands progress.
  package var checksOnlySafety = false
  /// The coverage of each module against which the steps were checked.
  public var specs: [SpecResult] = []
  /// The expectations on state counts and counterexample lengths, with the actual values.
  package var figures: [MetricCheckResult] = []

  package init(
    model: String, variant: String, search: String, workers: Int, isComplete: Bool,
    limit: String?, counts: StateSpaceCounts, collisionProbability: String
  ) {
    self.model = model
    self.variant = variant
    self.search = search
    self.workers = workers
    self.isComplete = isComplete
    self.limit = limit
    self.counts = counts
    self.collisionProbability = collisionProbability
  }

  /// A limit that has withheld a step from the search.
  package struct Limit: Hashable, Sendable {
    /// The scenario's field, such as `check.timers`.
    package let field: String
    /// The steps that were withheld, as a clause.
    package let withheld: String
    /// The line to add, if the scenario does not state the limit; nil if it does.
    package let hint: String?

    package init(field: String, withheld: String, hint: String?) {
      self.field = field
      self.withheld = withheld
      self.hint = hint
    }
  }

  /// Records limits. One that the scenario does not state turns every proof into `inconclusive`.
  package mutating func addLimits(_ limits: [Limit]) {
    // Two searches may describe one limit with different subjects.
    for limit in limits where !withheld.contains(limit) { withheld.append(limit) }
    guard withheld.contains(where: { $0.hint != nil }) else { return }
    for index in properties.indices where properties[index].example == nil {
      properties[index].verdict = .inconclusive
    }
  }

  /// The statistics of a search. States are counted as in TLC.
  package struct StateSpaceCounts: Hashable, Sendable {
    package var distinct = 0
    /// The number of states generated, including duplicates.
    package var generated = 0
    /// The depth of the state graph, in states.
    package var depth = 0
    package var initial = 0
    /// The number of states without a successor.
    package var deadlocks = 0
    package var actions: [ActionCoverage] = []
    /// The size of the table of visited states, including parent links.
    package var tableBytes = 0
    /// The peak size of the queue of unexplored states.
    package var frontierBytes = 0
    /// The peak size of the data spilled to disk.
    package var spilledBytes = 0

    package init() {}
  }

  /// The coverage statistics of one action.
  package struct ActionCoverage: Hashable, Sendable {
    package var name: String
    /// The number of transitions with this action.
    package var taken: Int
    /// The number of new states that this action found.
    package var distinct: Int

    package init(name: String, taken: Int, distinct: Int) {
      self.name = name
      self.taken = taken
      self.distinct = distinct
    }
  }

  /// The result for one property.
  public struct CheckedProperty: Equatable, Sendable {
    public var name: String
    /// The meaning of the property, as a sentence without a full stop.
    public var about: String
    /// The equivalent TLA+ operator, such as `Teleport!Fresh`.
    public var tla: String?
    public var verdict: Verdict
    /// An assumption that the verdict depends on, as a sentence without a full stop.
    public var premise: String?
    /// The reason why a counterexample was set aside, as a sentence without a full stop.
    public var doubt: String?
    /// The expected verdict; nil if there is no expectation.
    public var expected: Verdict?
    /// Whether the scenario or the command line asks for the property by name.
    public var isNamed = false
    /// False for a formula about constants or figures. Its violation has no run to show.
    public var isAboutRuns = true
    /// A counterexample, or the witness of a reachability property.
    package var example: ExampleTrace?

    package mutating func addPremise(_ text: String) {
      premise = premise.map { "\($0); \(text)" } ?? text
    }

    package init(
      name: String, about: String, tla: String? = nil, verdict: Verdict, expected: Verdict?,
      example: ExampleTrace?
    ) {
      self.name = name
      self.about = about
      self.tla = tla
      self.verdict = verdict
      self.expected = expected
      self.example = example
    }

    /// Whether the verdict is as expected; nil if there is no expectation.
    package var isMet: Bool? { expected.map { $0 == verdict } }

    /// Whether the property was neither proved nor refuted.
    package var isUndecided: Bool { verdict == .inconclusive }

    /// Whether the verdict contradicts the expectation, or is an unexpected violation.
    package var isRefuted: Bool { requirement(reason: "").result == .unmet }

    func requirement(reason: String) -> Requirement {
      let expectation =
        expected.map { VerdictExpectation([$0]) } ?? .byDefault(for: name, isNamed: isNamed)
      return Requirement(name, MonitorResult(verdict), expected: expectation, reason: reason)
    }
  }
}

extension ModelCheckResult: HasRequirements {
  package var requirements: [Requirement] {
    var all = properties.map {
      $0.requirement(reason: unexplored.contains($0.name) ? "\($0.name) was not checked" : cause)
    }
    all += figures.map {
      $0.value == nil
        ? Requirement($0.name, uncheckedBecause: cause) : Requirement($0.name, isMet: $0.isMet)
    }
    all += specs.filter(\.hasError).map { Requirement($0.property, isMet: false) }
    return all + (isSkipped ? [Requirement("the search", uncheckedBecause: cause)] : []) + gaps
  }

  /// The reason why the search has left properties undecided.
  private var cause: String {
    if isSkipped { return "the search did not finish" }
    if limit == "interrupt" { return "the search was interrupted" }
    if let limit { return "the limit of \(limit) came first" }
    if !isComplete, properties.contains(where: { $0.verdict == .violated }) {
      return "the search ended at a violation"
    }
    if let limit = withheld.first(where: { $0.hint != nil }) {
      return engine == .orders ? limit.withheld : "'\(limit.field)' has narrowed the search"
    }
    return isComplete ? "the bounds leave a property open" : "this search proves nothing"
  }

  /// Compares a count with its expectation, and records the result. Pass nil for an unknown count.
  package mutating func recordMetricCheck(_ name: String, _ limit: MetricBound, of value: Int?) {
    let value = value.map { UInt64($0) }
    figures.append(
      MetricCheckResult(
        name: name, unit: "count", value: value, limit: limit,
        isMet: value.map(limit.isMet(by:)) ?? false))
  }
}
