import Cryptography
import Determinism
import Diagnostics
import Faults
import ModelChecking
import Outcomes
import Registration
import Runner
import Scenarios
import TemporalLogic

extension CheckSubject {
  /// A scenario, with what its `check:` says.
  init(
    scenario name: String, _ arguments: ParsedArguments, _ console: any Console,
    _ program: Program
  ) throws(CheckRefusal) {
    let systems = program.systems
    guard ScenarioLocator.find(name) != nil else { throw Self.unknown(name, program.models) }
    let (input, one) = try Self.load(name, arguments, console, systems)
    console.writeError(input.warnings.rendered)
    guard var check = one.scenario.check else {
      preconditionFailure("the scenario was read with an exploration")
    }
    let scenario = one.scenario
    if arguments.has(.around) { check = check.covering(try Self.script(name, scenario)) }
    self.name = scenario.name
    variant = scenario.variant.base.rawValue
    settings =
      (input.isSingle ? [] : ["case \(one.name)"]) + arguments.settings.map(\.words)
    properties = try Self.properties(scenario, check, input, arguments)
    let idle = one.fieldsIgnored(by: check, overrides: arguments.settings)
    if idle.hasErrors { throw CheckRefusal(exit: .badInput, diagnostics: idle) }
    console.writeError(idle.rendered)
    if !arguments.has(.property) {
      unchecked = scenario.properties.filter { [properties] in !properties.contains($0) }
    }
    states = Int(clamping: check.limits.states)
    bytes = check.limits.memory
    // Counts are of all states.
    stopsAtViolation = !check.expectations.contains {
      if case .figure = $0.content { true } else { false }
    }
    var words = [input.reference]
    if !input.isSingle { words += ["--case", one.name] }
    if let bounds = arguments.text(.bounds) { words += ["--bounds", bounds] }
    words += arguments.settings.flatMap { ["--set", $0.words] }
    if let variant = arguments.text(.variant) { words += ["--variant", variant] }
    if arguments.has(.around) { words.append("--around") }
    self.words = words
    reductions = try Self.reductions(name, check, input.system, arguments)
    digest = input.digest.hex
    let names = properties
    let explored = check
    walk = { () throws(CheckRefusal) in
      do throws(CheckFailure) {
        return try input.system.walk(scenario, explored, names)
      } catch {
        throw Self.refusal(name, one, error, arguments)
      }
    }
    run = { request throws(CheckRefusal) in
      do throws(CheckFailure) {
        return try input.system.explore(scenario, explored, request)
      } catch {
        throw Self.refusal(name, one, error, arguments)
      }
    }
    let checked = CheckedScenario(input: input, one: one, systems: systems)
    save = { checked.text($0, command: $1, isShortest: $2) }
    saveWalk = { checked.text(walked: $0, violating: $1, of: names, command: $2) }
    expect = { record in Self.expect(explored, &record) }
  }

  /// What may be left out.
  private static func reductions(
    _ name: String, _ check: Check, _ system: SystemEntry, _ arguments: ParsedArguments
  ) throws(CheckRefusal) -> [String] {
    let words = CheckChoice.ofNodes(CheckChoice.reductions(arguments))
    if words == ["hints"], !system.hasHints {
      throw CheckRefusal(
        .usage, ["check", name, "--reduce", "hints"], at: 3, CheckDiagnostic.noReduction,
        "the system '\(system.schema.name)' has no hints", hint: "'--reduce por' needs none")
    }
    if words == ["symmetry"], check.symmetry.isEmpty {
      throw CheckRefusal(
        .usage, ["check", name, "--reduce", "symmetry"], at: 3, CheckDiagnostic.noReduction,
        "'\(name)' does not say which nodes are interchangeable",
        hint: "say it under 'check:', as in 'symmetry: [replicas 1..3]'")
    }
    return words
  }

  /// The run around which is searched.
  private static func script(
    _ name: String, _ scenario: Scenario
  ) throws(CheckRefusal) -> Schedule {
    if let schedule = scenario.schedule { return schedule }
    throw CheckRefusal(
      .usage, ["check", name, "--around"], at: 2, CheckDiagnostic.notAround,
      "'\(name)' has no schedule to look around",
      hint: "'check --save', 'shrink', or a 'schedule:' of one's own gives one")
  }

  /// The scenario with the other values that fields have in exploration; one that says nothing of exploration has all
  /// of it as usual.
  private static func load(
    _ name: String, _ arguments: ParsedArguments, _ console: any Console, _ systems: [SystemEntry]
  ) throws(CheckRefusal) -> (RunInput, ScenarioCase) {
    let bounds = try bounds(name, arguments)
    let (first, one): (RunInput, ScenarioCase)
    do throws(RunFailure) {
      first = try RunInput(name, at: 0, arguments, systems)
      one = try first.onlyCase("check")
    } catch {
      throw refusal(error, console)
    }
    let with = one.scenario.check?.with ?? []
    let others = with.map { Setting(key: $0.name, value: $0.value) }
    // Other values that have taken their places are no others any more.
    let own = one.scenario.check == nil ? "check" : with.isEmpty ? nil : "check.with"
    // The command line wins over `check.with`, so its overrides are applied again.
    let again = with.isEmpty ? [] : first.settings.filter { !$0.key.hasPrefix("check") }
    // Like every delay, thinking takes no time. As a timer it would need a budget.
    let thinks =
      one.scenario.clients.load.think.sampler != .instant && one.scenario.schedule == nil
      && !with.contains { "clients.load.model".hasPrefix($0.name) }
    let instant = thinks ? [Setting(key: "clients.load.think", value: "0 ms")] : []
    let more =
      (own.map { [Setting(key: $0, value: "{}")] } ?? []) + others + again + instant + bounds
    if more.isEmpty { return (first, one) }
    do throws(RunFailure) {
      let input = try RunInput(name, at: 0, arguments, systems, with: more)
      return (input, try input.onlyCase("check"))
    } catch {
      guard case .diagnostics(var diagnostics) = error else { throw refusal(error, console) }
      for index in diagnostics.indices {
        func isAbout(_ setting: Setting) -> Bool {
          diagnostics[index].file == "--set \(setting.words)"
        }
        // Nobody has written these as overrides.
        if bounds.contains(where: isAbout), let text = arguments.text(.bounds) {
          throw CheckRefusal(
            .usage, ["check", name, "--bounds", text], at: 3, CheckDiagnostic.badBound,
            diagnostics[index].message, hint: diagnostics[index].hint)
        }
        if let other = others.first(where: isAbout),
          let place = one.place(of: ["check", "with", other.key])
        {
          diagnostics[index].move(to: place.range, in: place.text)
        }
      }
      throw CheckRefusal(exit: .badInput, diagnostics: diagnostics)
    }
  }

  /// The fields that `--bounds` sets.
  private static func bounds(
    _ name: String, _ arguments: ParsedArguments
  ) throws(CheckRefusal) -> [Setting] {
    guard let text = arguments.text(.bounds) else { return [] }
    let direct = ["commands", "timers", "views"]
    let budgets = ["drop", "duplicate", "crash", "restart", "store"]
    var settings: [Setting] = []
    for part in text.split(separator: ",", omittingEmptySubsequences: false) {
      let sides = part.split(separator: "=", omittingEmptySubsequences: false).map(String.init)
      let path = direct.contains(sides[0]) ? "check.\(sides[0])" : "check.budgets.\(sides[0])"
      let isTwice = settings.contains { $0.key == path }
      guard sides.count == 2, let count = Int(sides[1]), count >= 0, !isTwice,
        (direct + budgets).contains(sides[0])
      else {
        throw CheckRefusal(
          .usage, ["check", name, "--bounds", text], at: 3, CheckDiagnostic.badBound,
          isTwice ? "'\(sides[0])' stands twice" : "'\(part)' is not a bound of a scenario",
          hint: "bounds: \((direct + budgets).joined(separator: ", ")), each a count")
      }
      settings.append(Setting(key: path, value: sides[1]))
    }
    return settings
  }

  /// What is asked for; unless said, all that no end of a run decides, and what is expected.
  private static func properties(
    _ scenario: Scenario, _ check: Check, _ input: RunInput, _ arguments: ParsedArguments
  ) throws(CheckRefusal) -> [String] {
    let asked = arguments.texts(.property)
    for name in asked where !scenario.properties.contains(name) {
      throw CheckRefusal(
        .badInput, ["check", input.reference, "--property", name], at: 3,
        RunDiagnostic.unknownProperty,
        "'\(input.reference)' checks no property '\(name)'",
        hint: DidYouMean.hint(for: name, among: scenario.properties, kind: "properties"))
    }
    let isAround = arguments.has(.around)
    for name in asked where isAround && input.system.explorable(scenario, name).isLiveness {
      throw CheckRefusal(
        .usage, ["check", input.reference, "--around", "--property", name], at: 4,
        CheckDiagnostic.engine,
        "'\(name)' is a liveness property, which '--around' cannot check",
        hint: "leave out '--around' to search all runs")
    }
    if !asked.isEmpty { return asked }
    let expected = isAround ? [] : check.expectations.map(\.subject)
    return scenario.properties.filter { name in
      let (isFormula, isLiveness) = input.system.explorable(scenario, name)
      let timed = input.system.schema.timed.first { $0.property == name }
      return isFormula && (!isLiveness || expected.contains(name))
        && timed.map { check.timers.allow($0.timer) } ?? true
    }
  }

  /// Writes down what is expected of properties and of counts. Where steps were left out or states not told apart, counts are
  /// others; and only some searches look for the fewest steps.
  private static func expect(_ check: Check, _ record: inout CheckRecord) {
    for index in record.properties.indices
    where record.properties[index].verdict == .vacuous && check.timers == .all(0) {
      record.properties[index].premise = "no timer was allowed to fire; see '--bounds timers=1'"
    }
    for expectation in check.expectations {
      switch expectation.content {
      case .verdict(let verdicts, let steps):
        if verdicts.contains(.notFound) { record.acceptsNotFound = true }
        guard
          let index = record.properties.firstIndex(where: { $0.name == expectation.subject })
        else { continue }
        let verdict = record.properties[index].verdict
        record.properties[index].expected = verdicts.contains(verdict) ? verdict : verdicts.first
        if let steps, let example = record.properties[index].example, record.givesShortest {
          record.expect(
            "\(expectation.subject).steps", steps, of: example.steps.count)
        }
      case .figure(_, let bound):
        if !record.reductions.isEmpty || expectation.subject == "depth" && !record.givesShortest {
          continue
        }
        let counts = record.counts
        let value =
          switch expectation.subject {
          case "distinct": counts.distinct
          case "generated": counts.generated
          case "depth": counts.depth
          default: counts.deadlocks
          }
        record.expect(
          expectation.subject, bound, of: record.isComplete ? value : nil)
      }
    }
  }

  // MARK: Refusals

  private static func unknown(_ name: String, _ models: [ModelEntry]) -> CheckRefusal {
    let names = models.map(\.name) + ScenarioLocator.names
    return CheckRefusal(
      .badInput, ["check", name], at: 1, CheckDiagnostic.unknownSubject,
      "there is no model and no scenario '\(name)'",
      hint: DidYouMean.hint(for: name, among: names, kind: "models and scenarios"))
  }

  private static func refusal(_ failure: RunFailure, _ console: any Console) -> CheckRefusal {
    switch failure {
    case .diagnostics(let diagnostics): CheckRefusal(exit: .badInput, diagnostics: diagnostics)
    case .usage(let diagnostics): CheckRefusal(exit: .usage, diagnostics: diagnostics)
    case .step, .file, .child, .trap, .nothingToShrink:
      CheckRefusal(exit: failure.tell(console).exit, diagnostics: [])
    }
  }

  private static func refusal(
    _ name: String, _ one: ScenarioCase, _ failure: CheckFailure, _ arguments: ParsedArguments
  ) -> CheckRefusal {
    switch failure {
    case .engine(let error): return CheckRefusal(name, error, arguments)
    case .obstacle(let obstacle):
      let line = CommandLineText(["check", name])
      var diagnostic = line.diagnostic(
        CheckDiagnostic.notExplored, at: 1, "'\(name)' cannot be explored: \(obstacle.reason)",
        hint: "it is about '\(obstacle.field)'")
      let path = obstacle.field.split(separator: ".").map(String.init)
      if let place = one.place(of: path) { diagnostic.move(to: place.range, in: place.text) }
      return CheckRefusal(exit: .badInput, diagnostics: [diagnostic])
    }
  }
}
