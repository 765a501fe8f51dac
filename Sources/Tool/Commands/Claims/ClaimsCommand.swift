import NocturneDiagnostics
import NocturneHost
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let claims = Subcommand(
    summary: "List the papers' claims and flaws, or run the experiments that decide them",
    details: """
      ID is a claim such as NOC-034, or a flaw such as FN-01, which also selects the claims that \
      it affects. Without --run, you see only the predicted verdicts. With --run, each experiment \
      runs once, which takes a few minutes for all claims. The exit code is then 1 if a verdict \
      differs from its prediction. An experiment that is vacuous, is inconclusive or fails to run \
      counts as a difference.
      """,
    operands: Operands("[ID…]", count: 0...Operands.many)
  ) { call throws(RunFailure) in try call.showClaims(ClaimList(ClaimList.shippedFiles)) }
}

extension Invocation {
  func showClaims(_ list: ClaimList) throws(RunFailure) -> ExitCode {
    let ids = arguments.operands
    let known = list.ids
    let unknown = ids.indices.filter { !known.contains(ids[$0]) }.map { index in
      let similar = DidYouMean.closestSpelling(to: ids[index], among: known)
      return line.diagnostic(
        ClaimDiagnostic.unknownClaim, at: index + 1, "there is no claim or flaw '\(ids[index])'",
        hint: (similar.map { "did you mean '\($0)'? " } ?? "") + "'nocturne claims' lists them")
    }
    let errors = list.diagnostics + unknown + SourceTree.diagnoseStaleSpecs()
    guard errors.isEmpty else { throw .diagnostics(errors) }
    for copy in (try? SpecCopies().editedModules()) ?? [] where arguments.has(.run) {
      console.writeErrorLine(
        "warning: the claims are about the built-in text, not your \(copy.name)")
    }
    var command = ClaimsCommand(
      list: list,
      claims: list.claims.filter {
        ids.isEmpty || ([$0.id] + $0.flaws).contains(where: ids.contains)
      },
      flaws: list.flaws.filter { ids.isEmpty || ids.contains($0.id) })
    var exit = ExitCode.met
    if arguments.has(.run) {
      Interrupt.installHandlers()
      command.results.obtain(command.claims, console) {
        $0.perform(program, folder: arguments.resultsFolder)
      }
      // A selection without any evidence has decided nothing.
      if Interrupt.isRequested || command.results.experimentCount == 0 { exit = .inconclusive }
      if command.count(agreeing: false) > 0 { exit = .unmet }
    }
    if arguments.has(.json) {
      console.writeLine(command.json.output(of: "claims", exit: exit.rawValue))
      return exit
    }
    console.writeReport {
      if arguments.has(.run) { command.summary(exit: exit) }
      if !ids.isEmpty {
        command.flaws.flatMap(command.describe) + command.claims.flatMap(command.describe)
      } else if arguments.has(.run) {
        command.claims.filter { command.results.agrees($0) == false }.flatMap(command.describe)
      } else {
        command.overview
      }
    }
    return exit
  }
}

/// Prints claims and flaws, with their results if there are any.
private struct ClaimsCommand {
  let list: ClaimList
  let claims: [Claim]
  let flaws: [Flaw]
  var results = ClaimResults()

  func count(agreeing: Bool) -> Int { claims.count { results.agrees($0) == agreeing } }
  private var notTestable: Int { claims.count { [.editorial, .notTestable].contains($0.kind) } }
  private var notRun: Int { claims.count { results.agrees($0) == nil } - notTestable }

  /// The claims with a verdict, by their summary. Those of nearest tests come last.
  private var groups: [(summary: String, claims: [Claim])] {
    let all = ClaimResults.Summary.allCases
    let summaries =
      all.map(\.rawValue) + all.filter { $0 != .undecided }.map { Claim.Kind.nearest.word($0) }
    return summaries.map { text in (text, claims.filter { results.summary(of: $0) == text }) }
      .filter { !$0.claims.isEmpty }
  }

  private func claims(of flaw: Flaw) -> [String] {
    list.claims.filter { $0.flaws.contains(flaw.id) }.map(\.id)
  }

  // MARK: Text

  @Blocks var overview: [Block] {
    for claim in claims {
      let sides = claim.sides.map { "\($0.design) \(claim.kind.word($0.predicted))" }
        .joined(separator: ", ")
      let status = claim.kindText + (sides.isEmpty ? "" : "; predicted: \(sides)")
      Block.paragraph("\(claim.id) \(claim.statement) [\(status)]", hanging: 8)
    }
    flaws.map { Block.paragraph("\($0.id) \($0.problem)", hanging: 6) }
    Block.gap
    Block.line("\(claims.count) claims, \(flaws.count) flaws. Nothing was run.")
    Block.line("More: 'nocturne claims ID' shows the evidence, and --run runs the experiments.")
  }

  @Blocks func summary(exit: ExitCode) -> [Block] {
    if exit == .unmet {
      Block.line("FAILED claims: a verdict differs from its prediction")
    } else if exit == .met {
      Block.line("PASSED claims: each verdict is as predicted")
    } else if Interrupt.isRequested {
      Block.line("INCONCLUSIVE, because the run was interrupted")
    } else {
      Block.line("INCONCLUSIVE, because no experiment can decide what was selected")
    }
    Block.line(
      "as predicted: \(count(agreeing: true)), different: \(count(agreeing: false)), "
        + "not testable: \(notTestable), not run: \(notRun); experiments: \(results.experimentCount)"
    )
    if claims.contains(where: { $0.kind == .nearest }) {
      Block.line("'supported' and 'questioned' mean that only a related statement could be tested")
    }
    for (summary, group) in groups where claims.count > 1 {
      let headlines = group.compactMap { claim in claim.headline.map { "\($0) (\(claim.id))" } }
      Block.gap
      Block.item("\(summary): \(group.count)") {
        Block.paragraph(headlines.joined(separator: "; "), hanging: 0)
      }
    }
    Block.gap
  }

  @Blocks func describe(_ flaw: Flaw) -> [Block] {
    Block.item("\(flaw.id), a flaw of \(flaw.paper), \(flaw.section)") {
      Block.paragraph(flaw.problem, hanging: 0)
      Block.paragraph("repair: \(flaw.repair)")
      Block.paragraph("claims: " + claims(of: flaw).joined(separator: ", "))
    }
    Block.gap
  }

  @Blocks func describe(_ claim: Claim) -> [Block] {
    Block.item("\(claim.id), a claim of \(claim.paper), \(claim.section)") {
      Block.paragraph(claim.statement, hanging: 0)
      if let reason = claim.reason { Block.paragraph("\(claim.kindText): \(reason)") }
      if let note = claim.note { Block.paragraph("our reading: \(note)") }
      if !claim.flaws.isEmpty { Block.line("flaws: " + claim.flaws.joined(separator: ", ")) }
      claim.sides.map { describe($0, of: claim) }
    }
    Block.gap
  }

  private func describe(_ side: Claim.Side, of claim: Claim) -> Block {
    let predicted = claim.kind.word(side.predicted)
    let status = results.verdict(of: side).map {
      claim.kind.word($0)
        + ($0 == side.predicted ? ", as predicted" : ", but PREDICTED \(predicted)")
    }
    let subject = claim.kind == .nearest ? "the nearest test" : "the claim"
    return .item("\(side.design): \(status ?? "not run; predicted: \(predicted)")") {
      for (index, evidence) in side.evidence.enumerated() {
        if index == 0 || evidence.experiment != side.evidence[index - 1].experiment {
          Block.line(evidence.experiment.command)
        }
        let seen = results.result(of: evidence).map { "; got: \($0.text)" } ?? ""
        Block.indented { Block.paragraph("\(subject) needs: \(evidence.text)\(seen)") }
      }
    }
  }

  // MARK: JSON

  var json: JSONObject {
    let counts: JSONObject = [
      "rows": claims.count, "agree": count(agreeing: true), "differ": count(agreeing: false),
      "notTestable": notTestable, "notRun": notRun, "experiments": results.experimentCount,
      "summaries": JSONObject(groups) { ($0.summary, $0.claims.count) },
    ]
    let flaws = flaws.jsonObjects { $0.json + ["claims": claims(of: $0)] }
    return ["rows": claims.map(json(of:)), "counts": counts, "flaws": flaws]
  }

  private func json(of claim: Claim) -> JSONObject {
    func byDesign(_ verdict: (Claim.Side) -> Claim.Verdict?) -> JSONObject {
      JSONObject(Claim.Design.allCases) { ($0.rawValue, claim[$0].flatMap(verdict)?.rawValue) }
    }
    let tests = claim.sides.flatMap { side in
      side.evidence.jsonObjects { evidence in
        let result = results.result(of: evidence)
        return [
          "design": side.design.rawValue, "command": evidence.experiment.command,
          "needs": evidence.text, "observed": result?.text, "obtained": result?.verdict.rawValue,
        ]
      }
    }
    let evidence = claim.evidence
    return [
      "id": claim.id, "statement": claim.statement, "kind": claim.kind.rawValue,
      "property": evidence.first?.name,
      "scenario": evidence.first { $0.tla == nil }?.experiment.name,
      "tla": evidence.compactMap(\.tla).first, "predicted": byDesign { $0.predicted },
      "obtained": byDesign { results.verdict(of: $0) }, "agrees": results.agrees(claim),
      "evidence": evidence.first?.experiment.command, "reason": claim.reason, "paper": claim.paper,
      "section": claim.section, "headline": claim.headline, "note": claim.note,
      "flaws": claim.flaws, "summary": results.summary(of: claim), "tests": tests,
    ]
  }
}

extension Flaw: JSONRecord {}

extension Claim {
  fileprivate var kindText: String {
    kind == .testable && sides.isEmpty ? "testable, no experiment yet" : kind.rawValue
  }
}
