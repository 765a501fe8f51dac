import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// The names and defaults that a system offers to scenario files.
///
/// Validation knows a system only through its schema, so a new system needs no change to this
/// module.
public struct SystemSchema: Sendable {
  /// The name by which `system:` selects the system.
  public var name: String
  /// A one-sentence description.
  public var about: String
  /// The variants that this schema describes, with the default first.
  public var variants: [String] = ["main"]
  /// The schemas of the variants that have their own node types.
  public var otherVariants: [SystemSchema] = []
  /// The protocol components whose variant can be chosen separately.
  public var operators: [String] = []
  /// The groups of nodes, in the order of the cluster's node identifiers.
  public var groups: [Group] = []
  /// The faults that the protocol tolerates. It also decides the defaults of `f` and `quorum`.
  public var faultModel = FaultModel.byzantine
  /// The kinds of request that `clients.mix` can name.
  public var requestKinds: [String] = []
  /// The names of the message types.
  public var messages: [String] = []
  /// Decodes a message and returns the name of its type; nil if the bytes are not a message.
  package var messageType: @Sendable ([UInt8]) -> String? = { _ in nil }
  public var timers: [String] = []
  /// Whether the links between servers are connections.
  public var hasConnections = false
  /// Whether the nodes are programs that use only sockets. A packet has no round and no fields.
  package var hasOnlyPackets = false
  /// Whether some nodes are programs for whose work no cost can be set.
  package var computesInNoTime: Bool = false
  /// See `FaultScope.unseen`.
  package var unseenFailures: [String] = []
  /// The reason why some attacks do not apply to programs.
  package static let opacity = "Nocturne cannot look into a program's streams"
  public var operatorRequests: [OperatorRequest.Kind] = []
  /// The names of the facts that the nodes emit.
  public var emittedFacts: [String] = []
  /// The names in formulas of those emitted facts that have other names there.
  public var renamedFacts: [Named<[String]>] = []
  /// The stores of a node, in the order of their `StoreID`s.
  public var stores: [Store] = []
  /// The operations that `costs:` can name.
  public var operations: [Operation] = []
  /// The parameters that a scenario can set under `parameters:`.
  public var parameters: [Parameter] = []
  /// The parameters that `hunt` may change.
  public var tuning = ParameterTuning()
  /// The properties that can be checked.
  public var properties: [String] = []
  /// The properties that are checked even if a scenario's `properties:` leaves them out.
  public var requiredProperties: [String] = []
  /// Whether the clients are Nocturne's, which repeat each request until it has an answer.
  package var hasGenericClients = false
  /// False if the nodes sign for themselves, so that `crypto:` has no effect.
  public var usesCryptography = true
  /// The hello of the child process that declares this system. The scenario's digest covers it.
  public var hello: [UInt8] = []
  /// The properties that state a paper's original claims. They are checked only on request.
  public var publishedProperties: [String] = []
  /// The properties of step checking, such as `Spec:XavierPBFT`. They are checked only on request.
  public var specProperties: [String] = []
  /// Whether a property is checked by default. Return false if its feature is off.
  public var isPropertyApplicable: @Sendable (String, Parameters, ClusterSize) -> Bool = {
    _, _, _ in true
  }
  /// What the nodes take on trust with these parameters, besides the fault model, as clauses.
  package var trust: @Sendable (Parameters) -> [String] = { _ in [] }
  /// The facts that a scenario's formulas can refer to; nil if the system declares none.
  public var facts: FactSchema?
  /// The Byzantine behaviours, including unavailable ones.
  public var behaviours: [Behaviour] = []
  public var mutants: [Mutant] = []
  /// The stages of a request whose latency is measured, such as `visible` and `final`.
  public var stages: [String] = []
  /// The names in ``stages`` that a scenario has added for the parts of its runs.
  var parts: [String] = []
  /// The modes that nodes report by `Metric.mode`. Expectations can name only these.
  public var modes: [String] = []
  /// The counters that nodes report by `Metric.count`. Expectations can name only these.
  public var counters: [String] = []
  /// The gauges that nodes report by `Metric.gauge`. Expectations can name only these.
  public var gauges: [String] = []
  /// The system-specific metrics.
  package var figures: [MetricDefinition] = []
  /// The supported scenario features. Using any other feature produces a diagnostic.
  package var supportedFeatures: [ScenarioFeature] = ScenarioFeature.allCases
  /// The optional settings that the nodes use. A file that sets any other is rejected.
  public var implements: [OptionalNodeSetting] = []
  /// System-specific defaults for scenario fields such as `n`, by field path.
  public var defaults: [Named<String>] = []
  /// System-specific validation. It runs only on a scenario without other errors.
  public var check: @Sendable (Scenario) -> [ValidationError] = { _ in [] }

  /// Computes the default time within which requests must complete after GST; nil if unknown.
  public var progressBound: @Sendable (Scenario) -> Ticks? = { _ in nil }

  public init(name: String, about: String) {
    self.name = name
    self.about = about
  }

  /// Whether the system has a group with this role. Always true for an unknown system.
  package func hasNodeGroup(_ role: Group.GroupSizeSource) -> Bool {
    isUnknown || groups.contains { $0.count == role }
  }

  /// Whether this schema is the placeholder for an unknown system.
  var isUnknown: Bool { name.isEmpty }
}

extension SystemSchema {
  /// A setting that takes effect only if the system passes it to its nodes.
  public enum OptionalNodeSetting: CaseIterable, Sendable {
    /// The fields `quorum`, `clients.lanes`, `clients.payload` and `clients.load.think`.
    case quorum, lanes, payload, think
    /// `clients.load` with `model: open`. A system supports it by declaring a `due` timer.
    case openLoad
    /// `clients.load` with `model: closed`, `outstanding` and `commands`.
    case closedLoad
    /// `liveness.within`. A property must enforce the bound that `networkDidStabilise` receives.
    case deadline
    /// `topology`. The nodes get their neighbours from `Scenario.neighbours()`.
    case topology
    /// `leader` under `rounds`. The nodes ask `Scenario.leaders` before their own rotation.
    case leaders
    /// `spares`. The nodes leave `Scenario.spares` out of their first configuration.
    case spares
    /// `events`. The clients submit `Scenario.events`.
    case events
    /// `task` under `pauses` and `triggers`. The system has a timer for each `TaskPause`.
    case tasks
    /// `roles`. The nodes are programs in child processes.
    case roles
    /// `stake`. The nodes weigh each vote, as a `ValidatorSet` does.
    case stake
  }

  /// A role of nodes, such as replica or client.
  public struct Group: Hashable, Sendable {
    /// The name of one node, such as `replica`.
    public var singular: String
    /// The name of the group, such as `replicas`.
    public var plural: String
    public var count: GroupSizeSource

    /// The source of a group's size.
    public enum GroupSizeSource: Hashable, Sendable {
      case fixed(Int)
      /// The scenario's field `n` sets the size. This also enables `f`, `quorum` and `unsafe`.
      case replicas
      /// The scenario's field `clients.count` sets the size. This enables the section `clients`.
      case clients
      /// The named integer parameter of the system.
      case parameter(String)
    }

    public init(_ singular: String, _ plural: String, count: GroupSizeSource) {
      self.singular = singular
      self.plural = plural
      self.count = count
    }
  }

  /// A durable store of a node, such as a write-ahead log.
  public struct Store: Hashable, Sendable {
    public var name: String
    /// The default write latency, such as `1 ms`.
    public var delay: String

    public init(_ name: String, delay: String = "0 ms") {
      self.name = name
      self.delay = delay
    }
  }

  /// An operation that costs virtual CPU time.
  public struct Operation: Hashable, Sendable {
    public var name: String
    /// The default cost, such as `64 us`.
    public var defaultCost: String
    public var about: String

    public init(_ name: String, defaultCost: String = "0 us", about: String) {
      self.name = name
      self.defaultCost = defaultCost
      self.about = about
    }
  }

  /// A parameter of the system, or an option of a behaviour.
  public struct Parameter: Hashable, Sendable {
    public var name: String
    public var kind: ParameterKind
    /// The default in YAML syntax; nil if the parameter is required.
    public var defaultValue: String?
    public var about: String

    public init(_ name: String, _ kind: ParameterKind, _ defaultValue: String?, about: String) {
      self.name = name
      self.kind = kind
      self.defaultValue = defaultValue
      self.about = about
    }
  }

  /// A Byzantine behaviour that scenarios can select.
  public struct Behaviour: Hashable, Sendable {
    public var name: String
    /// A description that completes the sentence "A Byzantine node …".
    public var about: String
    public var options: [Parameter]
    /// The roles that can use the behaviour, such as `replica`. Empty means all roles.
    public var groups: [String]
    /// Whether the behaviour is implemented for this system.
    public var isAvailable: Bool
    /// The reason why the behaviour is unavailable, if known.
    public var unavailableReason: String?

    public init(
      _ name: String, about: String = "", options: [Parameter] = [], groups: [String] = [],
      isAvailable: Bool = true, unavailableReason: String? = nil
    ) {
      self.name = name
      self.about = about
      self.options = options
      self.groups = groups
      self.isAvailable = isAvailable
      self.unavailableReason = unavailableReason
    }
  }

  /// A deliberate bug, used to test that the properties detect it.
  public struct Mutant: Hashable, Sendable {
    public var name: String
    /// The property that the bug violates.
    public var breaks: String

    public init(_ name: String, breaks: String) {
      self.name = name
      self.breaks = breaks
    }
  }

  /// A metric that a run reports.
  package struct MetricDefinition: Hashable, Sendable {
    /// The dotted name, such as `messages.sent`.
    package var name: String
    package var unit: MetricUnit

    package init(_ name: String, _ unit: MetricUnit) {
      self.name = name
      self.unit = unit
    }
  }

  /// An error from a system's own validation of a scenario.
  public struct ValidationError: Hashable, Sendable {
    /// The path of the invalid field, such as `parameters.checkpoint`.
    public var path: String
    /// The error message, without a final full stop.
    public var message: String
    /// A suggestion for fixing the error.
    public var hint: String?

    public init(_ path: String, _ message: String, hint: String? = nil) {
      self.path = path
      self.message = message
      self.hint = hint
    }
  }
}
