import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let list = Subcommand(
    summary: "List the available scenarios, systems, models and mutants",
    details: "Without an option, a long list shows only the names."
  ) { call throws(RunFailure) in try call.list() }
}

extension Invocation {
  fileprivate func list() throws(RunFailure) -> ExitCode {
    let chosen = [Option.scenarios, .systems, .models, .mutants].filter(arguments.has)
    for option in [Option.propositions, .parameters] {
      guard let name = arguments.stringValue(option) else { continue }
      return try showDetails(option, of: name)
    }
    func isSectionShown(_ part: Option) -> Bool { chosen.isEmpty || arguments.has(part) }
    if arguments.has(.json) {
      console.writeLine(json(isSectionShown).output(of: "list", exit: 0))
      return .met
    }
    if chosen.isEmpty, systems.count + ScenarioLocator.names.count > Self.maxDetailed {
      console.writeReport { overview }
      return .met
    }
    console.writeReport {
      if isSectionShown(.scenarios) { scenarioList }
      if isSectionShown(.systems) { systemList }
      if isSectionShown(.models), !models.isEmpty {
        Block.item("Models, for 'nocturne check NAME':") { models.flatMap(\.blocks) }
        moduleList
      }
      if isSectionShown(.mutants), systems.contains(where: { !$0.schema.mutants.isEmpty }) {
        mutantList
      }
    }
    return .met
  }

  private var systems: Registry<SystemEntry> { program.systems }
  private var models: Registry<ModelEntry> { program.models }

  /// With more systems and scenarios than this, their details would fill many screens.
  private static let maxDetailed = 20

  private struct ListedScenario {
    let name: String
    let system: String
    let variants: [String]
    let cases: [String]
    let about: String
  }

  private var scenarios: [ListedScenario] {
    ScenarioLocator.names.map { name in
      let path = ScenarioLocator.paths(named: name).first ?? name
      let text = (try? ScenarioLocator.read(path)) ?? SourceText(name: path, bytes: [])
      let file = ScenarioFile.loadNamesAndFirstCase(
        text, systems: systems.schemas,
        readFile: ScenarioLocator.makeFileReader(beside: path))
      guard let first = file.cases.first?.scenario else {
        return ListedScenario(
          name: name, system: "?", variants: [], cases: [],
          about: "has diagnostics: nocturne run \(name)")
      }
      return ListedScenario(
        name: name, system: first.system, variants: [first.variant.base.rawValue],
        cases: file.caseNames, about: first.about)
    }
  }

  /// Only the names, and the options that show more.
  @Blocks private var overview: [Block] {
    let scenarios = scenarios
    Block.item("Systems, each with its scenarios for 'nocturne run NAME':") {
      for system in (systems.names + scenarios.map(\.system)).withoutDuplicates {
        let names = scenarios.filter { $0.system == system }.map(\.name)
        Block.item(system) { Block.paragraph(names.joined(separator: ", "), hanging: 0) }
      }
    }
    if !models.isEmpty {
      Block.item("Models, for 'nocturne check NAME':") {
        Block.paragraph(models.names.joined(separator: ", "), hanging: 0)
      }
      moduleList
    }
    Block.gap
    Block.line("More: --scenarios, --systems, --models, --mutants, --parameters SYSTEM")
  }

  private var moduleList: Block {
    .item("TLA+ modules, for 'nocturne spec check NAME':") {
      Block.paragraph(SpecLibrary.checkedModules.joined(separator: ", "), hanging: 0)
    }
  }

  private var scenarioList: Block {
    let scenarios = scenarios
    return .item("Scenarios, for 'nocturne run NAME':") {
      if scenarios.isEmpty { Block.line("none: there is no file in scenarios/ here") }
      for scenario in scenarios {
        let count = scenario.cases.count == 1 ? "" : ", \(scenario.cases.count) cases"
        Block.item("\(scenario.name) (\(scenario.system)\(count))") {
          Block.paragraph(scenario.about, hanging: 0)
        }
      }
    }
  }

  private var systemList: Block {
    .item("Systems, for 'system:' in a scenario, and their properties:") {
      for (title, system) in systems.flatMap(\.titledVariants) {
        let behaviours = system.schema.behaviours.filter(\.isAvailable).map(\.name)
        Block.item("\(title): \(system.schema.about)") {
          system.summaries.map { Block.paragraph("\($0.property): \($0.text)") }
          if !behaviours.isEmpty {
            Block.paragraph("behaviours: " + behaviours.joined(separator: ", "))
          }
        }
      }
    }
  }

  private var mutantList: Block {
    .item("Mutants, for 'mutant:' in a scenario:") {
      for (title, system) in systems.flatMap(\.titledVariants) {
        Block.lines(system.schema.mutants.map { "\($0.name) (\(title)) breaks \($0.breaks)" })
      }
    }
  }

  /// The document of `list --json`. Parts that are not shown are empty.
  private func json(_ isShown: (Option) -> Bool) -> JSONObject {
    let scenarios = (isShown(.scenarios) ? scenarios : []).jsonObjects {
      ["name": $0.name, "system": $0.system, "variants": $0.variants, "cases": $0.cases]
    }
    let schemas = isShown(.systems) ? systems.map(\.schema) : []
    let mutants = (isShown(.mutants) ? systems.map(\.schema) : []).flatMap { system in
      system.mutants.jsonObjects { ["name": $0.name, "system": system.name, "breaks": $0.breaks] }
    }
    let behaviours = schemas.flatMap { system in
      system.behaviours.jsonObjects {
        [
          "name": $0.name, "system": system.name, "about": $0.about,
          "options": $0.options.map(\.name), "available": $0.isAvailable,
        ]
      }
    }
    let models = isShown(.models) ? models.map(\.json) : []
    return [
      "scenarios": scenarios, "systems": schemas.map(\.name), "mutants": mutants,
      "behaviours": behaviours, "models": models, "propositions": [String](),
    ]
  }

  /// Prints the propositions or the parameters of one system.
  private func showDetails(_ option: Option, of name: String) throws(RunFailure) -> ExitCode {
    guard let system = systems[named: name] else {
      throw CommandLineText(["list", "--" + option.name, name]).inputError(
        RunDiagnostic.unknownSystem, at: 2, "there is no system '\(name)'",
        hint: DidYouMean.hint(for: name, among: systems.names, kind: "systems"))
    }
    if arguments.has(.json) {
      let propositions = (system.schema.facts?.propositions ?? []).map(json(of:))
      let json: JSONObject = ["propositions": propositions, "facts": system.schema.emittedFacts]
      console.writeLine(json.output(of: "list", exit: 0))
      return .met
    }
    let describe = option.name == Option.parameters.name ? parameters : propositions
    console.writeReport { system.titledVariants.flatMap { describe($1, $0) } }
    return .met
  }

  private func parameters(of system: SystemEntry, _ title: String) -> [Block] {
    func describe(_ parameter: SystemSchema.Parameter) -> String {
      "\(parameter.name) (\(parameter.defaultValue ?? "required")): \(parameter.about)"
    }
    let schema = system.schema
    let behaviours = schema.behaviours.filter(\.isAvailable).map { behaviour in
      (["\(behaviour.name): \(behaviour.about)"] + behaviour.options.map(describe))
        .joined(separator: "; ")
    }
    let sections = [
      ("Parameters, for 'parameters:'", schema.parameters.map(describe)),
      (
        "Costs, for 'costs:'",
        schema.operations.map { "\($0.name) (\($0.defaultCost)): \($0.about)" }
      ),
      ("Behaviours, for 'byzantine:'", behaviours),
      ("Switches, for 'variant:'", schema.operators),
    ]
    return sections.filter { !$1.isEmpty }.map { heading, lines in
      .item("\(heading) in a scenario of \(title):") { lines.map { Block.paragraph($0) } }
    }
  }

  private func propositions(of system: SystemEntry, _ title: String) -> [Block] {
    guard let facts = system.schema.facts, !facts.propositions.isEmpty else {
      return [.lines(system.schema.emittedFacts)]
    }
    let entries = facts.propositions.map(\.listEntry)
    let names = facts.parameters.joined(separator: ", ")
    let all = entries + (names.isEmpty ? [] : [.line("parameters: \(names)")])
    return [.item("Propositions, for 'formulas:' in a scenario of \(title):") { all }]
  }

  private func json(of proposition: Proposition) -> JSONObject {
    [
      "name": proposition.name,
      "fields": proposition.fields.jsonObjects { ["name": $0.name, "kind": $0.kind.rawValue] },
      "lasting": proposition.lifetime.rawValue, "about": proposition.summary,
    ]
  }
}

extension SystemEntry {
  /// The system and its other variants, each with its heading in a list.
  var titledVariants: [(title: String, entry: SystemEntry)] {
    [(schema.name, self)]
      + otherVariants.map { ("\(schema.name), variant \($0.schema.variants[0])", $0) }
  }
}

extension Proposition {
  /// The name, the fields, the summary and the lifetime.
  var listEntry: Block {
    let places = fields.map { "\($0.name): \($0.kind.rawValue)" }
    let lasting =
      switch lifetime {
      case .latched: " Stays true."
      case .pulsed: " True for one step only."
      case .revocable: " True until it is retracted or its node crashes."
      case .durable: " True until it is retracted, even after a crash."
      }
    return .item("\(name)(\(places.joined(separator: ", ")))", indent: 4) {
      Block.paragraph(summary + lasting, hanging: 0)
    }
  }
}
