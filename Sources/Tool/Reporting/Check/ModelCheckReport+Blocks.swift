import NocturneOutcomes
import NocturneTemporalLogic

extension ModelCheckReport {
  /// The full report, for `--verbose` and `report.txt`. It has no timings, so it is repeatable.
  package var text: String { blocks.text }

  /// `report.html`. The command reproduces it.
  func html(command: String) -> String {
    (blocks + [.chapter("again", "Reproduce") { Block.line(command) }]).html(title: record.model)
  }

  @Blocks private var blocks: [Block] {
    Block.chapter("answer", "") {
      Block.title(headline)
      Block.gap
      let sentences = notableResults.isEmpty ? noViolationSentences : notableResults.map(\.sentence)
      for (index, sentence) in sentences.map(Text.abbreviatingHashes).enumerated() {
        Block.paragraph(sentence, index > 0 ? .none : record.isMet ? .met : .unmet)
      }
    }
    Block.page {
      Block.chapter("diagram", "Counterexamples") {
        if violations.allSatisfy({ $0.example == nil }) { Block.note("None.") }
        for property in violations {
          if let run = property.example { SpaceTimeDiagram(run, caption: property.verdictSentence) }
        }
      }
    }
    Block.chapter("search", "Search") { search }
    Block.chapter("verdicts", "Verdicts") {
      for property in notableProperties + otherProperties {
        describe(property)
        Block.gap
      }
      record.figures.table(title: "Expected figures", isOfSearch: true)
      if record.engine != .orders { actions }
    }
  }

  @Blocks private var search: [Block] {
    summaryRows
    if record.search != "random" {
      // A state without successors is called a deadlock only if `NoDeadlock` is checked.
      if record.properties.contains(where: { $0.name == "NoDeadlock" }) {
        Block.row("deadlocks", "\(commas: record.counts.deadlocks)")
      } else {
        Block.row("terminal", "\(record.counts.deadlocks, of: "state") without a next step")
      }
      Block.row("collision", "probability at most \(record.collisionProbability)")
    }
    Block.gap
    record.specs.detailedRows
  }

  /// The coverage table: how often each action was taken, and how many new states it found.
  private var actions: Block {
    .section("Actions", isOpen: false) {
      Table(
        record.counts.actions.filter { $0.taken > 0 },
        [.left("action", \.name), .count("taken", \.taken), .count("new states", \.distinct)])
      // These reductions merge a node's steps, and count only the last of them.
      if record.engine != .cluster || !record.reductions.contains(where: ["por", "sets"].contains),
        !unusedActions.isEmpty
      {
        Block.indented { Block.note("never taken: " + unusedActions) }
      }
    }
  }

  private func describe(_ property: ModelCheckResult.CheckedProperty) -> Block {
    let result = property.isMet == true ? "met" : property.isUndecided ? "not known" : "NOT MET"
    let notes = [
      property.expected.map { "expected \($0.rawValue): \(result)" },
      property.tla.map { "TLA+ \($0)" },
    ]
    return .item(property.verdictLine, isOpen: property.verdict != .holds, indent: 4) {
      Block.paragraph(property.about)
      Block.paragraph(notes.compactMap(\.self).joined(separator: " · "))
      Block.note(property.premise?.reworded ?? "")
      evidence(for: property)
      if property.verdict != .holds { Block.line("replay: " + replayCommand(for: property.name)) }
      if let savedLine, saved?.property == property.name { Block.line(savedLine) }
    }
  }

  var savedLine: String? {
    ledgerReplay != nil
      ? nil : saved.map { "saved: \($0.path), for 'nocturne run' and 'nocturne replay'" }
  }

  private func evidence(for property: ModelCheckResult.CheckedProperty) -> [Block] {
    switch (property.verdict, property.example) {
    case (.violated, let run?):
      let first = violations.first {
        $0.example?.steps == run.steps && $0.example?.initial == run.initial
      }
      if let first, first.name != property.name, run.stem == first.example?.stem {
        return [.paragraph("the same run that violates \(first.name)")]
      }
      let steps: Block =
        record.engine == .orders ? .lines(run.drawing) : .indented { Block.trace(run) }
      return [.paragraph(describeLength(of: run) + ":"), steps]
    case (_, let witness?): return [.paragraph("seen after \(witness.steps.count, of: "step")")]
    case (.violated, nil) where property.isAboutRuns: return [.paragraph("not reachable")]
    case (.vacuous, nil): return [.paragraph("none of its events happens within these bounds")]
    default: return []
    }
  }
}
