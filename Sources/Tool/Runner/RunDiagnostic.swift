import NocturneDiagnostics

/// The diagnostic codes for selecting and running a scenario.
package enum RunDiagnostic: String, DiagnosticCode {
  case unknownScenario = "unknown-scenario"
  case unknownSystem = "no-such-system"
  case unknownCase = "unknown-case"
  case unknownForm = "unknown-form"
  case manyCases = "many-cases"
  case otherVariant = "other-variant"
  case unknownProperty = "no-such-property"
  case nothingFails = "nothing-fails"
  case cannotHunt = "cannot-hunt"
  case noCapacity = "no-capacity"
  case impossibleStep = "impossible-step"
  case notDeterministic = "not-deterministic"
  case noMapping = "no-mapping"
  case staleSpecs = "stale-specs"
  case unusedCopy = "unused-copy"
  case trapped

  package var explanation: Explanation {
    switch self {
    case .unknownScenario:
      Explanation(
        "There is no such scenario",
        "A scenario is named by the path of its file, or by its name under scenarios/.",
        example: "nocturne run scenarios/ledger/noc-happy-160.yaml\nnocturne run noc-happy-160")
    case .unknownSystem:
      Explanation(
        "There is no such system", "'nocturne list --systems' lists the systems of this program.",
        example: "nocturne list --propositions nocturne")
    case .unknownCase:
      Explanation(
        "The scenario has no such case",
        "'nocturne list --scenarios' shows the cases of every scenario.",
        example: "nocturne run noc-write-pbft-sweep --case n=4,replicaDelay=25ms")
    case .unknownForm:
      Explanation(
        "The option does not accept this value", "The hint lists the values that it accepts.",
        example: "nocturne run noc-happy-160 --emit 1..20")
    case .noCapacity: Self.noCapacityExplanation
    case .manyCases:
      Explanation(
        "The scenario has several cases",
        "'replay' and 'shrink' look at one run, so they need one case.",
        example: "nocturne replay noc-write-pbft-sweep --seed 1 --case n=4,replicaDelay=25ms")
    case .otherVariant:
      Explanation(
        "Cases are written for another variant",
        "Each variant has its own parameters and properties. So '--variant' selects the cases "
          + "that are written for it. If there are none, it replaces the variant of every case.",
        example: "nocturne run noc-s1-fork --variant published")
    case .unknownProperty:
      Explanation(
        "The scenario checks no such property",
        "A scenario checks the properties of its system, or those that its field 'properties' names.",
        example: "nocturne shrink noc-quorum-fork --seed 1 --property Agreement")
    case .nothingFails:
      Explanation(
        "The run violates nothing",
        "'shrink' needs a run that violates a property. This run violates none, or not the one you named.",
        example: "nocturne run noc-mutants --case quorumOffByOne --seeds 1..20 --each")
    case .cannotHunt: Self.cannotHuntExplanation
    case .impossibleStep:
      Explanation(
        "A step of the schedule names an input that is not pending",
        """
        A scripted run performs inputs that are pending: messages in flight, timers that are set, \
        writes that are not durable yet, requests of clients. The hint lists what is pending at \
        that step.
        """,
        example:
          "schedule:\n  steps:\n    - deliver: {type: PREPARE, from: replica 1, to: replica 0}")
    case .staleSpecs: Self.staleSpecsExplanation
    case .unusedCopy: Self.unusedCopyExplanation
    case .trapped: Self.trappedExplanation
    case .notDeterministic: Self.notDeterministicExplanation
    case .noMapping: Self.noMappingExplanation
    }
  }

  private static let noCapacityExplanation = Explanation(
    "The scenario has no capacity to search for",
    "'capacity' needs clients with an open load, and an upper bound on a latency.",
    example: "nocturne capacity three-limits --latency final.p99=200ms")

  private static let cannotHuntExplanation = Explanation(
    "The scenario cannot be hunted",
    "A hunt chooses faults and the order of steps, so the scenario must have no 'schedule'. "
      + "Some strategies need Byzantine replicas or a 'check:' section.",
    example: "nocturne hunt hotstuff --runs 100")

  private static let staleSpecsExplanation = Explanation(
    "The program is older than the files under specs/",
    "'claims' and 'spec xref' use the files that are compiled into the program.",
    example: "nocturne spec xref")

  private static let unusedCopyExplanation = Explanation(
    "An edited copy of a shipped module would not be used",
    "A copy replaces a shipped file if it is in the current folder, below specs/, or in a folder "
      + "with the module's name. An edited copy in another place is refused.",
    example: "nocturne run signed-vote --spec")

  private static let trappedExplanation = Explanation(
    "The search trapped",
    """
    A node or a model overflowed, indexed out of range, failed a precondition or overflowed its \
    stack. The backtrace shows where. Set NOCTURNE_WORKER=off to use a debugger.
    """, example: "NOCTURNE_WORKER=off lldb -- nocturne check signed-vote")

  private static let noMappingExplanation = Explanation(
    "No refinement mapping covers the scenario",
    """
    '--spec' checks each step against a TLA+ module, through a mapping that the system gives. This \
    system, variant or model has none, or its mappings refuse a setting of the scenario.
    """, example: "nocturne run signed-vote --spec")

  private static let notDeterministicExplanation = Explanation(
    "Two runs of one seed differ",
    """
    The build, the scenario and the seed decide every event. A node that reads a clock, a \
    global or its own random generator breaks that. The message names the first event in \
    which two processes differ.
    """, example: "nocturne run noc-happy-160 --verify")
}
