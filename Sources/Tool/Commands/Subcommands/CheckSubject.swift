import Diagnostics
import Faults
import ModelChecking
import Outcomes
import Registration
import TemporalLogic

/// What is checked, as a command line says it.
struct CheckSubject {
  /// The name of the model or scenario.
  let name: String
  /// The words by which a command line says it again, after `nocturne check`.
  let words: [String]
  /// The variant's name.
  let variant: String
  /// What was chosen or set of a scenario, in words.
  var settings: [String] = []
  /// The values of a model's bounds, in their order.
  var bounds: [Int] = []
  /// The properties that are checked, by name.
  let properties: [String]
  /// The properties of a scenario that are not checked by default.
  var unchecked: [String] = []
  /// What is left out, by the words of `--reduce`.
  var reductions: [String] = []
  /// The most states and bytes, unless the command line says it.
  var states: Int?
  var bytes: UInt64?
  /// Whether the search ends with the first violation.
  var stopsAtViolation = false
  /// The digest of a scenario with what was set; nil of a model.
  var digest: String?
  /// Walks through it.
  let walk: () throws(CheckRefusal) -> any ModelWalk
  /// Explores it.
  let run: (ModelRequest) throws(CheckRefusal) -> CheckOutcome
  /// The scenario that replays a path, given the command that found it, and whether none is shorter; nil of what is no
  /// scenario.
  var save: ((CheckedScript, _ command: String, _ isShortest: Bool) -> String?)?
  /// The scenario that replays a path that somebody has walked, given what it violates of the properties and the command
  /// with which the walk began; nil of what is no scenario.
  var saveWalk: ((_ steps: [Schedule.Step], _ violated: [String], _ command: String) -> String?)?
  /// Writes down what is expected.
  let expect: (inout CheckRecord) -> Void
}

extension CheckSubject {
  /// A model.
  init(_ entry: ModelEntry, _ arguments: ParsedArguments) throws(CheckRefusal) {
    let choice = CheckChoice(entry, arguments)
    let variant = try choice.variant()
    (name, self.variant) = (entry.name, variant.name)
    bounds = try choice.bounds()
    properties = try choice.properties()
    reductions = try choice.reductions()
    let named = zip(entry.bounds, bounds).map { "\($0.0.name)=\($0.1)" }
    words =
      [entry.name, "--variant", variant.name]
      + (named.isEmpty ? [] : ["--bounds", named.joined(separator: ",")])
    let values = bounds
    walk = { entry.walk(variant.name, values) }
    run = { request throws(CheckRefusal) in
      do throws(ExplorationError) {
        return CheckOutcome(record: try entry.run(request), scripts: [])
      } catch {
        throw CheckRefusal(entry.name, error, arguments)
      }
    }
    expect = { record in
      for index in record.properties.indices {
        let isBroken = variant.violates.contains(record.properties[index].name)
        record.properties[index].expected = isBroken ? .violated : .holds
      }
    }
  }
}

extension CheckRefusal {
  /// What the engine refused.
  init(_ name: String, _ error: ExplorationError, _ arguments: ParsedArguments) {
    if case .checkpoint(let reason) = error, let checkpoint = CheckCheckpoint(arguments) {
      self = checkpoint.refusal(reason)
      return
    }
    if case .spill(let reason) = error, let spill = CheckSpill(arguments) {
      self = spill.refusal(reason)
      return
    }
    let (exit, hint): (ExitCode, String?) =
      if case .tooMany = error {
        (.badInput, "make it smaller, or ask about fewer properties with '--property'")
      } else {
        (.internalFault, nil)
      }
    self.init(
      exit, ["check", name], at: 1, CheckDiagnostic.engine,
      "'\(name)' cannot be checked: \(Self.words(error))", hint: hint)
  }

  private static func words(_ error: ExplorationError) -> String {
    switch error {
    case .notRepeatable: "it gives different steps for the same state"
    case .tooMany(let what, let count): "it has \(count) \(what), and 64 are the most"
    case .failed: "it reported an error in some state"
    case .checkpoint: "the search cannot be saved"
    case .spill: "it fits neither in memory nor on disk"
    case .unsound(let why): why
    case .graph(let why): "a formula cannot be checked: \(why)"
    }
  }
}
