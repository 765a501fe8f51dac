import NocturneHost
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneRunner

/// The links between claims, properties, TLA+ operators, their actions and scenarios.
struct CrossReference {
  struct Row {
    /// Nil for a system's property that no claim uses.
    var claim: String?
    var property: String
    /// The actions that assign a variable which the operator reads.
    var steps: [String] = []
    var tla: String?
    var scenario: String?
    /// The verdicts of TLC that the claim's configurations record.
    var recorded: [Claim.Design: String] = [:]
  }

  var rows: [Row] = []
  private(set) var dangling: [Diagnostic] = []
  private let program: Program
  private var scenarios: [ClaimExperiment: Result<Contents, RunFailure>] = [:]
  private var modules: [String: ModuleSet?] = [:]
  private var actions: [String: [String]?] = [:]

  /// - Parameter files: The files in which to look for the numbers of claims and flaws.
  init(_ list: ClaimList, citedIn files: [SourceText], _ program: Program) {
    self.program = program
    for claim in list.claims { add(claim) }
    for system in program.systems.flatMap({ [$0] + $0.otherVariants }) {
      for case (let property, let tla?) in system.tlaOperators {
        add(property, of: system.name, tla: tla)
      }
    }
    let ids = Set(list.ids)
    let prefixes = Set(ids.map { Array($0.utf8.prefix { $0 != UInt8(ascii: "-") }) })
    for file in files { checkCitations(in: file, ids, prefixes) }
    // Claims that share their evidence would repeat its errors.
    dangling = dangling.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }

  private mutating func add(_ claim: Claim) {
    var own: [Row] = []
    for side in claim.sides {
      for evidence in side.evidence {
        var row = Row(claim: claim.id, property: evidence.name, tla: evidence.tla)
        let problem =
          evidence.tla == nil
          ? resolveScenario(of: evidence, side.design, &row)
          : resolveSpec(of: evidence, side.design, &row)
        if let problem { report(problem, in: evidence.source, at: evidence.range) }
        guard
          let index = own.firstIndex(where: { $0.tla ?? $0.property == row.tla ?? row.property })
        else {
          own.append(row)
          continue
        }
        if own[index].scenario == nil, row.scenario != nil {
          own[index].scenario = row.scenario
          own[index].property = row.property
        }
        own[index].recorded.merge(row.recorded) { $0.contains($1) ? $0 : "\($0), \($1)" }
      }
    }
    for index in own.indices { own[index].steps = own[index].tla.flatMap { steps(of: $0) } ?? [] }
    rows += own
  }

  /// Checks the operator that a property cites, and gives the property a row if it has none.
  mutating func add(_ property: String, of owner: String, tla: String) {
    let parts = tla.split(separator: "!").map(String.init)
    let steps = steps(of: tla)
    let isChecked =
      steps != nil
      && SpecLibrary.configurations(of: parts[0]).contains {
        ShippedModel.recordedVerdict(for: parts[1], in: $0) != nil
      }
    if !isChecked {
      let source = SourceText(name: "property \(property) of \(owner)", text: tla)
      let problem = steps == nil ? "no module defines" : "no configuration has a verdict for"
      report("\(problem) '\(tla)'", in: source, at: 0..<source.bytes.count)
    }
    if rows.contains(where: { $0.property == property && $0.tla == tla }) { return }
    rows.append(Row(property: property, steps: steps ?? [], tla: tla))
  }

  // MARK: Specifications

  /// The actions that affect `Module!Operator`; nil if there is no such operator.
  private mutating func steps(of tla: String) -> [String]? {
    if let known = actions[tla] { return known }
    let parts = tla.split(separator: "!").map(String.init)
    guard parts.count == 2 else { return nil }
    if modules[parts[0]] == nil {
      let root = SpecLibrary.module("MC" + parts[0]) ?? SpecLibrary.module(parts[0])
      modules[parts[0]] = .some(root.flatMap { try? ModuleSet(root: $0, find: SpecLibrary.module) })
    }
    let found = modules[parts[0]]??.actions(affecting: parts[1])
    actions[tla] = .some(found)
    return found
  }

  private mutating func resolveSpec(
    of evidence: ClaimEvidence, _ design: Claim.Design, _ row: inout Row
  ) -> String? {
    let name = evidence.experiment.name
    guard let model = ShippedModel(name) else { return "there is no configuration '\(name)'" }
    guard case .name = evidence.subject, steps(of: row.tla ?? "") != nil else {
      return "no module defines '\(row.tla ?? "")'"
    }
    row.recorded[design] = ShippedModel.recordedVerdict(for: evidence.name, in: model.file)
    return row.recorded.isEmpty ? "'\(name)' has no verdict for '\(evidence.name)'" : nil
  }

  // MARK: Scenarios

  /// The properties and figures on which an experiment can give a verdict.
  private struct Contents {
    let input: LoadedScenario
    let names: [String]
  }

  private mutating func resolveScenario(
    of evidence: ClaimEvidence, _ design: Claim.Design, _ row: inout Row
  ) -> String? {
    let experiment = evidence.experiment
    row.scenario = experiment.name
    if scenarios[experiment] == nil {
      scenarios[experiment] = Result { [program] () throws(RunFailure) in
        let input = try experiment.loadScenario(program)
        let scenario = input.cases[0].scenario
        let names =
          switch experiment.method {
          case .check: try experiment.makeCheckJob(program).subject.properties
          case .audit: ["PASS"]
          case .run, .spec: scenario.properties + scenario.paper.map(\.name)
          }
        return Contents(input: input, names: names)
      }
    }
    switch scenarios[experiment] {
    case .success(let contents)?:
      let system = contents.input.system(of: contents.input.cases[0].scenario)
      row.tla = system.tlaOperators.first { $0.property == evidence.name }?.tla
      let variants = contents.input.cases.map(\.scenario.variant).flatMap {
        [$0.base] + $0.operators.map(\.value)
      }
      if design == .repaired, variants.contains(.published) {
        return
          "'\(experiment.command)' runs the published design, so it shows nothing about the repaired one"
      }
      return Self.has(evidence, contents)
        ? nil : "'\(experiment.command)' has no single result for '\(evidence.text)'"
    case .failure(let error)?: return error.diagnostics.first?.message ?? error.description
    case nil: return nil
    }
  }

  private static func has(_ evidence: ClaimEvidence, _ contents: Contents) -> Bool {
    let input = contents.input
    let isRun = evidence.experiment.method == .run
    switch evidence.subject {
    case .name(let name): return input.cases.count == 1 && contents.names.contains(name)
    case .bound(let figure, let bound):
      let scenario = input.cases[0].scenario
      let schema = input.system(of: scenario).variant(for: scenario).schema
      return isRun && input.cases.count == 1 && schema.parseBound(bound, on: figure) != nil
    case .growth(let figure, let curve):
      let laws = input.cases.first { $0.scalingPosition?.curve == curve }?.scenario.scaling?.laws
      return isRun && (laws ?? []).contains { $0.figure == figure && $0.paper != nil }
    }
  }

  // MARK: Citations

  /// Reports each number that has the prefix of a listed one, but is not listed.
  private mutating func checkCitations(
    in file: SourceText, _ ids: Set<String>, _ prefixes: Set<[UInt8]>
  ) {
    // Plain loops over bytes are much faster than a regular expression in a debug build.
    let bytes = file.bytes
    var dash = 0
    while dash < bytes.count {
      defer { dash += 1 }
      guard bytes[dash] == 0x2D else { continue }
      var start = dash
      var end = dash + 1
      while end < bytes.count, bytes[end] >= 0x30, bytes[end] <= 0x39 { end += 1 }
      guard end > dash + 1 else { continue }
      while start > 0, bytes[start - 1] >= 0x41, bytes[start - 1] <= 0x5A { start -= 1 }
      let id = String(decoding: bytes[start..<end], as: UTF8.self)
      if prefixes.contains(Array(bytes[start..<dash])), !ids.contains(id) {
        report("there is no claim or flaw '\(id)'", in: file, at: start..<end)
      }
    }
  }

  private mutating func report(_ message: String, in source: SourceText, at range: Range<Int>) {
    dangling.append(
      Diagnostic(
        in: source, at: range, code: ClaimDiagnostic.dangling, message: message,
        hint: "correct the reference, or add what it names"))
  }
}
