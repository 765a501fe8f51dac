import NocturneDeterminism
import NocturneMachine
import NocturneScenarios

/// A refinement mapping: it translates the steps of nodes into steps of a TLA+ module.
///
/// The stored properties are the mapping's history variables. A model check keeps them in every
/// explored state, so store only what later steps need. A mapping only translates: the guards
/// belong in the module.
public protocol SpecMapping: Canonical {
  associatedtype N: Node

  /// Whether the scenario has the feature that the module specifies. True by default.
  ///
  /// `--spec` leaves out a module that does not apply. One that applies must be checked.
  static func applies(to scenario: Scenario) -> Bool

  /// Returns the module's constants for a run, or refuses a scenario that the mapping cannot cover.
  ///
  /// The module is compiled once for each distinct result, so avoid values that vary with the seed.
  static func model(of cluster: MappedCluster<N>) throws(SpecRefusal) -> SpecModel

  /// Makes the history before any node starts. It can begin instances of the module.
  init(_ cluster: MappedCluster<N>, _ spec: inout SpecSteps)

  /// Translates a step of a node into steps of the module. To stutter, add no step.
  ///
  /// A model check skips a step that changes nothing, not even the pending messages.
  mutating func observe(_ step: NodeStep<N>, _ spec: inout SpecSteps)

  /// Translates a crash. The default is a stutter. The restart is a step with `Input.start`.
  mutating func observeCrash(of node: NodeID, _ spec: inout SpecSteps)
}

extension SpecMapping {
  public static func applies(to scenario: Scenario) -> Bool { true }

  public mutating func observeCrash(of node: NodeID, _ spec: inout SpecSteps) {}
}

/// A cluster before its first step, as a refinement mapping sees it.
public struct MappedCluster<N: Node>: Sendable {
  /// The scenario, after the seed's random draws.
  public let scenario: Scenario
  /// The nodes in their initial states, indexed by `NodeID`.
  public let members: [Cluster<N>.Member]
  /// The Byzantine nodes: those of `byzantine:`, and in a model check those of `check.byzantine`.
  public let byzantine: NodeSet

  /// The nodes of all groups that are not Byzantine.
  public var correct: NodeSet { NodeSet(members.indices).subtracting(byzantine) }
}

/// The constants and the configuration of a module for one run.
public struct SpecModel: Sendable {
  /// Values for the module's constants. They replace those of the configuration.
  public var constants: SpecValues
  /// The text of a `.cfg` file. It names the initial predicate, the next-state relation and the
  /// invariants, and can replace definitions. Temporal properties are not evaluated.
  public var configuration: String
  /// The parts that are not covered in this scenario, such as `state transfer`. Reports list it.
  public var omissions: [String]

  public init(
    constants: SpecValues, configuration: String = "INIT Init NEXT Next", omissions: [String] = []
  ) {
    self.constants = constants
    self.configuration = configuration
    self.omissions = omissions
  }
}

/// The reason why a mapping cannot cover a scenario.
public struct SpecRefusal: Error, Sendable {
  /// A clause that names the setting, such as `the scenario changes its membership`.
  public let reason: String

  public init(_ reason: String) { self.reason = reason }
}
