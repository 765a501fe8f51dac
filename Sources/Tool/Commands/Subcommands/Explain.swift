import NocturneRunner
import NocturneKit
import NocturneModelChecking
import NocturneOutcomes
import NocturneReporting

extension Subcommand {
  static let explain = Subcommand(
    summary: "Explain a word of the output, a property, a fact or a diagnostic",
    details:
      "NAME is a term, a property, a fact, a behaviour, or the code in brackets at the end of a "
      + "diagnostic's first line. Without a name all codes are listed.",
    operands: Operands("[NAME…]", count: 0...Operands.many)
  ) { $0.explain() }

  /// All diagnostic codes of the program.
  static let diagnostics = DiagnosticRegistry([
    OptionDiagnostic.self, UsageDiagnostic.self, RunDiagnostic.self, CheckDiagnostic.self,
    CheckpointDiagnostic.self, SpillDiagnostic.self,
    StoredResultDiagnostic.self, ClaimDiagnostic.self, HistoryDiagnostic.self,
    ScenarioDiagnostic.self, LogicDiagnostic.self, SpecDiagnostic.self,
  ])
}

extension Invocation {
  fileprivate func explain() -> ExitCode {
    let entries = Subcommand.diagnostics.entries
    if arguments.operands.isEmpty {
      let widest = entries.map(\.code.count).max() ?? 0
      for entry in entries {
        let space = String(repeating: " ", count: widest - entry.code.count + 2)
        console.writeLine(entry.code + space + entry.explanation.summary)
      }
      return .met
    }
    var unknown: [Diagnostic] = []
    // A term of several words needs no quotes.
    let phrase = arguments.operands.joined(separator: " ")
    for (index, code) in (Glossary.meanings(of: phrase).isEmpty ? arguments.operands : [phrase])
      .enumerated()
    {
      let page = Subcommand.diagnostics.explanationText(for: code)
      let blocks =
        page == nil ? terms(named: code) + properties(named: code) + facts(named: code) : []
      guard page != nil || !blocks.isEmpty else {
        let names =
          entries.map(\.code) + Glossary.entries.flatMap(\.terms)
          + systems.flatMap(\.entry.schema.properties)
        unknown.append(
          line.diagnostic(
            UsageDiagnostic.unknownCode, at: index + 1,
            "no term, property, fact or diagnostic is called '\(code)'",
            hint: DidYouMean.closestSpelling(to: code, among: names.withoutDuplicates).map {
              "did you mean '\($0)'?"
            }
              ?? "add '--node' for a name from your program; 'nocturne explain' lists the codes")
        )
        continue
      }
      if index > 0 { console.writeLine("") }
      guard let page else {
        console.writeReport { blocks }
        continue
      }
      // Do not wrap the indented example.
      for text in page.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
        let shown =
          text.hasPrefix(" ") ? [String(text)] : wrapWords(String(text), width: console.width)
        for part in shown { console.writeLine(part) }
      }
    }
    console.writeError(unknown.rendered)
    return unknown.isEmpty ? .met : .usage
  }

  private var systems: [(title: String, entry: SystemEntry)] {
    program.systems.flatMap(\.titledVariants)
  }

  /// The glossary's meanings, and those of the systems' behaviours, mutants and parameters.
  private func terms(named name: String) -> [Block] {
    var meanings = Glossary.meanings(of: name)
    for (title, system) in systems {
      let schema = system.schema
      for each in schema.behaviours where each.name == name {
        meanings.append("A Byzantine node \(each.about).")
      }
      for each in schema.parameters where each.name == name {
        meanings.append("A parameter: \(each.about).")
      }
      for each in schema.mutants where each.name == name {
        meanings.append("A planted bug of \(title); see 'nocturne list --mutants'.")
      }
    }
    return meanings.withoutDuplicates.map { .paragraph("\(name): \($0)") }
  }

  /// The property of each system and model that has one of this name.
  private func properties(named name: String) -> [Block] {
    func item(
      _ owner: String, _ meaning: String, formula: String?, tla: String?, _ facts: [Proposition]
    ) -> [Block] {
      let item = Block.item("\(name), a property of \(owner):") {
        Block.paragraph(meaning == formula ? "" : meaning, hanging: 0)
        Block.row("formula", formula ?? "")
        Block.row("TLA+", tla ?? "")
        facts.map(\.listEntry)
      }
      return [.gap, item]
    }
    let ofSystems = systems.flatMap { title, system -> [Block] in
      guard let (meaning, formula, facts) = system.describe(name, []) else { return [] }
      let tla = system.tlaOperators.first { $0.property == name }?.tla
      return item(title, meaning, formula: formula, tla: tla, facts)
    }
    return ofSystems
      + program.models.flatMap { model -> [Block] in
        guard let found = model.properties.first(where: { $0.name == name }) else { return [] }
        let formula = model.engine == .compiled ? found.formula : nil
        return item("the model \(model.name)", found.about, formula: formula, tla: found.tla, [])
      }
  }

  private func facts(named name: String) -> [Block] {
    systems.flatMap { title, system -> [Block] in
      guard let fact = system.schema.facts?.propositions.first(where: { $0.name == name }) else {
        return []
      }
      return [.gap, .item("\(name), a fact of \(title):") { fact.listEntry }]
    }
  }
}
