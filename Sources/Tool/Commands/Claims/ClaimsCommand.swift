import Diagnostics
import Host
import Reporting
import Runner

extension Subcommand {
  static let claims = Subcommand(
    summary: "List the papers' claims and flaws, or run the experiments that decide them",
    details: """
      ID is a claim such as NOC-034, or a flaw such as FN-01, which selects its claims too. Without \
      --run, only predictions are shown. With it, each experiment runs once; all of them take a few \
      minutes. The exit code is then 1 if a verdict differs from its prediction. Evidence that is \
      vacuous, inconclusive or fails to run counts as a difference.
      """,
    operands: Operands("[ID…]", count: 0...Operands.many)
  ) { ClaimsCommand.run(ClaimList(ClaimList.shippedFiles), $0, $1, $2) }
}

/// Prints claims and flaws, with their results if there are any.
struct ClaimsCommand {
  let list: ClaimList
  let claims: [Claim]
  let flaws: [Flaw]
  let console: any Console
  var results = ClaimResults()

  static func run(
    _ list: ClaimList, _ arguments: ParsedArguments, _ console: any Console, _ program: Program
  ) -> ExitCode {
    let (ids, known) = (arguments.operands, list.ids)
    let unknown = ids.indices.filter { !known.contains(ids[$0]) }.map { index in
      let similar = DidYouMean.closestSpelling(to: ids[index], among: known)
      return CommandLineText(["claims"] + ids).diagnostic(
        ClaimDiagnostic.unknownClaim, at: index + 1, "there is no claim or flaw '\(ids[index])'",
        hint: (similar.map { "did you mean '\($0)'? " } ?? "") + "'nocturne claims' lists them")
    }
    let errors = list.diagnostics + unknown + SourceTree.diagnoseStaleSpecs(severity: .error)
    guard errors.isEmpty else {
      return Command.failWithDiagnostics(errors, .badInput, arguments, console)
    }
    var command = ClaimsCommand(
      list: list,
      claims: list.claims.filter {
        ids.isEmpty || ([$0.id] + $0.flaws).contains(where: ids.contains)
      },
      flaws: list.flaws.filter { ids.isEmpty || ids.contains($0.id) }, console: console)
    var exit = ExitCode.met
    if arguments.has(.run) {
      if SourceTree.current == nil,
        command.claims.flatMap(\.evidence).contains(where: { $0.tla == nil })
      {
        console.writeErrorLine(
          "error: 'claims --run' reads Nocturne's scenarios; run it at the top of a checkout")
        return .inputOutput
      }
      Interrupt.installHandlers()
      command.results.obtain(command.claims, console) {
        $0.perform(program, folder: arguments.resultsFolder)
      }
      // A selection without any evidence has decided nothing.
      if Interrupt.isRequested || command.results.experimentCount == 0 { exit = .inconclusive }
      if command.count(agreeing: false) > 0 { exit = .unmet }
    }
    if arguments.has(.json) {
      command.printJSON(exit)
      return exit
    }
    if arguments.has(.run) { command.printSummary() }
    if !ids.isEmpty {
      command.flaws.forEach(command.printDetails)
      command.claims.forEach(command.printDetails)
    } else if arguments.has(.run) {
      command.claims.filter { command.results.agrees($0) == false }.forEach(command.printDetails)
    } else {
      command.printList()
    }
    return exit
  }

  private func count(agreeing: Bool) -> Int { claims.count { results.agrees($0) == agreeing } }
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

  private func printList() {
    for claim in claims {
      let sides = claim.sides.map { "\($0.design) \(claim.kind.word($0.predicted))" }
        .joined(separator: ", ")
      let status = claim.kindText + (sides.isEmpty ? "" : "; predicted: \(sides)")
      console.writeWrapped("\(claim.id) \(claim.statement) [\(status)]", indent: 0, hanging: 8)
    }
    for flaw in flaws { console.writeWrapped("\(flaw.id) \(flaw.problem)", indent: 0, hanging: 6) }
    console.writeLine("\n\(claims.count) claims, \(flaws.count) flaws. Nothing was run.")
    console.writeLine("More: 'nocturne claims ID' shows the evidence, and --run obtains verdicts.")
  }

  private func printSummary() {
    if Interrupt.isRequested {
      console.writeLine("UNDECIDED, because the run was interrupted")
    } else if results.experimentCount == 0 {
      console.writeLine("UNDECIDED, because no experiment can decide what was selected")
    }
    console.writeLine(
      "as predicted: \(count(agreeing: true)), different: \(count(agreeing: false)), "
        + "not testable: \(notTestable), not run: \(notRun); experiments: \(results.experimentCount)"
    )
    if claims.contains(where: { $0.kind == .nearest }) {
      console.writeLine("'supported' and 'questioned': a nearest test decided a related statement")
    }
    for (summary, group) in groups where claims.count > 1 {
      console.writeLine("\n\(summary): \(group.count)")
      let headlines = group.compactMap { claim in claim.headline.map { "\($0) (\(claim.id))" } }
      if headlines.isEmpty { continue }
      console.writeWrapped(headlines.joined(separator: "; "), indent: 2, hanging: 0)
    }
    console.writeLine("")
  }

  private func printDetails(_ flaw: Flaw) {
    console.writeLine("\(flaw.id), a flaw of \(flaw.paper), \(flaw.section)")
    console.writeWrapped(flaw.problem, indent: 2, hanging: 0)
    console.writeWrapped("repair: \(flaw.repair)", indent: 2)
    console.writeWrapped("claims: " + claims(of: flaw).joined(separator: ", "), indent: 2)
    console.writeLine("")
  }

  private func printDetails(_ claim: Claim) {
    console.writeLine("\(claim.id), a claim of \(claim.paper), \(claim.section)")
    console.writeWrapped(claim.statement, indent: 2, hanging: 0)
    if let reason = claim.reason { console.writeWrapped("\(claim.kindText): \(reason)", indent: 2) }
    if let note = claim.note { console.writeWrapped("our reading: \(note)", indent: 2) }
    if !claim.flaws.isEmpty { console.writeLine("  flaws: " + claim.flaws.joined(separator: ", ")) }
    for side in claim.sides {
      let predicted = claim.kind.word(side.predicted)
      let status = results.verdict(of: side).map {
        claim.kind.word($0)
          + ($0 == side.predicted ? ", as predicted" : ", but PREDICTED \(predicted)")
      }
      console.writeLine("  \(side.design): \(status ?? "not run; predicted: \(predicted)")")
      var previous: ClaimExperiment?
      for evidence in side.evidence {
        if evidence.experiment != previous {
          console.writeLine("    " + evidence.experiment.command)
        }
        previous = evidence.experiment
        let seen = results.result(of: evidence).map { "; got: \($0.text)" } ?? ""
        let subject = claim.kind == .nearest ? "the nearest test" : "the claim"
        console.writeWrapped("\(subject) needs: \(evidence.text)\(seen)", indent: 6)
      }
    }
    console.writeLine("")
  }

  // MARK: JSON

  private func printJSON(_ exit: ExitCode) {
    var json = JSONWriter()
    json.writeTopLevelObject(command: "claims", exit: Int(exit.rawValue)) { json in
      json.writeObjectArray("rows", of: claims) { write($1, to: &$0) }
      json.writeObject("counts") { json in
        json.writeField("rows", claims.count)
        json.writeField("agree", count(agreeing: true))
        json.writeField("differ", count(agreeing: false))
        json.writeField("notTestable", notTestable)
        json.writeField("notRun", notRun)
        json.writeField("experiments", results.experimentCount)
        json.writeObject("summaries") { json in
          for (summary, group) in groups { json.writeField(summary, group.count) }
        }
      }
      json.writeObjectArray("flaws", of: flaws) { json, flaw in
        json.writeField("id", flaw.id)
        json.writeField("paper", flaw.paper)
        json.writeField("section", flaw.section)
        json.writeField("problem", flaw.problem)
        json.writeField("repair", flaw.repair)
        json.writeArray("claims", of: claims(of: flaw))
      }
    }
    console.writeLine(json.text)
  }

  private func write(_ claim: Claim, to json: inout JSONWriter) {
    let evidence = claim.evidence
    json.writeField("id", claim.id)
    json.writeField("statement", claim.statement)
    json.writeField("kind", claim.kind.rawValue)
    json.writeField("property", evidence.first?.name)
    json.writeField("scenario", evidence.first { $0.tla == nil }?.experiment.name)
    json.writeField("tla", evidence.lazy.compactMap(\.tla).first)
    func writeDesigns(_ key: String, _ verdict: (Claim.Side) -> Claim.Verdict?) {
      json.writeObject(key) { json in
        for design in Claim.Design.allCases {
          json.writeField(design.rawValue, claim[design].flatMap(verdict)?.rawValue)
        }
      }
    }
    writeDesigns("predicted") { $0.predicted }
    writeDesigns("obtained") { results.verdict(of: $0) }
    if let agrees = results.agrees(claim) {
      json.writeField("agrees", agrees)
    } else {
      json.writeNull("agrees")
    }
    json.writeField("evidence", evidence.first?.experiment.command)
    json.writeField("reason", claim.reason)
    json.writeField("paper", claim.paper)
    json.writeField("section", claim.section)
    json.writeField("headline", claim.headline)
    json.writeField("note", claim.note)
    json.writeArray("flaws", of: claim.flaws)
    json.writeField("summary", results.summary(of: claim))
    let tests = claim.sides.flatMap { side in side.evidence.map { (side.design, $0) } }
    json.writeObjectArray("tests", of: tests) { json, test in
      let result = results.result(of: test.1)
      json.writeField("design", test.0.rawValue)
      json.writeField("command", test.1.experiment.command)
      json.writeField("needs", test.1.text)
      json.writeField("observed", result?.text)
      json.writeField("obtained", result?.verdict.rawValue)
    }
  }
}

extension Claim {
  fileprivate var kindText: String {
    kind == .testable && sides.isEmpty ? "testable, no experiment yet" : kind.rawValue
  }
}
